package pastetext

import (
	"okienko/apps/admin/flow/listtext"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Text that is pasted into an empty item may be more than a paragraph: opening hours make a table,
// and dated lines make a programme, which is a list of events. This file decides what the text
// becomes. It never chooses a title, since a notice may begin with its sender or its audience.

// Target describes the item that a text is pasted into.
type Target struct {
	Kind   signage.Kind
	Reader listtext.Programme // reads the rows of a programme

	// MayBecomeList is true for a notice that has nothing, such as a picture or a date, that a
	// table or a programme would lose.
	MayBecomeList bool

	// AwaitsRows is true for a table, a chart or a programme that has no rows and no source yet.
	AwaitsRows bool
}

// Proposal is what a pasted text is proposed to become. Text and Rows together have all its words.
type Proposal struct {
	Kind signage.Kind // the target's kind, unless a notice has become a table or a programme
	Text string
	Rows string // in a form that package listtext reads; empty if no rows were found

	// The remaining fields are set only if there are no Rows.
	Suggestion     Suggestion    // another kind that the user may prefer, such as an outage
	Level          signage.Level // the level that the text names, in case the target is a warning
	ProgrammeError phrase.Text   // why dated lines have not made a programme
}

// Propose interprets a text, whose lines have no spaces at their ends.
func Propose(text string, into Target) Proposal {
	switch {
	case into.MayBecomeList:
		return proposeForNotice(text, into.Reader)
	case into.AwaitsRows:
		return proposeForList(text, into)
	}
	return asParagraphs(text, into.Kind)
}

// proposeForNotice makes a table of opening hours, and a programme of dated lines. The text stays a
// notice if one of its dated lines is not understood.
func proposeForNotice(text string, reader listtext.Programme) Proposal {
	if hours, found := FindHours(text); found {
		return hours.as(signage.Table)
	}

	const minEvents = 2 // a text with one dated line is an invitation
	events, found := FindProgramme(text, minEvents, reader)
	if !found || length(events.Text) > signage.MaxText {
		return asParagraphs(text, signage.Notice)
	}
	if events.Error.Empty() {
		return events.as(signage.Events)
	}

	notice := asParagraphs(text, signage.Notice)
	notice.ProgrammeError = events.Error
	return notice
}

// proposeForList finds the rows for an item that is a programme or a table already. Rows that are
// not understood are taken too, since the item's form names the wrong line.
func proposeForList(text string, into Target) Proposal {
	if into.Kind == signage.Events {
		const minEvents = 1
		if events, found := FindProgramme(text, minEvents, into.Reader); found || !events.Error.Empty() {
			return events.as(into.Kind)
		}
	} else if cells, found := FindTable(text); found {
		return cells.as(into.Kind)
	}
	return asParagraphs(text, into.Kind)
}

func (l List) as(kind signage.Kind) Proposal {
	return Proposal{Kind: kind, Text: l.Text, Rows: l.Lines}
}

func asParagraphs(text string, kind signage.Kind) Proposal {
	paragraphs := Unwrapped(text)
	return Proposal{Kind: kind, Text: paragraphs, Suggestion: SuggestKind(paragraphs), Level: WarningLevel(text)}
}
