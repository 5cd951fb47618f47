package plan

import (
	"slices"

	"okienko/office/calendar"
)

// Days is all that decides whether, when and where an office serves. It is plain data, which a window may keep and
// the web program receives. queue.State.Days returns that of a working office.
type Days struct {
	Plan  *Plan `json:"plan"`
	Today Today `json:"today,omitzero"`

	ClosedUnits []UnitClosure `json:"closed_units,omitempty"` // by their notices; see signage.State.Days

	// OpenInAbsence is set below the feature level at which an absence closes a service.
	OpenInAbsence bool `json:"open_in_absence,omitempty"`
}

// Day answers every question about one date. It works each answer out when it is asked, so it costs nothing to make.
type Day struct {
	Date calendar.Date

	plan          *Plan
	today         Today // zero on any other date
	openInAbsence bool
	closedUnits   []UnitClosure
	noClosures    bool // see WithoutClosures
}

// On resolves a date. Whatever tells residents of hours or rooms reads its result, and not the plan's fields.
func (all Days) On(date calendar.Date) Day {
	d := Day{Date: date, plan: all.Plan, openInAbsence: all.OpenInAbsence, closedUnits: all.ClosedUnits}
	if d.plan == nil { // a window that has not heard from the office yet
		d.plan = new(Plan)
	}
	if all.Today.Date == date {
		d.today = all.Today
	}
	return d
}

// On resolves a date by the plan alone, without what staff have done today.
func (p *Plan) On(date calendar.Date) Day { return Days{Plan: p}.On(date) }

// Opening is the day of the office, a building or a unit.
type Opening struct {
	calendar.Day
	Usual  calendar.Span // on that weekday
	ByHand bool          // staff have changed it today
}

func (d Day) openingBy(c calendar.Calendar) Opening {
	if d.noClosures {
		c.Closures = nil
	}
	return Opening{Day: c.Hours(d.Date), Usual: c.Week[d.Date.Weekday()]}
}

// Site returns a building's day, or for "" that of the buildings that keep the office's hours.
func (d Day) Site(id SiteID) Opening {
	return d.PartOf(id, func(department DepartmentID) bool {
		in, _ := d.plan.Department(department)
		site, _ := d.plan.Site(in.Site)
		return in.Site == id || id == "" && !site.HasHours()
	})
}

// PartOf returns a building's day for those who come to some departments, such as those of one hall.
func (d Day) PartOf(id SiteID, has func(DepartmentID) bool) Opening {
	o := d.openingBy(d.plan.HoursOf(id))
	if hours, changed := d.today.hoursOf(d.plan, has); changed && hours != o.Hours {
		o.Hours, o.Open, o.ByHand = hours, hours.Valid(), true
	}
	return o
}

// Unit returns a unit's day. Without hours of its own, that is its building's or the office's.
func (d Day) Unit(id UnitID) Opening {
	if u, _ := d.plan.Unit(id); !u.HasHours() {
		return d.withNotices(id, d.Site(u.Site))
	}
	return d.withNotices(id, d.openingBy(d.plan.HoursOfUnit(id)))
}

// Span returns the hours from the first building's opening to the last one's closing.
func (d Day) Span() calendar.Span {
	var spans []calendar.Span
	for i := range d.plan.Sites {
		spans = append(spans, d.Site(d.plan.Sites[i].ID).Hours)
	}
	return calendar.Cover(spans...)
}

// Absent reports whether nobody is expected at a desk.
func (d Day) Absent(id DeskID) bool {
	covers := func(a Absence) bool { return a.Desk == id && !d.Date.Before(a.From) && !a.To.Before(d.Date) }
	return slices.ContainsFunc(d.plan.Absences, covers) && !slices.Contains(d.today.Present, id)
}

// searchDays is how far ahead a service's next day is looked for.
const searchDays = 366

// NextOpen returns the first day after a date on which a service is served. It is zero if that is more than a year away.
func (all Days) NextOpen(id ServiceID, after calendar.Date) calendar.Date {
	for range searchDays {
		after = after.AddDays(1)
		switch day := all.On(after).Service(id); {
		case day.Hours.Valid():
			return after
		case !day.IsOffered():
			return calendar.Date{}
		}
	}
	return calendar.Date{}
}
