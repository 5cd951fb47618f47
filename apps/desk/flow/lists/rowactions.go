package lists

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/notes"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// menuRule returns the rule of an action on the ticket whose menu is open.
func menuRule(a action.Action) part.Rule {
	var r part.Rule
	switch a {
	case action.RowCall, action.RowAgain:
		r.Command = callRow
		r.Do = func(w part.Window) []part.Intent { return visit.Call(w, w.Question.Ticket) }
	case action.RowServe:
		r.Command = serveRow
		r.Do = func(w part.Window) []part.Intent {
			t, _ := w.Office.Ticket(w.Question.Ticket)
			return visit.ServeTicket(w, t)
		}
	case action.RowTransfer:
		r.Command = transferRow
		r.Do = part.Edits(func(w part.Window) { w.Ask(question.Transfer, w.Question.Ticket) })
	case action.RowNote:
		r.Command = noteRow
		r.Do = part.Edits(func(w part.Window) { w.Ask(question.Note, w.Question.Ticket) })
	case action.RowNeeds:
		r.Command = setRowNeeds
		r.Do = part.Edits(func(w part.Window) { notes.AskNeeds(w, w.Question.Ticket) })
	case action.RowCorrect:
		r.Command = correctRow
		r.Do = part.Edits(func(w part.Window) { visit.AskCorrection(w, w.Question.Ticket) })
	case action.RowPrint:
		r.Do = func(w part.Window) []part.Intent { return w.PrintAgain(w.Question.Ticket) }
	case action.RowCancel:
		r.Command = cancelRow
	case action.RowRelease:
		r.Command = releaseRow
	case action.RowRequeueLast:
		r.Command = requeueRowLast
	case action.RowRequeueByArrival:
		r.Command = requeueRowByArrival
	case action.RowPriority:
		r.Command, r.Adjust = changeRowClass, adjustPriorityButton
	default:
		return r
	}
	r.When = part.WhileWorking(part.OnlyIf(func(w part.Window) bool { return isInMenu(w, a) }))
	return r
}

// isInMenu reports whether the open menu has an action.
func isInMenu(w part.Window, a action.Action) bool {
	return w.Question.Kind == question.RowMenu && slices.Contains(MenuActions(w, w.Question.Ticket), a)
}

// toggledClass returns the class that a ticket has after toggling priority.
func toggledClass(w part.Window, id queue.TicketID) queue.Class {
	if t, _ := w.Office.Ticket(id); t.Class == queue.Preferential {
		return queue.Ordinary
	}
	return queue.Preferential
}

func adjustPriorityButton(w part.Window, it *screen.Item) {
	if toggledClass(w, w.Question.Ticket) == queue.Ordinary {
		it.Label = phrase.T("desk.do.row_ordinary")
	}
}

func callRow(w part.Window) office.Command {
	return queue.CallTicket{Desk: w.Seat.Desk, Ticket: w.Question.Ticket}
}

func serveRow(w part.Window) office.Command {
	return queue.ServeNow{Desk: w.Seat.Desk, Ticket: w.Question.Ticket}
}

func transferRow(w part.Window) office.Command {
	return queue.TransferTicket{Desk: w.Seat.Desk, Ticket: w.Question.Ticket}
}

func noteRow(w part.Window) office.Command {
	return queue.NoteTicket{Desk: w.Seat.Desk, Ticket: w.Question.Ticket, Note: notes.Placeholder}
}

func setRowNeeds(w part.Window) office.Command {
	return queue.NoteTicket{Desk: w.Seat.Desk, Ticket: w.Question.Ticket}
}

func changeRowClass(w part.Window) office.Command {
	return queue.ChangeClass{Desk: w.Seat.Desk, Ticket: w.Question.Ticket, Class: toggledClass(w, w.Question.Ticket)}
}

func correctRow(w part.Window) office.Command {
	return queue.CorrectFinish{Desk: w.Seat.Desk, Ticket: w.Question.Ticket}
}

func cancelRow(w part.Window) office.Command {
	return visit.Withdraw(w, w.Question.Ticket)
}

func releaseRow(w part.Window) office.Command {
	return queue.ReleaseParked{Desk: w.Seat.Desk, Ticket: w.Question.Ticket}
}

func requeueRowLast(w part.Window) office.Command {
	return queue.WaitAgain{Desk: w.Seat.Desk, Ticket: w.Question.Ticket, Where: queue.AtEnd}
}

func requeueRowByArrival(w part.Window) office.Command {
	return queue.WaitAgain{Desk: w.Seat.Desk, Ticket: w.Question.Ticket, Where: queue.ByArrival}
}
