package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/plan"
)

// These reports come from a member whose data ends on the 23rd.
var (
	calendarWaits   = booking.AwaitCalendar{Of: at("23 06:00"), Until: at("30 06:00")}
	calendarDecided = booking.AwaitCalendar{Of: calendarWaits.Of}
)

// restoredWithLeave returns an office whose backup has a leave on the 26th, and the command that
// returns two appointments. "on leave" was booked for the 26th after the leave was called off.
func restoredWithLeave(t *testing.T) (*scene, booking.ReturnBookings) {
	newer, s := forked(t)
	s.save(entry{What: plan.Away, When: onDay(26), Who: bothDesks})
	newer.must(byStaff("on leave", "id-card", "26 09:00"))
	newer.must(byStaff("other", "id-card", "27 09:00"))
	return s, newer.returned()
}

func TestAReturnedAppointmentIsNotWithdrawnWhileTheCalendarWaits(t *testing.T) {
	for name, returnsFirst := range map[string]bool{"reported first": false, "returned first": true} {
		t.Run(name, func(t *testing.T) {
			s, returned := restoredWithLeave(t)
			if returnsFirst {
				s.must(returned)
			}
			s.must(calendarWaits)
			s.must(returned)

			s.until("25 08:00")
			s.want("two days later", []any{s.get("on leave").Withdrawn, s.send()}, "[false ]")

			s.unsave(plan.Away)
			s.must(calendarDecided)
			s.until("25 08:30")
			s.want("with the calendar back", []any{s.get("on leave").Withdrawn, s.send()}, "[false ]")
		})
	}
}

func TestAReturnedAppointmentIsWithdrawnOnceTheCalendarIsDeclined(t *testing.T) {
	s, returned := restoredWithLeave(t)
	s.must(calendarWaits)
	s.must(returned)
	s.until("24 08:00")

	s.must(calendarDecided)
	s.until("24 08:01")
	s.want("declined", []any{s.get("on leave").Withdrawn, s.send()}, "[true withdrawn]")
}

func TestTheWaitForTheCalendarEndsByItself(t *testing.T) {
	s, returned := restoredWithLeave(t)
	s.must(booking.AwaitCalendar{Of: calendarWaits.Of, Until: at("24 10:00")})
	s.must(returned)

	s.until("24 09:59")
	s.want("before its end", s.get("on leave").Withdrawn, false)
	s.until("24 10:01")
	s.want("after its end", s.get("on leave").Withdrawn, true)
}

func TestANewClosureWithdrawsAReturnedAppointmentWhileTheCalendarWaits(t *testing.T) {
	s, returned := restoredWithLeave(t)
	s.must(calendarWaits)
	s.must(returned)
	s.until("24 08:00")

	s.save(entry{What: plan.Closed, When: onDay(27), Who: civil})
	s.want("withdrawn", []any{s.get("other").Withdrawn, s.get("on leave").Withdrawn}, "[true false]")
}

func TestTheNewestDataDecidesWhetherTheCalendarWaits(t *testing.T) {
	s := newScene(t)
	heeds := func(c booking.AwaitCalendar) bool { return s.Bookings.Heeds(c, s.now) }
	older := booking.AwaitCalendar{Of: at("22 12:00"), Until: calendarWaits.Until}
	newer := booking.AwaitCalendar{Of: at("23 06:30"), Until: calendarWaits.Until}

	s.want("a decision without a wait", heeds(calendarDecided), false)
	s.must(calendarWaits)
	s.want("a repeat, and older data", []bool{heeds(calendarWaits), heeds(older), heeds(booking.AwaitCalendar{Of: older.Of})}, "[false false false]")
	s.must(calendarDecided)
	s.want("after the decision", []bool{heeds(calendarDecided), heeds(calendarWaits), heeds(newer)}, "[false false true]")
}
