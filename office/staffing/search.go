package staffing

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The target is that nine in ten people are called within the longest acceptable wait. A day that
// fails it is said to miss. These constants are limits on the share of people who wait too long.
const (
	largeLateShare   = 0.25 // of a day: above it, the target is missed by far
	allowedLateShare = 0.10 // of a day: the target
	targetLateShare  = 0.07 // of an hour: above it desks are added; stricter, since the past lacks the people whom a queue kept away
	safeLateShare    = 0.04 // of an hour: a desk is spare only if the share stays below this without it
)

// maxSpareLoad is the share of their time for which the remaining desks may be busy if one is
// spared. With a long acceptable wait, the target alone would close a desk in the rush hour, and
// let the queue drain afterwards.
const maxSpareLoad = 0.8

// These constants limit the number of possible days that are drawn. A small department needs more
// of them than a large one before its bad days show.
const (
	minDraws    = 24
	maxDraws    = 160
	drawnVisits = 4000 // days are drawn until they hold about so many visits
)

// search finds how many desks one team needs in each hour of one date. It draws possible days once,
// and simulates them again with different numbers of desks. It begins with the usual numbers, and
// changes only what it must.
//
// A number of desks always means the first desks of deskOrder.
type search struct {
	*team
	date       calendar.Date
	isOrdinary bool // see team.isLikePast
	stage      *forecast.Stage
	deskOrder  []plan.DeskID    // the order in which desks are opened
	minDesks   int              // the fewest desks that offer all expected services between them
	hours      []Hour           // nil if the team is closed on that date
	open       []queue.Interval // parallel to hours
	draws      []drawnDay
	arrivals   []float64 // arrivals in each of hours, summed over all draws
	work       []float64 // likewise, the minutes that their visits take
	cancelled  func() bool
}

// drawnDay is one possible day, drawn at random.
type drawnDay struct {
	forecast.Script
	deadlines []deadline         // parallel to Visitors
	breaks    [][]queue.Interval // parallel to search.deskOrder
}

// deadline is the last moment at which a visitor is called in time.
type deadline struct {
	byTarget queue.Moment // the end of the longest acceptable wait
	at       queue.Moment // byTarget, or sooner if the visit would otherwise end long after closing
	hour     int          // the hour of the arrival, as an index into search.hours
}

// newSearch prepares a search, and draws its possible days from a demand. cancelled may be nil.
func newSearch(t *team, order []plan.DeskID, d demand, cancelled func() bool) *search {
	s := &search{
		team:       t,
		date:       d.date,
		isOrdinary: t.isLikePast(&d),
		deskOrder:  order,
		stage:      t.newStage(),
		minDesks:   1,
		cancelled:  cancelled,
	}
	if cancelled == nil {
		s.cancelled = func() bool { return false }
	}

	for hour := range 24 {
		if open := partOf(d.open, 60*hour, 60); open.Valid() {
			s.hours = append(s.hours, Hour{Open: open, Usual: t.usualDesks(d.date.Weekday(), hour)})
			s.open = append(s.open, queue.Interval{From: t.moment(d.date, open.From), To: t.moment(d.date, open.To)})
		}
	}
	s.arrivals = make([]float64, len(s.hours))
	s.work = make([]float64, len(s.hours))
	if s.hours == nil {
		return s
	}

	day, _ := queue.PlannedDay(t.plan, d.date, t.zone)
	dayFactors := t.dayFactors()
	drawCount := max(minDraws, min(maxDraws, int(drawnVisits/max(1, d.walkIns.expected()))))
	const playDraw = -1 // a key that rng, which counts upwards, never uses
	for i := range drawCount {
		rng := &random{Chance: forecast.Chance(1).With(i)} // not seeded by the date, so that similar days get similar answers

		// Draw i takes the factor from the middle of the i-th of drawCount equal parts of the
		// sorted list. So the draws are spread evenly from the quietest past days to the busiest.
		dayFactor := dayFactors[(2*i+1)*len(dayFactors)/(2*drawCount)]
		visitors := t.drawVisitors(&d, dayFactor, rng)
		script := forecast.Script{
			Day:      day,
			Visitors: visitors,
			Chance:   rng.With(playDraw),
			Gaps:     t.gaps,
			Answers:  t.answers,
		}
		s.addDay(script, d.date, rng)
	}
	return s
}

