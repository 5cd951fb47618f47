package forecast

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/order"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Package advice tells a manager how many minutes an action would save, such as opening another
// desk. A trial finds that out by simulating the waiting people and the next hour's arrivals with
// the action and without it.

// Move is something that a manager can do at once: open a desk, or turn a department's help on or off.
type Move struct {
	Desk       plan.DeskID       // the desk to open; empty if the move is about help
	Department plan.DepartmentID // of the desk, or the one that helps
	Helps      plan.DepartmentID // the department that is helped
	Ends       bool              // the help is turned off
}

// Effect describes what a move does to the waits of one department's people: the people who wait
// now, and the people who are expected within [TrialSpan].
type Effect struct {
	Department      plan.DepartmentID
	Waiting, Coming int           // the numbers of those two kinds of people
	Without, With   time.Duration // their mean wait without and with the move, from now or from the arrival
}

// Saves returns the time that each person gains, which is negative for a loss.
func (e Effect) Saves() time.Duration { return e.Without - e.With }

// Total returns the time that all the department's people gain together.
func (e Effect) Total() time.Duration { return e.Saves() * time.Duration(e.Waiting+e.Coming) }

// Trial is the outcome of simulating a move.
type Trial struct {
	Move
	Effects []Effect // for each department that the move can affect, the greatest total gain first
	Better  int      // the percentage of runs in which all people together waited less
}

const (
	// TrialSpan is how far ahead a trial counts arrivals.
	TrialSpan = time.Hour

	// deskOpeningTime is how long a desk that is asked takes to open.
	deskOpeningTime = 3 * time.Minute

	// maxCountedWait keeps somebody who is never called from outweighing everybody else.
	maxCountedWait = 4 * time.Hour
)

// trialStrata has few runs, because a run with a move is compared with the same run without it,
// which cancels most of the noise.
var trialStrata = newStrata(32)

// Trials simulates moves from one state. With and without a move, the same people come at the same
// times and need the same time at a desk, so that any difference is caused by the move. Create one
// with [ReadTrials].
type Trials struct {
	base     *model          // with the expected arrivals, and no move
	staff    queue.State     // only what queue.State.Shift needs
	streams  []arrivalStream // by service
	baseline *runner         // the finished runs of base
}

// arrivalStream holds the ordinary arrivals that are expected for one service.
type arrivalStream struct {
	people []int // indexes into model.people
	within int64 // they arrive within so many milliseconds
}

// ReadTrials prepares trials in two steps. It copies what they need from s at once. The returned
// function then simulates the office without any move, as the baseline for [Trials.Try]. That
// function is slow, but does not touch s, so it can run in another goroutine.
//
// The desks in away are simulated as closed, unless a move opens them or a service has no other
// desk.
func ReadTrials(s *queue.State, at queue.Moment, away []plan.DeskID) func() *Trials {
	m := newModel(s, at)
	coming := expectedDemand(s, at)
	staff := queue.State{
		Plan:      s.Plan,
		Level:     s.Level,
		Desks:     slices.Clone(s.Desks),
		InARow:    slices.Clone(s.InARow),
		Overflows: slices.Clone(s.Overflows),
	}

	return func() *Trials {
		t := &Trials{base: m.clone(), staff: staff}
		t.staff.Index()
		t.base.closeDesks(away)
		t.addArrivals(coming)
		t.base.findPools()
		t.baseline = t.simulate(t.base)
		return t
	}
}

// closeDesks closes desks, and then reopens one for each service that is left without any.
func (m *model) closeDesks(desks []plan.DeskID) {
	for _, id := range desks {
		if i, known := m.desk(id); known {
			d := &m.desks[i]
			d.state = closed
			d.wasStaffed = true // so that no run has a clerk take it later
			d.willReopen = false
			d.Weights = slices.Clone(d.Weights) // reopen may change them, and the original model shares them
		}
	}

	for service := range m.services {
		m.reopen(service)
	}
}

// serviceDemand is the number of ordinary tickets that a service expects in the near future.
type serviceDemand struct {
	thousandths int64 // the number, in thousandths of a ticket
	within      int64 // the length of that future, in milliseconds
}

