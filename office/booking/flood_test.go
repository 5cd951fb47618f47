package booking_test

import (
	"testing"

	"okienko/office/booking"
)

func TestAFloodIsCancelledTogether(t *testing.T) {
	s := newScene(t)
	s.book("old", "26 09:00")
	s.until("24 08:00")
	s.book("robot", "26 09:30")
	s.book("resident", "26 10:00")
	s.must(byStaff("caller", "id-card", "26 10:30"))
	s.must(booking.ReportFlood{Suspects: []booking.ID{id("robot"), id("caller")}})
	s.until("24 09:00")
	s.must(booking.ReportFlood{})
	s.want("alarm", []any{s.Bookings.Flood, s.get("robot").Suspect, s.get("caller").Suspect}, []any{at("24 08:00"), true, false})
	s.must(booking.EndFlood{Cancel: []booking.ID{id("old"), id("robot"), id("caller"), id("unknown")}})
	s.until("24 09:00")
	s.want("free", s.free(booking.Online, "26 09:00"), "09:30")
	s.want("ended", []any{s.Bookings.Flood, s.Bookings.Reopened}, []any{0, s.now})
}
