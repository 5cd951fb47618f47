package forecast

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/order"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Package rehearsal and package staffing play whole days, where the forecast only plays the current
// queue. Both kinds of simulation use the loop [runner.callAll]. This file supplies that loop with
// the visitors and the staffing of a [Script].
//
// A shift is a period in which a desk calls. A pool is a group of desks and services that affects
// no other group. The candidates are the tickets among which a free desk chooses.

// Stage simulates whole days of an office, with the same loop and calling rules as the forecast.
type Stage struct {
	model model
	plan  plan.Plan
}

// NewStage prepares a plan for [Stage.Play]. learned supplies the durations that a script leaves
// out. If it is nil, the lengths of visits are based on the plan's minutes.
func NewStage(p *plan.Plan, learned *queue.Learned) *Stage {
	s := queue.State{Plan: *p}
	s.Plan.Rules = p.Rules.Filled()
	if learned != nil {
		s.Learned = *learned
	}
	s.Index()
	st := &Stage{plan: s.Plan, model: model{rules: s.OrderRules(), isRefined: true}}
	m := &st.model
	m.learn(&s)
	m.readDesks(&s)
	m.readPeople(&s)
	m.findPools()
	return st
}

// Play plays a day, and returns an outcome for each of the script's visitors, in the same order.
// Visitors to a service that is not in the plan are refused, and unknown desks are left out. It
// does not change the stage.
func (st *Stage) Play(s *Script) []Outcome {
	m := st.model
	m.at = int64(s.Day.Closes) // this puts the horizon half a day after closing
	m.services = slices.Clone(m.services)
	if slices.ContainsFunc(s.Shifts, func(s Shift) bool { return len(s.Also) > 0 }) {
		m.findPoolsWith(s.Shifts)
	}

	p := newPlayer(&m, &st.plan, s)
	for i := range m.pools {
		p.pool = &m.pools[i]
		p.coming = p.byPool[i]
		p.waiting = p.waiting[:0]
		p.queueIndexes = p.queueIndexes[:0]
		p.targetsLeft = len(p.coming)
		p.nextArrival = 0

		p.callAll(p.pool, p)
		p.arrive(p.pool, p.horizon()) // whoever comes after the last desk has closed
	}
	return p.outcomes
}

// findPoolsWith finds the pools again, because a shift with extra services can join two pools into one.
func (m *model) findPoolsWith(shifts []Shift) {
	planned := m.desks
	m.desks = slices.Clone(planned)
	m.pools = nil
	for i := range shifts {
		if desk, known := m.desk(shifts[i].Desk); known {
			m.desks[desk].Weights = m.withExtraServices(m.desks[desk].Weights, shifts[i].Also)
		}
	}
	m.findPools()
	m.desks = planned
}

// withExtraServices returns a desk's weights with further services added. It does not modify
// weights.
func (m *model) withExtraServices(weights []int64, also []plan.ServiceID) []int64 {
	for _, id := range also {
		if service, known := m.service(id); known && weights[service] == 0 {
			weights = slices.Clone(weights)
			weights[service] = fullWeight
		}
	}
	return weights
}

// player simulates one Script, one pool at a time. It implements eventSource. A visitor is
// identified by the index in Script.Visitors, which is also the Ticket of the visitor's candidate.
type player struct {
	*runner
	plan     *plan.Plan
	script   *Script
	delays   Delays // the script's delays, for shifts without their own
	outcomes []Outcome

	pool        *pool            // the pool being played
	byPool      [][]int          // indexes of each pool's visitors, in order of arrival
	coming      []int            // the visitors of the current pool who have yet to arrive
	queued      [][]int          // visitors by queue; only the first of each is among the candidates
	tickets     []visitorState   // by visitor
	admissions  []admissionState // by service
	shifts      [][]Shift        // by desk: the current shift and the later ones
	readyAt     []int64          // by desk: since when it could call
	workedUntil []int64          // by desk: when its last visit or pause ended
}

