package visit

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/notes"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office"
	"okienko/office/queue"
)

// A note can go with a transfer, or with the end of a visit.

const noteID = "note"

func takesNote(w part.Window) bool { return w.Question.Kind == question.Transfer || isFinishing(w) }

// commandWithNote returns the open question's command with a placeholder note.
func commandWithNote(w part.Window) office.Command {
	switch {
	case isFinishing(w):
		return queue.FinishServing{Desk: w.Seat.Desk, Note: notes.Placeholder}
	case staysHere(w):
		return queue.NoteTicket{Desk: w.Seat.Desk, Ticket: w.Question.Ticket, Note: notes.Placeholder}
	}
	return queue.TransferTicket{Desk: w.Seat.Desk, Ticket: w.Question.Ticket, Note: notes.Placeholder}
}

func focusNote(w part.Window) { w.BeginDetour(noteID) }

// addNote adds the note's field, for a clerk who may write one.
func addNote(w part.Window, f *part.Form) {
	f.Keys(action.AttachNote)
	if w.CheckActionRight(action.AttachNote) != nil && w.Question.Note == "" {
		return
	}
	b := f.Field(noteID, phrase.T("desk.do.note_along"), w.Question.Note, builder.Setter(&w.Question.Note))
	b.Amended, b.Fault = true, noteFault(w)
	b.MaxLength = question.MaxNoteBytes
}

func noteFault(w part.Window) phrase.Text {
	return part.TooLong(w.Question.Note, question.Truncate(w.Question.Note, question.MaxNoteBytes))
}

func checkNote(w part.Window) bool { return w.CheckField(noteID, noteFault(w)) }
