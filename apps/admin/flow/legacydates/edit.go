package legacydates

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// A plan has one calendar of opening hours for the office. A building follows it unless the
// building has a calendar of its own, with a week, closures and special hours. Closing one building
// for a day therefore gives it a whole copy of the office's calendar. The functions here edit these
// calendars, and keep such copies in step with the office's.

// editDates runs edit, which changes the dates of p, and then tidies up. A building whose calendar
// has thereby become equal to the office's follows the office's again. p gets its own copies of
// Sites and Services, so edit may change their elements.
func editDates(p *plan.Plan, edit func()) {
	before := *p
	p.Sites = slices.Clone(p.Sites)
	p.Services = slices.Clone(p.Services)
	edit()

	dropOutdatedStayingOpen(&before, p)
	for i, s := range p.Sites {
		if isCopy(s.Hours, p.Hours) && !isCopy(before.Sites[i].Hours, before.Hours) {
			p.Sites[i].Hours = calendar.Calendar{}
		}
	}
}

// isCopy reports whether two calendars have the same week, closures and special hours.
func isCopy(a, b calendar.Calendar) bool {
	return a.Week == b.Week && slices.Equal(a.Closures, b.Closures) && slices.Equal(a.Special, b.Special)
}

// CopyOfOffice returns the calendar with which a building's own hours begin, so that it keeps the office's days off.
func CopyOfOffice(p *plan.Plan) calendar.Calendar {
	return calendar.Calendar{Week: p.Hours.Week, Closures: slices.Clone(p.Hours.Closures), Special: slices.Clone(p.Hours.Special)}
}

// dropOutdatedStayingOpen removes the [stayingOpen] records that an edit has made pointless. Such a
// record marks a building as open on purpose on the office's day off, by special hours that equal
// its regular hours. Once the day off or the regular hours change, it would act as real special
// hours.
func dropOutdatedStayingOpen(before, p *plan.Plan) {
	for _, r := range recordsOf(before) {
		if r.isStayingOpen(before) && !r.isStayingOpen(p) && slices.Contains(recordsOf(p), r) {
			drop(p, r)
		}
	}
}

// PropagateWeek passes an edit of the office's week on to the buildings that have a calendar only
// for the sake of some dates. inForce is the saved plan; before and edited are the draft before and
// after the edit.
//
// A building that has its own week in the saved plan is left alone, even if the office's week
// happens to equal it in the middle of typing.
func PropagateWeek(inForce, before, edited *plan.Plan) {
	for i, s := range edited.Sites {
		differsOnlyInDates := s.HasHours() && s.Hours.Week == before.Hours.Week && !isCopy(s.Hours, before.Hours)
		if differsOnlyInDates && !hasOwnWeek(inForce, s.ID) {
			edited.Sites[i].Hours.Week = edited.Hours.Week
		}
	}
	dropOutdatedStayingOpen(before, edited)
}

// retentionDays is how long past dates stay in a plan: long enough to look up what was done a year
// ago.
const retentionDays = 400

// Prune drops the closures, special hours and exceptions that are more than retentionDays old. The
// office erases old absences by itself.
func Prune(p *plan.Plan, today calendar.Date) {
	limit := today.AddDays(-retentionDays)
	editDates(p, func() {
		for i, s := range p.Services {
			p.Services[i].Exceptions = without(s.Exceptions, func(e plan.Exception) bool { return e.To.Before(limit) })
		}
		for _, r := range recordsOf(p) {
			// Without its dates, a building that has no week would begin to follow the office's.
			if r.date.Before(limit) && calendarOf(p, r.site).Week != (calendar.Week{}) {
				drop(p, r)
			}
		}
	})
}
