package stats

import (
	"slices"

	"okienko/office/history"
	"okienko/office/queue"
)

// keptKind is the kind of the move (a step in a ticket's history) that keeps a waiting ticket
// overnight.
var keptKind = queue.TicketKept{}.Kind()

// millisAtHome returns how many milliseconds of a period the resident is assumed to have spent away
// from the office. A stay is the ticket's time with one service, and three parts of it count as
// away:
//
//   - the time before the service opened,
//   - any time in which the ticket had ended, as between being missed and waiting again,
//   - a wait that was kept overnight. Nobody knows when the resident went home, so the waiting both
//     before and after the night counts, up to opens, when the day opened.
func (s stay) millisAtHome(within interval, opens queue.Moment) (millis int64) {
	overlap := func(from, to queue.Moment) int64 { return int64(max(0, min(to, within.to)-max(from, within.from))) }

	millis = overlap(s.from, s.opened) // zero unless the ticket was taken before the opening
	s.eachSpan(func(part span) {
		if part.move.What == keptKind || part.endedBy == keptKind {
			part.to = min(part.to, opens)
		} else if part.move.Phase.Live() {
			return // in the office
		}
		millis += overlap(part.from, part.to)
	})
	return millis
}

// awaitedOpening returns when the service opened, if a ticket's first stay began before that. For a
// ticket taken after the opening it returns the start of the stay, so that no time counts as away.
//
// It reads the opening from the reference time, from which the queue counts a wait: a ticket taken
// at 7:50 for an opening at 8:00 waits from 8:00. It returns zero if something else may have set
// that time: a call or transfer before then, an appointment, a night, or the later position given
// to an offline ticket.
func (s stay) awaitedOpening(t *history.Ticket, dayOpens queue.Moment) queue.Moment {
	from := s.leg.Reference
	isMoved := slices.ContainsFunc(s.moves, func(m queue.Move) bool {
		return m.At <= from && (m.Phase != queue.Waiting || m.To != nil)
	})
	placedLater := t.Offline && from > dayOpens
	if isMoved || t.Booked != 0 || t.Nights > 0 || placedLater {
		return 0
	}
	return from
}
