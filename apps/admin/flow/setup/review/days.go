package review

import (
	"reflect"
	"slices"

	"okienko/apps/admin/flow/daydiff"
	"okienko/apps/admin/flow/legacydates"
	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/internal/ui/builder"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// An edit of hours or dates can have effects that its author does not expect, such as opening the
// office on a holiday. So the review also compares the resulting days, with package daydiff. That is
// costly, so the result is kept while the review is open. days_notes.go puts it into words.
//
// A plan has dates in two forms: as calendar entries, and as legacy dates, which are the fields that
// came before entries (see package legacydates).

// Days is what the next plan does to the coming days.
type Days struct {
	key         daysKey
	result      daydiff.Result
	ineffective []plan.CalendarEntry // new entries that change no day
	editsHours  bool                 // the next plan has other hours or dates, whether or not a day changes
}

// daysKey holds what Days depends on. A draft never modifies a plan, so its address identifies it.
type daysKey struct {
	base, next *plan.Plan
	today      calendar.Date
	level      int  // the office's feature level
	isByHand   bool // staff have set today's hours by hand
}

// Days compares the coming days under the two plans. It returns known, the result of an earlier call or
// nil, if that is still right. For a draft with problems, the result is empty.
func (r Review) Days(known *Days) *Days {
	today := r.Office.Today()
	key := daysKey{
		base:     r.Base,
		next:     r.Next,
		today:    today,
		level:    r.Office.Level,
		isByHand: r.Office.BusinessDay.ByHand && r.Office.BusinessDay.Date == today,
	}
	if known != nil && known.key == key {
		return known
	}
	if r.Purpose == Apply && (len(r.Problems) > 0 || !draft.Differ(*r.Base, *r.Next)) {
		return &Days{key: key}
	}

	return &Days{
		key:         key,
		result:      daydiff.Compare(plan.Days{Plan: r.Base, Today: r.Office.BusinessDay}, r.Next, today),
		ineffective: r.ineffectiveDates(today),
		editsHours:  legacydates.Differ(r.Base, r.Next) || !reflect.DeepEqual(typedHours(r.Base), typedHours(r.Next)),
	}
}

// ineffectiveDates returns the new dates without which the coming days would be the same.
func (r Review) ineffectiveDates(today calendar.Date) (all []plan.CalendarEntry) {
	for _, e := range changes.NewLegacyDates(r.Base, r.Next) {
		if !e.When.EndsBefore(today) && !legacyDateHasEffect(r.Next, e, today) {
			all = append(all, e)
		}
	}

	for _, e := range r.Next.Calendar {
		isFromDraft := r.HasOwnCalendar && e.Version == 0 // an entry has no version until it is stored
		if isFromDraft && !e.When.EndsBefore(today) && !r.Next.HasEffect(e, today) {
			all = append(all, e)
		}
	}
	return all
}

// legacyDateHasEffect reports whether the legacy date e changes any day of p. Only an entry can be asked
// that, so the date is taken out, and put back as an entry under a made-up ID.
func legacyDateHasEffect(p *plan.Plan, e plan.CalendarEntry, today calendar.Date) bool {
	without := p.WithoutEntry(e.ID)
	e.ID = "idle"
	return without.WithEntry(e).HasEffect(e, today)
}

// typedHours returns every calendar and week of p that has any hours, for comparing two plans.
func typedHours(p *plan.Plan) []calendar.Calendar {
	all := slices.Concat(
		[]calendar.Calendar{p.Hours},
		builder.Map(p.Sites, func(s plan.Site) calendar.Calendar { return s.Hours }),
		builder.Map(p.Units, func(u plan.Unit) calendar.Calendar { return u.Hours }),
		builder.Map(p.Departments, func(d plan.Department) calendar.Calendar { return calendar.Calendar{Week: d.Hours} }),
		builder.Map(p.Services, func(s plan.Service) calendar.Calendar { return calendar.Calendar{Week: s.Hours} }),
		builder.Map(p.Appointments, func(o plan.Offer) calendar.Calendar { return calendar.Calendar{Week: o.Hours} }),
	)
	return slices.DeleteFunc(all, func(c calendar.Calendar) bool { return !plan.Site{Hours: c}.HasHours() })
}
