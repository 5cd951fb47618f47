package rehearsal

import (
	"slices"
	"time"

	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// If a change alters how many appointments a department offers, or when, then some people who
// walked in would have booked, or the other way round. This file decides who does so in a run.

// capacity describes the appointments that a department offers on a day.
type capacity struct {
	times    []calendar.TimeOfDay // the times of the slots, sorted
	people   int                  // how many people can book in all
	services []plan.ServiceID     // the services that can be booked
}

// capacities returns each department's capacity on a date under plan p, indexed as by
// setup.department.
func (su *setup) capacities(p *plan.Plan, date calendar.Date, zone booking.Zone) []capacity {
	all := make([]capacity, len(su.Changed.Departments)+1) // the last is for removed departments

	// The result stands for every such weekday, so absences and temporary calendar entries are left
	// out.
	usual := *p
	usual.Absences = nil
	usual.Calendar = slices.DeleteFunc(slices.Clone(p.Calendar), func(e plan.CalendarEntry) bool { return !e.IsLasting() })

	var offers []plan.Offer
	for _, offer := range p.Appointments {
		offer.From = calendar.Date{} // past days are replayed under the times that are to come
		offers = append(offers, p.ByDepartment(offer)...)
	}

	for _, offer := range offers {
		total := &all[su.department(offer.Services[0])]
		times, people := booking.Room(&usual, offer, zone, date) // its slots, and how many people they hold
		total.times = append(total.times, times...)
		total.people += people
		total.services = append(total.services, offer.Services...)
		slices.Sort(total.times)
		total.times = slices.Compact(total.times)
	}
	return all
}

// rebooking is a change of one department's appointment capacity on one day.
type rebooking struct {
	before, after capacity       // under the present plan and under the changed one
	slots         []queue.Moment // the times of the changed capacity
	booked        []int          // indexes of the visits that had an appointment
	walkIns       []int          // indexes of the visits that could have been booked
	came, noShows int            // people with an appointment who came, and who did not
}

// rebookings returns a rebooking for each department whose appointments change on a day.
func (su *setup) rebookings(past *pastDay) (list []*rebooking) {
	if !slices.Contains(su.changes.Rehearsed, Appointments) {
		return nil
	}

	zone := booking.ZoneOf(su.Zone, past.hours.Opens)
	weekday := past.date.Weekday()

	// The capacities are cached by weekday, since finding them costs as much as playing a day many
	// times.
	const present, changed = 0, 1
	if su.usualCapacities[weekday][present] == nil {
		su.usualCapacities[weekday] = [2][]capacity{
			present: su.capacities(su.Present, past.date, zone),
			changed: su.capacities(su.Changed, past.date, zone),
		}
	}

	byDepartment := make(map[int]*rebooking)
	for i, after := range su.usualCapacities[weekday][changed] {
		before := su.usualCapacities[weekday][present][i]
		isUnchanged := before.people == after.people &&
			slices.Equal(before.times, after.times) &&
			slices.Equal(before.services, after.services)
		if isUnchanged {
			continue
		}

		byDepartment[i] = &rebooking{before: before, after: after}
		for _, timeOfDay := range after.times {
			at, _ := zone.Moment(past.date, timeOfDay)
			byDepartment[i].slots = append(byDepartment[i].slots, at)
		}
		list = append(list, byDepartment[i])
	}

	for i := range past.visits {
		v := &past.visits[i]
		r := byDepartment[v.department]
		switch {
		case r == nil || v.previous >= 0: // only a ticket's first visit can be booked
		case v.Class == queue.Booked:
			r.booked = append(r.booked, i)
			r.came += v.People
		case v.Class == queue.Ordinary && slices.Contains(r.after.services, v.Service):
			r.walkIns = append(r.walkIns, i)
		}
	}

	for _, appointment := range past.noShows {
		if r := byDepartment[su.department(appointment.Service)]; r != nil {
			r.noShows += appointment.Places()
		}
	}
	return list
}

// minUptake is the lowest uptake that a run draws; see [rebooking.expectedBookings].
const minUptake = 0.5

// expectedBookings returns how many people would come with an appointment after the change. New
// places get no fuller than the old ones were, and no more than half of the walk-ins take one.
// uptake is the share of that maximum that is really booked.
func (r *rebooking) expectedBookings(uptake float64) int {
	came := r.came
	full := 1.0 // the share of the old places that were booked
	if r.before.people > 0 {
		full = min(1, float64(came+r.noShows)/float64(r.before.people))
	}

	if r.after.people <= r.before.people {
		// With fewer places, the people who come shrink in proportion to the places. The divisor is
		// the number of old places, or of the people booked if these were more. The share of places
		// that used to stay empty can be filled too, but no more people come than before.
		inProportion := r.after.people * came / max(1, r.before.people, came+r.noShows)
		sparePlaces := int((1 - full) * float64(r.after.people))
		return min(came, inProportion+sparePlaces)
	}

	newPlaces := float64(r.after.people - r.before.people)
	maxNewBookings := min(full*newPlaces, float64(len(r.walkIns))/2)
	return came + int(uptake*maxNewBookings)
}

// arrivalLead is how long before an appointment its holder comes.
const arrivalLead = 5 * time.Minute

// apply hands out the day's new slots, and updates the visitors in all. People who had an
// appointment choose first, then the walk-ins. Each takes the free slot nearest to the original
// time.
func (r *rebooking) apply(all []forecast.Visitor, params *runParams, chance forecast.Chance) {
	bookingsLeft := r.expectedBookings(params.uptake)
	taken := make([]int, len(r.slots)) // people in each slot

	for _, visitIndex := range slices.Concat(shuffled(r.booked, chance), shuffled(r.walkIns, chance)) {
		v := &all[visitIndex]

		best := -1 // the nearest slot with room
		wishedTime := max(v.Arrives, v.Reference)
		for i, at := range r.slots {
			distance := at.Since(wishedTime).Abs()

			// Each slot holds an equal share of the day's places, which is
			// r.after.people/len(r.slots). The comparison is multiplied out to avoid rounding.
			hasRoom := bookingsLeft > 0 && taken[i]*len(r.slots) < r.after.people
			if !hasRoom || distance > maxNearbyShift {
				continue
			}
			if best < 0 || distance < r.slots[best].Since(wishedTime).Abs() {
				best = i
			}
		}

		switch {
		case best >= 0 && slices.Contains(r.after.services, v.Service):
			for place := range v.People { // a family takes consecutive slots
				taken[min(best+place, len(taken)-1)]++
			}
			bookingsLeft -= v.People
			v.Class = queue.Booked
			v.Promised = true
			v.Reference = r.slots[best]
			v.Arrives = r.slots[best].Add(-arrivalLead)
		case v.Class == queue.Booked: // no place is left, so they walk in
			v.Class = queue.Ordinary
			v.Promised = false
			v.Reference = 0
			v.Arrives = wishedTime
		}
	}
}

// shuffled returns a copy of list in random order.
func shuffled(list []int, chance forecast.Chance) []int {
	list = slices.Clone(list)
	for i := range list {
		j := chance.With(i).Below(i + 1)
		list[i], list[j] = list[j], list[i]
	}
	return list
}
