package calendareditor

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Below its hours, a day's cell in the calendar grid has a short label for each entry that makes a
// difference on that day. Labels are relative to the scope, the subject (the office, a building, a
// service and so on) whose calendar is shown: they name only the parts of the scope, since the
// cell's hours already describe the scope itself.

// labels returns the lines that an entry adds to a day's cell.
func (g grid) labels(day plan.Day, e *plan.CalendarEntry) []dayLine {
	if !g.appliesOn(day, e) {
		return nil
	}

	// An entry that changes every week for good is part of the usual day, so it is no deviation.
	lines := g.effectLabels(day, e)
	for i := range lines {
		if e.IsLasting() && lines[i].kind != plainLine {
			lines[i].kind = backgroundLine
		}
	}
	return lines
}

// effectLabels describes what an entry does on a day.
func (g grid) effectLabels(day plan.Day, e *plan.CalendarEntry) []dayLine {
	parts := g.partsOfScope(e.Who)
	switch e.What {
	case plan.Away:
		return g.absenceLabels(day, e)
	case plan.OtherRoom:
		return g.deviation(periodtext.Join(", ", e.Address, g.localize(i18n.Room(e.Room))), parts)
	case plan.OtherAccess:
		if g.scope.is(serviceKind) { // a service's cell gets this from accessLine
			return nil
		}
		return g.deviation(g.localize(answerName(string(e.Access))), parts)
	case plan.NoNewBookings:
		what := g.localize(phrase.T("differs.no_new_bookings"))
		if e.During.Valid() {
			what = g.shortHours(e.During) + " " + what
		}
		return g.deviation(what, parts)
	case plan.OnlySentence:
		return g.deviation(e.Sentence.In(g.lang), nil)
	}
	return g.hoursLabels(day, e, parts)
}

// deviation returns the line "what: who", or only what if who is nil.
func (g grid) deviation(what string, who []subject) []dayLine {
	return []dayLine{{deviationLine, periodtext.Join(": ", what, g.namesOf(who))}}
}

// hoursLabels returns the labels of a closure or of any kind of hours: the resulting hours of each
// part that the entry names or excepts.
func (g grid) hoursLabels(day plan.Day, e *plan.CalendarEntry, parts []subject) (lines []dayLine) {
	for _, s := range slices.Concat(parts, g.partsOfScope(e.Except)) {
		if !s.is(siteKind) && len(lines) < maxLines { // buildings get their lines from otherBuildings
			open, _ := hoursOf(g.plan, day, s)
			lines = append(lines, g.hoursLine(open, g.nameOf(s)))
		}
	}
	if parts == nil { // the cell's hours show the effect, so only the explanation is added
		lines = append(lines, dayLine{plainLine, e.Sentence.In(g.lang)})
	}
	return lines
}

// absenceLabels names the absent desks, and the services that are left without any desk.
func (g grid) absenceLabels(day plan.Day, e *plan.CalendarEntry) []dayLine {
	lines := g.deviation(g.absenceLabel(e), nil)
	unserved := filter(g.plan.ServicesOf(*e), day.AllAbsent)
	if unserved != nil && !g.scope.is(serviceKind) {
		lines = append(lines, g.hoursLine(calendar.Span{}, g.namesOf(subjectsOf(serviceKind, unserved))))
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

	return slices.ContainsFunc(g.comparedSubjects(e), func(s subject) bool {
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

// comparedSubjects returns the subjects that an entry names or excepts.
func (g grid) comparedSubjects(e *plan.CalendarEntry) []subject {
	subjects, isKnown := g.compared[e]
	if !isKnown {
		subjects = append(namedSubjects(g.plan, e), namedSubjects(g.plan, &plan.CalendarEntry{Who: e.Except})...)
		g.compared[e] = subjects
	}
	return subjects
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