// newStage returns a simulator for an office that has only this team.
func (t *team) newStage() *forecast.Stage {
	p := *t.plan
	p.Desks = t.desks
	p.People = nil
	p.Services = nil
	p.Departments = slices.Clone(p.Departments)

	for _, s := range t.streams {
		p.Services = append(p.Services, s.Service)
	}
	for i := range p.Departments {
		p.Departments[i].Helps = nil
	}
	return forecast.NewStage(&p, nil)
}

// negligibleWait is a wait that would not keep the kiosk from issuing a ticket.
const negligibleWait = 5 * time.Minute

// addDay stores a drawn day, with each visitor's deadline and random breaks for each desk.
func (s *search) addDay(script forecast.Script, date calendar.Date, rng *random) {
	d := drawnDay{Script: script}
	rules := s.plan.Rules.Filled()
	day := d.Day.Day() // the script holds the command that opens the day
	for _, v := range d.Visitors {
		service := s.streamOf(v.Service)
		hours := day.Of(v.Service)
		due := deadline{at: v.Arrives.Add(s.longestWait(v.Service))}
		// No desk can shorten a break, so a break that the wait runs into extends the deadline.
		if pause := hours.BreakAt(v.Arrives); v.Arrives < pause.To && pause.From <= due.at {
			due.at = due.at.Add(pause.To.Since(max(pause.From, v.Arrives)))
		}
		due.byTarget = due.at

		// Near closing, the kiosk would refuse somebody whose visit cannot end within the grace
		// period. To count that as a miss, the deadline moves up to the last call that lets the
		// visit end in time, but still allows negligibleWait.
		lastCall := hours.Closes.Add(rules.Grace() - time.Duration(service.Minutes)*time.Minute)
		due.at = min(due.at, max(v.Arrives.Add(negligibleWait), lastCall))

		for due.hour < len(s.open)-1 && v.Arrives >= s.open[due.hour].To {
			due.hour++
		}
		s.arrivals[due.hour]++
		s.work[due.hour] += v.Takes.Minutes()
		d.deadlines = append(d.deadlines, due)

		// Desks open in deskOrder, so all desks up to the first that offers this service are
		// needed.
		firstOffering := slices.IndexFunc(s.deskOrder, func(id plan.DeskID) bool {
			return slices.ContainsFunc(s.desks, func(d plan.Desk) bool { return d.ID == id && d.Offers(v.Service) })
		})
		s.minDesks = max(s.minDesks, firstOffering+1)
	}

	// Give each desk the breaks that some desk took on a past day.
	d.breaks = make([][]queue.Interval, len(s.deskOrder))
	for i := 0; i < len(s.deskOrder) && len(s.breaks) > 0; i++ {
		for _, pause := range s.breaks[rng.below(len(s.breaks))] {
			d.breaks[i] = append(d.breaks[i], queue.Interval{From: s.moment(date, pause.From), To: s.moment(date, pause.To)})
		}
	}
	s.draws = append(s.draws, d)
}

// shifts returns when the desk with the given index in deskOrder is staffed, given the number of
// desks in each hour.
func (s *search) shifts(desks []int, index int) (all []queue.Interval) {
	for hour, count := range desks {
		switch {
		case count <= index: // the desk is closed in this hour
		case hour > 0 && desks[hour-1] > index: // its shift goes on from the hour before
			all[len(all)-1].To = s.open[hour].To
		default:
			all = append(all, s.open[hour])
		}
	}
	return all
}

// simulation is the result of playing all drawn days with a given number of desks in each hour.
type simulation struct {
	desks  []int      // by hour
	late   []float64  // by hour: the share of visitors called after their deadline
	excess float64    // total minutes beyond the deadlines
	waits  waitTotals // of all draws together
}

