// Package draft owns the unapplied changes to an office's configuration, its plan. Pages do not edit
// a plan themselves. They give the [Draft] a [Change] or the input of a field, and the draft keeps
// itself consistent and validated.
//
//   - inputs.go takes the input of fields, and keeps the texts that do not parse.
//   - validation.go finds problems, and counts the changes.
//   - rebase.go carries the changes over when a colleague adopts another plan.
//   - calendar.go and hours.go adjust what depends on an edit.
//   - send.go prepares the plan for the office.
//   - stored.go and store.go keep each person's draft on this computer.
package draft

import (
	"time"

	"okienko/apps/admin/flow/legacydates"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// Change is an edit of a plan. It gets a copy of its own, which it may modify freely.
type Change func(*plan.Plan)

// Draft is the plan in force, together with one person's unapplied changes to it.
//
// It is a value: changing a copy leaves the original as it was. The plans that it points to are never
// modified, so a plan that is still at the same address has not changed.
type Draft struct {
	isLoaded bool         // the office's state has arrived
	level    int          // the office's feature level
	office   *queue.State // only the office's plans, as needed for merging
	base     *plan.Plan   // the plan in force
	previous *plan.Plan   // the plan that an undo would bring back

	plan     *plan.Plan     // base with the changes
	calendar *Calendar      // the draft's own calendar entries; nil if it has none
	invalid  []InvalidInput // typed texts that did not parse, and so are not in plan

	provisional provisionalEdit
	lost        lostChanges
	validation  validation // of plan
	count       changeCount
}

// New returns a draft that waits for the office's plan; see [Draft.Follow].
func New() Draft {
	none := new(plan.Plan)
	return Draft{office: new(queue.State), base: none, previous: none, plan: none}
}

// IsLoaded reports whether the office's state has arrived.
func (d *Draft) IsLoaded() bool { return d.isLoaded }

// HasBase reports whether a plan is in force. A new office has none.
func (d *Draft) HasBase() bool { return d.base.Revision > 0 }

// Base returns the plan in force. The caller must not modify it, nor any other plan of the draft.
func (d *Draft) Base() *plan.Plan { return d.base }

// Plan returns the plan with the unapplied changes, and with the calendar that the office would have
// after adopting it.
func (d *Draft) Plan() *plan.Plan { return d.plan }

// CanUndo reports whether the office has a previous plan.
func (d *Draft) CanUndo() bool { return d.previous.Revision > 0 }

// Previous returns the plan that an undo would bring back, with the calendar that would result.
func (d *Draft) Previous() *plan.Plan { return d.previous }

// PreviousToSend returns the previous plan with its own calendar, which the office will merge with the
// calendar in force.
func (d *Draft) PreviousToSend() plan.Plan { return d.office.Previous }

// Edit applies a change, and adjusts the hours and dates that depend on it. now is the present time in
// the office's time zone.
func (d *Draft) Edit(now time.Time, change Change) {
	edited := edit.Clone(*d.plan)
	change(&edited)

	legacydates.PropagateWeek(d.base, d.plan, &edited)
	legacydates.FitToWeeks(d.base, d.plan, &edited, dateOf(now))
	followOpeningHours(d.base, d.plan, &edited)
	d.keepSeasons(&edited, now)
	if d.level >= feature.SeasonalTiles {
		noteDisplacedTiles(d.base, d.plan, &edited)
	}

	d.setPlan(d.withCalendar(edited))
}

// Replace makes p the edited plan, and drops all earlier changes.
func (d *Draft) Replace(p plan.Plan) {
	d.invalid = nil
	d.calendar = nil
	if Differ(*d.base, p) {
		d.calendar = &Calendar{p.Calendar, p.CalendarVersion}
		p = d.withCalendar(p)
	}
	d.setPlan(p)
}

// setPlan makes p the edited plan, and validates it. Every change of the draft ends here.
func (d *Draft) setPlan(p plan.Plan) {
	d.plan = &p
	d.provisional = provisionalEdit{}
	d.validation = validate(d.base, d.plan)
	d.count.isExact = false
	if !d.validation.differs {
		d.calendar = nil
		d.count = changeCount{isExact: true}
	}
}

func dateOf(now time.Time) calendar.Date { return calendar.DateOf(now, now.Location()) }
