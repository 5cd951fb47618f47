package hours

import (
	"slices"
)

// withWeeks puts one notice in the place of those that an entry repeats for some weeks, so that residents learn the
// rule and its end, and not just its next days.
func (c *dayCache) withWeeks(each []Notice) (all []Notice) {
	for _, n := range each {
		rule, repeats := c.weekOf(n)
		isSameRule := func(o Notice) bool {
			return o.week == rule.week && slices.Equal(o.Services, n.Services) && o.cause == n.cause
		}
		switch {
		case !repeats:
			all = append(all, n)
		case !slices.ContainsFunc(all, isSameRule):
			all = append(all, rule)
		}
	}
	return all
}

// weekOf returns a notice as the week that its entry makes, if that has different days and outlasts the coming week.
// With "Fridays until 14 in July", the notice of next Friday becomes one about Fridays until 31 July.
func (c *dayCache) weekOf(n Notice) (rule Notice, repeats bool) {
	e := n.cause
	if e == nil || n.Kind > OfService || n.Duties != nil || len(e.When.Nth) > 0 {
		return n, false
	}
	days, _ := e.When.RangeOf(n.First)
	if days.From.Before(c.first) {
		days.From = c.first
	}
	if !days.Has(days.From.AddDays(noticeDays + 1)) {
		return n, false
	}
	// Each weekday is compared with and without the entry.
	var ofWorkingDays []change
	var opensFreeDay bool // which "on working days" would leave out
	for i := range len(n.week) {
		day := c.on(days.From.AddDays(i))
		with := day.UsualWith(e.ID)
		if closure := closureAmong(day.entries, e); closure != nil {
			with = day.UsualWith(closure.ID)
		}
		changed := changeOfHours(day.usual.Site(c.Site).Hours, with.Site(c.Site).Hours)
		if n.Services != nil {
			const hasNewBuildingHours = false
			changed = changeOfService(day.usual, with, n.Services[0], hasNewBuildingHours)
		}
		if changed.hours.Valid() && !day.building.Usual.Valid() {
			opensFreeDay = true
		}
		n.week[day.Date.Weekday()] = changed
		if changed.isWorking {
			ofWorkingDays = append(ofWorkingDays, changed)
		}
	}
	// The week may replace the notice only if it says the same of the notice's own days.
	for date := n.First; date != n.Last.AddDays(1) && n.First.DaysUntil(date) <= noticeDays; date = date.AddDays(1) {
		changed := n.week[date.Weekday()]
		counts := changed.isWorking || date == n.First
		differsFromNotice := !changed.hasHours || changed.hours != n.Hours || changed.access != n.access
		if counts && differsFromNotice {
			return n, false // something else changes these days too
		}
	}
	n.Last = days.To
	n.ForGood = days.To.IsZero() && e.IsClosedForGood()
	if days.To.IsZero() {
		n = n.withoutEnd()
	}
	hasDifferentDays := opensFreeDay || len(slices.Compact(ofWorkingDays)) > 1
	return n, hasDifferentDays
}

func (n Notice) isWeekly() bool { return n.week != [7]change{} }
