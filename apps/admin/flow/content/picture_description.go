package content

import (
	"slices"
	"strconv"

	"okienko/internal/text/noticetext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// A picture without text says nothing to a blind reader of the web page. Before such an item is
// published there, the editor asks for a description.

// mustAskForDescription reports whether the edited item would reach the web as a picture without
// text, and nobody has chosen that yet.
func (it editedItem) mustAskForDescription() bool {
	w := it.buffer
	switch {
	case !w.goesToWeb() || !noticetext.NeedsTextAlternative(w.Edition.Content):
		return false
	case it.office.isUnreadableEverywhere(&w.Edition):
		return true
	case w.DeclinesDescription:
		return false
	}

	item, _ := it.office.signage.Item(w.Item)
	sent := item.Published()
	if item.Draft != nil && item.Phase != signage.Draft {
		sent = append(sent, item.Draft)
	}
	wasSentSo := slices.ContainsFunc(sent, func(e *signage.Edition) bool {
		return len(e.Audience.Web) > 0 && noticetext.NeedsTextAlternative(e.Content) && slices.Equal(e.Content.Files(), w.Edition.Content.Files())
	})
	return !wasSentSo
}

// isUnreadableEverywhere reports whether an edition is a picture without text that no screen shows.
// Some people could not learn what it says in any way.
func (ov *officeView) isUnreadableEverywhere(e *signage.Edition) bool {
	return noticetext.NeedsTextAlternative(e.Content) && len(ov.screensOf(e.Audience)) == 0
}

// descriptionError says why the text that was typed as an answer cannot be a description.
func (w EditBuffer) descriptionError() phrase.Text {
	return setText(new(string), tidyLines(w.checks.description), signage.MaxText)
}

// askForDescription opens the page that asks for a description. If that is open already, it says
// what is wrong with the answer.
func (sv *saver) askForDescription() {
	problem := sv.editor.buffer.descriptionError()
	switch {
	case sv.route.current() != pageDescribe:
		if problem.Empty() { // an earlier answer has been removed from the form
			sv.editor.buffer.checks.description = ""
		}
		sv.preview.showTab(contentTab)
		sv.route.open(pageDescribe)
	case !problem.Empty():
		sv.route.nav.Warn(problem)
	case sv.office.isUnreadableEverywhere(&sv.editor.buffer.Edition):
		sv.route.nav.Warn(phrase.T("onweb.describe.or_screen"))
	default:
		sv.route.nav.Warn(phrase.T("onweb.describe.missing"))
	}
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

func (ed *editor) setDescription(text string) {
	w := ed.buffer
	if len(w.Edition.Content.Media) == 0 {
		return
	}

	w.checks.description = text
	description := ed.mainText(&w.Edition.Content.Media[0].Description)
	*description = "" // stays so if the text is too long, so that no beginning of it is published
	setText(description, tidyLines(text), signage.MaxText)
	delete(w.Typed, "alt")
	ed.markChanged()
}