// Keys for Chance.With, so that each of a visitor's random quantities has a seed of its own. The
// first three derive from the visitor's seed, and are negative because the positive keys number the
// visitor's calls. The last two derive from the seed of a call.
const (
	walkDraw   = -1
	visitDraw  = -2
	answerDraw = -3 // minus the desk's index

	absenceDraw = 0
	gapDraw     = 1
)

// visitorState is the state of a visitor during the play.
type visitorState struct {
	service int   // index into the plan's services
	calls   int   // how often the visitor has been called
	length  int64 // length of the visit in milliseconds
}

func newPlayer(m *model, p *plan.Plan, s *Script) *player {
	pl := &player{
		runner:      newRunner(m, strata{}),
		plan:        p,
		script:      s,
		delays:      Delays{Gaps: s.Gaps, Answers: s.Answers},
		outcomes:    make([]Outcome, len(s.Visitors)),
		byPool:      make([][]int, len(m.pools)),
		queued:      make([][]int, len(m.queues)),
		tickets:     make([]visitorState, len(s.Visitors)),
		shifts:      make([][]Shift, len(m.desks)),
		readyAt:     make([]int64, len(m.desks)),
		workedUntil: make([]int64, len(m.desks)),
	}
	pl.setOpeningHours()
	pl.assignVisitors()
	pl.seatDesks()
	return pl
}

// horizon returns the moment that stands for "never".
func (p *player) horizon() int64 { return p.at + horizonMillis }

// assignVisitors determines the length of each visit, and sorts the visitors into p.byPool.
func (p *player) assignVisitors() {
	poolOf := make([]int, len(p.services))
	for i := range p.pools {
		for _, queueIndex := range p.pools[i].queues {
			poolOf[p.queues[queueIndex].service] = i
		}
	}

	visitors := p.script.Visitors
	for personIndex := range visitors {
		service, known := p.service(visitors[personIndex].Service)
		if !known {
			p.outcomes[personIndex].Fate = Refused
			continue
		}

		takes := visitors[personIndex].Takes.Milliseconds()
		if takes <= 0 {
			chance := p.script.Chance.With(personIndex)
			perPerson := p.services[service].visits.draw(0, chance.With(visitDraw).Below(quantiles))
			takes = p.walkTimes.draw(0, chance.With(walkDraw).Below(quantiles)) + perPerson*int64(max(1, visitors[personIndex].People))
		}

		p.tickets[personIndex] = visitorState{service: service, length: takes}
		p.admissions[service].countVisit(takes)
		p.byPool[poolOf[service]] = append(p.byPool[poolOf[service]], personIndex)
	}

	for _, list := range p.byPool {
		slices.SortFunc(list, func(a, b int) int { return cmp.Or(cmp.Compare(visitors[a].Arrives, visitors[b].Arrives), a-b) })
	}
}

// seatDesks sorts the script's shifts by desk and time, and begins each desk's first shift.
func (p *player) seatDesks() {
	for _, s := range p.script.Shifts {
		if i, known := p.desk(s.Desk); known && s.From < s.To {
			p.shifts[i] = append(p.shifts[i], s)
		}
	}

	for i, list := range p.shifts {
		slices.SortFunc(list, func(a, b Shift) int { return cmp.Compare(a.From, b.From) })
		p.orderShifts[i] = p.desks[i].Shift
		p.leavesAt[i] = p.horizon()
		p.orderShifts[i].Runs = p.serviceInARow
		p.freeAt[i] = p.beginShift(i, 0)
	}
}

// beginShift begins a desk's next shift, delayed by late milliseconds, and returns when the desk
// can call. It returns the horizon if the desk has no shift left.
func (p *player) beginShift(desk int, late int64) int64 {
	if len(p.shifts[desk]) == 0 {
		p.readyAt[desk] = p.horizon()
		return p.horizon()
	}

	shift := &p.shifts[desk][0]
	p.workedUntil[desk] = max(p.workedUntil[desk], int64(shift.From)+late)
	p.readyAt[desk] = max(p.readyAt[desk], p.workedUntil[desk])
	p.pauseAt[desk] = int64(shift.To)
	p.orderShifts[desk].Weights = p.withExtraServices(p.desks[desk].Weights, shift.Also)
	if shift.Stays {
		p.pauseAt[desk] = p.horizon()
	}
	return p.readyAt[desk]
}

