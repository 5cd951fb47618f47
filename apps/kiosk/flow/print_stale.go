package flow

import (
	"slices"
	"time"

	"okienko/office/queue"
)

// A kiosk that has restarted or regained contact receives the events that it has missed, including
// requests to print. Nobody waits for such a paper any more, and a stranger might find its code.

// printRequestLifetime is how long after a request its ticket or slip may be printed.
const printRequestLifetime = 30 * time.Second

// isAwaited reports whether somebody still waits for a ticket's paper that was requested at a
// moment. That moment is zero if the office has not recorded it.
func (m *Model) isAwaited(t queue.Ticket, asked queue.Moment) bool {
	return t.Live() && (asked == 0 || m.now.Since(asked) < printRequestLifetime)
}

// awaitsReprint reports whether the last request to print a ticket again is open and recent.
func (m *Model) awaitsReprint(t queue.Ticket) bool {
	return t.Print.State == queue.PrintQueued && m.isAwaited(t, t.Print.Asked)
}

// awaitsCopy reports whether the last request for a ticket's copy is recent.
func (m *Model) awaitsCopy(t queue.Ticket) bool {
	var asked queue.Moment
	for _, move := range t.Moves {
		if move.What == (queue.CopyRequested{}).Kind() {
			asked = move.At
		}
	}
	return m.isAwaited(t, asked)
}

// isPrintRequestedAgain reports whether an event is a request to print that a later event replaces.
// The state has the time of only the last request for a ticket.
func isPrintRequestedAgain(event queue.Event, later []queue.Event) bool {
	switch e := event.(type) {
	case queue.PrintRequested:
		return slices.ContainsFunc(later, func(next queue.Event) bool {
			again, isRequest := next.(queue.PrintRequested)
			return isRequest && again.Ticket == e.Ticket
		})
	case queue.CopyRequested:
		return slices.ContainsFunc(later, func(next queue.Event) bool {
			again, isRequest := next.(queue.CopyRequested)
			return isRequest && again.Ticket == e.Ticket
		})
	}
	return false
}
