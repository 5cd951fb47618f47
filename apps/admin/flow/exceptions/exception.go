// Package exceptions translates between what a manager says about some days and what a plan stores. She speaks of
// a range and of the whole office. A plan has single dates, in one calendar for the office and in one for each
// building with hours of its own. Absences and a service's exceptions are stored as ranges.
package exceptions

import (
	"iter"
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Kind says what happens on the days of an exception.
type Kind string

// The kinds.
const (
	Closed     Kind = "closed"
	OtherHours Kind = "hours"
	Away       Kind = "away"
)

// Exception is one departure from the usual week. The zero value is none.
type Exception struct {
	Kind     Kind
	From, To calendar.Date
	Hours    calendar.Span // of OtherHours
	Reason   string
	Desk     plan.DeskID    // that is Away
	Service  plan.ServiceID // that alone is Closed or has OtherHours; reason and buildings then do not count
	Without  []plan.SiteID  // the buildings that are left out
	Longer   []plan.SiteID  // those that take all of Hours, even beyond their own

	records []record // what List has read it from
}

// Days returns the dates from first to last.
func Days(first, last calendar.Date) iter.Seq[calendar.Date] {
	return func(yield func(calendar.Date) bool) {
		for d := first; !last.Before(d) && yield(d); d = d.AddDays(1) {
		}
	}
}

// Overlaps reports whether e has any of the days from first to last.
func (e Exception) Overlaps(first, last calendar.Date) bool {
	return !e.To.Before(first) && !last.Before(e.From)
}

// Includes reports whether e holds in a building.
func (e Exception) Includes(id plan.SiteID) bool { return !slices.Contains(e.Without, id) }

// Absence returns an exception of the kind Away as a plan stores it.
func (e Exception) Absence() plan.Absence { return plan.Absence{Desk: e.Desk, From: e.From, To: e.To} }

// Equal reports whether two exceptions say the same.
func (e Exception) Equal(o Exception) bool {
	return e.Kind == o.Kind && e.Absence() == o.Absence() && e.Hours == o.Hours && e.Reason == o.Reason && e.Service == o.Service &&
		slices.Equal(e.Without, o.Without) && slices.Equal(e.Longer, o.Longer)
}

// Limits reports whether a building's own week limits the hours of e, unless it is among Longer. Hours that are
// given to one building alone are plainly meant for it.
func (e Exception) Limits(p *plan.Plan, id plan.SiteID) bool {
	return len(p.Sites)-len(e.Without) > 1 && hasOwnWeek(p, id)
}

func hasOwnWeek(p *plan.Plan, id plan.SiteID) bool { return p.HoursOf(id).Week != p.Hours.Week }

// usual returns the hours that a building would have on d without any exception.
func usual(p *plan.Plan, id plan.SiteID, d calendar.Date) calendar.Span {
	return calendar.Calendar{Week: p.HoursOf(id).Week, Holidays: p.Hours.Holidays}.Hours(d).Hours
}
