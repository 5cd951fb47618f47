// Package lists is the part of the desk that shows the lists of tickets, and searches for a person.
//
// The lists are tabs: the waiting tickets, the parked tickets, and those that have had their turn
// (tabs.go). The search files implement two dialogs, Search and Serve now.
package lists

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/card"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/office/queue"
)

// Model is the state of the lists.
type Model struct {
	openTab action.Action  // the action that opened the list; "" means the waiting tickets
	focus   queue.TicketID // of the focused row

	// The clerk and her ticket at the last call of Sync, which looks for a change in them.
	clerk  string
	inHand queue.TicketID

	search search

	// requests numbers the search's requests, so that a late answer is never taken for the answer
	// to a newer request.
	requests int

	access station.Access // under which the search has decrypted its surnames
}

// Rule returns the rule of a tab or of a search.
func (m *Model) Rule(a action.Action) part.Rule {
	switch a {
	case action.ListWaiting, action.ListCalled, action.ListParked, action.ListMissed, action.ListDone:
		return part.Rule{When: part.WhileSeated, Do: part.EditHandler(func(w part.Env) {
			w.SuspendDialog()
			m.openTab = a
		})}
	case action.Serve:
		return part.Rule{When: part.WhileWorking(visit.MayServeNow), Do: serveNow}
	case action.Search:
		return part.Rule{When: part.WhileSeated, Do: part.EditHandler(openSearch)}
	}
	return part.Rule{}
}

// Prompt returns the prompt of a search.
func (m *Model) Prompt(kind dialog.Kind) part.Prompt {
	if kind == dialog.Search || kind == dialog.Serve {
		return m.searchPrompt(kind)
	}
	return part.Prompt{}
}

// Focus returns the ticket whose row has the focus; empty means none.
func (m *Model) Focus() queue.TicketID { return m.focus }

// SetFocus records which row has the focus.
func (m *Model) SetFocus(id queue.TicketID) { m.focus = id }

// FocusedTicket returns the ticket of the focused row.
func (m *Model) FocusedTicket(w part.Env) (queue.Ticket, bool) {
	if !w.IsSignedIn() || w.InEmergency() {
		return queue.Ticket{}, false
	}
	return w.Office.Ticket(m.focus)
}

// FocusHint returns the keyboard hint for the focused ticket.
func FocusHint(w part.Env, t queue.Ticket) phrase.Text {
	if w.CanCall(t.ID) {
		return phrase.T("desk.hint.row", "Number", t.Number())
	}
	return phrase.T("desk.hint.row_more", "Number", t.Number())
}

// Select calls a ticket from a list. If the ticket has details that the clerk should read before
// calling and they are not visible yet, it shows them first.
func (m *Model) Select(w part.Env, id queue.TicketID) []part.Intent {
	detailsShown := m.focus == id
	return callOrOpenCard(w, id, detailsShown)
}

// callOrOpenCard calls a ticket. It opens the ticket's card instead if the card has unsaved edits,
// if the desk cannot call the ticket, or if the clerk has yet to see its needs or notes.
func callOrOpenCard(w part.Env, id queue.TicketID, detailsShown bool) []part.Intent {
	if why, ok := w.MayWork(); !ok {
		w.ExplainDisabled(why)
		return nil
	}

	t, _ := w.Office.Ticket(id)
	_, isEdited := w.CardDraft(id)
	hasUnreadDetails := describe.HasNeedsOrNotes(t) && !detailsShown
	if isEdited || !w.CanCall(id) || hasUnreadDetails {
		card.Open(w, id)
		return nil
	}

	if r := w.CheckRight(queue.CallTicket{Desk: w.Seat.Desk, Ticket: id}); r != nil {
		w.ExplainDisabled(refusal.Text(r))
		return nil
	}
	return visit.Call(w, id)
}
