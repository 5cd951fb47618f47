package calendareditor

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// A change can close services that it does not name. An absent desk may be the stand-in or the only
// helper of another department, and shorter hours may miss a service's own hours altogether. So
// these notes compare every service before and after the change, and name all that it closes.

// absenceNotes names the services which an absence leaves without a desk, for whole days or for some
// hours. without is the plan without the absence.
func (im impact) absenceNotes(without *plan.Plan) (notes []page.Block) {
	if im.entry.What != plan.Away {
		return nil
	}

	own := im.after.ServicesOf(im.entry)
	allDates := slices.Collect(im.entry.When.Dates(im.today, searchDays))
	unserved := servicesWhere(without, im.after, allDates, func(was, is plan.Day, id plan.ServiceID) bool {
		// A service counts if it is in use and would be open, but all its desks are absent.
		isUnserved := is.AllAbsent(id) && !is.Rests(id) && is.Service(id).Planned.Valid()
		return isUnserved && (slices.Contains(own, id) || !was.AllAbsent(id))
	})
	if unserved != nil {
		notes = append(notes, warning(closesNote, phrase.T("dates.unserved", "Names", im.allNames(unserved))))
	}

	shortened := servicesWhere(without, im.after, im.dates, func(was, is plan.Day, id plan.ServiceID) bool {
		return !slices.Contains(unserved, id) && was.Service(id).Hours.Outside(is.Service(id).Hours).Valid()
	})
	if shortened != nil {
		notes = append(notes, warning("closes_partly", phrase.T("dates.unserved_partly", "Names", im.allNames(shortened))))
	}
	return notes
}

// otherClosedNotes names the services which c closes for a whole day, unless c is an absence or says so
// itself.
func (im impact) otherClosedNotes(c change) []page.Block {
	if c.to.What == plan.Away {
		return nil
	}

	var named []plan.ServiceID
	if c.to.What == plan.Closed || c.to.What == plan.OfferedOnly {
		named = im.after.ServicesOf(c.to)
	}
	if c.savesClosure() {
		named = append(named, im.after.ServicesOf(c.closure.to)...)
	}

	var dates []calendar.Date
	for _, e := range []plan.CalendarEntry{c.from, c.to} {
		if e.ID != "" {
			dates = append(dates, firstDates(e.When, im.today)...)
		}
	}

	closed := servicesWhere(im.before, im.after, dates, func(was, is plan.Day, id plan.ServiceID) bool {
		return !slices.Contains(named, id) && was.Service(id).Hours.Valid() && !is.Service(id).Hours.Valid()
	})
	if closed == nil {
		return nil
	}
	return []page.Block{warning(closesNote, phrase.T("dates.closes", "Names", im.allNames(closed)))}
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
