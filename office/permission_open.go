package office

import (
	"slices"
	"strings"
	"time"

	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Once a manager has set the first PIN, the office is protected, and commands need a person with
// the right. The exceptions are listed here. They last until the manager requires PINs for the queue
// too, so that no clerk needs a PIN to call a ticket, and nobody is locked out in a fire.

// SubcommandPrefix begins the client name of a subcommand of okienko-member. It matters only below
// feature.FirstPINEverywhere.
const SubcommandPrefix = "subcommand-"

// newBookingPeriod is how long after booking an appointment a clerk can print its slip without
// signing in.
const newBookingPeriod = 10 * time.Minute

// isOpenUntilGuarded reports whether anybody may send c in an office that is protected but not
// guarded. The role of the sender's computer must still allow c.
func (s *State) isOpenUntilGuarded(c Command, client string, at queue.Moment) bool {
	switch c := c.(type) {
	case queue.AdoptPlan, queue.SaveEntry, queue.RemoveEntry, queue.ChangeHours, queue.CloseDay:
		return false // these manage the office, and can cancel appointments
	case queue.StopService:
		return c.Pause || !s.wouldCancelBookings(c, at)
	case queue.Command, signage.RaiseAlert, signage.EndAlert:
		return true
	case booking.BookByStaff:
		_, replacesAnother := s.Bookings.Booking(c.Replaces)
		return !replacesAnother
	case booking.PrintSlip:
		b, _ := s.Bookings.Booking(c.Booking)
		return b.MadeByStaffAt != 0 && at.Since(b.MadeByStaffAt) < newBookingPeriod
	case machines.InviteMachine, machines.RevokeMachine, machines.ChangeAuthority, machines.ConfirmRecoveryKey:
		return !s.Queue.AtLevel(feature.FirstPINEverywhere) && strings.HasPrefix(client, SubcommandPrefix)
	}
	return false
}

// wouldCancelBookings reports whether a full stop of a service covers one of today's appointments.
func (s *State) wouldCancelBookings(stop queue.StopService, at queue.Moment) bool {
	until := stop.Until
	if until == 0 {
		until = max(s.Queue.Day.Closes, at)
	}

	return slices.ContainsFunc(s.Bookings.Bookings, func(b booking.Booking) bool {
		isCovered := at <= b.At && b.At < until && slices.Contains(b.Services(), stop.Service)
		return isCovered && b.Phase == booking.Booked && !b.Withdrawn
	})
}
