package booking_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/office/booking"
	"okienko/office/queue"
)

func TestOfTwoHoldsOnTheLastPlaceOneWins(t *testing.T) {
	s := newScene(t)
	s.must(hold("a", "24 09:00"))
	s.refused(booking.PlaceTaken, hold("b", "24 09:00"))
	s.must(hold("a", "24 09:30")) // the back button
	s.must(hold("b", "24 09:00"))
	s.refused(booking.PlaceTaken, hold("a", "24 09:00"))
	s.want("free", s.free(booking.Online, "24 00:00"), "10:00 10:30")
}

func TestAHoldThatRanOutCannotBeBooked(t *testing.T) {
	s := newScene(t)
	s.must(hold("a", "24 09:00"))
	next, _ := s.NextTimer()
	s.want("timer", next, at("23 07:10"))
	s.now = next
	_, shown := s.Bookings.View(&s.Queue, id("a"), s.now)
	s.want("shown before the timer has fired", shown, false)
	s.refused(booking.HoldExpired, booking.Book{Booking: id("a")})
	s.must(hold("b", "24 09:00"))
}

func TestASecondClickBooksOnce(t *testing.T) {
	s := newScene(t).withMail()
	s.must(hold("a", "25 09:00"))
	for range 2 {
		s.must(booking.Book{Booking: id("a"), Contact: contact("a")})
	}
	s.want("before confirming", []any{s.get("a").Phase, len(s.get("a").Code), s.send()}, "[unconfirmed 6 confirm]")
	s.refused(booking.WrongLink, booking.Confirm{Booking: id("a"), Secret: "guess"})
	for range 2 {
		s.must(booking.Confirm{Booking: id("a"), Secret: "a"})
	}
	s.want("after", []any{s.get("a").Phase, len(s.get("a").Code), s.send()}, "[booked 6 booked]")
	s.refused(booking.BookedAlready, hold("a", "25 09:30"))
	s.until("24 09:00")
	s.want("a day before", s.send(), "reminder")
}

func TestWithoutAMailServerNothingIsConfirmed(t *testing.T) {
	s := newScene(t)
	s.must(hold("a", "25 09:00"))
	s.must(booking.Book{Booking: id("a"), Contact: contact("a")})
	s.want("booked", []any{s.get("a").Phase, s.send()}, "[booked ]")
	s.refused(booking.NeedsMail, booking.WaitForEarlier{Booking: id("a"), Wanted: true})
}

func TestAnUnconfirmedBookingLeavesNothingAtLevel7(t *testing.T) {
	s := newScene(t).withMail()
	s.level = 7
	s.must(hold("a", "25 09:00"))
	s.must(booking.Book{Booking: id("a"), Contact: contact("a")})
	s.until("23 08:00")
	s.refused(booking.HoldExpired, booking.Confirm{Booking: id("a"), Secret: "a"})
	s.want("left", []int{len(s.Bookings.Bookings), len(s.Bookings.Outbox), len(s.Bookings.Keys())}, "[0 0 0]")
}

func TestAMoveNeverLosesTheOldPlace(t *testing.T) {
	s := newScene(t).withMail()
	s.must(byStaff("a", "id-card", "25 09:00"))
	s.book("b", "25 09:30")
	code := s.get("a").Code
	s.refused(booking.PlaceTaken, booking.Move{Booking: id("a"), At: at("25 09:30")})
	s.want("kept", s.get("a").At, at("25 09:00"))
	s.must(booking.Move{Booking: id("a"), At: at("26 10:00")})
	s.want("moved", []any{s.get("a").Code, s.get("a").Changes, s.send()}, []any{code, 1, "moved"})
	s.want("free", s.free(booking.Online, "25 00:00"), "09:00 10:00 10:30")
	s.until("24 12:00")
	s.want("the old reminder", s.send(), "")
}

