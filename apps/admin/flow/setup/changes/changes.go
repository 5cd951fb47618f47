// Package changes lists the differences between two versions of an office's configuration, its plan.
//
// It compares the plans through their forms (package forms): it matches the items of each list by
// key, and then compares their fields. So a new field is reported without any code here. What has no
// form, such as the calendar, is compared by functions of its own.
package changes

import (
	"slices"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// Kind says what has happened to an item.
type Kind int

// The kinds of changes.
const (
	Changed Kind = iota
	Added
	Removed
	RemovedInUse // it is removed while tickets or a clerk need it, so the plan cannot be applied
)

// Change describes one difference between two plans.
type Change struct {
	Kind          Kind
	Path          string      // where it is in the new plan, such as "services[2].minutes"
	Item          phrase.Text // the name of the item
	Detail        phrase.Text // the field, "added" or "removed"; for RemovedInUse, why it must stay
	Before, After string      // the values as the user reads them

	// Fields lists an added item's main fields, and may be nil. It is a function, since counting the
	// changes does not need them.
	Fields func() []Change
}

// Between lists the differences between two plans, in the order of the window and in language lang.
func Between(old, new *plan.Plan, activity live.Activity, lang string) []Change {
	c := comparison{old: withFirstOffersWeight(old, new), new: new, activity: activity, lang: lang}

	var all []Change
	for _, part := range forms.Parts {
		for _, l := range part.Lists {
			all = append(all, c.inList(part, l)...)
		}
	}

	return slices.Concat(
		all,
		c.earlierTimes(),
		c.legacyDates(),
		c.entries(),
		c.restingServices(),
		c.groupPictograms("menu", old.Menu, new.Menu),
		c.statusAddress(),
	)
}

// comparison is two plans to compare. Its methods return the changes of one kind, and change nothing.
type comparison struct {
	old, new *plan.Plan
	activity live.Activity
	lang     string
}

// withFirstOffersWeight hides a change that the user did not make.
//
// When an office gets its first offer, [forms.LowerBookedWeight] changes a rule of the queue. If the new
// plan has that change, withFirstOffersWeight returns a copy of the old plan that has it too.
// Otherwise it returns old.
func withFirstOffersWeight(old, new *plan.Plan) *plan.Plan {
	lowered := *old
	forms.LowerBookedWeight(&lowered)
	if len(new.Appointments) == 0 || lowered.Rules.WeightBooked != new.Rules.WeightBooked {
		return old
	}
	return &lowered
}

// earlierTimes returns a change for each offer of appointments that keeps its first day, but has other times
// before it. No form edits those, but they can differ in a plan from an office file.
func (c comparison) earlierTimes() (all []Change) {
	for i, o := range c.new.Appointments {
		k := slices.IndexFunc(c.old.Appointments, func(old plan.Offer) bool { return old.ID == o.ID && old.From == o.From })
		if k >= 0 && c.old.Appointments[k].Before != o.Before {
			all = append(all, Change{
				Path:   forms.ItemPath("appointments", i),
				Item:   forms.NameAt(c.new, forms.ItemPath("appointments", i), c.lang),
				Detail: phrase.T("bookingrules.earlier_times"),
				Before: forms.TimesText(c.old.Appointments[k].Before, c.lang),
				After:  forms.TimesText(o.Before, c.lang),
			})
		}
	}
	return all
}

// statusAddress returns the change of the address of the tickets' status page, if any. No form edits
// it, but it can differ in a plan from an office file, or in the plan that an undo brings back.
func (c comparison) statusAddress() []Change {
	if c.old.StatusAddress == c.new.StatusAddress {
		return nil
	}
	return []Change{{
		Item:   phrase.T("frame.online"),
		Detail: phrase.T("setup.field.status_address"),
		Before: c.old.StatusPage(),
		After:  c.new.StatusPage(),
	}}
}
