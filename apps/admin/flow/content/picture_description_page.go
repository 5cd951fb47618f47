package content

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// Publishing stops at this page if a picture would go to the web without words for blind readers; see
// [descriptionNeed]. The page has one field. Its text is kept as typed in the buffer's
// checks.description, and is copied at each key into the description of the item's first picture.

// descriptionError says why the text that was typed as an answer cannot be a description.
func (w EditBuffer) descriptionError() phrase.Text {
	return setText(new(string), tidyLines(w.checks.description), signage.MaxText)
}

// askForDescription opens the page. If that is open already, it says what is wrong with the answer.
func (sv *saver) askForDescription() {
	if sv.route.current() == pageDescribe {
		sv.route.nav.Warn(sv.editor.missingDescriptionText())
		return
	}

	// An answer that was too long is shown again. Any other has since been removed in the form.
	if w := sv.editor.buffer; w.descriptionError().Empty() {
		w.checks.description = ""
	}
	sv.preview.showTab(contentTab)
	sv.route.open(pageDescribe)
}

// missingDescriptionText says why the page's answer does not let the item be published.
func (it editedItem) missingDescriptionText() phrase.Text {
	if tooLong := it.buffer.descriptionError(); !tooLong.Empty() {
		return tooLong
	}
	if it.descriptionNeed() == descriptionRequired {
		return phrase.T("onweb.describe.or_screen")
	}
	return phrase.T("onweb.describe.missing")
}

// describePage asks what a picture, a film or a document says. The answer becomes the description
// of its first picture.
func (pb *editorPages) describePage() {
	w := pb.editor.buffer
	pb.Page.Focus = "description"
	pb.Page.Bar = pb.editor.summary()
	pb.Heading(titleOf(&w.Edition))

	mayDecline := len(pb.office.screensOf(w.Edition.Audience)) > 0
	if mayDecline {
		pb.Body(phrase.T("onweb.describe.why"))
	} else {
		pb.Body(phrase.T("onweb.describe.no_screen"))
	}

	field := pb.Field("description", phrase.T("editor.field.alt"), w.checks.description, pb.editor.setDescription)
	field.Multiline = true
	field.Form = true
	field.Error = w.descriptionError()
	field.Hint = phrase.T("onweb.describe.hint", "Max", strconv.Itoa(signage.MaxText))
	if w.Edition.Content.Kind == signage.Film {
		field.Text = phrase.T("editor.film_description")
	}

	pb.UseRightColumn()
	pb.pane.previewColumn(w.item())

	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	if mayDecline {
		pb.declineDescription()
	}
	pb.publishButton()
}

// declineDescription adds the button that publishes without a description, while none is typed.
func (pb *editorPages) declineDescription() {
	w := pb.editor.buffer
	isEmpty := tidyLines(w.checks.description) == ""
	pb.FooterButton(pb.buttonIf(isEmpty, "undescribed", "onweb.describe.decline", func() {
		w.DeclinesDescription = true
		pb.editor.markChanged()
		pb.saver.save(pb.editor.furthestPhase())
	}), "")
}

// setDescription stores the text of the page's field.
func (ed *editor) setDescription(text string) {
	w := ed.buffer
	if len(w.Edition.Content.Media) == 0 {
		return
	}

	w.checks.description = text
	description := ed.mainText(&w.Edition.Content.Media[0].Description)
	*description = "" // stays so if the text is too long, so that no beginning of it is published
	setText(description, tidyLines(text), signage.MaxText)
	delete(w.Typed, "alt") // the form's own field for the description must show the new text
	ed.markChanged()
}
