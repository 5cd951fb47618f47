package forecast

import (
	"okienko/office/order"
	"okienko/office/queue"
)

// A run is one simulated future. It repeatedly takes the desk that is free first and lets
// order.Choose pick its next ticket, until every target (a person whose wait is wanted) has been
// called. The candidates are the tickets that order.Choose may pick. Nobody overtakes within a
// queue, so only the head of each queue is a candidate.
//
// A pool is a group of desks and services that affects no other group, and is simulated alone.
// A desk's helps are the other departments whose tickets it may call. order.Rules.Crowd is false
// only in old logs, which count the priority tickets called in a row in another way.

// runner performs the simulation runs, reusing its memory between them. Times are in milliseconds.
type runner struct {
	*model
	strata
	run int // index of the current run

	freeAt              []int64       // when each desk calls next
	called              []int         // by queue: how many of its people have become candidates
	arrivals            []int         // simulated arrivals in each queue
	queueArrival        []int64       // next arrival in each empty queue
	nextArrival         int64         // the earliest queueArrival in the current pool
	calls               []int         // how often each person has been called
	orderShifts         []order.Shift // each desk as order.Choose sees it
	serviceInARow       []int         // the order.Shift.Runs that all shifts share
	runDepartmentInARow []int         // without order.Rules.Crowd: priority tickets called in a row, by department
	deskInARow          []int         // the same count by desk
	pauseAt             []int64       // when each desk is left for a pause
	leavesAt            []int64       // when each desk is left for the rest of the day
	pauseCount          []int         // pauses sampled for each desk
	targetsLeft         int           // targets of the current pool not yet called

	waiting      []order.Candidate // the heads of the pool's queues, and the unqueued tickets
	queueIndexes []int             // the queue of each candidate, or noQueue

	// The paces drawn for this run.
	dayPace     logValue
	servicePace []logValue
	deskPace    []logValue

	// The results, by target and run, counted from the moment of the forecast.
	waits [][]int32 // until the first call
	ends  [][]int32 // until the end of the visit
}

// eventSource supplies the events of a simulation to [runner.callAll]. A runner draws them at random
// for the forecast, and a player reads them from a Script.
type eventSource interface {
	// startPause starts a pause at a desk, and returns when the desk can call again.
	startPause(desk int, now int64) (back int64)

	// arrive adds the people who have come by now, and sets runner.nextArrival.
	arrive(p *pool, now int64)

	// call lets a desk call the candidate with that index in runner.waiting, and sets runner.freeAt.
	call(desk, candidate int, now int64)
}

// noQueue is the queue index of a candidate that is not the head of a queue.
const noQueue = -1

// horizonMillis is how far ahead the forecast looks, in milliseconds. A later time means never.
const horizonMillis = int64(12 * 60 * 60_000)

// neverMillis is the delay of something that does not happen in a run.
const neverMillis = 2 * horizonMillis

func newRunner(m *model, s strata) *runner {
	r := &runner{
		model:               m,
		strata:              s,
		freeAt:              make([]int64, len(m.desks)),
		called:              make([]int, len(m.queues)),
		arrivals:            make([]int, len(m.queues)),
		queueArrival:        make([]int64, len(m.queues)),
		calls:               make([]int, len(m.people)),
		runDepartmentInARow: make([]int, len(m.departmentInARow)),
		deskInARow:          make([]int, len(m.desks)),
		pauseAt:             make([]int64, len(m.desks)),
		leavesAt:            make([]int64, len(m.desks)),
		pauseCount:          make([]int, len(m.desks)),
		orderShifts:         make([]order.Shift, len(m.desks)),
		serviceInARow:       make([]int, len(m.services)),
		servicePace:         make([]logValue, len(m.services)),
		deskPace:            make([]logValue, len(m.desks)),
		waits:               make([][]int32, m.targets),
		ends:                make([][]int32, m.targets),
	}

	// All waits and ends share one allocation. Each begins as the horizon, which means "not called".
	memory := make([]int32, 2*m.targets*s.runCount)
	for i := range memory {
		memory[i] = int32(horizonMillis)
	}
	for i := range r.waits {
		r.waits[i], memory = memory[:s.runCount:s.runCount], memory[s.runCount:]
		r.ends[i], memory = memory[:s.runCount:s.runCount], memory[s.runCount:]
	}
	return r
}

