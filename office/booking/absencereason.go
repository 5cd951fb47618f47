package booking

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// whyAway returns the reason of an absence that takes a desk from an appointment. Each is tried without the others that
// have a reason, since two may cover the same hour.
func (s *State) whyAway(q *queue.State, b Booking) plan.Names {
	day := q.Plan.On(s.Zone.Date(b.At))
	// desksWith counts the appointment's desks if, of the absences with a reason, only one held, or for "" none.
	desksWith := func(id plan.EntryID) int {
		trial := day.Only(func(e *plan.CalendarEntry) bool { return e.Reason == "" || e.ID == id })
		return len(s.emptySchedule(&q.Plan, trial).visit(b).desks)
	}
	for _, e := range day.Entries() {
		if e.Reason != "" && !isCalledOff(q, b, day.Date) && desksWith(e.ID) < desksWith("") {
			return q.Plan.Named(e.Reason)
		}
	}
	return plan.Names{}
}
