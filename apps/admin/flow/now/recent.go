package now

import (
	"math"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// recent is the last hour. It is read from the tickets' histories, so a window that has just opened knows it too.
type recent struct {
	waits      map[plan.ServiceID][]waitPeriod
	lastServed map[plan.ServiceID]queue.Moment // when a desk last handled one of its tickets
	lastWorked map[plan.DeskID]queue.Moment
}

// waitPeriod is a time that one ticket spent waiting. Its end is zero while it lasts.
type waitPeriod struct{ from, to queue.Moment }

const (
	trendStep  = 5 * time.Minute
	trendSteps = 12

	ongoing queue.Moment = math.MaxInt64
)

func recentOf(s *queue.State, now queue.Moment) recent {
	r := recent{map[plan.ServiceID][]waitPeriod{}, map[plan.ServiceID]queue.Moment{}, map[plan.DeskID]queue.Moment{}}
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
		r.lastServed[t.Service], r.lastWorked[t.Desk] = ongoing, ongoing
	}
	for i := range t.Moves {
		move := &t.Moves[i]
		if move.Desk != "" {
			r.lastWorked[move.Desk] = max(r.lastWorked[move.Desk], move.At)
		}
		service := serviceAt(t, move.At)
		switch {
		case move.Phase == queue.Waiting:
			period := waitPeriod{from: move.At}
			if i+1 < len(t.Moves) {
				period.to = t.Moves[i+1].At
			}
			r.waits[service] = append(r.waits[service], period)
		case move.Desk != "":
			r.lastServed[service] = max(r.lastServed[service], move.At)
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
func (m Model) trend(status departmentStatus) []int {
	counts := make([]int, trendSteps, trendSteps+1)
	first := queue.At(m.now.Time().Truncate(time.Minute)).Add(-trendSteps * trendStep)
	for _, id := range status.services {
		for _, s := range m.recent.waits[id] {
			for i := range counts {
				if at := first.Add(time.Duration(i) * trendStep); s.from <= at && (s.to == 0 || at < s.to) {
					counts[i]++
				}
			}
		}
	}
	return append(counts, len(status.waiting))
}