// simulate performs one run over all pools.
func (r *runner) simulate(run int) {
	r.begin(run)
	for i := range r.pools {
		p := &r.pools[i]
		r.preparePool(p)
		r.callAll(p, r) // the runner is its own eventSource: it draws the events at random
	}
}

// callAll lets the desks of a pool call until all its targets have been called or the horizon is
// reached.
func (r *runner) callAll(p *pool, events eventSource) {
	for r.targetsLeft > 0 && len(p.desks) > 0 { // a plan may have services that no desk serves
		desk := r.firstFreeDesk(p)
		now := r.freeAt[desk]
		if now >= r.at+horizonMillis {
			break
		}

		// The clerk may be away from the desk.
		if now >= min(r.pauseAt[desk], r.leavesAt[desk]) {
			r.freeAt[desk] = events.startPause(desk, now)
			continue
		}
		if back := firstOutside(r.desks[desk].absences, now); back > now {
			r.freeAt[desk] = back
			continue
		}

		// Bring the candidates and the desk's helps up to date.
		if now >= r.nextArrival {
			events.arrive(p, now)
		}
		if r.hasHolds {
			r.applyHolds(now)
		}
		r.updateHelps(desk, now)

		// Call the next ticket, or sleep until there may be one.
		d := &r.desks[desk]
		choice := order.Choose(r.waiting, r.shiftOf(desk), &r.rules, now)
		switch {
		case choice.Index >= 0:
			events.call(desk, choice.Index, now)
		case choice.Paused >= 0: // nobody can be called yet, but this candidate can be later
			r.freeAt[desk] = min(r.nextArrival, r.waiting[choice.Paused].NotBefore)
		default: // no candidate is for this desk
			r.freeAt[desk] = r.nextArrival
			if r.isRefined { // idle desks begin to help other departments
				r.freeAt[desk] = min(r.nextArrival, r.helpStart(d, now))
			}
		}
	}
}

// applyHolds delays the candidates whose service is in a hold, as queue.CallNext does. A hold is a
// time without calls: a break, or the time before opening. An appointment that was booked within a
// hold is delayed only until its own time, which is person.holdsEnd.
func (r *runner) applyHolds(now int64) {
	for i := range r.waiting {
		c := &r.waiting[i]
		if end := firstOutside(r.services[c.Service].holds, now); end > now {
			// Simulated arrivals are not in r.people, nor is anybody in a day played from a Script.
			isPerson := 0 <= c.Ticket && c.Ticket < len(r.people)
			if isPerson && r.people[c.Ticket].holdsEnd != 0 {
				end = min(end, r.people[c.Ticket].holdsEnd)
			}
			c.NotBefore = max(c.NotBefore, end)
		}
	}
}

// shiftOf returns a desk's shift, with the counts of the calls made so far in this run.
func (r *runner) shiftOf(desk int) *order.Shift {
	shift := &r.orderShifts[desk]
	if !r.rules.Crowd { // with Crowd, Shift.Count keeps InARow up to date
		shift.InARow = max(r.runDepartmentInARow[r.desks[desk].department], r.deskInARow[desk])
	}
	return shift
}

// helpStart returns when an idle desk starts to help another department, assuming that no ticket
// there is called first. It returns the horizon if the desk never does.
func (r *runner) helpStart(d *desk, now int64) int64 {
	first := r.at + horizonMillis
	for _, change := range d.helpChanges {
		if change.resumes && change.from > now {
			first = min(first, change.from)
		}
	}

	for _, help := range d.allHelps() {
		for i := range r.waiting {
			c := &r.waiting[i]
			at := c.Reference + help.After + 1 // the wait must exceed help.After
			if at > now && help.Weights[c.Service] > 0 {
				first = min(first, at)
			}
		}
	}
	return first
}

// begin samples today's pace and resets the runner for a new run.
func (r *runner) begin(run int) {
	r.run = run
	r.dayPace = r.drawPace(r.pace.day, seedDayPace, 0)
	for i, pace := range r.pace.services {
		r.servicePace[i] = r.drawPace(pace, seedServicePace, i)
	}
	for i, pace := range r.pace.desks {
		r.deskPace[i] = r.drawPace(pace, seedDeskPace, i)
	}

	clear(r.called)
	clear(r.arrivals)
	copy(r.runDepartmentInARow, r.model.departmentInARow)
	if len(r.desks) > 0 {
		copy(r.serviceInARow, r.desks[0].Runs) // the same at every desk
	}
	for i := range r.people {
		r.calls[i] = r.people[i].calls
	}
}