// simulate plays all drawn days with the given number of desks in each hour.
func (s *search) simulate(desks []int) simulation {
	result := simulation{desks: desks, late: make([]float64, len(desks))}
	closes := s.open[len(s.open)-1].To

	var shifts []forecast.Shift // all draws reuse one buffer
	for _, day := range s.draws {
		shifts = s.appendShifts(shifts[:0], desks, day.breaks)
		day.Shifts = shifts // day is a copy

		for i, outcome := range s.stage.Play(&day.Script) {
			due := day.deadlines[i]
			called := cmp.Or(outcome.Called, closes.Add(12*time.Hour)) // whoever was never called counts as very late
			if outcome.Called != 0 {
				result.waits.add(outcome.Wait, called > due.byTarget)
			}
			if called > due.at {
				result.late[due.hour] += 1 / s.arrivals[due.hour]
				result.excess += called.Since(due.at).Minutes()
			}
		}
	}
	return result
}

// appendShifts appends the shifts of all desks, cut at the breaks that lie within them.
func (s *search) appendShifts(shifts []forecast.Shift, desks []int, breaks [][]queue.Interval) []forecast.Shift {
	closes := s.open[len(s.open)-1].To
	for index, id := range s.deskOrder {
		for _, shift := range s.shifts(desks, index) {
			from := shift.From
			for _, pause := range breaks[index] {
				if from <= pause.From && pause.To < shift.To {
					shifts = append(shifts, forecast.Shift{Desk: id, From: from, To: pause.From, Slower: s.slowdown})
					from = pause.To
				}
			}
			shifts = append(shifts, forecast.Shift{Desk: id, From: from, To: shift.To, Stays: shift.To == closes, Slower: s.slowdown})
		}
	}
	return shifts
}

// withDesksAdded returns a copy of desks, with by added to each hour of desks[from:to]. A negative by takes desks away.
func withDesksAdded(desks []int, from, to, by int) []int {
	desks = slices.Clone(desks)
	for h := from; h < to; h++ {
		desks[h] += by
	}
	return desks
}

// usualDeskCounts returns the number of desks that are usually staffed in each hour, but at least
// minDesks.
func (s *search) usualDeskCounts() []int {
	desks := make([]int, len(s.hours))
	for i, h := range s.hours {
		desks[i] = max(s.minDesks, h.Usual)
	}
	return desks
}

// keepUsual sets each hour's Needed to its usual number of desks.
func (s *search) keepUsual() {
	for i, desks := range s.usualDeskCounts() {
		s.hours[i].Needed = desks
	}
}

// findNeededDesks sets Needed and Short in s.hours. It returns the day as it would go with the
// usual desks, and by how much that misses the target. An hour that has no usual number of desks
// counts with the needed number.
func (s *search) findNeededDesks() (simulation, Miss) {
	usual := s.simulate(s.usualDeskCounts())
	hasNewHours := slices.ContainsFunc(s.hours, func(h Hour) bool { return h.Usual == Unknown })
	misses := usual.waits.miss() != NoMiss
	missedInPast := s.realWaits(s.date.Weekday()).miss() != NoMiss

	// isOrdinary means that the date is like the past days of its weekday, so both should give the
	// same answer.
	if s.isOrdinary && !hasNewHours && misses != missedInPast {
		s.keepUsual() // the simulation and the past disagree, so neither is a reason to change the rota
		return usual, NoMiss
	}

	best := usual
	if hasNewHours || misses {
		best = s.addDesks(best)
	}
	best = s.fillGaps(s.removeSpareDesks(best))

	desks := s.usualDeskCounts()
	for i := range s.hours {
		h := &s.hours[i]
		h.Needed = best.desks[i]
		h.Short = best.waits.miss() != NoMiss && best.late[i] > allowedLateShare
		if h.Usual == Unknown {
			desks[i] = h.Needed
		}
	}
	if hasNewHours {
		usual = s.simulate(desks)
	}
	return usual, usual.waits.miss()
}

