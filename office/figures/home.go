package figures

import "okienko/office/queue"

var keptKind = queue.TicketKept{}.Kind()

// millisAtHome returns how much of a period the resident was not in the office: while the ticket had ended, and in a
// wait that was kept overnight. Nobody knows when its holder went home, so such a wait counts from when the day opens.
func (s stay) millisAtHome(within interval, opens queue.Moment) (millis int64) {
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
