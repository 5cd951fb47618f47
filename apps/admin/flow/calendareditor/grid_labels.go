package calendareditor

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Below its hours, a day's cell in the calendar grid has a short label for each entry that makes a
// difference on that day. Labels are relative to the scope, the subject (the office, a building, a
// service and so on) whose calendar is shown: they name only the parts of the scope, since the
// cell's hours already describe the scope itself.

// labels returns the lines that an entry adds to a day's cell, such as "8–12: Cash desk". Hours come before names,
// since a cell cuts the end of a line.
func (g grid) labels(day plan.Day, e *plan.CalendarEntry) (lines []page.Cell) {
	if !g.appliesOn(day, e) {
		return nil
	}

	// An entry that changes every week for good is part of the usual day, so its labels are dimmed.
	tone := page.Bad
	if e.IsLasting() {
		tone = page.Dim
	}

	// add appends the line "what: who", or only what if who is nil.
	add := func(what string, who []subject) {
		lines = append(lines, cell(tone, periodtext.Join(": ", what, g.namesOf(who))))
	}

	parts := g.partsOfScope(e.Who)
	switch e.What {
	case plan.Away:
		add(g.absenceLabel(e), nil)

		// Name the services whose desks are all absent.
		unserved := filter(g.plan.ServicesOf(*e), day.AllAbsent)
		if unserved != nil && !g.scope.is(serviceKind) {
			add(g.shortHours(calendar.Span{}), subjectsOf(serviceKind, unserved)) // empty hours read "closed"
		}
	case plan.OtherRoom:
		add(periodtext.Join(", ", e.Address, g.localize(i18n.Room(e.Room))), parts)
	case plan.OtherAccess:
		if !g.scope.is(serviceKind) { // a service's cell gets this from accessLine
			add(g.localize(answerName(string(e.Access))), parts)
		}
	case plan.NoNewBookings:
		what := g.localize(phrase.T("differs.no_new_bookings"))
		if e.During.Valid() {
			what = g.shortHours(e.During) + " " + what
		}
		add(what, parts)
	case plan.OnlySentence:
		add(e.Sentence.In(g.env.Lang), nil)
	default: // closures and all kinds of hours: show the resulting hours of each part
		for _, s := range slices.Concat(parts, g.partsOfScope(e.Except)) {
			if !s.is(siteKind) && len(lines) < maxLines { // buildings get their lines from otherBuildings
				open, _ := hoursOf(g.plan, day, s)
				add(g.shortHours(open), []subject{s})
			}
		}
		if parts == nil { // the cell's hours show the effect, so only the explanation is added
			lines = append(lines, cell(page.Plain, e.Sentence.In(g.env.Lang)))
		}
	}
	return lines
}

// partsOfScope returns those of the subjects that lie within the scope, without the scope itself.
func (g grid) partsOfScope(all plan.Subjects) []subject {
	return filter(split(all), func(s subject) bool {
		return s != g.scope && (g.scope.is(officeKind) || s.isWithin(g.plan, g.scope))
	})
}

// appliesOn reports whether an entry makes a difference on one of its days. It does not if the day
// is closed anyway, or if another entry decides it.
func (g grid) appliesOn(day plan.Day, e *plan.CalendarEntry) bool {
	withoutEntry := day.Without(e.ID)

	// Dates in the plan's legacy fields are not among the day's entries, and cannot be taken out
	// one by one. They are compared with the usual day instead.
	if e.ID.IsOld() {
		withoutEntry = day.Usual()
	}

	excepted := namedSubjects(g.plan, &plan.CalendarEntry{Who: e.Except})
	return slices.ContainsFunc(append(namedSubjects(g.plan, e), excepted...), func(s subject) bool {
		open := plannedHours(day, s)
		isRoomOrAccess := e.What == plan.OtherRoom || e.What == plan.OtherAccess
		switch {
		case e.What == plan.Closed, e.What == plan.OtherHours, e.What == plan.OnDuty:
			return open != plannedHours(withoutEntry, s)
		case s.is(serviceKind) && e.What == plan.NoNewBookings:
			return open.Valid() && day.ClosedToBooking(plan.ServiceID(s.id)).Valid()
		case s.is(serviceKind) && e.Who.Desks == nil && isRoomOrAccess:
			return availabilityOf(day, s) != availabilityOf(withoutEntry, s)
		default:
			return open.Valid()
		}
	})
}

// absenceLabel returns the label of an absence, with the numbers of the absent desks and of their
// stand-ins.
func (g grid) absenceLabel(e *plan.CalendarEntry) string {
	numbers := func(ids []plan.DeskID) string {
		return strings.Join(builder.Map(ids, func(id plan.DeskID) string {
			desk, _ := g.plan.Desk(id)
			return strconv.Itoa(desk.Number)
		}), ", ")
	}

	text := phrase.T("dates.label.away", "Desks", numbers(e.Who.Desks))
	if len(e.StandIns) > 0 {
		text = phrase.T("dates.label.covers", "Desks", numbers(e.Who.Desks), "Others", numbers(e.StandIns))
	}
	if e.During.Valid() {
		return g.shortHours(e.During) + ": " + g.localize(text)
	}
	return g.localize(text)
}
