package appointments

import (
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
	"okienko/office/queue"
)

// The diary of appointments (package ui/diary) is shared with the desk, and keeps no state of the office.
// Each call gives it a session: the office, the user and the time. This file makes Management's session.

// onOfficeUpdate copies what the diary needs of the office's state. It cannot keep the state itself, which
// the next command changes in place.
func (m *Model) onOfficeUpdate(update feed.Update) {
	if update.State == nil {
		return
	}
	q := &update.State.Queue
	bookings := m.bookings.Updated(update.State)
	m.bookings = &bookings
	m.usesPINs = update.State.People.Protected(&q.Plan)

	m.office = &queue.State{
		Now:        q.Now,
		Plan:       q.Plan,
		Previous:   q.Previous,
		Day:        q.Day,
		Stops:      slices.Clone(q.Stops),
		Evacuation: q.Evacuation,
		Level:      bookings.Level,
	}
	m.office.Day.Hours = slices.Clone(q.Day.Hours)
	m.office.Index()
}

// session returns what the diary needs to know of the office and the user.
func (m *Model) session(w section.Env) session.Session {
	return session.Session{
		Office:      m.office,
		Bookings:    m.bookings,
		Viewer:      booking.Viewer{NoPINs: !m.usesPINs, Person: w.User},
		Forbids:     w.Forbids,
		Now:         w.Now,
		Lang:        w.Lang,
		IsConnected: w.IsConnected,
		NewToken:    newToken(m.seed, m.inputs),
	}
}

// newToken returns the secret by which a resident would manage a new appointment. It must be unguessable.
// It is a hash of the window's secret seed and the count of inputs so far, so that Update needs no randomness.
func newToken(seed string, inputs int) booking.Token {
	const length = 26 // as long as the result of crypto/rand.Text
	sum := sha256.Sum256(fmt.Append(nil, seed, "/", inputs))
	return booking.Token(base32.StdEncoding.EncodeToString(sum[:])[:length])
}