// startPause ends a desk's shift and returns when its next shift begins. A gap of at most
// queue.LongestPause between two shifts is a pause. If a visit ran into a pause, the clerk returns
// later by the same time.
func (p *player) startPause(desk int, now int64) int64 {
	list := p.shifts[desk]
	late := int64(0)
	isPause := len(list) > 1 && list[1].From.Since(list[0].To) <= queue.LongestPause
	if isPause {
		late = max(0, p.workedUntil[desk]-int64(list[0].To))
	}

	p.shifts[desk] = list[1:]
	return max(now, p.beginShift(desk, late))
}

// arrive issues tickets to the visitors who have come by now, and notes when the next one comes.
func (p *player) arrive(_ *pool, now int64) {
	p.nextArrival = p.horizon()
	for ; len(p.coming) > 0; p.coming = p.coming[1:] {
		personIndex := p.coming[0]
		v := &p.script.Visitors[personIndex]
		if int64(v.Arrives) > now {
			p.nextArrival = int64(v.Arrives)
			return
		}

		if !p.admit(v, p.tickets[personIndex].service, &p.outcomes[personIndex]) {
			p.outcomes[personIndex].Fate = Refused
			p.targetsLeft--
			continue
		}

		// A visitor who goes to the front, or whose place is set by another time than the arrival
		// (an appointment or a transfer), is a candidate at once. Everybody else joins a queue, of
		// which only the head is a candidate.
		c := p.candidate(personIndex)
		if c.Sent || c.Reference != c.NotBefore { // NotBefore is the arrival
			p.addCandidate(c, noQueue)
			continue
		}

		queueIndex := c.Service*classes + int(c.Class)
		p.queued[queueIndex] = append(p.queued[queueIndex], personIndex)
		if len(p.queued[queueIndex]) == 1 {
			p.addCandidate(c, queueIndex)
		}
	}
}

// candidate converts a visitor into a candidate for order.Choose.
func (p *player) candidate(personIndex int) order.Candidate {
	v := &p.script.Visitors[personIndex]
	class := order.Ordinary
	switch v.Class {
	case queue.Booked:
		class = order.Booked
	case queue.Preferential:
		class = order.Preferential
	}

	c := p.arrivalCandidate(p.tickets[personIndex].service, class, int64(v.Arrives))
	c.Ticket = personIndex
	c.No = personIndex
	c.Sent = v.First
	c.Reference = int64(cmp.Or(v.Reference, v.Arrives))
	return c
}

// remove takes candidate i off the waiting list, and makes the next visitor of the same queue a candidate.
func (p *player) remove(i int) {
	queueIndex := p.queueIndexes[i]
	p.queueIndexes[i] = noQueue // keeps removeCalled from advancing the model's queue
	p.removeCalled(i)
	if queueIndex < 0 {
		return
	}

	p.queued[queueIndex] = p.queued[queueIndex][1:]
	if len(p.queued[queueIndex]) > 0 {
		p.addCandidate(p.candidate(p.queued[queueIndex][0]), queueIndex)
	}
}

