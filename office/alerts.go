package office

import (
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/queue"
)

// followAlerts tells the appointments which alerts halt the calls in each building.
func (s *State) followAlerts(now queue.Moment) {
	if !s.Queue.AtLevel(feature.AlertsReachBookings) {
		return
	}

	var halts []booking.Halt
	for _, site := range s.Queue.Plan.Sites {
		for _, alert := range s.Signage.StoppingAt(&s.Queue.Plan, site.ID, now) {
			halts = append(halts, booking.Halt{Site: site.ID, From: alert.From, Until: alert.Until, Drill: alert.Drill})
		}
	}
	s.Bookings.FollowAlerts(&s.Queue, halts, now)
}
