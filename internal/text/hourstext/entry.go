package hourstext

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// This file describes a single calendar entry to the staff who edit it: what the entry says
// ([Effect]), and what residents will read because of it ([Announcement]).
//
// The terms are:
//   - An entry's effect is what it does to hours, tickets or rooms, such as "closed 12:00–14:00".
//   - Its sentence (CalendarEntry.Sentence) is free text that staff have added for residents.
//   - A finding is a [Notice] of one difference from the usual day. An entry may cause several.
//   - A line is what residents read. dayCache.lines merges the findings of each entry into notices
//     that are one line each, and [Audience.Sentence] formats such a notice as text.

// Effect describes an entry as its author made it, without its days. It names absences, so it is
// for staff only. name formats the office's own names and sentences.
func Effect(p *plan.Plan, e plan.CalendarEntry, lang string, name func(plan.Names) string) string {
	w := formatter{plan: p, lang: lang, name: name}
	during := calendartext.FormatHours(e.During)
	details := join(", ", w.hoursOfEntry(&e), w.accessOfEntry(&e), e.Address, w.room(e.Room), w.floor(e.Floor))

	var what, others string
	if !e.Except.IsZero() {
		others = w.localize(phrase.T("differs.except", "Names", w.subjects(e.Except)))
	}

	switch e.What {
	case plan.Closed:
		what = join(" ", w.hours(calendar.Span{}), during)
		others = join(", ", others, details)
	case plan.Away:
		what = join(" ", w.localize(phrase.T("differs.away")), during)
		if len(e.StandIns) > 0 {
			others = w.localize(phrase.T("differs.stand_in", "Names", w.subjects(plan.Subjects{Desks: e.StandIns})))
		}
	case plan.OnDuty:
		what = join(", ", w.localize(phrase.T("differs.on_duty")), details)
	case plan.OfferedOnly:
		what = join(", ", w.localize(phrase.T("differs.only_then")), details)
	case plan.NoNewBookings:
		what = join(" ", during, w.localize(phrase.T("differs.no_new_bookings")))
	default:
		what = join(" ", during, details)
	}

	return w.withSubjects(w.subjects(e.Who), join(". ", what, others, w.customText(e.Sentence)))
}

func (w formatter) floor(floor plan.Names) string {
	if floor.Main() == "" {
		return ""
	}
	return i18n.Floor(w.lang, w.name(floor))
}

// subjects lists the names of s. It falls back to the ID of an item that is not in the plan.
func (w formatter) subjects(s plan.Subjects) string {
	var names []string
	if s.Office {
		names = append(names, w.localize(phrase.T("differs.office")))
	}

	add := func(name plan.Names, id string) { names = append(names, cmp.Or(w.customText(name), id)) }
	for _, id := range s.Sites {
		site, _ := w.plan.Site(id)
		add(site.Name, string(id))
	}
	for _, id := range s.Units {
		unit, _ := w.plan.Unit(id)
		add(unit.Name, string(id))
	}
	for _, id := range s.Departments {
		department, _ := w.plan.Department(id)
		add(department.Brief(), string(id))
	}
	for _, id := range s.Services {
		service, _ := w.plan.Service(id)
		add(service.Name, string(id))
	}
	for _, id := range s.Desks {
		number := string(id)
		if desk, known := w.plan.Desk(id); known {
			number = strconv.Itoa(desk.Number)
		}
		names = append(names, w.localize(phrase.T("differs.desk", "Number", number)))
	}

	return strings.Join(names, "; ")
}

func (w formatter) hoursOfEntry(e *plan.CalendarEntry) string {
	switch {
	case e.Hours.Valid():
		return w.hours(e.Hours)
	case e.Opens > 0:
		return w.localize(phrase.T("differs.opens", "Time", calendartext.FormatTime(e.Opens)))
	case e.Closes > 0:
		return w.localize(phrase.T("differs.closes", "Time", calendartext.FormatTime(e.Closes)))
	}
	return w.week(e.Week)
}

// Week formats the hours of a week. Consecutive days with the same hours are grouped.
func Week(week calendar.Week, lang string) string { return formatter{lang: lang}.week(week) }

