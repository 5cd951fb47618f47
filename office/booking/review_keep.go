package booking

import (
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A change of the plan or its calendar withdraws the appointments that it leaves without a place. The
// manager may keep them instead: a department that is closed on Friday can still receive those who
// have booked, and one clerk can take two people who were meant for two desks.
//
// A kept appointment becomes an extra one, as if staff had booked it in spite of the change; see
// extra.go. So its holder is told nothing, and only a later change can withdraw it.

// Keep keeps the appointments that q.Plan displaces and the plan before did not, provided that their
// building is open and a desk or stand-in can serve them. It returns them, ordered by time.
//
// It must run before the review that follows the change. A preview calls it on a copy of the bookings.
func (s *State) Keep(q *queue.State, before *plan.Plan) (kept []Booking) {
	s.OutlastOffers(q, before) // these stand anyway

	days := indexedDays(&q.Plan)
	for _, date := range s.comingDates(q.Now) {
		displaced := s.newlyDisplaced(q, days, before, date)
		if displaced == nil {
			continue
		}

		sched := s.emptySchedule(&q.Plan, days.On(date))
		s.fill(sched, func(Booking) bool { return true })
		for _, old := range displaced {
			b, canBeKept := sched.asKept(q, old)
			if !canBeKept {
				continue
			}

			*s.booking(b.ID) = b
			if b.Desk != old.Desk && b.Phase == Booked {
				s.notifyOfDeskChange(q, old, b)
			}
			kept = append(kept, b)
		}
	}
	return kept
}

// newlyDisplaced returns the appointments of a date that a review would withdraw: either now, or
// later because of a new closure or absence without an end date. days are those of q.Plan.
func (s *State) newlyDisplaced(q *queue.State, days plan.Days, before *plan.Plan, date calendar.Date) (list []Booking) {
	var was, willBe []Seat // made when first needed; all lists have the same bookings in the same order
	losesDesk := func(i int) bool {
		if was == nil {
			was = s.Seats(before, date)
			willBe = s.Seats(&q.Plan, date)
		}
		return was[i].Desk != "" && willBe[i].Desk == ""
	}

	for i, seat := range s.seatsAt(days, date, q.Now) {
		if seat.Withdrawn || seat.Phase == Arrived || seat.At < q.Now {
			continue
		}

		isWithdrawnNow := seat.Phase == Booked && (seat.Desk == "" || isCalledOff(q, seat.Booking, date))
		isSureOfDesk := seat.Desk != "" && !seat.Undecided
		if isWithdrawnNow || (!isSureOfDesk && losesDesk(i)) {
			list = append(list, seat.Booking)
		}
	}
	return list
}

// asKept returns b as an extra appointment, or false if it could not take place even so.
func (sched *schedule) asKept(q *queue.State, b Booking) (Booking, bool) {
	isStaffed := func() bool { return len(sched.staffedVisit(&b).desks) > 0 }
	if !isStaffed() {
		b.Desk = "" // the desk that staff had chosen is away, so any other will do
	}
	if !isStaffed() || !sched.allowsCheckIn(q, &b) {
		return b, false
	}

	b.Extra = true
	b.OutsideOffers = false
	b.Despite = sched.obstacles(q, &b)
	return b, !isCalledOff(q, b, sched.day.Date)
}

// isDespiteClosure reports whether b stands although staff know that its service is closed at its time.
func (b Booking) isDespiteClosure() bool {
	return b.Despite != nil && b.Despite.Closed+b.Despite.ClosedToday > 0 && !b.Withdrawn
}
