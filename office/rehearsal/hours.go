package rehearsal

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// If a change moves the opening hours, both visitors and clerks would have come at other times.
// This file finds a past day's new hours, and moves the arrivals and the shifts (the periods in
// which a desk calls) to fit them.

// changedHours returns the hours that a day would have had under the changed plan. A service whose
// hours the change leaves alone keeps the hours that it really had.
func (su *setup) changedHours(past *pastDay) queue.Day {
	present := plannedHours(su.Present, past.date, su.Zone)
	changed := plannedHours(su.Changed, past.date, su.Zone)

	day := queue.Day{Opens: past.hours.Opens, Closes: past.hours.Closes, Break: past.hours.Break, Later: past.hours.Later}

	// Of("") gives the hours of the whole office.
	if changed.Closes > changed.Opens && (changed.Of("") != present.Of("")) {
		day.Opens = changed.Opens
		day.Closes = changed.Closes
		day.Break = changed.Break
		day.Later = changed.Later
	}

	for _, s := range su.Changed.Services {
		hours := changed.Of(s.ID)
		if hours == present.Of(s.ID) {
			hours = past.hours.Of(s.ID)
		}
		if hours != day.Of(s.ID) {
			day.Hours = append(day.Hours, hours)
		}
	}
	return day
}

// hoursChange is a change of one service's hours on one day.
type hoursChange struct {
	before, after queue.Opening    // under the present plan and under the changed one
	added         []queue.Interval // the newly open periods, to which people may move
}

// openPeriods returns the opening hours as intervals, without the breaks.
func openPeriods(h queue.Opening) []queue.Interval {
	// union drops the empty interval of a closed day.
	return withoutAll(union([]queue.Interval{{From: h.Opens, To: h.Closes}}), h.Breaks())
}

func newHoursChange(before, after queue.Opening) *hoursChange {
	change := &hoursChange{before: before, after: after, added: openPeriods(after)}
	for _, period := range openPeriods(before) {
		change.added = without(change.added, period)
	}
	if after.Closes > before.Closes {
		marginFrom := max(before.Closes+1, after.Closes.Add(-closingMargin))
		change.added = without(change.added, queue.Interval{From: marginFrom, To: after.Closes})
	}
	return change
}

// closingMargin is the last part of hours extended in the evening, to which no visitor is moved. People who come that close
// to closing are often refused and leave no record, so moving others there would count as newly turned away.
const closingMargin = 20 * time.Minute

// shutsOut reports whether somebody who came at the given time would have found the door closed
// under the new hours. Whoever was let in just outside the old hours counts as having come at their
// edge.
func (change *hoursChange) shutsOut(at queue.Moment) bool {
	withinOldHours := max(change.before.Opens, min(at, change.before.Closes-1))
	if isOpen(change.after, at) || isOpen(change.after, withinOldHours) {
		return false
	}

	oldBreak := change.before.BreakAt(at)
	cameInSameBreak := oldBreak.Has(at) && change.after.BreakAt(at) == oldBreak
	return !cameInSameBreak
}

// maxNearbyShift is the furthest that a visitor moves who wants to come near their original time.
const maxNearbyShift = 2 * time.Hour

// arrivalTime returns the time at which a visitor comes under the new hours, or false if the
// visitor stays away.
func (change *hoursChange) arrivalTime(v *forecast.Visitor, params *runParams, chance forecast.Chance) (queue.Moment, bool) {
	const staysNearDraw, movesDraw, timeDraw = 0, 1, 2 // keys of independent random draws
	at := v.Arrives
	staysNear := uniform(chance.With(staysNearDraw)) < params.nearbyShare

	if !change.shutsOut(at) {
		if v.Class == queue.Booked {
			return at, true
		}
		// Some who could still come at their old time prefer the added hours.
		movingShare := params.addedHoursFill * float64(totalLength(change.added)) / float64(totalLength(openPeriods(change.after)))
		if uniform(chance.With(movesDraw)) < movingShare {
			return randomTimeIn(change.added, chance.With(timeDraw)), true
		}
		return at, true
	}

	// The visitor is shut out. Holders of appointments come at another time, and so do some others.
	choice := openPeriods(change.after)
	givesUp := v.Class != queue.Booked && uniform(chance.With(movesDraw)) >= params.comeBackShare
	if len(choice) == 0 || givesUp {
		return 0, false
	}

	if staysNear {
		at = max(change.after.Opens, min(at, change.after.Closes))
		from := at.Add(-maxNearbyShift)
		to := at.Add(maxNearbyShift)
		if pause := change.after.BreakAt(at); pause.Has(at) {
			from = pause.From.Add(-maxNearbyShift)
			to = pause.To.Add(maxNearbyShift)
		}

		// Keep only what lies between from and to.
		choice = without(choice, queue.Interval{To: from})
		choice = without(choice, queue.Interval{From: to, To: change.after.Closes})
	}
	return randomTimeIn(choice, chance.With(timeDraw)), true
}

