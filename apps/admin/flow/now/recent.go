package now

import (
	"math"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// recent is the last hour. It is read from the tickets' histories, so a window that has just opened knows it too.
type recent struct {
	waits  map[plan.ServiceID][]spell
	served map[plan.ServiceID]queue.Moment // when a desk last handled one of its tickets
	worked map[plan.DeskID]queue.Moment
}

// spell is a time that one ticket spent waiting. Its end is zero while it lasts.
type spell struct{ from, to queue.Moment }

const (
	trendStep  = 5 * time.Minute
	trendSteps = 12

	stillAtIt queue.Moment = math.MaxInt64
)

func recentOf(s *queue.State, now queue.Moment) recent {
	r := recent{map[plan.ServiceID][]spell{}, map[plan.ServiceID]queue.Moment{}, map[plan.DeskID]queue.Moment{}}
	since := now.Add(-(trendSteps + 1) * trendStep)
	for i := range s.Tickets {
		if t := &s.Tickets[i]; t.Phase == queue.Waiting || t.EndedAt == 0 || t.EndedAt >= since {
			r.add(t)
		}
	}
	return r
}

func (r recent) add(t *queue.Ticket) {
	if t.Phase == queue.Called || t.Phase == queue.Serving {
		r.served[t.Service], r.worked[t.Desk] = stillAtIt, stillAtIt
	}
	for i := range t.Moves {
		move := &t.Moves[i]
		if move.Desk != "" {
			r.worked[move.Desk] = max(r.worked[move.Desk], move.At)
		}
		switch service := serviceAt(t, move.At); {
		case move.Phase == queue.Waiting:
			one := spell{from: move.At}
			if i+1 < len(t.Moves) {
				one.to = t.Moves[i+1].At
			}
			r.waits[service] = append(r.waits[service], one)
		case move.Desk != "":
			r.served[service] = max(r.served[service], move.At)
		}
	}
}

// serviceAt returns the service that a ticket had at a moment, since it may have been transferred.
func serviceAt(t *queue.Ticket, at queue.Moment) plan.ServiceID {
	for i := range t.Legs {
		if at < t.Legs[i].Ended {
			return t.Legs[i].Service
		}
	}
	return t.Service
}

// trend returns how many people waited in a department at each step of the last hour, and now.
func (m Model) trend(v view) []int {
	counts := make([]int, trendSteps, trendSteps+1)
	first := queue.At(m.now.Time().Truncate(time.Minute)).Add(-trendSteps * trendStep)
	for _, id := range v.services {
		for _, s := range m.recent.waits[id] {
			for i := range counts {
				if at := first.Add(time.Duration(i) * trendStep); s.from <= at && (s.to == 0 || at < s.to) {
					counts[i]++
				}
			}
		}
	}
	return append(counts, len(v.waiting))
}