// call lets a desk call candidate i, records the outcome, and sets when the desk is next free. A
// desk that was idle does not call yet: it first takes some time to notice the visitor.
func (p *player) call(desk, i int, now int64) {
	candidate := p.waiting[i]
	script := p.script
	delays := cmp.Or(p.shifts[desk][0].Delays, &p.delays)

	// readyAt is when the desk last became able to call, so a later now means that it was idle. It
	// is then kept busy for the delay, after which the loop lets it choose again with now equal to
	// readyAt. The visitor stays a candidate meanwhile, because another desk may be quicker.
	wasIdle := now > p.readyAt[desk]
	if wasIdle && len(delays.Answers) > 0 {
		chance := script.Chance.With(candidate.Ticket).With(answerDraw - desk)
		p.setBusyUntil(desk, now+drawFrom(delays.Answers, nil, chance))
		return
	}

	p.remove(i)
	visitor := &script.Visitors[candidate.Ticket]
	ticket := &p.tickets[candidate.Ticket]
	outcome := &p.outcomes[candidate.Ticket]

	// The first call ends the wait, unless the visitor has given up and said so.
	if ticket.calls == 0 {
		wait := max(0, queue.Moment(now).Since(max(visitor.Arrives, visitor.Reference)))
		if visitor.Patience > 0 && wait > visitor.Patience {
			outcome.Fate = GaveUp
			if !visitor.Silent {
				p.finish(ticket)
				return
			}
		}
		outcome.Called = queue.Moment(now)
		outcome.Wait = wait
	}
	ticket.calls++
	outcome.Desk = desk
	p.countCall(desk, &candidate)

	// The desk either waits in vain or serves the visitor.
	chance := script.Chance.With(candidate.Ticket).With(ticket.calls)
	end := now
	if outcome.Fate == GaveUp || ticket.calls <= visitor.Absent {
		end += drawFrom(script.Absences, &p.absenceTimes, chance.With(absenceDraw))
		p.recordAbsence(desk, candidate, end)
	} else {
		slower := p.shifts[desk][0].Slower
		if p.orderShifts[desk].Weights[candidate.Service] == 0 { // not the desk's own service: it is helping
			slower += script.Helping
		}
		thousandths := Hurried(script.Hurry, outcome.Wait)
		percent := int64(100 + slower)
		end += ticket.length * thousandths * percent / (1000 * 100)

		outcome.Fate = Served
		outcome.Ended = queue.Moment(end)
		p.finish(ticket)
	}
	p.workedUntil[desk] = end

	gaps := delays.Gaps
	if outcome.Wait >= Crowded && len(delays.BusyGaps) > 0 {
		gaps = delays.BusyGaps
	}
	p.setBusyUntil(desk, end+drawFrom(gaps, &p.gapTimes, chance.With(gapDraw)))
}

func (p *player) setBusyUntil(desk int, until int64) {
	p.freeAt[desk] = until
	p.readyAt[desk] = until
}

// finish records that a visitor will not be called again.
func (p *player) finish(t *visitorState) {
	p.targetsLeft--
	p.admissions[t.service].waiting--
}

// recordAbsence handles an unanswered call. It offers the ticket again after a pause, unless the
// ticket has been called often enough.
func (p *player) recordAbsence(desk int, c order.Candidate, at int64) {
	ticket := &p.tickets[c.Ticket]
	outcome := &p.outcomes[c.Ticket]
	department := &p.plan.Departments[p.desks[desk].department]
	callsBeforeMissed := max(0, cmp.Or(department.CallsBeforeMissed, p.plan.Rules.CallsBeforeMissed))
	if ticket.calls > callsBeforeMissed {
		if outcome.Fate != GaveUp {
			outcome.Fate = Missed
		}
		p.finish(ticket)
		return
	}

	c.NotBefore = at + minutes(max(0, p.plan.Rules.AbsentPause))
	p.addCandidate(c, noQueue)

	// Wake the idle desks then. Otherwise they would sleep until the next arrival.
	for _, i := range p.pool.desks {
		p.freeAt[i] = min(p.freeAt[i], max(p.readyAt[i], c.NotBefore))
	}
}

// drawFrom draws a duration in milliseconds from a script's list, or from the learned distribution
// if the list is empty.
func drawFrom(list []time.Duration, learned *distribution, c Chance) int64 {
	if len(list) > 0 {
		return max(0, list[c.Below(len(list))].Milliseconds())
	}
	return learned.draw(0, c.Below(quantiles))
}