func totalLength(list []queue.Interval) (sum queue.Moment) {
	for _, i := range list {
		sum += i.To - i.From
	}
	return sum
}

// randomTimeIn returns a random moment within the intervals, of which there must be at least one.
func randomTimeIn(list []queue.Interval, chance forecast.Chance) queue.Moment {
	offset := queue.Moment(chance.Below(int(totalLength(list))))
	for len(list) > 1 && offset >= list[0].To-list[0].From {
		offset -= list[0].To - list[0].From
		list = list[1:]
	}
	return list[0].From + offset
}

// adaptShifts returns a desk's shifts under new hours, given its shifts in order. A clerk who was
// there at opening, at closing, or on both sides of a break that no longer exists, is there at the
// new times too. Coming or going within edgeMargin of the opening or closing counts as being there.
// A before.Closes of 0 means that the desk's services were closed all day.
func adaptShifts(shifts []forecast.Shift, before, after queue.Opening) []forecast.Shift {
	if before == after || before.Closes == 0 || len(shifts) == 0 {
		return shifts
	}

	shifts = slices.Clone(shifts)
	first, last := &shifts[0], &shifts[len(shifts)-1]
	if after.Opens < before.Opens && first.From <= before.Opens.Add(edgeMargin) {
		first.From += after.Opens - before.Opens
	}
	if last.To.Add(edgeMargin) >= before.Closes {
		last.To = max(last.To+after.Closes-before.Closes, last.From+1) // the shift never becomes empty
	}

	// A clerk who left before the old closing time, but is there at the new one, now stays until nobody waits.
	leavesBeforeOldClose := last.To.Add(edgeMargin) < before.Closes
	stays := last.Stays || (leavesBeforeOldClose && last.To >= after.Closes)
	until := max(last.To, after.Closes) // the last shift may run past the new closing time

	// The old break has moved or gone, so the desk's gaps within it are filled.
	if oldBreak := before.Break; oldBreak != after.Break && first.From < oldBreak.From && oldBreak.To < last.To {
		gaps := []queue.Interval{oldBreak}
		for _, s := range shifts {
			gaps = without(gaps, queue.Interval{From: s.From, To: s.To})
		}
		for _, i := range gaps {
			shifts = append(shifts, forecast.Shift{Desk: first.Desk, From: i.From, To: i.To})
		}
		slices.SortFunc(shifts, func(a, b forecast.Shift) int { return cmp.Compare(a.From, b.From) })
	}

	// Cut the shifts to the new hours.
	shifts = slices.DeleteFunc(shifts, func(s forecast.Shift) bool { return s.To <= after.Opens || s.From >= after.Closes })
	for i := range shifts {
		shifts[i].From = max(shifts[i].From, after.Opens)
		shifts[i].To = min(shifts[i].To, until)
		shifts[i].Stays = stays && i == len(shifts)-1
	}
	return shifts
}

// pauseStagger is how much later a new desk's clerk pauses than the clerk of the template desk.
const pauseStagger = 30 * time.Minute

// shiftsAlongside returns the shifts of a new desk that copies the hours of a template desk. The
// day begins and ends at the same times, but each pause between two shifts comes pauseStagger
// later, so that the two desks do not pause together.
func shiftsAlongside(template []forecast.Shift, id plan.DeskID) (shifts []forecast.Shift) {
	for i, s := range template {
		s.Desk = id
		s.Also = nil
		if i > 0 {
			s.From = s.From.Add(pauseStagger)
		}
		if i < len(template)-1 {
			s.To = min(s.To.Add(pauseStagger), template[len(template)-1].To)
		}
		if s.Stays {
			s.To = max(s.To, s.From+1) // the later start must not leave the closing shift empty
		}
		shifts = append(shifts, s)
	}
	return shifts
}
