package visit

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/notes"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/queue"
)

// The forms that transfer a ticket and that finish a visit both have a field for a note.

// noteID is the ID of that field.
const noteID = "note"

// noteInput is the part of the input that both forms share.
type noteInput struct {
	Note    string
	carried string // what was copied into Note from the ticket's card
}

func (n noteInput) CarriedNote() string { return n.carried }

// dropCarried empties a note that is still an unchanged copy of the card's note.
func (n *noteInput) dropCarried() {
	if n.Note == n.carried {
		*n = noteInput{}
	}
}

// typedNote returns the note in the open form.
func typedNote(w part.Env) string {
	if w.Dialog.Kind == dialog.Transfer {
		return transferOf(w).Note
	}
	return recordOf(w).Note
}

func editNote(w part.Env, change func(*noteInput)) {
	switch w.Dialog.Kind {
	case dialog.Transfer:
		w.EditInput(func(in *transferInput) { change(&in.noteInput) })
	case dialog.Finish:
		w.EditInput(func(in *recordInput) { change(&in.noteInput) })
	}
}

// carryNote copies the unsaved note of a ticket's card into the open form. The card keeps it until it is stored.
func carryNote(w part.Env, id queue.TicketID) {
	if typedNote(w) != "" {
		return
	}
	card, _ := w.CardDraft(id)
	note := part.CardNote(card)
	editNote(w, func(n *noteInput) { *n = noteInput{Note: note, carried: note} })
}

// takesNote reports whether the open dialog can send a note.
func takesNote(w part.Env) bool {
	return w.Dialog.Kind == dialog.Transfer || w.Dialog.IsFinishing()
}

// commandWithNote returns the open dialog's command with a placeholder note, to check the right to
// write one.
func commandWithNote(w part.Env) office.Command {
	switch {
	case w.Dialog.IsFinishing():
		return queue.FinishServing{Desk: w.Seat.Desk, Note: notes.Placeholder}
	case staysHere(w):
		return queue.NoteTicket{Desk: w.Seat.Desk, Ticket: w.Dialog.Ticket, Note: notes.Placeholder}
	}
	return queue.TransferTicket{Desk: w.Seat.Desk, Ticket: w.Dialog.Ticket, Note: notes.Placeholder}
}

func focusNote(w part.Env) { w.BeginDetour(noteID) }

// addNote adds the note's field, for a clerk who may write one.
func addNote(w part.Env, f *part.Form) {
	f.Keys(action.AttachNote)
	if w.CheckActionRight(action.AttachNote) != nil && typedNote(w) == "" {
		return
	}

	b := f.Field(noteID, phrase.T("desk.do.note_along"), typedNote(w), func(text string) {
		editNote(w, func(n *noteInput) { n.Note = text })
	})
	b.KeepsTextOnFocus = true
	b.Error = noteError(w)
	b.MaxLength = dialog.MaxNoteBytes
}

func noteError(w part.Env) phrase.Text {
	return part.TooLongText(typedNote(w), dialog.Truncate(typedNote(w), dialog.MaxNoteBytes))
}

// checkNote reports whether the note is valid. If it is not, it focuses the field and shows the
// error.
func checkNote(w part.Env) bool { return w.CheckField(noteID, noteError(w)) }
