package forms

import (
	"okienko/apps/admin/flow/legacydates"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// ownCalendar locates the hours of a building or unit in a plan. If these are set, they replace the
// office's hours.
type ownCalendar func(p *plan.Plan) *calendar.Calendar

func siteHours(i int) ownCalendar {
	return func(p *plan.Plan) *calendar.Calendar { return &p.Sites[i].Hours }
}

func (at ownCalendar) week(p *plan.Plan) *calendar.Week { return &at(p).Week }
func (at ownCalendar) isUsed(p *plan.Plan) bool         { return plan.Site{Hours: *at(p)}.HasHours() }

// use turns the own calendar on, as a copy of the office's week, or off.
func (at ownCalendar) use(p *plan.Plan, own bool) {
	*at(p) = calendar.Calendar{}
	if own {
		at(p).Week = p.Hours.Week
	}
}

// siteWeek adds a tick box that gives a building weekly hours of its own, and their fields if it is
// ticked. The building's dates are edited in the calendar.
func (f *form) siteWeek(p *plan.Plan, at ownCalendar) {
	if len(p.Sites) == 1 && !at.isUsed(p) { // the only building's hours are the office's
		return
	}

	f.derivedCheck("own_hours", at.isUsed, func(p *plan.Plan, own bool) {
		*at(p) = calendar.Calendar{}
		if own {
			*at(p) = legacydates.CopyOfOffice(p) // unlike a unit, a building also keeps the office's days off
		}
	})
	if at.isUsed(p) {
		f.ownHours(p, at.week)
	}
}

// ownCalendar is like siteWeek, but for a unit.
func (f *form) ownCalendar(p *plan.Plan, at ownCalendar) {
	f.derivedCheck("own_hours", at.isUsed, at.use)
	if at.isUsed(p) {
		f.ownHours(p, at.week)
	}
}
