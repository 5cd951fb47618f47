package daydiff

import (
	"encoding/binary"
	"slices"

	"okienko/office/plan"
)

// datedEntry is an entry with its days of the year.
type datedEntry struct {
	*plan.CalendarEntry
	days []entryDay
}

// entryDay also has the index of the day's range, whose length decides the entry's strength.
type entryDay struct{ n, inRange int }

func (y *year) dateEntries() {
	first := y.days[0].Date
	for i := range y.plan.Calendar {
		e := datedEntry{CalendarEntry: &y.plan.Calendar[i]}
		for date := range e.When.Dates(first, yearDays) {
			days, _ := e.When.RangeOf(date)
			if first.DaysUntil(date) < yearDays {
				e.days = append(e.days, entryDay{first.DaysUntil(date), slices.Index(e.When.Days, days)})
			}
		}
		if e.days != nil && e.What != plan.OnlySentence || e.What == plan.OfferedOnly { // an ended season still closes the other days
			y.entries = append(y.entries, e)
		}
	}
}

// standInsFor returns the desks that ever stand in for some others.
func (y *year) standInsFor(desks map[plan.DeskID]bool) (all []plan.DeskID) {
	for _, e := range y.entries {
		if slices.ContainsFunc(e.Who.Desks, func(id plan.DeskID) bool { return desks[id] }) {
			all = append(all, e.StandIns...)
		}
	}
	return all
}

// addEntries gives the part of a plan the entries that may bear on its service, and marks those of each day.
func (y *year) addEntries(part *plan.Plan, site plan.SiteID) (marks [yearDays][]byte) {
	s := &part.Services[0]
	for i, e := range y.entries {
		who := &e.Who
		bears := who.Office || slices.Contains(who.Sites, site) || slices.Contains(who.Departments, s.Department) || slices.Contains(who.Services, s.ID)
		for j := 0; j < len(part.Desks) && !bears; j++ {
			desk := &part.Desks[j]
			bears = slices.Contains(who.Desks, desk.ID) || e.What == plan.OtherRoom && (len(who.Sites) > 0 || slices.Contains(who.Departments, desk.Department))
		}
		if !bears {
			continue
		}
		part.Calendar = append(part.Calendar, *e.CalendarEntry)
		for _, day := range e.days {
			marks[day.n] = binary.AppendUvarint(marks[day.n], uint64(i*plan.MaxRanges+day.inRange))
		}
	}
	return marks
}

func (y *year) namesUnit(id plan.UnitID) bool {
	return slices.ContainsFunc(y.entries, func(e datedEntry) bool {
		return slices.Contains(e.Who.Units, id) || slices.Contains(e.Except.Units, id)
	})
}
