package listtext

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// A pasted table of events has headings, such as "Data; Godzina; Nazwa" (date; time; name). This file
// reads the lines below them. rows.go sorts a line's cells into a [row] by those headings.

// rowReading is the result of reading a line by the headings above it.
type rowReading struct {
	// fits is false for a line that is written in another way, such as a line typed below a pasted
	// table. The caller then ignores events and problem, and reads the line without the headings.
	fits    bool
	events  []signage.Event
	problem phrase.Text

	day calendar.Date // the day for the lines below, which may leave their date empty; or zero
}

// readRow reads a line by the headings above it.
func (t *timetable) readRow(l line) rowReading {
	h := t.headings
	cells := h.tidyCells(l.text)
	if len(cells) < 2 {
		return rowReading{day: t.day}
	}
	r := h.rowOf(cells)
	if h.isShifted(cells, r) {
		return rowReading{day: t.day}
	}
	hasAllCells := len(cells) >= len(h.roles)

	if r.date == "" && r.time != "" && !t.day.IsZero() { // a merged cell, or a day that stands alone above
		r.date = calendartext.FormatDate(t.day)
	}
	if r.date == "" {
		return rowReading{fits: hasAllCells && h.has(dateRole), problem: l.problem("lines.empty_date"), day: t.day}
	}

	date, weekdays := withoutWeekdays(r.date, t.Today)
	days := eachDay(date)
	if days == nil {
		days = []string{date}
	}
	if !t.areDates(days) {
		// Without headings, a line's first words are taken for its name. So that other way is worth
		// trying only if the name comes first here too.
		return rowReading{fits: hasAllCells && !h.beginsWithName(), problem: l.cellProblem("lines.cell_date", r.date)}
	}

	if r.name == "" {
		// "8.01; Bal" below "Data; Godzina; Nazwa" has a name, and no cell for the time.
		lacksTimeCell := !hasAllCells && h.has(timeRole) && r.time == "" && !slices.Contains(cells, "")
		return rowReading{fits: !lacksTimeCell, problem: l.problem("lines.empty_name"), day: t.day}
	}

	events, problem := t.rowEvents(l, r, days)
	if len(events) > 0 && !t.fallOn(events, slices.Concat(weekdays, r.weekdays)) {
		return rowReading{fits: true, problem: l.problem("lines.weekday"), day: t.day}
	}

	reading := rowReading{fits: true, events: events, problem: problem}
	if day, isOneDay := t.loneDay(date); isOneDay {
		reading.day = day
	}
	return reading
}

// tidyCells returns the cells of a line without emoji and bullets, or nil if no heading names the events.
func (h headings) tidyCells(text string) []string {
	if h.nameColumn() < 0 {
		return nil
	}

	cells := h.cellsOf(eventSigns.Replace(text))
	for i, cell := range cells {
		cells[i] = strings.TrimSpace(plaintext.WithoutEmoji(cell))
		if i == 0 {
			cells[i] = withoutBullet(cells[i])
		}
	}
	return cells
}

// beginsWithName reports whether the events' name is the first column of words.
func (h headings) beginsWithName() bool {
	firstWords := slices.IndexFunc(h.roles, func(r role) bool { return r == nameRole || r == placeRole || r == otherRole })
	return firstWords == h.nameColumn()
}

func (p Programme) areDates(days []string) bool {
	return !slices.ContainsFunc(days, func(day string) bool { return !isDate(day, p.Today) })
}

// rowEvents returns an event for each of a row's days and times.
func (p Programme) rowEvents(l line, r row, days []string) (all []signage.Event, problem phrase.Text) {
	const maxTimes = 12
	for _, day := range days {
		for _, time := range timeJoint.Split(r.time, maxTimes) {
			when := r.whenOn(day, time)
			if !isDate(when, p.Today) && r.time+r.endTime == "" {
				return nil, l.cellProblem("lines.cell_date", r.lastDate)
			}
			if !isDate(when, p.Today) {
				return nil, l.cellProblem("lines.cell_time", cmp.Or(r.time, r.endTime))
			}

			events, timeProblem := p.eventsAt(l, when, r.name, r.place())
			if len(events) == 0 {
				return nil, timeProblem
			}

			// "0:30" after "22:00" may be meant for the next day, which only the editor knows.
			goesBack := len(all) > 0 && events[0].From < all[len(all)-1].From
			if goesBack && len(days) == 1 && p.isNight(events[0]) {
				return nil, l.problem("lines.night")
			}
			all = append(all, events...)
		}
	}
	return all, problem
}
