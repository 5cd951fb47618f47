package staffing

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/stats"
)

// The simulation is only trusted as far as it reproduces the past. This file reads the real waits,
// and calibrates each team's simulation against them.

// waitTotals adds up the waits of people who were called.
type waitTotals struct {
	people, late int // the number of people, and how many of them waited longer than is acceptable
	total        time.Duration
}

func (w *waitTotals) add(wait time.Duration, isLate bool) {
	w.people = w.people + 1
	w.total = w.total + wait
	if isLate {
		w.late++
	}
}

func (w *waitTotals) merge(other waitTotals) {
	w.people = w.people + other.people
	w.late = w.late + other.late
	w.total = w.total + other.total
}

// miss returns how far the waits miss the target. It is meant for whole days, as in the statistics.
// Single hours cannot decide: a small department nearly always has an hour in which a tenth wait
// too long.
func (w waitTotals) miss() Miss {
	switch share := float64(w.late) / float64(max(1, w.people)); {
	case share > largeLateShare:
		return LargeMiss
	case share > allowedLateShare:
		return SmallMiss
	}
	return NoMiss
}

// mean returns the mean wait, or Unknown if nobody was called.
func (w waitTotals) mean() time.Duration {
	if w.people == 0 {
		return Unknown
	}
	return w.total / time.Duration(w.people)
}

// readWaits records a day's waits as the statistics count them.
func (p *pastDays) readWaits(d history.Day) {
	s := stats.Summarize(d, p.zone, 0)
	for _, v := range s.Visits {
		service := plan.ServiceID(s.Words[v.Service])
		wait := time.Duration(v.Wait) * time.Second
		if t := p.teamFor(service, plan.DeskID(s.Words[v.Desk])); t != nil && v.Called && !v.Flag {
			t.days[len(t.days)-1].waits.add(wait, wait > t.longestWait(service))
		}
	}
}

// longestWait returns the longest acceptable wait for one of the team's services.
func (t *team) longestWait(id plan.ServiceID) time.Duration {
	return time.Duration(cmp.Or(t.streamOf(id).LongestWait, t.plan.Rules.Filled().LongestWait)) * time.Minute
}

// realWaits returns the waits on the past days of a weekday.
func (t *team) realWaits(weekday time.Weekday) (all waitTotals) {
	for i, d := range t.days {
		if t.dates[i].Weekday() == weekday {
			all.merge(d.waits)
		}
	}
	return all
}

func (t *team) allRealWaits() (all waitTotals) {
	for _, d := range t.days {
		all.merge(d.waits)
	}
	return all
}

// isLikePast reports whether nothing sets a coming day apart from the past days of its weekday.
func (t *team) isLikePast(d *demand) bool {
	for i, past := range t.days {
		if t.dates[i].Weekday() == d.date.Weekday() && past.isRearranged {
			return false
		}
	}

	// A day is booked up if far more people are expected with an appointment than usual. A
	// walkInFactor other than 1 means that it follows a closure, or has shorter hours.
	const manyMore = 1.5
	isBookedUp := t.turnout()*float64(d.bookedPeople()) > manyMore*(1+d.toBook.expected())
	return d.walkInFactor == 1 && !isBookedUp && t.realWaits(d.date.Weekday()).people > 0
}

// fitPace changes the length of visits by paceStep per cent at a time, and by maxPace at most.
const (
	paceStep = 2
	maxPace  = 24
)

// fitPace simulates the team's ordinary past days with the usual desks, and adjusts t.slowdown
// until the simulated mean wait is the real one. That makes up for what the simulation does not
// know: clerks hurry or slip away, other departments help, and a long queue keeps people away. It
// reports whether the mean came close.
func (t *team) fitPace(order []plan.DeskID, cancelled func() bool) bool {
	// Prepare one search for each weekday, from its latest ordinary day.
	var actual waitTotals
	var people [7]int
	var searches [7]*search
	for i, d := range slices.Backward(t.days) {
		weekday := t.dates[i].Weekday()
		if d.isAfterClosure || d.isRearranged {
			continue
		}
		if searches[weekday] == nil || searches[weekday].hours == nil {
			searches[weekday] = newSearch(t, order, t.expectedDemand(t.dates[i], 1 /* no rush */, nil /* no bookings */), cancelled)
		}
		if searches[weekday].hours != nil {
			actual.merge(d.waits)
			people[weekday] += d.waits.people
		}
	}
	if actual.people < FewestVisits {
		return true // nothing speaks against the simulation
	}

	// excess returns the simulated mean wait minus the real one. Each weekday counts with its real
	// number of people.
	excess := func() time.Duration {
		var simulated waitTotals
		for weekday, s := range searches {
			if n := people[weekday]; n > 0 && !s.cancelled() {
				simulated.merge(waitTotals{people: n, total: time.Duration(n) * s.simulate(s.usualDeskCounts()).waits.mean()})
			}
		}
		return simulated.mean() - actual.mean()
	}

	// Step towards the real wait: shorten the visits if the simulated wait is too long, and
	// otherwise lengthen them. The loop ends when the simulation is within the tolerance, when off
	// changes its sign, or when the slowdown reaches maxPace in either direction.
	off := excess()
	step := paceStep
	if off > 0 {
		step = -paceStep
	}
	tolerance := max(time.Minute, actual.mean()/10)
	for off.Abs() > tolerance && (off > 0) == (step < 0) && max(t.slowdown, -t.slowdown) < maxPace {
		t.slowdown += step
		off = excess()
	}

	// The verdict allows a greater error than the loop aims for.
	return off.Abs() <= max(3*time.Minute, actual.mean()/4)
}
