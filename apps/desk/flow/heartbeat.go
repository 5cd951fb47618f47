package flow

import (
	"okienko/internal/status/feed"
	"okienko/office/queue"
)

// still tracks the window's heartbeat, which ensures that a desk whose computer has failed does
// not count as open.
type still struct {
	said queue.Moment
}

// heartbeatInterval is the heartbeat interval. One heartbeat can be lost before the desk counts as left.
const heartbeatInterval = 2 * queue.SilentAfter / 5

// sendHeartbeat sends a heartbeat every heartbeatInterval while the day is open.
func (m Model) sendHeartbeat() (Model, []Intent) {
	if !m.knows(queue.TakeDesk{Still: true}) || !m.signedIn() || !m.contact.Current || !m.office.Day.Open {
		return m, nil
	}
	if gap := m.now.Since(m.still.said); gap >= 0 && gap < heartbeatInterval {
		return m, nil
	}
	m.still.said = m.now
	c := queue.TakeDesk{Desk: m.seat.desk, Clerk: m.seat.clerk, Still: true}
	return m, []Intent{feed.Send{Tag: "still", Command: c}}
}
