package rehearsal

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/forecast"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The simulator needs each desk's shifts: the periods in which it really called people. A day's
// file only records when clerks were signed in (their attendances), and a clerk who is signed in
// may be elsewhere. So the long periods in which a free desk let somebody wait are cut out.
//
// A hold, in past.holds, is a period in which a desk had a ticket. The method Holds of the opening
// hours is unrelated: it returns the times without calls, such as breaks.

const (
	// minAwayTime is how long a desk may let people wait before its clerk counts as gone, signed in or not.
	minAwayTime = 12 * time.Minute

	// edgeMargin is how near to opening or closing time a clerk must come or go to count as there for it.
	edgeMargin = 15 * time.Minute

	// stepInMargin is how long before and after serving a service outside its plan a desk counts as offering it.
	stepInMargin = 15 * time.Minute
)

// findShifts sets past.shifts for each desk of the present plan, and records the desks' delays in
// su.habits.
func (past *pastDay) findShifts(day *history.Day, su *setup) {
	present := make(map[plan.DeskID][]queue.Interval)
	for _, attendance := range queue.Working(day.Attended) {
		present[attendance.Desk] = append(present[attendance.Desk], queue.Interval{From: attendance.Began, To: cmp.Or(attendance.Ended, day.Closes)})
	}
	past.isEstimated = len(day.Attended) == 0
	if past.isEstimated {
		past.estimatePresence(day, su.Zone, present)
	}

	// Find when somebody waited for each service, outside the times in which nobody is called.
	waits := make(map[plan.ServiceID][]queue.Interval)
	for i := range past.visits {
		v := &past.visits[i]
		waits[v.Service] = append(waits[v.Service], queue.Interval{From: max(v.Arrives, v.notBefore), To: v.waitEnded})
	}
	for id, list := range waits {
		waits[id] = withoutAll(union(list), past.hours.Of(id).Holds())
	}

	past.shifts = make(map[plan.DeskID][]forecast.Shift)
	for i := range su.Present.Desks {
		desk := &su.Present.Desks[i]
		var awaited []queue.Interval // when somebody waited for one of the desk's services
		for _, id := range desk.Services {
			awaited = append(awaited, waits[id]...)
		}

		for _, h := range past.holds[desk.ID] { // calls made while cut off from the office have no attendance
			present[desk.ID] = append(present[desk.ID], queue.Interval{From: h.From, To: h.To})
		}

		staffed := union(present[desk.ID])
		for _, away := range su.habits.recordDelays(desk.ID, staffed, past.holds[desk.ID], union(awaited)) {
			staffed = without(staffed, away)
		}
		past.shifts[desk.ID] = past.shiftsOf(desk, staffed, su.extraServiceHolds(desk, past.holds[desk.ID]))
	}
}

// estimatePresence fills in present for a day whose attendances were erased along with the clerks'
// names. A desk counts as staffed in each hour in which it mostly was, and between calls that are
// less than an hour apart. The clerk's pauses are cut out later, as time away.
func (past *pastDay) estimatePresence(d *history.Day, zone *time.Location, present map[plan.DeskID][]queue.Interval) {
	const minStaffedSeconds = 50 * 60
	for _, hour := range d.DeskHours {
		if hour.Busy+hour.Idle+hour.Empty >= minStaffedSeconds {
			from := queue.At(time.Date(past.date.Year, past.date.Month, past.date.Day, hour.Hour, 0, 0, 0, zone))
			present[hour.Desk] = append(present[hour.Desk], queue.Interval{From: from, To: from.Add(time.Hour)})
		}
	}

	for desk, holds := range past.holds {
		for i, h := range holds[1:] { // holds[i] is the one before h
			if h.From.Since(holds[i].To) < time.Hour {
				present[desk] = append(present[desk], queue.Interval{From: holds[i].To, To: h.From})
			}
		}
	}
}