// addDesks adds desks for each hour that misses the target, in that hour or a neighbouring one,
// wherever they help most. It returns the simulation with the added desks.
func (s *search) addDesks(current simulation) simulation {
	for hour := 0; hour < len(current.desks) && !s.cancelled(); {
		best := current
		for _, at := range []int{hour, hour + 1, hour - 1} {
			hasSpareDesk := 0 <= at && at < len(current.desks) && current.desks[at] < len(s.deskOrder)
			if current.late[hour] <= targetLateShare || !hasSpareDesk {
				continue
			}

			// A desk in the hour itself is always accepted. A desk in a neighbouring hour must do better.
			more := s.simulate(withDesksAdded(current.desks, at, at+1, 1))
			if at == hour || more.excess < best.excess {
				best = more
			}
		}

		if slices.Equal(best.desks, current.desks) { // stay with an hour until nothing more is added for it
			hour++
		}
		current = best
	}
	return current
}

// fillGaps removes dips in the number of desks that last a single hour, since no rota could use
// them: 3, 2, 3 becomes 3, 3, 3. It keeps a dip in an hour that usually has fewer desks than both
// its neighbours. It returns the simulation with the resulting desks.
func (s *search) fillGaps(t simulation) simulation {
	desks := slices.Clone(t.desks)
	for h := 1; h < len(desks)-1; h++ {
		if s.hours[h].Usual >= min(s.hours[h-1].Usual, s.hours[h+1].Usual) {
			desks[h] = max(desks[h], min(desks[h-1], desks[h+1]))
		}
	}
	return s.simulate(desks)
}

// removeSpareDesks takes away the desks that are clearly not needed, until no more can go. Where
// removing one would leave a dip of a single hour, it tries two hours at once.
func (s *search) removeSpareDesks(current simulation) simulation {
	// needed holds the ranges of hours that could not spare a desk. Fewer desks elsewhere cannot
	// change that.
	needed := make(map[[2]int]bool)
	for again := true; again && !s.cancelled(); {
		again = false
		for from := len(current.desks) - 1; from >= 0; from-- {
			// Try to take one desk from the hours desks[from:to]. If neither neighbour has fewer
			// desks than this hour, that would make a dip which fillGaps undoes, so the next hour
			// loses a desk too. A desk above the usual number may still go alone.
			to := from + 1
			isMidStretch := from > 0 && to < len(current.desks) && current.desks[from] <= min(current.desks[from-1], current.desks[to])
			if isMidStretch && current.desks[from] <= s.hours[from].Usual {
				to++
			}

			isAtMinimum := slices.Min(current.desks[from:to]) <= s.minDesks
			isLate := slices.Max(current.late[from:to]) > targetLateShare
			if needed[[2]int{from, to}] || isAtMinimum || isLate {
				continue
			}

			fewer := s.simulate(withDesksAdded(current.desks, from, to, -1))
			if s.isGoodEnough(fewer, current, from) {
				current = fewer
				again = true
			} else {
				needed[[2]int{from, to}] = true
			}
		}
	}
	return current
}

// isGoodEnough reports whether the simulation with fewer desks is acceptable in place of the former
// one. from is the first hour that lost a desk.
//
// No hour's share of late people may rise above a limit, which is stricter for giving up a usual
// desk than for taking back an added one. An hour that drops below its usual desks must also not
// overload the remaining ones.
func (s *search) isGoodEnough(fewer, former simulation, from int) bool {
	limit := safeLateShare
	if usual := s.hours[from].Usual; usual != Unknown && fewer.desks[from] >= usual { // addDesks had added it
		limit = targetLateShare
	}

	for h, late := range fewer.late {
		isSpared := fewer.desks[h] < min(former.desks[h], s.hours[h].Usual)
		if late > max(limit, former.late[h]) || (isSpared && s.load(h, fewer.desks[h]) > maxSpareLoad) {
			return false
		}
	}
	return true
}

// load returns the share of an hour for which its arrivals keep the given number of desks busy, on
// an average day.
func (s *search) load(hour, desks int) float64 {
	return s.work[hour] / float64(len(s.draws)*desks*s.hours[hour].Open.Minutes())
}
