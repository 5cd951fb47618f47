package main

import (
	"cmp"
	"math"
	"slices"
)

// pastWaits is the table of past waits: it tells a ticket what the most alike ones of the last days waited. It is the
// only baseline that learns, and that gives a range.
type pastWaits struct {
	days [][]pastWait // the last is today, which it does not look at
}

type pastWait struct {
	*forecasts
	minutes float64
}

const (
	tableDays    = 10
	alikeTickets = 60
)

func (p *pastWaits) beginDay() {
	p.days = append(p.days[max(0, len(p.days)-tableDays):], nil)
}

func (p *pastWaits) add(m *forecasts, minutes float64) {
	today := &p.days[len(p.days)-1]
	*today = append(*today, pastWait{m, minutes})
}

// tell fills in the median of the alike tickets' waits, and the range from their 15th to their 85th percentile. Without
// a past, the classic formula stands in.
func (p *pastWaits) tell(m *forecasts) {
	all := slices.Concat(p.days[:len(p.days)-1]...)
	if len(all) == 0 {
		all = []pastWait{{m, m.minutes[classic]}}
	}
	slices.Reverse(all) // of equals, the latest count
	slices.SortStableFunc(all, func(a, b pastWait) int { return cmp.Compare(m.distance(a.forecasts), m.distance(b.forecasts)) })
	var waits []float64
	for _, w := range all[:min(len(all), alikeTickets)] {
		waits = append(waits, w.minutes)
	}
	slices.Sort(waits)
	percentile := func(n int) float64 { return waits[n*len(waits)/100] }
	m.minutes[table], m.tableFrom, m.tableTo = percentile(50), percentile(15), percentile(85)
}

// distance says how unlike two tickets are, by the queue that each found. A minute counts for more in a short queue.
func (m *forecasts) distance(other *forecasts) (d float64) {
	for _, method := range []int{classic, byService} {
		d += math.Abs(math.Sqrt(m.minutes[method]) - math.Sqrt(other.minutes[method]))
	}
	if m.service != other.service {
		d += otherService
	}
	return d
}

const otherService = 0.5
