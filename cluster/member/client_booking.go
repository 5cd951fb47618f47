package member

import (
	"context"
	"encoding/json"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/queue"
)

// publicRoles may ask for what the web pages show.
var publicRoles = []machines.Role{machines.Web, machines.Admin}

func (m *Member) tellFreeTimes(_ context.Context, _ asker, asked json.RawMessage) (any, error) {
	var search booking.Search
	if json.Unmarshal(asked, &search) != nil || search.ByStaff == booking.ByStaff {
		return nil, errWrongRequest
	}
	if !m.current() {
		return nil, errRetry
	}
	m.searching.Lock() // one at a time, so that a crowd of them cannot keep the log from the state
	defer m.searching.Unlock()
	var days []booking.Day
	now := queue.At(m.officeTime())
	m.machine.withState(func(s *office.State) { days = s.Bookings.FreeDays(&s.Queue, search, now) })
	return days, nil
}

func (m *Member) tellBooking(_ context.Context, _ asker, asked json.RawMessage) (any, error) {
	var id booking.ID
	if json.Unmarshal(asked, &id) != nil {
		return nil, errWrongRequest
	}
	if !m.current() {
		return nil, errRetry
	}
	var view booking.View
	var known bool
	now := queue.At(m.officeTime())
	m.machine.withState(func(s *office.State) { view, known = s.Bookings.View(&s.Queue, id, now) })
	if !known {
		return nil, &cluster.RefusedError{Code: string(booking.UnknownBooking)}
	}
	return view, nil
}
