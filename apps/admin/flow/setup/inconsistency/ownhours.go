package inconsistency

import (
	"time"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// A department or a service can have weekly hours of its own. They only narrow the hours of what it
// belongs to: a department cannot open while its building is closed, nor a service while its department
// is. This file finds own hours that were just set, and that reach beyond those limits.

// hoursWhileClosed returns the departments and services with such hours, each with the first weekday.
func (f Finder) hoursWhileClosed() (all []Inconsistency) {
	typical := typicalWeek(f.Plan, f.Office.Today())

	for _, d := range f.Plan.Departments {
		old, _ := f.Before.Department(d.ID)
		if day, found := firstDayBeyond(d.Hours, old.Hours, typical.ofBuilding(d.Site)); found {
			all = append(all, f.hoursBeyond(d.Brief(), day, d.Hours, "usual.within_building"))
		}
	}

	for _, s := range f.Plan.Services {
		old, _ := f.Before.Service(s.ID)
		if s.Hours == old.Hours {
			continue
		}

		d, _ := f.Plan.Department(s.Department)
		if day, found := firstDayBeyond(s.Hours, old.Hours, typical.ofBuilding(d.Site)); found {
			all = append(all, f.hoursBeyond(s.Name, day, s.Hours, "usual.within_building"))
			continue
		}
		if d.Hours == (calendar.Week{}) { // the department has its building's hours
			continue
		}
		if day, found := firstDayBeyond(s.Hours, old.Hours, typical.allowedTo(s.ID, d)); found {
			all = append(all, f.hoursBeyond(s.Name, day, s.Hours, "usual.within_department"))
		}
	}
	return all
}

// firstDayBeyond returns the first weekday whose own hours differ from old, and reach beyond limit.
func firstDayBeyond(own, old, limit calendar.Week) (time.Weekday, bool) {
	for _, d := range forms.Weekdays {
		if own[d.Day] != old[d.Day] && exceeds(own[d.Day], limit[d.Day]) {
			return d.Day, true
		}
	}
	return 0, false
}

// exceeds reports whether some part of a lies outside b.
func exceeds(a, b calendar.Span) bool { return a.Within(b).Minutes() < a.Minutes() }

// hoursBeyond describes an item's hours on a weekday. why is the catalogue key of the explanation.
func (f Finder) hoursBeyond(name plan.Names, day time.Weekday, own calendar.Week, why string) Inconsistency {
	which := name.In(f.Lang) + ": " + i18n.Weekday(f.Lang, day) + ", " + calendartext.FormatHours(own[day])
	explanation := i18n.LocalizeAll(f.Lang, []phrase.Text{phrase.T(why), phrase.T("usual.beyond")})
	return Inconsistency{Text: phrase.Literal(which + ". " + explanation)}
}

// week has a day without exceptions for each weekday.
type week [len(calendar.Week{})]plan.Day

// typicalWeek returns a week in which every permanent calendar entry has begun. It begins no earlier
// than from.
func typicalWeek(p *plan.Plan, from calendar.Date) (w week) {
	for i := range p.Calendar {
		if e := &p.Calendar[i]; e.IsLasting() && from.Before(e.When.Bounds().From) {
			from = e.When.Bounds().From
		}
	}

	for n := range w {
		d := from.AddDays(n)
		w[d.Weekday()] = p.On(d).Usual()
	}
	return w
}

// ofBuilding returns the opening hours of a building.
func (w *week) ofBuilding(site plan.SiteID) (hours calendar.Week) {
	for weekday, day := range w {
		hours[weekday] = day.Site(site).Hours
	}
	return hours
}

// allowedTo returns the hours of a service's department, together with the hours in which the calendar
// opens the service anyway.
func (w *week) allowedTo(service plan.ServiceID, d plan.Department) (hours calendar.Week) {
	for weekday, day := range w {
		hours[weekday] = d.Hours[weekday].Union(day.Service(service).Planned)
	}
	return hours
}
