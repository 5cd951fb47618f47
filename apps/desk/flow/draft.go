package flow

import (
	"reflect"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// An unrelated key does not discard an unfinished answer. The latest one is saved as a draft and
// restored when the same question is opened for the same ticket. Only Esc or a change of clerk
// discards it.

// saveDraft saves an unfinished answer as the draft, before another question replaces it.
func (m Model) saveDraft() Model {
	if m.ask.hasInput() && m.ask.resumable() {
		m.draft = m.ask
	}
	return m
}

// turnTo opens a question, restoring its draft if there is one.
func (m Model) turnTo(fresh ask) Model {
	left, kept := m.ask, m.draft
	switch {
	case left.hasInput() && left.resumes(fresh):
		m.ask = left.resumed(fresh)
	case kept.resumes(fresh):
		m.draft = ask{}
		m = m.saveDraft()
		m.ask = kept.resumed(fresh)
	default:
		m = m.saveDraft()
		m.ask = fresh
	}
	return m
}

// resumable reports whether the question may return as a draft. The next walk-in or move is for a
// different person.
func (a ask) resumable() bool { return a.about != issuing && a.about != rebooking }

// resumes reports whether fresh is the same question about the same ticket.
func (a ask) resumes(fresh ask) bool {
	same := a.about == fresh.about && a.ticket == fresh.ticket
	return same && a.resumable() && (a.about != finishing || a.hand == fresh.hand)
}

// resumed returns the question reopened with its earlier input.
func (a ask) resumed(fresh ask) ask {
	a.hand, a.phase, a.selectionLost = fresh.hand, fresh.phase, false
	switch a.about {
	case breaking, arranging: // the selection is part of the answer
	case hallMessage:
		a.at, a.aimed = 0, false
	default:
		a.at, a.aimed = 0, aims(a.typed)
	}
	return a
}

// answers reports whether a command answers the open question.
func (a ask) answers(c office.Command) bool {
	switch c := c.(type) {
	case queue.NoteTicket:
		return a.about == noting || a.about == needing
	case queue.TransferTicket:
		return a.about == transferring
	case queue.FinishServing:
		return a.about == finishing || a.about == noting && string(c.Note) == a.typed
	case queue.CorrectFinish:
		return a.about == correcting
	case queue.BeginBreak:
		return a.about == breaking
	case queue.IssueTicket:
		return a.about == issuing
	case queue.ShowMessage:
		return a.about == hallMessage
	case booking.BookByStaff:
		return a.about == arranging
	case booking.Move:
		return a.about == rebooking
	}
	return !a.hasInput()
}

// staysOpenFor reports whether a command leaves the question open, so that the clerk can continue
// typing.
func (a ask) staysOpenFor(c office.Command) bool {
	switch c.(type) {
	case queue.PrintAgain, queue.Recall, queue.StartServing, queue.ClearMessage:
		return a.hasInput()
	}
	return false
}

// settle closes a question whose answer was accepted late, unless it has been edited since.
func (m Model) settle(asked ask) Model {
	if m.ask.same(asked) {
		m.ask = ask{}
	}
	if m.draft.same(asked) {
		m.draft = ask{}
	}
	return m
}

// same reports whether a and b are the same question with the same input.
func (a ask) same(b ask) bool {
	for _, q := range []*ask{&a, &b} {
		q.hand, q.phase, q.at, q.aimed, q.selectionLost = "", "", 0, false, false
	}
	return a.about != nothing && reflect.DeepEqual(a, b)
}
