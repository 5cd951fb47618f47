package content

import (
	"slices"

	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// After a text has been pasted, the form offers what only the user can decide: whether its first line
// is the title, whether it is an outage or a warning, and whether a greeting should go. Each offer is
// a button. The buffer's [pasteRecord] describes the paste, and is nil if there was none.

// proposalNote adds the notes and the offers above the form.
func (pb *editorPages) proposalNote() {
	ed := pb.editor
	if ed.buffer.pasted == nil || ed.buffer.Tab != contentTab {
		return
	}
	p := *ed.buffer.pasted

	isUntouched := ed.formText() == p.result
	if problem := p.proposal.ProgrammeError; isUntouched && !problem.Empty() {
		pb.Add(page.Block{Kind: page.Note, ID: "pasted", Text: pb.office.sentences(phrase.T("pasted.no_programme"), problem)})
	}
	if isUntouched && p.wholeMail != "" {
		pb.fields.mailLinesNote()
	}

	// The way back comes first, so that it never moves to where an offer was.
	pb.Actions("pasted_offers", slices.Concat(pb.wayBack(p), pb.suggestionOffer(p), pb.boilerplateOffer(p), pb.otherReading(p))...)
}

// wayBack returns the button that brings back the text as it was pasted, or nil.
func (pb *editorPages) wayBack(p pasteRecord) []screen.Item {
	if !pb.editor.canGoBack(p) {
		return nil
	}
	return []screen.Item{pb.Button("as_pasted", phrase.T("pasted.undo"), func() {
		pb.editor.goBack(p)
		pb.editor.markChanged()
		pb.editor.focusEmptyTitle()
	})}
}

// offer returns a button that makes a change to the pasted content. The change is not the user's own
// writing, so the way back stays open if it was open before.
func (pb *formFields) offer(id string, label phrase.Text, p pasteRecord, change func()) []screen.Item {
	ed := pb.editor
	return []screen.Item{pb.Button(id, label, func() {
		wasUntouched := ed.formText() == p.result
		change()
		if wasUntouched {
			p.result = ed.formText()
		}
		ed.buffer.pasted = &p
		ed.markChanged()
		ed.focusEmptyTitle()
	})}
}

// firstLineOffer adds the button that moves the text's first line into the empty title.
func (pb *formFields) firstLineOffer() {
	ed := pb.editor
	if ed.buffer.pasted == nil || ed.shownTitle() != "" {
		return
	}
	title, rest, fits := pastetext.CutFirstLine(ed.shownText())
	if !fits {
		return
	}

	p := *ed.buffer.pasted
	p.firstLine = title
	pb.Actions("title_offer", pb.offer("first_line", phrase.T("pasted.first_line"), p, func() {
		ed.writeTitle(title)
		ed.writeText(rest)
	})...)
}

// suggestionOffer returns the button that makes the item the suggested kind, or nil if that does
// not suit it. If the text names exactly one period, the button also takes that as the date.
func (pb *editorPages) suggestionOffer(p pasteRecord) []screen.Item {
	ed, suggestion := pb.editor, p.proposal.Suggestion
	if !ed.suits(suggestion) {
		return nil
	}

	// The period is taken only if the item has no date yet, and the period does not end before the
	// last day that the item already has.
	period, isSole := solePeriod(ed.namedDates())
	takesPeriod := isSole && !ed.buffer.hasDate() && period.End >= ed.buffer.Edition.Schedule.Until

	look := string(suggestion.Kind)
	if suggestion.Topic == signage.Road { // roadworks have the look of an outage, but nobody calls them one
		look = "road"
	}
	label := phrase.T("pasted.look." + look)
	if takesPeriod {
		label = phrase.T("pasted.dated."+look, "When", pb.office.typedPeriod(ed.eventOf(period)))
	}
	return pb.fields.offer("pasted_look", label, p, func() {
		ed.takeSuggestedKind(suggestion)
		if takesPeriod {
			ed.setDate(period)
		}
	})
}

// boilerplateOffer returns a button that removes one kind of boilerplate, or nil if the text has
// none. It looks first for a mail's greeting, request and closing, then for a post's greeting and
// hashtags, and then for the date under which a web site has posted the text.
func (pb *editorPages) boilerplateOffer(p pasteRecord) []screen.Item {
	ed, text := pb.editor, pb.editor.shownText()
	offer := func(label, notice string) []screen.Item {
		return pb.fields.offer("pasted_frame", phrase.T(label), p, func() { ed.writeText(notice) })
	}

	if notice, found := pastetext.WithoutMailBoilerplate(text); found {
		return offer("pasted.no_frame", notice)
	}
	if notice, found := pastetext.WithoutPostBoilerplate(text); found {
		return offer("pasted.no_tags", notice)
	}
	if notice, found := pastetext.WithoutPostingDate(ed.shownTitle(), text, pb.office.local(pb.office.now)); found {
		return offer("pasted.no_stamp", notice)
	}
	return nil
}
