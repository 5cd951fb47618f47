package setup

import (
	"okienko/apps/admin/flow/exceptions"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// ownCalendar locates the hours of a building or unit, which replace the office's if there are any.
type ownCalendar func(p *plan.Plan) *calendar.Calendar

func siteHours(i int) ownCalendar {
	return func(p *plan.Plan) *calendar.Calendar { return &p.Sites[i].Hours }
}

func (at ownCalendar) week(p *plan.Plan) *calendar.Week          { return &at(p).Week }
func (at ownCalendar) closures(p *plan.Plan) *[]calendar.Closure { return &at(p).Closures }
func (at ownCalendar) special(p *plan.Plan) *[]calendar.Special  { return &at(p).Special }
func (at ownCalendar) isUsed(p *plan.Plan) bool                  { return plan.Site{Hours: *at(p)}.HasHours() }

// use starts with the office's week, or removes the calendar.
func (at ownCalendar) use(p *plan.Plan, own bool) {
	*at(p) = calendar.Calendar{}
	if own {
		at(p).Week = p.Hours.Week
	}
}

// list returns the nested list of closures or special days, under the path of their owner.
func (at ownCalendar) list(path, name string) (list, bool) {
	switch name {
	case "closures":
		return closuresOf(path+".closures", at.closures), true
	case "special":
		return specialOf(path+".special", at), true
	}
	return list{}, false
}

// siteWeek asks whether a building has a week of its own. Its dates are in the calendar.
func (f *form) siteWeek(p *plan.Plan, at ownCalendar) {
	if len(p.Sites) == 1 && !at.isUsed(p) { // the only building's hours are the office's
		return
	}
	f.derivedCheck("own_hours", at.isUsed, func(p *plan.Plan, own bool) {
		if *at(p) = (calendar.Calendar{}); own {
			*at(p) = exceptions.CopyOfOffice(p)
		}
	})
	if at.isUsed(p) {
		f.ownHours(p, at.week)
	}
}

// ownCalendar asks whether a unit has hours of its own, and if so adds their fields.
func (f *form) ownCalendar(p *plan.Plan, at ownCalendar) {
	f.derivedCheck("own_hours", at.isUsed, at.use)
	if at.isUsed(p) {
		f.ownHours(p, at.week)
		f.nestedList("closures", daysSummary(at.closures))
		f.nestedList("special", daysSummary(at.special))
	}
}
