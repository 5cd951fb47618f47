package part

import (
	"okienko/apps/desk/flow/question"
	"okienko/office"
	"okienko/office/queue"
)

// What a clerk has entered about a visit goes with it, whichever key takes the ticket from her desk.

// CarryNote copies the unsaved note of a ticket's card into the open form. The card keeps it until it is stored.
func (w Window) CarryNote(id queue.TicketID) {
	card, _ := w.CardDraft(id)
	if w.Question.Note == "" {
		w.Question.Note, w.Question.CarriedNote = card.Card.Note, card.Card.Note
	}
}

// withRecord adds the draft of what was done to the end of a visit.
func (w Window) withRecord(commands []office.Command) []office.Command {
	finish, finishes := commands[0].(queue.FinishServing)
	t, busy := w.CurrentTicket()
	draft := w.RecordDraft
	if !finishes || !busy || draft.CurrentTicket != t.ID {
		return commands
	}
	finish.Done, finish.Outcome = draft.Record.Services(w.Office, t), draft.Record.Outcome
	if draft.Note != "" {
		finish.Note = queue.Sealed(draft.Note)
	}
	return append([]office.Command{finish}, commands[1:]...)
}

// strandedNote returns the command that saves the card's note, if c would take the ticket in hand away without it.
func (w Window) strandedNote(c office.Command, asked question.State) []office.Command {
	t, _ := w.CurrentTicket()
	card, _ := w.CardDraft(t.ID)
	leaves := false
	switch c := c.(type) {
	case queue.FinishServing, queue.ParkTicket, queue.ReportAbsent:
		leaves = true
	case queue.TransferTicket:
		leaves = c.Ticket == t.ID
	}
	if !leaves || card.Card.Note == "" || card.Card.Note == asked.CarriedNote {
		return nil
	}
	return []office.Command{queue.NoteTicket{Desk: w.Seat.Desk, Ticket: t.ID, Note: queue.Sealed(card.Card.Note)}}
}

// ForgetSaved takes out of the drafts what an accepted command has stored.
func (w Window) ForgetSaved(done Sent) {
	switch c := done.Command.(type) {
	case queue.NoteTicket:
		w.forgetNote(c.Ticket, string(c.Note))
		w.forgetNote(c.Ticket, done.Question.CarriedNote)
	case queue.TransferTicket:
		w.forgetNote(c.Ticket, done.Question.CarriedNote)
		if w.RecordDraft.CurrentTicket == c.Ticket {
			w.RecordDraft = question.State{} // if the person comes back, that is another visit
		}
	case queue.FinishServing:
		w.forgetNote(done.Question.CurrentTicket, done.Question.CarriedNote)
	}
}

func (w Window) forgetNote(id queue.TicketID, note string) {
	if card, _ := w.CardDraft(id); note != "" && card.Card.Note == note {
		card.Card.Note = ""
		w.keepCardDraft(card)
	}
}
