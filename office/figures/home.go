package figures

import (
	"slices"

	"okienko/office/history"
	"okienko/office/queue"
)

var keptKind = queue.TicketKept{}.Kind()

// millisAtHome returns how much of a period the resident was not in the office: while the ticket had ended, and in a
// wait that was kept overnight. Nobody knows when its holder went home, so such a wait counts from when the day opens.
// The time before opening counts likewise, since nobody has to be there.
func (s stay) millisAtHome(within interval, opens queue.Moment) (millis int64) {
	millis = int64(max(0, min(s.opened, within.to)-max(s.from, within.from)))
	s.eachSpan(func(p span) {
		if p.move.What == keptKind || p.endedBy == keptKind {
			p.to = min(p.to, opens)
		} else if p.move.Phase.Live() {
			return
		}
		millis += int64(max(0, min(p.to, within.to)-max(p.from, within.from)))
	})
	return millis
}

// openingAwaited returns when the service opened, if a ticket's first stay began before that. Nothing else moves the start of
// a wait in which nothing has happened, except that a ticket from an offline kiosk may get a later place.
func (s stay) openingAwaited(t *history.Ticket, dayOpens queue.Moment) queue.Moment {
	from := s.leg.Reference
	isMoved := slices.ContainsFunc(s.moves, func(m queue.Move) bool { return m.At <= from && (m.Phase != queue.Waiting || m.To != nil) })
	placedLater := t.Offline && from > dayOpens
	if isMoved || t.Booked != 0 || t.Nights > 0 || placedLater {
		return 0
	}
	return from
}