// expectedDemand returns the demand for each service. It assumes that tickets are taken at the rate
// of the last hour and a half, for as long as the service issues them. The crowd at the opening
// says nothing about the later rate, so the first ten minutes are left out.
func expectedDemand(s *queue.State, at queue.Moment) []serviceDemand {
	from := max(at.Add(-90*time.Minute), s.Day.Opens.Add(10*time.Minute))
	came := make(map[plan.ServiceID]int64)
	for i := len(s.Tickets) - 1; i >= 0 && s.Tickets[i].Issued >= from; i-- {
		if t := &s.Tickets[i]; !t.Class.Favoured() {
			came[t.Service]++
		}
	}

	all := make([]serviceDemand, len(s.Plan.Services))
	for i := range s.Plan.Services {
		id := s.Plan.Services[i].ID
		until := s.Day.Of(id).TicketsUntil(at)
		if _, stopped := s.Stopped(id, at); !stopped && until > at {
			within := min(until.Since(at), TrialSpan).Milliseconds()
			observed := max(int64(at-from), minutes(30))
			all[i] = serviceDemand{thousandths: 1000 * came[id] * within / observed, within: within}
		}
	}
	return all
}

// addArrivals removes the probes from the queues, and adds the people who are expected. Each run
// draws their times of arrival.
func (t *Trials) addArrivals(coming []serviceDemand) {
	m := t.base
	m.queues = slices.Clone(m.queues)
	isProbe := func(personIndex int) bool { return m.people[personIndex].isProbe }
	for i := range m.queues {
		m.queues[i].people = slices.DeleteFunc(slices.Clone(m.queues[i].people), isProbe)
	}

	// Fractions of a person are carried from one service of a department to the next, so that rare
	// services add up to a person.
	carried := make(map[plan.DepartmentID]int64)
	for service, demand := range coming {
		department := t.departmentOf(service)
		carried[department] += demand.thousandths

		stream := arrivalStream{within: demand.within}
		for demand.thousandths > 0 && carried[department] >= 500 { // half a person is rounded up
			carried[department] -= 1000
			p := person{
				Candidate:    m.arrivalCandidate(service, order.Ordinary, m.at),
				target:       m.targets,
				absencePause: minutes(t.staff.Plan.Rules.AbsentPause),
				seed:         m.seed.derive(seedTrialArrival).derive(uint64(service)).derive(uint64(len(stream.people))),
			}
			p.Ticket = len(m.people)
			stream.people = append(stream.people, p.Ticket)
			m.people = append(m.people, p)
			m.targets++
		}

		line := m.queueOf(service, order.Ordinary)
		line.people = append(line.people, stream.people...)
		line.arrivalInterval = 0
		t.streams = append(t.streams, stream)
	}
}

func (t *Trials) departmentOf(service int) plan.DepartmentID {
	return t.staff.Plan.Services[service].Department
}

// simulate runs the pools of m. The waits of expected people count from their arrival.
func (t *Trials) simulate(m *model) *runner {
	r := newRunner(m, trialStrata)
	var times []int64
	for run := range r.runCount {
		for _, stream := range t.streams {
			// Draw a random arrival for each person, and hand the times out in order, since a queue is sorted by arrival.
			times = times[:0]
			for _, personIndex := range stream.people {
				draw := uint64(m.people[personIndex].seed.derive(uint64(run)))
				times = append(times, m.at+int64(draw%uint64(stream.within)))
			}
			slices.Sort(times)
			for i, personIndex := range stream.people {
				m.people[personIndex].Reference = times[i]
				m.people[personIndex].NotBefore = times[i]
			}
		}

		r.simulate(run)

		for _, stream := range t.streams {
			for _, personIndex := range stream.people {
				r.waits[m.people[personIndex].target][run] -= int32(m.people[personIndex].Reference - m.at)
			}
		}
	}
	return r
}

