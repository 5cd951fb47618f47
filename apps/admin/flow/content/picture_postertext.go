package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// An upright poster covers only two fifths of a wide screen, and its own lettering is small. Screens
// set the item's text beside it in large type. So before a new upright poster is published, a page
// asks what, when and where, and the answer is the item's text. The user may decline.

// posterTextID is what checkState.dismissed holds once the user has declined.
const posterTextID = "poster_text"

// mustAskForPosterText reports whether the edited item is an upright poster without a text that has
// never been published or submitted.
func (it editedItem) mustAskForPosterText() bool {
	c := &it.buffer.Edition.Content
	isUprightPoster := isPoster(c) && c.Media[0].Height > c.Media[0].Width
	hasDeclined := slices.Contains(it.buffer.checks.dismissed, posterTextID)
	return isUprightPoster && c.Text.Own(c.Main()) == "" && it.sentEdition() == nil && !hasDeclined
}

// isPoster reports whether content is a poster, with or without a title. A typed title makes it a
// notice with one picture. If the user has cropped that picture, it is a photograph.
func isPoster(c *signage.Content) bool {
	if c.Kind == signage.Notice {
		return len(c.Media) == 1 && !c.Cropped
	}
	return c.Kind == signage.Picture && len(c.Media) > 0
}

// askForPosterText opens the page. If it is open already, it says that the answer is missing.
func (sv *saver) askForPosterText() {
	if sv.route.current() == pagePoster {
		sv.route.nav.Warn(phrase.T("editor.poster.missing"))
		return
	}
	sv.preview.showTab(contentTab) // which has the same field, should its text be rejected
	sv.route.open(pagePoster)
}

// posterPage has the item's own field for its text, so the preview follows each key.
func (pb *editorPages) posterPage() {
	w := pb.editor.buffer
	pb.Page.Focus = "text"
	pb.Page.Bar = pb.editor.summary()
	pb.Heading(titleOf(&w.Edition))
	pb.Body(phrase.T("editor.poster.why"))

	field := pb.fields.ownText("text", pb.editor.mainText(&w.Edition.Content.Text))
	field.Text = phrase.T("editor.poster.field")
	field.Hint = phrase.T("editor.poster.sample")

	pb.UseRightColumn()
	pb.pane.previewColumn(w.item())

	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	decline := pb.answerButton("poster_alone", phrase.T("editor.poster.decline"), func() {
		w.checks.dismissed = append(slices.Clip(w.checks.dismissed), posterTextID)
	})
	decline.Off = pb.editor.shownText() != ""
	pb.FooterButton(decline, "")
	pb.publishButton()
}
