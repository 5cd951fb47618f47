package rehearsal

import (
	"math"
	"slices"
	"time"

	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// runCount is how often each day is played with each plan. A run is one such pass over all the past
// days, with its own guesses about how people behave.
const runCount = 12

// runParams holds the values that one run assumes for what past days cannot tell. Over all runs,
// each value covers its plausible range evenly.
type runParams struct {
	chance           forecast.Chance // the run's seed
	hurry            int             // see forecast.Hurried
	survival         survival        // how long people are willing to wait
	helperSlowdown   int             // per cent by which visits are longer at a desk that only helps
	newClerkSlowdown int             // per cent by which visits are longer at an added desk
	balkingRate      float64         // share who leave for each hour by which their wait grows
	comeBackShare    float64         // share of the people shut out by new hours who come at another time
	nearbyShare      float64         // share of these people who stay close to their original time
	addedHoursFill   float64         // how full added hours become, relative to the others
	uptake           float64         // share of new appointments that are taken
}

// drawRunParams returns the parameters of one run. Each parameter goes through its range in an
// order of its own, so that the parameters do not correlate.
func (su *setup) drawRunParams(run int) *runParams {
	order := make([]int, runCount)
	for i := range order {
		order[i] = i
	}

	// between cuts a range into runCount equal parts, and returns the middle of this run's part. Each call shuffles
	// the parts with the next seed, so the order of the calls below matters.
	seed := 0
	between := func(low, high float64) float64 {
		seed++
		part := shuffled(order, forecast.Chance(seed))[run]
		return low + (high-low)*(float64(part)+0.5)/runCount
	}

	// An even spread over ±√3 standard errors has a standard deviation of one such error.
	hurryRange := math.Sqrt(3) * su.habits.hurryError

	return &runParams{
		chance:           forecast.Chance(0).With(run),
		hurry:            int(1000 * min(0.4, max(-0.1, between(su.habits.hurry-hurryRange, su.habits.hurry+hurryRange)))),
		survival:         su.patience.fit(between(0, 0.1)),
		helperSlowdown:   int(between(0, 25)),
		newClerkSlowdown: int(between(-20, 20)),
		balkingRate:      between(0, 0.5),
		comeBackShare:    between(0.5, 1),
		nearbyShare:      between(0, 1),
		addedHoursFill:   between(0.1, 0.8),
		uptake:           between(minUptake, 1),
	}
}

// applyBalking limits a visitor's patience, so that some people give up (balk) if the change makes
// their wait longer than waited, the wait that they are known to accept. Nobody balks in the first
// 40 minutes, and Promised visitors, such as holders of appointments, never do. The rate is a
// guess, because people who see a long queue and take no ticket leave no record.
func (params *runParams) applyBalking(v *forecast.Visitor, waited time.Duration, chance forecast.Chance) {
	// The further hours that the visitor puts up with are drawn from an exponential distribution.
	hours := -math.Log(1-uniform(chance)) / params.balkingRate
	limit := max(waited, 40*time.Minute) + time.Duration(min(hours, 24)*float64(time.Hour))
	if !v.Promised && (v.Patience == 0 || limit < v.Patience) { // a Patience of 0 is unlimited
		v.Patience = limit
		v.Silent = false
	}
}

// scene is a past day under one plan, ready to be played on the simulator. Its hours and shifts
// (the periods in which desks call) shadow the fields with the real ones in pastDay.
type scene struct {
	*pastDay
	hours        queue.Day
	shifts       []forecast.Shift
	hoursChanges map[plan.ServiceID]*hoursChange // for the services whose hours differ from the real ones
	rebookings   []*rebooking

	// unchanged is the same day under the present plan, or nil if this scene is that day. It must
	// be played first in each run, because this scene reads its lastOutcomes.
	unchanged *scene

	lastOutcomes []forecast.Outcome // by visit, from the latest play of this scene; nil before the first
}

// unchangedScene returns a day under the present plan.
func (su *setup) unchangedScene(past *pastDay) *scene {
	s := &scene{pastDay: past, hours: past.hours}
	for _, d := range su.Present.Desks {
		s.shifts = append(s.shifts, past.shifts[d.ID]...)
	}
	return s
}

// changedScene returns a day under the changed plan.
func (su *setup) changedScene(unchanged *scene) *scene {
	past := unchanged.pastDay
	s := &scene{
		pastDay:      past,
		unchanged:    unchanged,
		hours:        su.changedHours(past),
		hoursChanges: make(map[plan.ServiceID]*hoursChange),
		rebookings:   su.rebookings(past),
	}

	for id := range su.services {
		before, after := past.hours.Of(id), s.hours.Of(id)
		if before != after {
			s.hoursChanges[id] = newHoursChange(before, after)
		}
	}

	for i := range su.Changed.Desks {
		d := &su.Changed.Desks[i]
		shifts := past.shifts[d.ID]
		if template, added := su.templateDesk[d.ID]; added {
			shifts = shiftsAlongside(past.shifts[template], d.ID)
		}
		s.shifts = append(s.shifts, adaptShifts(shifts, deskHours(&past.hours, d), deskHours(&s.hours, d))...)
	}
	return s
}

// play plays a scene once, and adds it to a tally.
func (su *setup) play(s *scene, stage *forecast.Stage, params *runParams, t *tally) {
	const visitorsDraw, playDraw = 0, 1 // keys of independent random draws
	chance := params.chance.With(int(s.pastDay.hours.Opens))
	script := forecast.Script{
		Day:      s.hours.Again(),
		Shifts:   slices.Clone(s.shifts),
		Visitors: su.visitors(s, params, chance.With(visitorsDraw)),
		Chance:   chance.With(playDraw),
		Cutoff:   s.unchanged != nil,
		Absences: su.habits.absences,
		Hurry:    params.hurry,
	}
	if slices.Contains(su.changes.Rehearsed, Help) {
		script.Helping = params.helperSlowdown
	}

	for i := range script.Shifts {
		shift := &script.Shifts[i]
		shift.Slower = su.habits.slowdown[shift.Desk]
		shift.Delays = su.habits.delays[shift.Desk]
		if _, added := su.templateDesk[shift.Desk]; added {
			shift.Slower = params.newClerkSlowdown
			shift.Delays = su.habits.delays[""] // the whole office's
		}
	}

	s.lastOutcomes = stage.Play(&script)
	t.addDay(su, s.pastDay, &s.hours, s.lastOutcomes)
}

// visitors returns the visitors of one run, one for each visit of the past day. A visitor who stays
// away gets an empty service, which the simulator refuses.
func (su *setup) visitors(s *scene, params *runParams, chance forecast.Chance) []forecast.Visitor {
	// Keys of independent random draws: four for each visitor, and one that is no visitor's index.
	const lengthDraw, patienceDraw, arrivalDraw, balkingDraw = 0, 1, 2, 3
	const rebookingDraw = -1

	all := make([]forecast.Visitor, len(s.visits))
	for i := range all {
		v := &s.visits[i]
		visitorChance := chance.With(i)
		all[i] = v.Visitor
		all[i].Takes = su.habits.unhurriedLength(v, params.hurry, visitorChance.With(lengthDraw))
		if !v.isResumed {
			params.survival.drawPatience(&all[i], v.actual, visitorChance.With(patienceDraw))
		}

		if s.unchanged != nil {
			unchanged := &s.unchanged.lastOutcomes[i]

			// The cut-off refuses a ticket whose visit would end too long after closing. This
			// visitor really got a ticket, so the overrun that was expected under the present plan
			// is tolerated, and only a greater one is refused.
			all[i].Leeway = unchanged.Overrun
			params.applyBalking(&all[i], max(v.actual.Wait, unchanged.Wait), visitorChance.With(balkingDraw))
		}
		if change := s.hoursChanges[v.Service]; change != nil && v.previous < 0 {
			at, comes := change.arrivalTime(&v.Visitor, params, visitorChance.With(arrivalDraw))
			shiftArrival(&all[i], at.Since(v.Arrives))
			if !comes {
				all[i].Service = ""
			}
		}
	}

	for _, r := range s.rebookings {
		r.apply(all, params, chance.With(rebookingDraw))
	}
	for i := range all {
		s.placeFollowUp(all, i)
	}
	return all
}

// placeFollowUp moves the arrival of visitor i, if transferred or returning, to the end of the same
// ticket's previous visit. Departments are simulated one by one, so the wait of that visit is taken
// from the previous run. If that visit did not happen, the visitor stays away.
func (s *scene) placeFollowUp(all []forecast.Visitor, i int) {
	previous := s.visits[i].previous
	if previous < 0 {
		return
	}

	wasNotServed := s.lastOutcomes != nil && s.lastOutcomes[previous].Fate != forecast.Served
	if all[previous].Service == "" || wasNotServed {
		all[i].Service = ""
		return
	}

	before := &s.visits[previous]
	v := &all[i]

	// Reference is the time by which the queue is sorted, or 0 for the time of arrival. If it is
	// earlier than the arrival, a transfer has let the visitor keep an earlier place.
	keepsPlace := v.Reference != 0 && v.Reference < v.Arrives

	// The visit moves as far as the previous visit has moved, and then by the change in its wait.
	newStart := max(all[previous].Arrives, all[previous].Reference)
	realStart := max(before.Arrives, before.Reference)
	shiftArrival(v, newStart.Since(realStart))
	if s.lastOutcomes != nil {
		v.Arrives = v.Arrives.Add(s.lastOutcomes[previous].Wait - before.actual.Wait)
		if !keepsPlace {
			v.Reference = 0
		}
		v.Reference = min(v.Reference, v.Arrives)
	}
}

func shiftArrival(v *forecast.Visitor, by time.Duration) {
	v.Arrives = v.Arrives.Add(by)
	if v.Reference != 0 {
		v.Reference = v.Reference.Add(by)
	}
}
