package calendareditor

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// A change can close services that it does not name. An absent desk may be the stand-in or the only
// helper of another department, and shorter hours may miss a service's own hours altogether. So
// these notes compare every service before and after the change, and name all that it closes.

// noteAbsence adds notes that name the services which an absence leaves without a desk, for whole
// days or for some hours. without is the plan without the absence.
func (m *Model) noteAbsence(out *preview, e *plan.CalendarEntry, without *plan.Plan) {
	if e.What != plan.Away {
		return
	}

	own := out.next.ServicesOf(*e)
	unserved := servicesWhere(without, out.next, slices.Collect(e.When.Dates(m.today(), searchDays)), func(was, is plan.Day, id plan.ServiceID) bool {
		// A service counts if it is in use and would be open, but all its desks are absent.
		isUnserved := is.AllAbsent(id) && !is.Rests(id) && is.Service(id).Planned.Valid()
		return isUnserved && (slices.Contains(own, id) || !was.AllAbsent(id))
	})

	if unserved != nil {
		out.note("closes", page.Warning, phrase.T("dates.unserved", "Names", m.allNames(unserved)))
	}

	shortened := servicesWhere(without, out.next, m.firstDates(e.When), func(was, is plan.Day, id plan.ServiceID) bool {
		return !slices.Contains(unserved, id) && was.Service(id).Hours.Outside(is.Service(id).Hours).Valid()
	})
	if shortened != nil {
		out.note("closes_partly", page.Warning, phrase.T("dates.unserved_partly", "Names", m.allNames(shortened)))
	}
}

// noteOtherClosed adds a note that names the services which c closes for a whole day, unless c is an
// absence or says so itself.
func (m *Model) noteOtherClosed(out *preview, c change) {
	if c.to.What == plan.Away {
		return
	}

	var named []plan.ServiceID
	if c.to.What == plan.Closed || c.to.What == plan.OfferedOnly {
		named = out.next.ServicesOf(c.to)
	}
	if c.closure != nil && c.closure.to.ID != "" {
		named = append(named, out.next.ServicesOf(c.closure.to)...)
	}

	var dates []calendar.Date
	for _, e := range []plan.CalendarEntry{c.from, c.to} {
		if e.ID != "" {
			dates = append(dates, m.firstDates(e.When)...)
		}
	}

	closed := servicesWhere(m.plan, out.next, dates, func(was, is plan.Day, id plan.ServiceID) bool {
		return !slices.Contains(named, id) && was.Service(id).Hours.Valid() && !is.Service(id).Hours.Valid()
	})
	if closed != nil {
		out.note("closes", page.Warning, phrase.T("dates.closes", "Names", m.allNames(closed)))
	}
}

// servicesWhere returns the services that match on any of the dates, in the plan's order. match
// gets the day by the plan before, and by the plan after.
func servicesWhere(before, after *plan.Plan, dates []calendar.Date, match func(was, is plan.Day, id plan.ServiceID) bool) (ids []plan.ServiceID) {
	matches := make([]bool, len(after.Services))
	for _, date := range dates {
		was, is := before.On(date), after.On(date)
		for i := range after.Services {
			matches[i] = matches[i] || match(was, is, after.Services[i].ID)
		}
	}

	for i := range after.Services {
		if matches[i] {
			ids = append(ids, after.Services[i].ID)
		}
	}
	return ids
}

// allNames names services, however many there are.
func (m *Model) allNames(ids []plan.ServiceID) string {
	return strings.Join(builder.Map(subjectsOf(serviceKind, ids), m.nameOf), "; ")
}