// Try simulates a move, and compares the waits with the waits without it.
func (t *Trials) Try(move Move) Trial {
	m := t.base.clone()
	staff := t.staff

	if i, opens := m.desk(move.Desk); opens { // otherwise Desk is empty, and the move is about help
		d := &m.desks[i]
		d.Shift = staff.Shift(move.Desk)
		d.state = paused // opening is modelled as a short break
		d.breakEnd = m.at + deskOpeningTime.Milliseconds()
		m.staffing[i].left = nil // and its clerk does not leave early
	} else {
		// An overflow is the record that one department helps another. Change these records in a
		// copy of the state, and ask the rules what the helping department's desks may call then.
		staff.Overflows = slices.DeleteFunc(slices.Clone(staff.Overflows), func(o queue.Overflow) bool {
			return o.Department == move.Department && o.Helps == move.Helps
		})
		if !move.Ends {
			staff.Overflows = append(staff.Overflows, queue.Overflow{Department: move.Department, Helps: move.Helps})
		}
		for i, planned := range staff.Plan.Desks {
			if d := &m.desks[i]; planned.Department == move.Department && !d.isAssumedToReopen(staff.Desks[i]) {
				d.Helps = staff.Shift(planned.ID).Helps
				d.helpChanges = helpChangesOf(&staff, planned)
			}
		}
	}

	// Simulate only the pools that the move can affect.
	m.findPools()
	m.pools = slices.DeleteFunc(m.pools, func(p pool) bool { return !t.isAffected(&p, move) })
	trial := t.compare(t.simulate(m))
	trial.Move = move
	return trial
}

// isAssumedToReopen reports whether a desk is empty, and the model only assumes that it reopens for its own services.
func (d *desk) isAssumedToReopen(current queue.Desk) bool { return d.willReopen && !current.There() }

// isAffected reports whether a pool has a desk or a service of one of a move's departments.
func (t *Trials) isAffected(p *pool, move Move) bool {
	named := func(id plan.DepartmentID) bool { return id == move.Department || id == move.Helps }
	return slices.ContainsFunc(p.desks, func(i int) bool { return named(t.staff.Plan.Desks[i].Department) }) ||
		slices.ContainsFunc(p.queues, func(l int) bool { return named(t.departmentOf(t.base.queues[l].service)) })
}

// compare returns the effects of a move, given the finished runs with it. It counts only the people
// in the pools that were simulated, and takes their waits without the move from the baseline.
func (t *Trials) compare(with *runner) (trial Trial) {
	var counted []int
	for _, p := range with.pools {
		counted = append(counted, p.unqueued...)
		for _, queueIndex := range p.queues {
			counted = append(counted, with.queues[queueIndex].people...)
		}
	}

	// Sum the waits by department, and the gains by run.
	gains := make([]time.Duration, with.runCount)
	wait := func(millis int32) time.Duration { return min(time.Duration(millis)*time.Millisecond, maxCountedWait) }
	for _, personIndex := range counted {
		p := &with.people[personIndex]
		if p.target < 0 || p.isEarly { // no wait was recorded, or the person waits for a booked time
			continue
		}

		effect := trial.effectOn(t.departmentOf(p.Service))
		if p.id == "" { // no ticket yet
			effect.Coming++
		} else {
			effect.Waiting++
		}
		for run := range gains {
			before := wait(t.baseline.waits[p.target][run])
			after := wait(with.waits[p.target][run])
			effect.Without += before
			effect.With += after
			gains[run] += before - after
		}
	}

	for i := range trial.Effects {
		effect := &trial.Effects[i]
		n := time.Duration((effect.Waiting + effect.Coming) * len(gains))
		effect.Without = effect.Without / n
		effect.With = effect.With / n // the sums become means
	}
	slices.SortStableFunc(trial.Effects, func(a, b Effect) int { return cmp.Compare(b.Total(), a.Total()) })

	betterRuns := slices.DeleteFunc(gains, func(gain time.Duration) bool { return gain <= 0 })
	trial.Better = 100 * len(betterRuns) / with.runCount
	return trial
}

// effectOn returns the trial's effect on a department, and adds it if it is missing.
func (t *Trial) effectOn(id plan.DepartmentID) *Effect {
	i := slices.IndexFunc(t.Effects, func(e Effect) bool { return e.Department == id })
	if i < 0 {
		i = len(t.Effects)
		t.Effects = append(t.Effects, Effect{Department: id})
	}
	return &t.Effects[i]
}
