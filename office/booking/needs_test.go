package booking_test

import (
	"encoding/json"
	"strings"
	"testing"

	"okienko/office/booking"
	"okienko/office/queue"
)

func TestNeedsPassToTheTicketAndAreForgotten(t *testing.T) {
	s := newScene(t)
	for name, when := range map[string]string{"comes": "23 10:00", "cancels": "23 09:30", "stays away": "23 10:30"} {
		s.must(hold(name, when))
		s.refused(queue.WrongRequest, booking.Book{Booking: id(name), Needs: []queue.Need{"coffee"}})
		events := s.must(booking.Book{Booking: id(name), Lang: "pl", Needs: []queue.Need{queue.SignLanguage, queue.SignLanguage}})
		view, _ := s.Bookings.View(&s.Queue, id(name), s.now)
		if told, _ := json.Marshal([]any{events, view}); strings.Contains(string(told), string(queue.SignLanguage)) {
			t.Errorf("the web program learns the needs: %s", told)
		}
	}
	s.must(booking.Cancel{Booking: id("cancels")})
	s.open()
	s.until("23 09:55")
	arrive := s.arrive("comes")
	arrive.Needs = []queue.Need{queue.LargePrint, queue.SignLanguage}
	s.must(arrive)
	ticket, _ := s.Queue.Ticket(arrive.Ticket)
	s.want("the ticket's needs", ticket.Needs, []queue.Need{queue.SignLanguage, queue.LargePrint})
	kept := func() []int {
		return []int{len(s.get("comes").Needs), len(s.get("cancels").Needs), len(s.get("stays away").Needs)}
	}
	s.want("needs on the day", kept(), []int{0, 0, 1})
	s.must(queue.CloseDay{})
	s.until("24 07:00")
	s.open()
	s.want("needs on the next day", kept(), []int{0, 0, 0})
}