func TestACancelledPlaceIsOfferedAgainAfterHalfAnHour(t *testing.T) {
	s := newScene(t).withMail()
	s.must(byStaff("a", "id-card", "24 09:00"))
	for range 2 {
		s.must(booking.Cancel{Booking: id("a")})
	}
	s.want("keys while it is to be told", len(s.Bookings.Keys()), 1)
	s.want("mail", s.send(), "cancelled")
	s.want("keys", len(s.Bookings.Keys()), 0)
	s.refused(booking.WasCancelled, booking.Move{Booking: id("a"), At: at("24 10:00")})
	s.until("23 07:29")
	s.refused(booking.PlaceTaken, hold("b", "24 09:00"))
	s.want("for staff", s.free(booking.ByStaff, "24 00:00"), "09:00 09:30 10:00 10:30")
	s.until("23 07:30")
	s.must(hold("b", "24 09:00"))
}

func TestLinksDieWithTheDayAndTheRestAWeekLater(t *testing.T) {
	s := newScene(t)
	s.must(byStaff("a", "id-card", "24 09:00"))
	s.until("23 16:00")
	s.until("24 12:00")
	s.until("25 00:00")
	_, shown := s.Bookings.View(&s.Queue, id("a"), s.now)
	s.want("next day", []any{shown, s.Bookings.Missed(s.get("a"), s.now)}, "[false true]")
	s.refused(booking.UnknownBooking, booking.Cancel{Booking: id("a")})
	s.until("2026-12-01 08:59")
	s.want("keys", len(s.Bookings.Keys()), 1)
	s.until("2026-12-01 09:00")
	s.want("left", []int{len(s.Bookings.Bookings), len(s.Bookings.Keys())}, "[0 0]")
}

func TestClocksSetToAWrongYearEraseNothingForADay(t *testing.T) {
	s := newScene(t)
	s.book("a", "24 09:00")
	s.until("2027-11-23 07:00")
	s.until("23 07:05")
	s.want("corrected", s.get("a").Phase, booking.Booked)
	s.until("2027-11-23 07:00")
	s.until("2027-11-24 07:00")
	s.want("true after all", len(s.Bookings.Bookings), 0)
}

func TestMalformedCommandsAreRefused(t *testing.T) {
	s := newScene(t)
	s.must(hold("a", "24 09:00"))
	for _, c := range []booking.Command{
		booking.Hold{Booking: "short", Service: "id-card", At: at("24 09:30")},
		booking.Book{Booking: id("a"), Lang: strings.Repeat("l", 13)},
		booking.Book{Booking: id("a"), Contact: booking.Sealed{Key: "../key", Box: []byte{1}}},
		booking.Book{Booking: id("a"), Contact: booking.Sealed{Key: booking.Digest("k"), Box: make([]byte, 1025)}},
		booking.SetZone{},
		booking.SetMailServer{Server: booking.MailServer{Address: "mail.example:587"}},
	} {
		s.refused(queue.WrongRequest, c)
	}
	for _, m := range []queue.Moment{0, -1 << 63, 1<<63 - 1} {
		s.refused(booking.PlaceTaken, booking.Hold{Booking: id("b"), Service: "id-card", At: m})
	}
	s.refused(booking.UnknownBooking, booking.Arrive{})
	s.Bookings.Bookings = slices.Repeat(s.Bookings.Bookings, booking.MaxBookings)
	s.refused(booking.CalendarFull, hold("b", "25 09:00"))
}

func TestOnlyWhatStaffDoIsAudited(t *testing.T) {
	s := newScene(t)
	s.Queue.Traced = nil
	s.book("a", "24 09:00")
	s.must(booking.Move{Booking: id("a"), At: at("24 09:30")})
	s.must(booking.Move{Booking: id("a"), At: at("24 10:00"), ByStaff: true})
	s.want("entries", len(s.Queue.Traced), 1)
	s.want("change", s.Queue.Traced[0].From+" > "+s.Queue.Traced[0].To, "2026-11-24 09:30 id-card > 2026-11-24 10:00 id-card")
}

func TestScannedCodes(t *testing.T) {
	for text, want := range map[string]bool{
		booking.ScanText("012345"): true, "visit012345": true, "VISIT01234": false, "VISIT01a345": false, "012345": false,
	} {
		if code, ok := booking.CodeOfScan(text); ok != want || ok && code != "012345" {
			t.Errorf("%q: %q, %v", text, code, ok)
		}
	}
}