// drawPace samples a pace for the current run. kind is a key such as seedDeskPace, and index is the
// index of the service or desk.
func (r *runner) drawPace(pace estimate, kind, index int) logValue {
	paceSeed := r.seed.derive(uint64(kind)).derive(uint64(index))
	return pace.mean + normal(r.quantile(paceSeed, visitBits, r.run), pace.deviation)
}

// preparePool sets up the waiting tickets of a pool and the time of each desk's first call.
func (r *runner) preparePool(p *pool) {
	r.waiting = r.waiting[:0]
	r.queueIndexes = r.queueIndexes[:0]
	r.targetsLeft = p.targets
	r.nextArrival = r.at + horizonMillis

	for _, queueIndex := range p.queues {
		r.advanceQueue(queueIndex, r.at)
	}
	for _, personIndex := range p.unqueued {
		r.addCandidate(r.people[personIndex].Candidate, noQueue)
	}

	for _, i := range p.desks {
		r.pauseCount[i] = 0
		r.deskInARow[i] = r.desks[i].priorityInARow
		r.orderShifts[i] = r.desks[i].Shift
		r.orderShifts[i].Runs = r.serviceInARow
		r.leavesAt[i] = r.at + neverMillis

		if d := &r.desks[i]; d.breakEnd > 0 {
			r.samplePause(i, d.breakEnd, d.breakEnd+queue.Rested.Milliseconds())
		} else {
			r.samplePause(i, r.at, d.restedUntil)
		}
		r.freeAt[i] = r.firstCall(i)
	}
}

// addCandidate adds a candidate as the head of a queue, or as an unqueued ticket if queueIndex is
// noQueue.
func (r *runner) addCandidate(c order.Candidate, queueIndex int) {
	r.waiting = append(r.waiting, c)
	r.queueIndexes = append(r.queueIndexes, queueIndex)
}

// advanceQueue makes the next person in a queue a candidate. If there is none, it samples the next
// arrival after the given moment.
func (r *runner) advanceQueue(queueIndex int, after int64) {
	line := &r.queues[queueIndex]
	r.queueArrival[queueIndex] = r.at + neverMillis
	if i := r.called[queueIndex]; i < len(line.people) {
		r.called[queueIndex]++
		r.addCandidate(r.people[line.people[i]].Candidate, queueIndex)
		return
	}

	if line.arrivalInterval > 0 {
		r.arrivals[queueIndex]++
		arrivalSeed := r.seed.derive(seedArrivalTime).derive(uint64(queueIndex)).derive(uint64(r.arrivals[queueIndex]))
		quantile := arrivalSeed.derive(uint64(r.run)) % quantiles
		r.queueArrival[queueIndex] = after + line.arrivalInterval*exponential[quantile]/tableScale
		r.nextArrival = min(r.nextArrival, r.queueArrival[queueIndex])
	}
}

// arrive adds the simulated arrivals that are due in empty queues.
func (r *runner) arrive(p *pool, now int64) {
	r.nextArrival = r.at + horizonMillis
	for _, queueIndex := range p.queues {
		line := &r.queues[queueIndex]
		if r.queueArrival[queueIndex] <= now {
			r.addCandidate(r.arrivalCandidate(line.service, line.class, r.queueArrival[queueIndex]), queueIndex)
			r.queueArrival[queueIndex] = r.at + neverMillis
		}
		r.nextArrival = min(r.nextArrival, r.queueArrival[queueIndex])
	}
}

// firstFreeDesk returns the desk of a pool that calls first.
func (r *runner) firstFreeDesk(p *pool) int {
	first := p.desks[0]
	for _, i := range p.desks[1:] {
		if r.freeAt[i] < r.freeAt[first] {
			first = i
		}
	}
	return first
}

// removeCalled removes a called candidate and advances its queue.
func (r *runner) removeCalled(i int) {
	queueIndex := r.queueIndexes[i]
	last := len(r.waiting) - 1
	came := r.at
	if r.waiting[i].Ticket < 0 { // a simulated arrival; the next one is timed from it
		came = r.waiting[i].Reference
	}

	// The last candidate fills the gap.
	r.waiting[i] = r.waiting[last]
	r.queueIndexes[i] = r.queueIndexes[last]
	r.waiting = r.waiting[:last]
	r.queueIndexes = r.queueIndexes[:last]

	if queueIndex >= 0 {
		r.advanceQueue(queueIndex, came)
	}
}
