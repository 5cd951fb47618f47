package calendareditor

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// A day's cell in the calendar grid begins with the hours of the scope, which is the subject whose
// calendar is shown. Below them come short lines about whatever is special on that day. A cell has
// room only for its first few lines, so their order matters. The draft is the entry in the form.

// dayLine is one line of a day's cell. A line with empty text is not shown.
type dayLine struct {
	kind lineKind
	text string
}

// lineKind says what a line tells, which decides its look and its place.
type lineKind int

const (
	plainLine      lineKind = iota // usual hours, or an explanation
	backgroundLine                 // something that is so every week, or a remark on the cell itself
	unusualHours                   // the scope's hours, if they differ from the usual ones
	deviationLine                  // a part of the scope differs, which deserves attention
	closureLine                    // a deviation in which a part of the scope is closed
)

var lineTones = map[lineKind]page.Tone{
	plainLine:      page.Plain,
	backgroundLine: page.Dim,
	unusualHours:   page.Strong,
	deviationLine:  page.Bad,
	closureLine:    page.Bad,
}

// rank orders the lines of a cell, lowest first. The sentence that explains a closure must not push
// out the line about a service that stays open on that day.
func (l dayLine) rank() int {
	switch l.kind {
	case closureLine:
		return 0
	case deviationLine:
		return 1
	}
	return 2
}

// maxLines limits the work for one day. The day's cell shows even fewer lines, and the list below
// the grid has all its entries.
const maxLines = 8

// dayRow returns one day of the grid. The first day of the grid and of a month also shows the month's name.
func (g grid) dayRow(d calendar.Date, isFirst bool) page.Row {
	day := g.days.On(d)
	open, usual := hoursOf(g.plan, day, g.scope)
	row := page.Row{
		ID:     d.String(),
		Text:   phrase.Literal(strconv.Itoa(d.Day)),
		Detail: phrase.Literal(i18n.LongDate(g.lang, hourstext.Noon(d))),
		On:     g.picked.Has(d),
		Off:    !open.Valid(),
	}
	if isFirst || d.Day == 1 {
		row.Text = phrase.Literal(i18n.DayOfMonth(g.lang, hourstext.Noon(d)))
	}

	for _, line := range g.linesOf(day, open, usual) {
		if line.text != "" {
			row.Cells = append(row.Cells, page.Cell{Text: phrase.Literal(line.text), Tone: lineTones[line.kind]})
		}
	}
	return row
}

// linesOf returns the lines of a day's cell, in their order. open and usual are the scope's hours on
// that day, and on that weekday.
func (g grid) linesOf(day plan.Day, open, usual calendar.Span) []dayLine {
	isOutOfUse := g.scope.is(serviceKind) && day.Rests(plan.ServiceID(g.scope.id))
	if isOutOfUse {
		return []dayLine{{backgroundLine, g.localize(phrase.T("offered.resting"))}}
	}

	lines := []dayLine{{plainLine, g.hoursOrClosed(open)}}
	if open != usual {
		lines[0].kind = unusualHours
	}

	// The draft's labels stay on top, so that a full cell does not hide them.
	isDraftDay := g.draft != nil && g.draft.When.Has(day.Date)
	if isDraftDay && g.isDraftShown {
		lines = append(lines, g.labels(day, g.draft)...)
	}

	building := day.Site(g.scope.site(g.plan))
	lines = append(lines, g.specialLines(day, building, maxLines-len(lines))...)
	if day.Date == g.days.Today.Date {
		lines = append(lines, g.todaysLines(open)...)
	}

	// Weekends and holidays that stay closed need no mark that the draft is not applied yet.
	isWorkingDay := open.Valid() || usual.Valid() && building.Holiday == ""
	if isDraftDay && g.isUnsaved && g.picked.Has(day.Date) && isWorkingDay {
		lines = append(lines, dayLine{backgroundLine, g.localize(phrase.T("dates.not_applied"))})
	}
	return lines
}

// specialLines returns what is special about a day, the most important first. It stops reading the
// stored entries once they have filled room lines. building is the day of the scope's building.
func (g grid) specialLines(day plan.Day, building plan.Opening, room int) (lines []dayLine) {
	for _, e := range g.entries {
		if len(lines) < room && e.When.Has(day.Date) {
			lines = append(lines, g.labels(day, e)...)
		}
	}

	if g.scope.is(serviceKind) {
		lines = append(lines, g.accessLine(day, plan.ServiceID(g.scope.id)))
	}
	if building.Why == calendar.ByHoliday {
		lines = append(lines, dayLine{plainLine, g.localize(hourstext.Reason(building.Day))})
	}
	if g.scope.is(officeKind) {
		lines = append(lines, g.otherBuildings(day, building)...)
	}

	slices.SortStableFunc(lines, func(a, b dayLine) int { return a.rank() - b.rank() })
	return lines
}

// todaysLines names today's stops and stand-ins, and says so if staff have made the hours differ from
// the plan's.
func (g grid) todaysLines(open calendar.Span) (lines []dayLine) {
	for _, text := range g.staffLines(g.days, g.helpers, g.scope) {
		lines = append(lines, dayLine{deviationLine, text})
	}

	withoutStaff := plan.Days{Plan: g.days.Plan, ClosedUnits: g.days.ClosedUnits}
	if planned, _ := hoursOf(g.plan, withoutStaff.On(g.days.Today.Date), g.scope); planned != open {
		lines = append(lines, dayLine{backgroundLine, g.localize(phrase.T("dates.changed_today"))})
	}
	return lines
}

// accessLine says when a service has tickets and appointments.
func (g grid) accessLine(day plan.Day, id plan.ServiceID) dayLine {
	text := hourstext.Access(day, id)
	if booked := day.Appointments(id); text.Empty() && booked.Valid() {
		text = phrase.T("dates.label.appointments", "Hours", g.shortHours(booked))
	}
	return dayLine{plainLine, strings.ReplaceAll(g.localize(text), ":00", "")}
}

// otherBuildings returns a line for each building whose hours differ from the first building's, with
// which the cells of the whole office begin.
func (g grid) otherBuildings(day plan.Day, first plan.Opening) (lines []dayLine) {
	for i := 1; i < len(g.plan.Sites); i++ {
		site := &g.plan.Sites[i]
		other := day.Site(site.ID)
		isUsual := other.Hours == other.Usual
		isClosedEveryWeek := !other.Open && isUsual && first.Usual.Valid()
		if other.Hours == first.Hours || isClosedEveryWeek {
			continue
		}

		line := g.hoursLine(other.Hours, site.Name.In(g.lang))
		if isUsual && first.Hours == first.Usual { // the two differ on this day of every week
			line.kind = backgroundLine
		}
		lines = append(lines, line)
	}
	return lines
}

// hoursLine returns a deviation such as "8–12: Cash desk" or "closed: Library". The hours come first,
// since a cell cuts the end of a line.
func (g grid) hoursLine(hours calendar.Span, names string) dayLine {
	line := dayLine{deviationLine, periodtext.Join(": ", g.shortHours(hours), names)}
	if !hours.Valid() {
		line.kind = closureLine
	}
	return line
}
