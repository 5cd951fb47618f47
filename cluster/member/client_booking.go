package member

import (
	"context"
	"encoding/json"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/queue"
)

// publicRoles may ask for what the web pages show.
var publicRoles = []machines.Role{machines.Web, machines.Admin}

func (m *Member) tellFreeTimes(_ context.Context, _ service.Asker, asked json.RawMessage) (any, error) {
	var search booking.Search
	if json.Unmarshal(asked, &search) != nil || search.ByStaff == booking.ByStaff {
		return nil, service.ErrWrongRequest
	}
	if !m.current() {
		return nil, service.ErrRetry
	}
	m.searching.Lock() // one at a time, so that a crowd of them cannot keep the log from the state
	defer m.searching.Unlock()
	var days []booking.Day
	now := queue.At(m.officeTime())
	m.machine.withState(func(s *office.State) { days = s.Bookings.FreeDays(&s.Queue, search, now) })
	return days, nil
}

func (m *Member) tellBooking(ctx context.Context, _ service.Asker, asked json.RawMessage) (any, error) {
	var q cluster.BookingQuestion
	if json.Unmarshal(asked, &q.Booking) != nil && json.Unmarshal(asked, &q) != nil { // most ask with the identifier alone
		return nil, service.ErrWrongRequest
	}
	if !q.LastKnown && !m.current() {
		return nil, service.ErrRetry
	}
	var view booking.View
	var known bool
	var key string
	now := queue.At(m.officeTime())
	m.machine.withState(func(s *office.State) {
		b, _ := s.Bookings.Booking(q.Booking)
		view, known = s.Bookings.View(&s.Queue, q.Booking, now)
		key = b.Contact.Key
	})
	if !known {
		return nil, &cluster.RefusedError{Code: string(booking.UnknownBooking)}
	}
	view.MailLate = view.MailLate || view.Mails && m.holdsKeys() && m.lacksKey(key) // only a computer that is off has it
	view.Unsealed = view.Phase == booking.Held && !q.LastKnown && !m.canSeal(ctx)
	return view, nil
}
