package describe

import (
	"okienko/apps/desk/flow/part"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Assistance needs and notes are personal data, so a desk shows them only to clerks who need them.

// SeesNeeds reports whether the clerk may see a ticket's assistance needs: the ticket concerns this
// desk, or the clerk receives residents for that service, as the front office does.
func SeesNeeds(w part.Env, t queue.Ticket) bool {
	return concernsDesk(w, t) || w.Viewer().Receives(&w.Office.Plan, t.Service)
}

// SeesNotes reports whether the clerk may read a ticket's notes. In an office without PINs
// everybody may. With PINs, the right covers the tickets of the department for which it was
// granted, and other tickets that concern the clerk's desk.
func SeesNotes(w part.Env, t queue.Ticket) bool {
	if !w.Auth.QueueNeedsPIN() {
		return true
	}

	service, _ := w.Office.Plan.Service(t.Service)
	if w.Office.Plan.May(w.Seat.Person, plan.SeeNotes, service.Department) {
		return true
	}
	return w.HasRight(plan.SeeNotes) && concernsDesk(w, t)
}

// concernsDesk reports whether the desk serves a ticket's service or has handled the ticket, or the
// ticket is reserved for its clerk.
func concernsDesk(w part.Env, t queue.Ticket) bool {
	if w.Serves(t.Service) {
		return true
	}

	d, _ := w.Office.Desk(w.Seat.Desk)
	wasServedHere := t.Phase != queue.Waiting && w.Seat.HasServed(&t)
	isReservedForClerk := t.ForPerson != "" && t.ForPerson == d.Who()
	return wasServedHere || isReservedForClerk
}

func visibleNeeds(w part.Env, t queue.Ticket) []queue.Need {
	if len(t.Needs) == 0 || !SeesNeeds(w, t) {
		return nil
	}
	return t.Needs
}
