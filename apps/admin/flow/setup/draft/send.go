package draft

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/legacydates"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// Finish prepares the draft for sending to the office: it drops dates that are long past, names the
// new items and sorts the days. now is the present time in the office's time zone. lastWorked is the
// office's latest working day, such as "2026-11-23", or "" if it has had none.
func (d *Draft) Finish(now time.Time, lastWorked string) {
	today := dateOf(now)
	if worked, err := calendar.ParseDate(lastWorked); err == nil && worked.Before(today) {
		today = worked // it is safer than a clock that may be years ahead
	}

	// Pruning is itself a change of dates, which needs a right that the user may lack. So it is done
	// only if she has changed the dates anyway.
	if d.HasBase() && legacydates.Differ(d.base, d.plan) {
		d.Edit(now, func(p *plan.Plan) { legacydates.Prune(p, today) })
	}
	d.Edit(now, Finalize)
}

// ToSend returns the edited plan with the draft's own calendar, if it has one. The office merges that
// with the calendar in force.
func (d *Draft) ToSend() plan.Plan { return d.asWritten(*d.plan) }

// AdoptCommand returns the command that makes p the successor of base, the plan in force.
func AdoptCommand(base *plan.Plan, p plan.Plan) queue.AdoptPlan {
	p.Revision = base.Revision + 1
	return queue.AdoptPlan{Plan: p}
}

// Finalize assigns IDs to new items and sorts closures, special days and absences.
func Finalize(p *plan.Plan) {
	edit.Name(p)
	sortDays(&p.Hours)
	for i := range p.Sites {
		sortDays(&p.Sites[i].Hours)
	}
	for i := range p.Units {
		sortDays(&p.Units[i].Hours)
	}
	slices.SortStableFunc(p.Absences, func(a, b plan.Absence) int { return legacydates.CompareDates(a.From, b.From) })
}

// sortDays sorts a calendar's closures, holidays and special days by date.
func sortDays(c *calendar.Calendar) {
	slices.SortStableFunc(c.Closures, func(a, b calendar.Closure) int { return legacydates.CompareDates(a.Date, b.Date) })
	slices.SortStableFunc(c.Holidays.Days, func(a, b calendar.Closure) int { return legacydates.CompareDates(a.Date, b.Date) })
	slices.SortStableFunc(c.Special, func(a, b calendar.Special) int { return legacydates.CompareDates(a.Date, b.Date) })
}
