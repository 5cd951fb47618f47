package card

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/office/plan"
	"okienko/office/queue"
)

// input is the input of [dialog.Card].
type input struct {
	edits
	Seen       int           // the revision of the ticket on which the edits were made
	Before     fieldValues   // the ticket's values when the edits began
	OnEnter    action.Action // the default action when the card opened; dropped once an edit begins
	IsForNote  bool          // the key for a note opened the card, so Save is offered from the start
	ListsNeeds bool          // the needs are shown as a numbered list, in place of the other fields
}

// edits holds what the clerk has changed on a card. An unchanged field is zero, and follows the ticket.
type edits struct {
	Service     plan.ServiceID
	For         *queue.Recipient
	Where       queue.Where
	Appointment *string // a booking's ID; empty detaches the ticket from its appointment
	Priority    *bool
	Needs       []queue.Need
	Note        string
	Holder      *queue.TicketID // the ticket of the person who really came; empty if they have none
}

// Count returns the number of changed fields.
func (e edits) Count() (n int) {
	for _, isSet := range []bool{
		e.Service != "", e.For != nil, e.Where != "", e.Appointment != nil,
		e.Priority != nil, e.Needs != nil, e.Note != "", e.Holder != nil,
	} {
		if isSet {
			n++
		}
	}
	return n
}

var (
	_ part.CardInput  = input{}
	_ dialog.TickList = input{}
)

func (in input) IsWorthKeeping() bool { return in.Count() > 0 }
func (in input) ShowsTickList() bool  { return in.ListsNeeds }
func (in input) UnsavedNote() string  { return in.Note }

func (in input) WithoutNote() dialog.Input {
	in.Note = ""
	return in
}

func inputOf(w part.Env) input { return dialog.InputOf[input](w.Dialog) }

// edit applies a control's change to the card's edits.
func edit(w part.Env, change func(*edits)) {
	beginEdit(w)
	w.EditInput(func(in *input) { change(&in.edits) })
}

// beginEdit prepares for an edit: Enter no longer performs the default action, and the ticket's
// present revision counts as seen. If the ticket has changed since earlier edits, the old revision
// stays, so that saving warns of the change.
func beginEdit(w part.Env) {
	t := shownTicket(w)
	if !isOutdated(w, t) {
		markSeen(w, t)
	}
	rememberValues(w, t)
	w.EditInput(func(in *input) { in.OnEnter = "" })
}

func markSeen(w part.Env, t queue.Ticket) {
	w.EditInput(func(in *input) { in.Seen = t.Revision() })
}
