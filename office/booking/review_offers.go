package booking

import (
	"reflect"
	"slices"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The hours of the offers say what can be booked, not what can be served. So when a manager
// shortens an offer, the appointments that were already made "outlast" it: they are marked
// Booking.OutsideOffers, and the review does not withdraw them. This holds from
// [feature.BookingBeyondOffers] on.
//
// The review (review.go) withdraws an appointment whose [Seat] has no desk. So this file tries the
// seats under the old and the new offers, and compares them.

// OutlastOffers marks as OutsideOffers the appointments that would lose their desk only because
// q.Plan has other offers than before had. A preview of a plan calls it on a copy of the bookings.
func (s *State) OutlastOffers(q *queue.State, before *plan.Plan) {
	if !q.AtLevel(feature.BookingBeyondOffers) || len(s.Bookings) == 0 {
		return
	}
	if slices.EqualFunc(before.Appointments, q.Plan.Appointments, seatAlike) {
		return
	}

	days := indexedDays(&q.Plan)
	for _, date := range s.comingDates(q.Now.Add(-day)) { // a visit under way still takes its desk
		s.outlastOn(q, days, before.Appointments, date)
	}
}

// seatAlike reports whether two offers give the same desks to every appointment that has been made.
func seatAlike(a, b plan.Offer) bool {
	// These limits apply only to new bookings.
	b.Places = a.Places
	b.Online = a.Online
	b.WalkIn = a.WalkIn
	b.Horizon = a.Horizon
	return reflect.DeepEqual(a, b)
}

// outlastOn marks as OutsideOffers the appointments of a date that have a desk under oldOffers, and
// none under the plan's offers. For example, if the offer now ends at 12:00 instead of 15:00, an
// appointment at 14:00 stays valid. days are those of q.Plan.
func (s *State) outlastOn(q *queue.State, days plan.Days, oldOffers []plan.Offer, date calendar.Date) {
	// SeatsAt lists the same bookings in the same order under any plan, so its results share their indexes.
	byNewOffers := s.seatsAt(days, date, q.Now) // before any is marked
	losesDesk := func(seat Seat) bool { return seat.Desk == "" && !seat.Withdrawn && !seat.OutsideOffers }
	if !slices.ContainsFunc(byNewOffers, losesDesk) {
		return
	}

	day := days.On(date)
	planWithOldOffers := q.Plan
	planWithOldOffers.Appointments = oldOffers

	var marked []*Booking
	for i, seat := range s.SeatsAt(&planWithOldOffers, date, q.Now) {
		if seat.Desk != "" && losesDesk(byNewOffers[i]) && s.isInReceptionHours(day.Certain(), seat.Booking) {
			b := s.booking(seat.ID)
			b.OutsideOffers = true
			marked = append(marked, b)
		}
	}

	// A mark is taken back if its booking still has no desk, or takes the desk of a booking that
	// fits the new offers. Taking one mark back changes the seats, so this repeats until nothing
	// changes.
	for count := 0; count != len(marked); {
		count = len(marked)
		for i, seat := range s.seatsAt(days, date, q.Now) {
			if seat.Desk != "" {
				continue
			}

			isDisplaced := byNewOffers[i].Desk != "" && !seat.Withdrawn
			for _, b := range marked {
				isInItsWay := isDisplaced && b.overlap(seat.At, seat.Ends()) > 0
				if b.ID == seat.ID || isInItsWay {
					b.OutsideOffers = false
				}
			}
			marked = slices.DeleteFunc(marked, func(b *Booking) bool { return !b.OutsideOffers })
		}
	}
}

// isInReceptionHours reports whether b lies within the hours that are published for each of its
// services. For a service that is by appointment only, these are the hours of its offers.
func (s *State) isInReceptionHours(day plan.Day, b Booking) bool {
	hours := s.Zone.Hours(b)
	isClosedThen := func(id plan.ServiceID) bool { return !day.Reception(id).Holds(hours.From, hours.To) }
	return !b.anyService(isClosedThen)
}

// OutsideOffers counts the future appointments that stay valid although p no longer offers their
// time.
func (s *State) OutsideOffers(p *plan.Plan, now queue.Moment) (count int) {
	days := indexedDays(p)
	for _, date := range s.comingDates(now) {
		if !slices.ContainsFunc(s.On(date), func(b Booking) bool { return b.OutsideOffers }) {
			continue
		}

		day := days.On(date).Certain()
		for _, seat := range s.seatsAt(days, date, now) {
			hours := s.Zone.Hours(seat.Booking)
			isOutside := func(id plan.ServiceID) bool { return !day.Appointments(id).Holds(hours.From, hours.To) }
			isValid := seat.Desk != "" && !seat.Withdrawn
			isComing := seat.At >= now && seat.Phase != Arrived
			if seat.OutsideOffers && isValid && isComing && seat.anyService(isOutside) {
				count++
			}
		}
	}
	return count
}
