package flow

import (
	"okienko/office/booking"
	"okienko/office/public"
	"okienko/office/queue"
)

// Standing returns what a ticket's holder is told now, including that an alert has stopped the service.
func (f frame) Standing(t queue.Ticket) public.Ticket {
	w := f.m.window()
	seen := f.m.walkin.Standing(w, t)
	seen.Alert = t.Live() && f.m.alerts.StopsService(w, t.Service)
	return seen
}

func (f frame) Bookings() *booking.State { return f.m.appointments.Bookings() }

func (f frame) HasUnsavedBooking() bool { return f.m.appointments.HasUnsaved(f.m.window()) }
