// Package card is the part of the desk that shows one ticket: what its holder is told, the fields
// that a clerk can correct, and the actions on it.
//
// A card opens untouched. It then follows its ticket, and Enter performs the ticket's default
// action, such as calling it. Once the clerk changes a field, the card has edits: Enter saves them
// together, and the card warns if somebody else has changed the ticket in the meantime.
//
// # Files
//
//   - card.go opens the card, and input.go holds its edits.
//   - form.go lays it out. fields.go, needs.go and appointment.go add its fields.
//   - actions.go and stranded.go add its buttons.
//   - save.go checks and sends the edits, and conflict.go compares them with other clerks' changes.
package card

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/notes"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/queue"
)

// Rule returns the rule of an action that opens a card, or that a card offers.
func Rule(a action.Action) part.Rule {
	switch a {
	case action.OpenCard:
		return part.Rule{When: part.WhileWorking(mayOpen), Do: part.EditHandler(openTarget)}
	case action.Note:
		return part.Rule{When: part.WhileWorking(hasTarget), Command: sampleNote, Do: part.EditHandler(editNote)}
	case action.Needs:
		return needsRule()
	case action.HasTicket:
		return part.Rule{When: part.WhileWorking(part.OnlyIf(canFindHolderTicket)), Do: part.EditHandler(openHolderSearch)}
	}
	return actionRule(a)
}

// Prompt returns the prompt of the card.
func Prompt(kind dialog.Kind) part.Prompt {
	if kind != dialog.Card {
		return part.Prompt{}
	}
	return part.Prompt{
		Form:         buildForm,
		Choices:      needChoices,
		Accept:       accept,
		ClaimsLetter: claimsLetter,
		IsValid:      func(w part.Env) bool { return shownTicket(w).ID != "" },
	}
}

// claimsLetter reports whether a typed letter belongs to the card instead of starting a search. It does once the
// clerk has turned to the fields. If the needs are listed, it also moves the keyboard to their search field.
func claimsLetter(w part.Env) bool {
	if inputOf(w).ListsNeeds {
		w.FocusOn(findNeedID)
	}
	return w.Dialog.Focus != "" || w.Dialog.HasInput()
}

// FillScreen adds the link to the card of the current ticket.
func FillScreen(w part.Env, s *viewmodel.Screen) {
	if _, busy := w.CurrentTicket(); busy {
		s.OpenCard = w.Button(action.OpenCard)
		s.OpenCard.Label = phrase.T("ticketcard.correct")
	}
}

// Open opens a ticket's card, with the edits that were left on it. It reports whether it could.
func Open(w part.Env, id queue.TicketID) bool {
	if w.InEmergency() {
		return false
	}
	if why, ok := w.MayWork(); !ok {
		w.ExplainDisabled(why)
		return false
	}

	t, known := w.Office.Ticket(id)
	if !known {
		w.ExplainDisabled(phrase.T("desk.reason_gone"))
		return false
	}

	w.OpenDialog(dialog.Card, id)
	if !w.Dialog.HasInput() {
		w.Dialog.Input = input{Seen: t.Revision(), OnEnter: defaultAction(w, t)}
	}
	showFields(w, "")
	return true
}

// OnUpdate marks the ticket's new state as seen, unless the card has edits. In that case the clerk
// must be warned of the change.
func OnUpdate(w part.Env) {
	if w.Dialog.Kind == dialog.Card && !w.Dialog.HasInput() {
		markSeen(w, shownTicket(w))
	}
}

// shownTicket returns the ticket of the open card.
func shownTicket(w part.Env) queue.Ticket {
	t, _ := w.Office.Ticket(w.Dialog.Ticket)
	return t
}

// targetTicket returns the ticket that a key is meant for: the open card's ticket, or else the
// focused, the current or the next one. It returns "" if there is none.
func targetTicket(w part.Env) queue.TicketID {
	if w.Dialog.Kind == dialog.Card {
		return w.Dialog.Ticket
	}
	if t, ok := w.FocusedTicket(); ok {
		return t.ID
	}
	if t, busy := w.CurrentTicket(); busy {
		return t.ID
	}
	t, _ := w.NextTicket()
	return t.ID
}

func hasTarget(w part.Env) (phrase.Text, bool) {
	return phrase.T("desk.reason_nobody"), targetTicket(w) != ""
}

// selectedSearchResult returns the ticket that is selected in the search, if any.
func selectedSearchResult(w part.Env) queue.TicketID {
	if w.Dialog.Kind != dialog.Search {
		return ""
	}
	all := w.Choices()
	if w.Dialog.Cursor >= len(all) {
		return ""
	}
	t, _ := w.Office.Ticket(queue.TicketID(all[w.Dialog.Cursor].ID)) // the row may be a service or an appointment
	return t.ID
}

func mayOpen(w part.Env) (phrase.Text, bool) {
	why, ok := hasTarget(w)
	return why, ok || selectedSearchResult(w) != ""
}

// openTarget opens the card that the key is meant for. A click on the link beside the current
// ticket, or the key while a card is open, leads to the current ticket.
func openTarget(w part.Env) {
	t, busy := w.CurrentTicket()
	isLink := w.LastClick == part.Press{Action: action.OpenCard, At: w.Now}
	switch {
	case busy && (isLink || w.Dialog.Kind == dialog.Card):
		Open(w, t.ID)
	case selectedSearchResult(w) != "":
		OpenFound(w, selectedSearchResult(w))
	default:
		Open(w, targetTicket(w))
	}
}

// sampleNote returns a command that is never sent, but checked for the right to write a note.
func sampleNote(w part.Env) office.Command {
	return queue.NoteTicket{Desk: w.Seat.Desk, Ticket: targetTicket(w), Note: notes.Placeholder}
}

// editNote opens the card with the focus in its field for a note.
func editNote(w part.Env) {
	canEdit := openToEdit(w)
	if !canEdit {
		return
	}
	w.EditInput(func(in *input) { in.IsForNote = true })
	w.FocusOn(noteID)
}

// openToEdit opens the card for a key that leads to a field, and reports whether the fields are
// shown.
func openToEdit(w part.Env) bool {
	isOpen := Open(w, targetTicket(w))
	if !isOpen {
		return false
	}

	beginEdit(w)
	if inputOf(w).Holder != nil { // an unsaved change of holder hides the other fields
		w.ExplainDisabled(phrase.T("ticketcard.save_first"))
		return false
	}
	return true
}
