package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/queue"
)

func TestAPauseKeepsItsAppointmentsAndTakesNoMore(t *testing.T) {
	s := newScene(t).withMail()
	s.must(byStaff("a", "id-card", "23 09:00"))
	s.open()
	s.send()
	s.must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
	s.must(queue.StopService{Service: "id-card", Desk: "d1", Pause: true, Until: at("23 10:00")})
	s.want("told, expected", []any{s.send(), len(s.Queue.Expected)}, "[ 1]")
	s.want("free", s.free(booking.Online, "23 00:00"), "10:00 10:30")
	s.must(queue.StopService{Service: "id-card", Desk: "d1", Pause: true, Until: at("24 10:00")})
	s.want("ends with the day", s.Queue.Stops[0].Until == 0, "true")
}
