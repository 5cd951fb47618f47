package flow

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

const (
	tellDropped = time.Hour // shown this long after closing, as people may have stepped out
	mostDropped = 24        // legible maximum; beyond it a general message is shown
)

// dropped lists the tickets left unserved when the day closed.
type dropped struct {
	numbers []string
	since   queue.Moment
}

// droppedIn returns this hall's dropped tickets. It omits those at a desk, whose holders were told
// there, and those carried over to the next day.
func (m Model) droppedIn(s *queue.State) dropped {
	var d dropped
	for _, i := range s.Notable() {
		if t := &s.Tickets[i]; t.AtClose && (t.Phase == queue.Left || t.Phase == queue.Missed) && m.queueIndex(s, *t) >= 0 {
			d.numbers, d.since = append(d.numbers, t.Number()), max(d.since, t.EndedAt)
		}
	}
	return d
}

// tell adds the dropped numbers to a greeting, or a sentence if they are too many.
func (d dropped) tell(g *Greeting, now queue.Moment) {
	switch {
	case now.Since(d.since) >= tellDropped:
	case len(d.numbers) > mostDropped:
		g.Lines = append(g.Lines, phrase.T("hall.dropped_all"), phrase.T("hall.dropped_advice"))
	default:
		g.Dropped = d.numbers
	}
}