func (w formatter) week(week calendar.Week) string {
	var texts [7]string
	for day, hours := range week {
		texts[day] = calendartext.FormatHours(hours)
	}
	return w.byWeekday(texts)
}

// accessOfEntry formats the access, the ticket hours and the appointment hours that e sets.
func (w formatter) accessOfEntry(e *plan.CalendarEntry) string {
	var kind, tickets, booked phrase.Text
	if e.TicketHours.Valid() {
		tickets = phrase.T("differs.tickets", "Hours", calendartext.FormatHours(e.TicketHours))
	}
	if e.BookingHours.Valid() {
		booked = phrase.T("differs.appointments", "Hours", calendartext.FormatHours(e.BookingHours))
	}

	switch {
	case e.Access == plan.TicketsOnly:
		kind = phrase.T("differs.no_booking")
	case e.Access == plan.AppointmentsOnly:
		kind = phrase.T("differs.by_appointment")
	case e.Access == plan.BothWays && !e.TicketHours.Valid():
		kind = phrase.T("differs.both_ways")
	}
	return join(", ", w.localize(kind), w.localize(tickets), w.localize(booked))
}

// changesNoDay reports whether an entry leaves the hours, tickets and rooms of its days as they are.
// Such an entry is a mere note or a stop to new bookings, and only its sentence is announced.
func changesNoDay(e *plan.CalendarEntry) bool {
	return e.What == plan.OnlySentence || e.What == plan.NoNewBookings
}

// announcedWeeks limits the search for an entry's first lines. Only weeks that have one of its days count.
const announcedWeeks = 3

// Announcement returns the lines that residents will read because of entry e, in the first week in
// which there are any. The result is empty if residents notice nothing, as with a clerk's leave
// that a colleague covers. with and without are the office's days with and without the entry.
func Announcement(with, without plan.Days, e plan.CalendarEntry, today calendar.Date, lang string) (lines []string) {
	named := func(site plan.SiteID) []plan.DepartmentID { return departmentsOf(with.Plan, e, site) }

	var weeks int
	var next calendar.Date // the day after the week that was last tried
	for date := range e.When.Dates(today, maxRangeDays) {
		if date.Before(next) {
			continue
		}

		lines = announcedFrom(with, without, e, named, date, today, lang)
		next = date.AddDays(noticeDays)
		weeks++
		if len(lines) > 0 || weeks == announcedWeeks {
			break
		}
	}

	for _, line := range linesOfCovered(with, without, e, today, lang) {
		if !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}

	// The lines so far are about buildings and services. Units, such as a library, get a line that
	// is formatted from the entry itself.
	if len(e.Who.Units) > 0 {
		// e is a copy. It is cut down so that Effect names the units alone, without other subjects
		// or exceptions.
		e.Who = plan.Subjects{Units: e.Who.Units}
		e.Except = plan.Subjects{}
		line := phrase.T("differs.line", "Days", WhenOf(e, today, lang), "What", Effect(with.Plan, e, lang, NamesIn(lang)))
		lines = append(lines, capitalised(i18n.Localize(lang, line)))
	}
	return lines
}

// linesOfCovered returns the lines that entry e adds for the departments that it does not name, but whose
// absent clerk is covered at a desk to which it applies. They begin on the first day that e shares with
// the absence.
func linesOfCovered(with, without plan.Days, e plan.CalendarEntry, today calendar.Date, lang string) (lines []string) {
	p := with.Plan
	named := p.ServicesOf(e)
	isAffected := func(id plan.DeskID) bool {
		desk, _ := p.Desk(id)
		return slices.ContainsFunc(desk.Services, func(s plan.ServiceID) bool { return slices.Contains(named, s) })
	}

	for _, absence := range p.Calendar {
		if absence.ID == e.ID || !slices.ContainsFunc(absence.StandIns, isAffected) {
			continue
		}
		covered := func(site plan.SiteID) []plan.DepartmentID {
			own := departmentsOf(p, e, site)
			return filter(departmentsOf(p, absence, site), func(id plan.DepartmentID) bool { return !slices.Contains(own, id) })
		}
		if !slices.ContainsFunc(p.Sites, func(site plan.Site) bool { return len(covered(site.ID)) > 0 }) {
			continue
		}

		for date := range absence.When.Dates(today, maxRangeDays) {
			if e.When.Has(date) {
				lines = append(lines, announcedFrom(with, without, e, covered, date, today, lang)...)
				break
			}
		}
	}
	return lines
}

