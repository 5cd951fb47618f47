package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// After a text has been pasted, the editor's form shows what has become of it, a button for each
// [pasteOffer], and a button that brings back the text as it was pasted. The buffer's [pasteRecord]
// describes the paste, and is nil if there was none.

// proposalNote adds the notes and the buttons above the form.
func (pb *editorPages) proposalNote() {
	ed := pb.editor
	if ed.buffer.pasted == nil || ed.buffer.Tab != contentTab {
		return
	}
	paste := *ed.buffer.pasted

	isUntouched := ed.formText() == paste.result
	if problem := paste.proposal.ProgrammeError; isUntouched && !problem.Empty() {
		pb.Add(page.Block{Kind: page.Note, ID: "pasted", Text: pb.office.sentences(phrase.T("pasted.no_programme"), problem)})
	}
	if isUntouched && paste.wholeMail != "" {
		pb.fields.mailLinesNote()
	}

	// The way back comes first, so that it never moves to where an offer was.
	suggestion := paste.proposal.Suggestion
	offers := pb.fields.offerButtons(ed.kindOffer(suggestion), ed.dateOffer(suggestion), ed.boilerplateOffer(), pb.importer.otherReading(paste))
	pb.Actions("pasted_offers", slices.Concat(pb.wayBack(paste), offers)...)
}

// firstLineButton adds the offer of a title, which stands below the title's field.
func (pb *formFields) firstLineButton() {
	if pb.editor.buffer.pasted == nil {
		return
	}
	if buttons := pb.offerButtons(pb.editor.firstLineOffer()); buttons != nil {
		pb.Actions("title_offer", buttons...)
	}
}

// wayBack returns the button that brings back the text as it was pasted, or nil.
func (pb *editorPages) wayBack(paste pasteRecord) []screen.Item {
	if !pb.editor.canGoBack(paste) {
		return nil
	}
	return []screen.Item{pb.Button("as_pasted", phrase.T("pasted.undo"), func() {
		pb.editor.goBack(paste)
		pb.editor.markChanged()
		pb.editor.focusEmptyTitle()
	})}
}

// offerButtons returns a button for each offer that is not zero.
func (pb *formFields) offerButtons(offers ...pasteOffer) (buttons []screen.Item) {
	for _, offer := range offers {
		if offer.apply != nil {
			buttons = append(buttons, pb.Button(offer.id, offer.label, func() { pb.editor.takeOffer(offer) }))
		}
	}
	return buttons
}

// takeOffer applies an offer. The way back is open while the form equals the paste's result. An offer
// is not the user's own writing, so the result follows it, unless she has already changed the form.
func (ed *editor) takeOffer(offer pasteOffer) {
	paste := *ed.buffer.pasted
	wasUntouched := ed.formText() == paste.result

	offer.apply()
	if wasUntouched {
		paste.result = ed.formText()
	}
	if offer.firstLine != "" {
		paste.firstLine = offer.firstLine
	}

	ed.buffer.pasted = &paste
	ed.markChanged()
	ed.focusEmptyTitle()
}