// extraServiceHolds returns the periods, widened by stepInMargin, in which a desk served a service
// that the plan does not give it. That happens if staff turned help on or sent somebody there, or
// if the plan was different.
func (su *setup) extraServiceHolds(desk *plan.Desk, holds []hold) (extra []hold) {
	department, _ := su.Present.Department(desk.Department)
	for _, h := range holds {
		serviceDepartment := su.Present.Services[su.services[h.service]].Department
		if !desk.Offers(h.service) && !department.MayHelp(serviceDepartment) {
			h.From = h.From.Add(-stepInMargin)
			h.To = h.To.Add(stepInMargin)
			extra = append(extra, h)
		}
	}
	return extra
}

// shiftsOf divides the periods in which a desk was staffed into shifts, cutting wherever it began
// or ceased to serve an extra service, which is one that the plan does not give it. Each shift
// lists its extra services in Also. extra is the result of extraServiceHolds, and must be sorted.
func (past *pastDay) shiftsOf(desk *plan.Desk, staffed []queue.Interval, extra []hold) (shifts []forecast.Shift) {
	for _, period := range staffed {
		for period.From < period.To {
			shift := forecast.Shift{Desk: desk.ID, From: period.From, To: period.To}
			for len(extra) > 0 && extra[0].To <= shift.From {
				extra = extra[1:]
			}

			// End the shift where the next extra service begins or a current one ends.
			for _, h := range extra {
				if h.From > shift.From {
					shift.To = min(shift.To, h.From)
					break
				}
				if h.To > shift.From {
					shift.To = min(shift.To, h.To)
					shift.Also = append(shift.Also, h.service)
				}
			}

			shifts = append(shifts, shift)
			period.From = shift.To
		}
	}

	// A clerk who was there at closing stays until nobody waits, unless people were in fact left unserved that day.
	hadUnserved := func(id plan.ServiceID) bool { return past.hadUnserved[id] }
	if n := len(shifts); n > 0 && !slices.ContainsFunc(desk.Services, hadUnserved) {
		shifts[n-1].Stays = shifts[n-1].To.Add(edgeMargin) >= deskHours(&past.hours, desk).Closes
	}
	return shifts
}

// deskHours returns the hours from the first opening to the last closing of a desk's services. The
// result has a break only if all the services share it.
func deskHours(day *queue.Day, desk *plan.Desk) (all queue.Opening) {
	for _, id := range desk.Services {
		switch hours := day.Of(id); {
		case hours.Closes <= hours.Opens: // closed all day
		case all.Closes == 0: // the first open service
			all = hours
		default:
			all.Opens = min(all.Opens, hours.Opens)
			all.Closes = max(all.Closes, hours.Closes)
			if hours.Break != all.Break {
				all.Break = queue.Interval{}
				all.Later = ""
			}
		}
	}

	if len(desk.Services) == 0 {
		all = day.Of("") // the hours of the whole office
	}
	all.Service = ""
	return all
}

// union sorts intervals in place, joins the intervals that touch, and drops the empty ones.
func union(list []queue.Interval) []queue.Interval {
	slices.SortFunc(list, func(a, b queue.Interval) int { return cmp.Compare(a.From, b.From) })
	joined := list[:0]
	for _, interval := range list {
		if n := len(joined); n > 0 && interval.From <= joined[n-1].To {
			joined[n-1].To = max(joined[n-1].To, interval.To)
		} else if interval.From < interval.To {
			joined = append(joined, interval)
		}
	}
	return joined
}

// without returns the parts of the intervals that lie outside cut.
func without(list []queue.Interval, cut queue.Interval) (rest []queue.Interval) {
	for _, interval := range list {
		if !cut.Overlaps(interval.From, interval.To) {
			rest = append(rest, interval)
			continue
		}
		if interval.From < cut.From {
			rest = append(rest, queue.Interval{From: interval.From, To: cut.From})
		}
		if cut.To < interval.To {
			rest = append(rest, queue.Interval{From: cut.To, To: interval.To})
		}
	}
	return rest
}

// withoutAll returns the parts of the intervals that lie outside all the gaps.
func withoutAll(list, gaps []queue.Interval) []queue.Interval {
	for _, gap := range gaps {
		list = without(list, gap)
	}
	return list
}