// departmentsBySite returns the departments of a building whose lines are wanted. The result is never nil.
type departmentsBySite func(plan.SiteID) []plan.DepartmentID

// announcedFrom returns the lines that an entry adds to the week from first on. If the entry is about buildings, a
// line that only some of them have begins with their names.
func announcedFrom(with, without plan.Days, e plan.CalendarEntry, wanted departmentsBySite, first, today calendar.Date, lang string) (all []string) {
	p := with.Plan
	sites := make(map[string][]plan.Names) // the buildings that have each line
	for _, site := range p.Sites {
		departments := wanted(site.ID)
		audienceWith := Audience{Days: with, Site: site.ID, Departments: departments}
		audienceWithout := Audience{Days: without, Site: site.ID, Departments: departments}
		added := addedLines(audienceWith, audienceWithout, e, first, today, lang)
		for _, line := range added {
			sites[line] = append(sites[line], site.Name)
			if len(sites[line]) == 1 {
				all = append(all, line)
			}
		}
	}

	for i, line := range all {
		if len(sites[line]) < len(p.Sites) && (e.Who.Office || len(e.Who.Sites) > 0) {
			all[i] = formatter{name: NamesIn(lang)}.names(sites[line]) + ". " + line
		}
	}
	return all
}

// addedLines returns the lines that residents read because of entry e, in the week from first on.
// with and without are the same audience with and without the entry.
//
// Usually these are the entry's own lines. But an entry may have none, or only its sentence, and
// still change other lines, as an absence can. Then the lines that are new or different with the
// entry come first.
func addedLines(with, without Audience, e plan.CalendarEntry, first, today calendar.Date, lang string) []string {
	after := linesByCause(with, e, first, today, lang)
	if after.ownStateEffect {
		return after.own
	}

	before := linesByCause(without, e, first, today, lang)
	changed := filter(after.others, func(line string) bool { return !slices.Contains(before.others, line) })
	return append(changed, after.own...)
}

// entryLines holds the formatted lines of a week, divided by whether they belong to one entry.
type entryLines struct {
	own    []string // the lines whose source is the entry
	others []string // the other lines that the entry may have caused or changed

	// ownStateEffect is set if the last of the own lines says what the entry does, rather than only
	// repeating its sentence. For an entry that changes no day, the sentence is all there is to say.
	ownStateEffect bool
}

// linesByCause returns an audience's lines for the week from first on. It leaves out the lines that
// are not counted as the doing of entry e.
func linesByCause(a Audience, e plan.CalendarEntry, first, today calendar.Date, lang string) (lines entryLines) {
	days := &dayCache{Audience: a, first: first, today: today}
	for _, n := range days.lines(days.findings()) {
		recursEveryWeek := n.Kind == OfWeekday // a service's usual hours differ from its building's
		isPublicHoliday := n.Kind == OfHoliday
		isEarlierChangeOfWeek := n.Kind == OfNewWeek && n.First.Before(e.When.Bounds().From)
		if recursEveryWeek || isPublicHoliday || isEarlierChangeOfWeek {
			continue
		}

		text := a.Sentence(n, lang, NamesIn(lang))
		if n.source != nil && n.source.ID == e.ID {
			lines.own = append(lines.own, text)
			lines.ownStateEffect = !n.IsOnlySentence() || changesNoDay(&e)
		} else {
			lines.others = append(lines.others, text)
		}
	}
	return lines
}

// departmentsOf returns the departments of a building that an entry can change. It is never nil, which an Audience
// would take for all departments.
func departmentsOf(p *plan.Plan, e plan.CalendarEntry, site plan.SiteID) []plan.DepartmentID {
	list := []plan.DepartmentID{}

	// ServicesOf would leave out the services that the entry excepts. They belong to the audience
	// too, so the exceptions are dropped from this copy of the entry.
	e.Except = plan.Subjects{}
	for _, id := range p.ServicesOf(e) {
		service, _ := p.Service(id)
		if d, _ := p.Department(service.Department); d.Site == site && !slices.Contains(list, d.ID) {
			list = append(list, d.ID)
		}
	}
	return list
}
