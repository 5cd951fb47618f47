package forecast

import (
	"slices"

	"okienko/office/order"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A desk can help another department by calling its tickets (see [order.Help]). The set of helps
// can change during the simulated hours in two known ways: help that a manager ordered runs out, or
// a stop of the helped service ends, so that the help which it paused resumes.

// helpChange is the list of helps that a desk has from a future moment on.
type helpChange struct {
	from    int64
	helps   []order.Help
	resumes bool // a stop ends then, so the desk may call more than before
}

// helpChangesOf returns the known future changes to a desk's helps, earliest first.
func helpChangesOf(s *queue.State, d plan.Desk) (all []helpChange) {
	resumptions := helpResumptions(s, d.Department)
	changes := slices.Clone(resumptions)
	for _, overflow := range s.Overflows {
		if overflow.Department == d.Department && overflow.Until != 0 {
			changes = append(changes, overflow.Until)
		}
	}
	slices.Sort(changes)

	for _, at := range slices.Compact(changes) {
		// Ask the rules for the desk's helps in a copy of the state that lacks whatever has ended
		// by then.
		hasEnded := func(until queue.Moment) bool { return until != 0 && until <= at }
		later := *s
		later.Overflows = slices.DeleteFunc(slices.Clone(s.Overflows), func(overflow queue.Overflow) bool { return hasEnded(overflow.Until) })
		later.Stops = slices.DeleteFunc(slices.Clone(s.Stops), func(stop queue.Stop) bool { return hasEnded(stop.Until) })

		all = append(all, helpChange{
			from:    int64(at),
			helps:   later.Shift(d.ID).Helps,
			resumes: slices.Contains(resumptions, at),
		})
	}
	return all
}

// helpResumptions returns the known ends of the stops that pause a department's help.
func helpResumptions(s *queue.State, id plan.DepartmentID) (ends []queue.Moment) {
	for _, stop := range s.Stops {
		helper, _ := s.Plan.Department(id)
		service, _ := s.Plan.Service(stop.Service)
		if stop.Until != 0 && helper.MayHelp(service.Department) && s.IsHelpPaused(stop.Service) {
			ends = append(ends, stop.Until)
		}
	}
	return ends
}

// allHelps returns the desk's current helps, and the helps that it will have once stops have ended.
func (d *desk) allHelps() []order.Help {
	helps := d.Helps
	for _, change := range d.helpChanges {
		if change.resumes {
			helps = slices.Concat(helps, change.helps)
		}
	}
	return helps
}

// updateHelps gives a desk's shift the helps that it has at a moment of the run.
func (r *runner) updateHelps(desk int, now int64) {
	for _, change := range r.desks[desk].helpChanges {
		if change.from <= now {
			r.orderShifts[desk].Helps = change.helps
		}
	}
}
