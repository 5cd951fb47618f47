package visit

import (
	"okienko/apps/desk/flow/part"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Withdraw returns the command that takes a waiting ticket out of its queue. Cancelling in the office's name is a
// supervisor's right. A clerk who hands tickets out also takes them back, by giving them up for the resident.
func Withdraw(w part.Window, id queue.TicketID) office.Command {
	cancel := queue.CancelTicket{Desk: w.Seat.Desk, Ticket: id}
	if w.Auth.NeedsPIN() && w.CheckRight(cancel) != nil && w.HasRight(plan.Issue) {
		return queue.GiveUp{Ticket: id, Place: string(w.Seat.Desk)}
	}
	return cancel
}
