package station

import (
	"slices"

	"okienko/office/queue"
)

// PreviousVisit returns the visit that undo would bring back, if the clerk has just taken back the call after it.
func (s *Station) PreviousVisit() (queue.Ticket, bool) {
	finish, ok := s.UndoableMove()
	if !ok || finish.What != "finish" {
		return queue.Ticket{}, false
	}
	hasUndoneCall := slices.ContainsFunc(s.Office.Calls, func(c queue.Call) bool {
		return c.Desk == s.Seat.Desk && c.Withdrawn && c.At >= finish.At
	})
	t, _ := s.Office.Ticket(finish.Before.ID)
	isUntouched := t.Steps == finish.Steps
	return t, hasUndoneCall && isUntouched
}
