package flow

import (
	"strings"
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

// says returns the dropped numbers and advice for their holders.
func (d dropped) says(now queue.Moment) []phrase.Text {
	if len(d.numbers) == 0 || now.Since(d.since) >= tellDropped {
		return nil
	}
	who := phrase.T("hall.dropped", "Numbers", strings.Join(d.numbers, ", "))
	if len(d.numbers) > mostDropped {
		who = phrase.T("hall.dropped_all")
	}
	return []phrase.Text{who, phrase.T("hall.dropped_advice")}
}
