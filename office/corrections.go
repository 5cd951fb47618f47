package office

import (
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// applyToQueue applies a command of package queue. A correction and its undo may also change appointments.
// woken are the events of the timers that were due by then; PassTime does nothing but fire those.
func (s *State) applyToQueue(c queue.Command, at queue.Moment) (woken, events []queue.Event, refusal *queue.Refusal) {
	switch c := c.(type) {
	case queue.CorrectTicket:
		woken, _, _ = s.Queue.Apply(queue.PassTime{}, at)
		events, refusal = s.Bookings.Correct(c, &s.Queue, at)
		return woken, events, refusal
	case queue.Undo:
		if last, _ := s.Queue.Undoable(c.Desk, at); last.IsCorrection() {
			woken, _, _ = s.Queue.Apply(queue.PassTime{}, at)
			events, refusal = s.Bookings.UndoCorrection(c, &s.Queue, at)
			return woken, events, refusal
		}
	}
	return s.Queue.Apply(c, at)
}

// rightsToCorrectTicket requires, for each corrected field, the right of the ordinary command that changes that field.
// For example, a new priority needs Issue, as ChangeClass does.
func rightsToCorrectTicket(check permissionCheck, command Command) []requiredRight {
	c := command.(queue.CorrectTicket)
	t, _ := check.Queue.Ticket(c.Ticket)
	rights := check.toRedirect(c, t)
	if c.Priority != nil || c.Appointment != nil {
		rights = append(rights, plan.Issue)
	}
	hasSeparateNote := len(c.Note) > 0 && !c.Redirects() // a transfer may carry a note
	if c.Needs != nil || hasSeparateNote || len(rights) == 0 {
		rights = append(rights, plan.Serve)
	}
	needs := check.forTicket(c.Desk, c.Ticket, withNoteRight(c.Note, rights...)...)
	if c.Joins() { // the ticket is joined to an appointment, which may be another department's
		if b, known := check.Bookings.Booking(booking.ID(*c.Appointment)); known && b.Service != t.Service {
			needs = append(needs, check.forBooking(b.ID)...)
		}
	}
	return needs
}

// toRedirect returns the rights for a correction's service, recipient and place.
//
// For example, a missed ticket goes back to the end of its queue with Serve alone. Its place by arrival also needs
// RecallMissed, and the front needs Transfer on top of that.
func (check permissionCheck) toRedirect(c queue.CorrectTicket, t queue.Ticket) (rights []plan.Right) {
	transfers := c.Service != "" || c.For != nil
	switch {
	case c.PutsBack(t) && t.Phase == queue.Parked: // unlike a missed ticket, it needs Transfer for any place but the front
		rights = []plan.Right{plan.Serve}
		transfers = transfers || c.Where != queue.AtFront
	case c.PutsBack(t) && c.Where == queue.AtEnd:
		rights = []plan.Right{plan.Serve}
	case c.PutsBack(t):
		rights = []plan.Right{plan.Serve, plan.RecallMissed}
		transfers = transfers || c.Where == queue.AtFront
	case c.Redirects() && t.InHand() && !check.Queue.SendsOn(c): // the resident stays at this desk
		return []plan.Right{plan.Serve}
	default:
		transfers = c.Redirects()
	}
	if transfers {
		rights = append(rights, plan.Transfer)
	}
	return rights
}

// rightsToCorrectHolder does not require CherryPick: the clerk chose nobody, and only records who came.
func rightsToCorrectHolder(check permissionCheck, command Command) []requiredRight {
	c := command.(queue.CorrectHolder)
	if c.NoTicket {
		return check.sittingAt(c.Desk, plan.Serve, plan.Issue)
	}
	return check.sittingAt(c.Desk, plan.Serve)
}

func rightsToPrintCopy(check permissionCheck, command Command) []requiredRight {
	c := command.(queue.PrintCopy)
	return check.forTicket(c.Desk, c.Ticket, plan.Issue)
}
