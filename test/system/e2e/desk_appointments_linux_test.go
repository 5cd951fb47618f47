package e2e

import (
	"slices"
	"testing"

	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/queue"
	"okienko/test/kit/label"
)

const callersPhone = "601 234 567"

// A clerk books for a caller, finds the appointment by the telephone number, moves it to today and
// checks the person in. Then she cancels another by its code.
func TestAppointmentsAtTheDesk(t *testing.T) {
	t.Parallel()
	o := prepare(t)
	clock := o.morning()
	for _, m := range o.Machines() {
		_, err := o.Member(m)
		o.check(err)
	}
	o.desk = o.window("desk", "desk-pc", deskWidth, deskHeight, "desk:\n  number: 3\n")
	o.watchCalendar()
	other := booking.Token("other").ID()
	o.check(o.Observer.Do(o.ctx, booking.BookByStaff{Booking: other, Service: "residence", At: queue.At(clock.at(12, 0)), Lang: "pl"}))
	o.signIn("Anna Nowak")

	o.answers(label.Of("agenda.next"), "", "ctrl+u")
	o.answers(label.Of("agenda.new"), "pesel", "Return")
	o.answers(label.End(3, "bookingcard.when_example"), "", "ctrl+k", "Return")
	o.answers(label.Of("desk.do.book"), callersPhone, "Return")
	called := o.untilBooking("booked for a later day", func(b booking.Booking) bool { return b.At > queue.At(clock.at(23, 0)) })

	o.answers(label.Of("desk.do.told"), "", "ctrl+6")
	o.answers(label.Of("agenda.new"), callersPhone, "Return")
	o.until("the search in the audit trail", func(s *office.State) bool {
		return slices.ContainsFunc(s.Queue.Traced, func(e queue.Traced) bool { return e.What == audittrail.RecordContactView{}.Kind() })
	})
	o.answers(label.Of("bookingcard.phone"), "", "2")
	o.answers(label.End(3, "bookingcard.when_example"), "", "Return")
	o.untilBooking("moved", func(b booking.Booking) bool { return b.Code == called.Code && b.At == queue.At(clock.at(8, 30)) })

	o.answers(label.Of("desk.do.told"), "", "ctrl+6")
	o.answers(label.Of("agenda.new"), called.Code, "Return")
	o.answers(label.Of("bookingcard.phone"), "", "1")
	o.untilBooking("checked in", func(b booking.Booking) bool { return b.ID == called.ID && b.Phase == booking.Arrived })

	o.answers(label.Of("desk.do.told"), "", "ctrl+6")
	o.answers(label.Of("agenda.new"), o.untilBooking("the other", func(b booking.Booking) bool { return b.ID == other }).Code, "Return")
	o.answers(label.Of("bookingcard.print"), "", "3")
	o.answers(label.AfterValue(2, "agenda.ask_call_off"), "", "Return")
	o.untilBooking("cancelled", func(b booking.Booking) bool { return b.ID == other && b.Phase == booking.Cancelled })
	o.noFileHolds(callersPhone)
}

// answers waits until the desk shows a text, then types and presses keys.
func (o *town) answers(shown, typed string, keys ...string) {
	o.t.Helper()
	o.shows(o.desk, "desk", shown)
	if typed != "" {
		o.check(o.desk.Type(o.ctx, typed))
	}
	for _, key := range keys {
		o.check(o.desk.Key(o.ctx, key))
	}
}

func (o *town) untilBooking(what string, fits func(booking.Booking) bool) (found booking.Booking) {
	o.t.Helper()
	o.until("an appointment: "+what, func(s *office.State) bool {
		at := slices.IndexFunc(s.Bookings.Bookings, fits)
		if at >= 0 {
			found = s.Bookings.Bookings[at]
		}
		return at >= 0
	})
	return found
}
