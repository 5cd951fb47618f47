package listtext

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

// This file turns the line of one event, such as "16.04 18:00; Koncert; Sala", into events. By now the
// callers have dealt with weekdays, and with lists of days or times. A line still gives several events if
// it has daily hours, as in "16-18.04, 10:00-14:00". A problem is a message for the editor.

// readLine returns the events of text. text is line l as the callers have prepared it: without its
// weekdays, and with only one of any listed days or times. l itself is used for messages, and to
// look at the cells as they were typed.
func (p Programme) readLine(l line, text string, c columns) (events []signage.Event, problem phrase.Text) {
	date, rest := findDate(text, p.Today)
	cells := slices.DeleteFunc(readCells(rest), func(cell string) bool { return cell == "" })
	hasOnlyPlace := len(cells) == 1 && isPinned(l.text, cells[0])

	switch {
	case date == "":
		if _, isWrong := calendartext.WrongWeekday(l.text, p.Today); isWrong {
			return nil, l.problem("lines.weekday")
		}
		return nil, l.undatedProblem(cmp.Or(text, l.text))
	case len(cells) == 0 || hasOnlyPlace:
		return nil, l.problem("lines.no_name")
	case c.lacksName(l.text, cells):
		return nil, l.problem("lines.empty_name")
	}
	return p.eventsAt(l, date, cells[0], strings.Join(cells[1:], ", "))
}

// eventsAt returns the events of line l, whose date, title and place have been separated.
func (p Programme) eventsAt(l line, date, title, place string) (events []signage.Event, problem phrase.Text) {
	period, ok := readPeriod(date, p.Today)
	hasNoEnd := period.IsOpenEnded && !period.From.HasTime
	switch { // a beginning without an end is accepted only if it has an hour, as a concert does
	case !ok || p.at(period.From.Date, 0) <= 0: // no date, or one before 1970
		return nil, l.dateProblem()
	case hasNoEnd || period.FurtherNotice:
		return nil, l.problem("lines.no_end")
	case p.needsYear(period) && !hasYear(date):
		return nil, l.problem("lines.no_year")
	}

	problem = l.checkLength(signage.MaxCell, title, place)
	if !problem.Empty() {
		return nil, problem
	}

	for _, e := range p.occurrences(period) {
		e.Title = title
		e.Place = place
		// An event without an end has a zero Until so far.
		e.Until = max(e.From, e.Until)
		events = append(events, e.WithRealEnd())
	}
	return events, problem
}

// occurrences returns the times of one event, or of one on each day if the period has daily hours.
func (p Programme) occurrences(period calendartext.Period) (all []signage.Event) {
	from, until := period.From, period.Until
	if hours := period.Daily; hours != nil {
		for d := from.Date; !until.Date.Before(d) && len(all) <= signage.MaxEntries; d = d.AddDays(1) {
			e := signage.Event{From: p.at(d, hours.From), Until: p.at(d, hours.To)}
			if hours.To < hours.From { // overnight
				e.Until = p.at(d.AddDays(1), hours.To)
			}
			all = append(all, e)
		}
		return all
	}

	e := signage.Event{From: p.at(from.Date, from.Time), AllDay: !from.HasTime && !until.HasTime}
	if until.HasTime {
		e.Until = p.at(until.Date, until.Time)
	} else if e.AllDay || !until.Date.IsZero() {
		e.Until = p.at(cmp.Or(until.Date, from.Date).AddDays(1), 0)
	}
	return []signage.Event{e}
}

// at returns the moment of a date and a time of day in the programme's zone.
func (p Programme) at(d calendar.Date, t calendar.TimeOfDay) queue.Moment {
	return queue.At(time.Date(d.Year, d.Month, d.Day, 0, int(t), 0, 0, p.Zone))
}

// maxDaysAhead is how far ahead a date without a year may lie. A later date may as well belong to
// an event that has passed.
const maxDaysAhead = 300

// needsYear reports whether a period is too far off to guess its year. "Od 20.09 18:00" is read as
// the nearest such day, which may have passed months ago.
func (p Programme) needsYear(period calendartext.Period) bool {
	const maxDaysBack = 31
	from := period.From.Date
	isFarAhead := p.Today.AddDays(maxDaysAhead).Before(from)
	beganLongAgo := period.IsOpenEnded && from.Before(p.Today.AddDays(-maxDaysBack))
	return isFarAhead || beganLongAgo
}

// undatedProblem returns the advice for a line in whose text no date was found.
func (l line) undatedProblem(text string) phrase.Text {
	if hasTraceOfDate(text) {
		return l.dateProblem()
	}
	if l.number == 1 {
		return l.problem("lines.title")
	}
	return l.problem("lines.remark")
}

// dateProblem returns the advice for a line whose date cannot be read. If the line is written as in a
// CSV file, its commas are the likely cause.
func (l line) dateProblem() phrase.Text {
	if !strings.Contains(l.text, ";") && tightComma.MatchString(l.text) {
		return l.problem("lines.commas")
	}
	return l.problem("lines.no_date")
}

// hasTraceOfDate reports whether a line was meant to have a date or a time.
func hasTraceOfDate(text string) bool {
	beginsWithDay := beginsWithDigit(text) && len(digits.FindString(text)) <= 2
	return beginsWithDay || strings.Contains(text, ";") || slices.ContainsFunc(partsOf(text), func(p timescan.Part) bool {
		isDay := p.Day != 0 && p.Kind != timescan.Feast || p.HasNumericMonth
		isLeadingWeekday := p.Kind == timescan.Weekday && p.From == 0
		return isDay || isClock(p) || isLeadingWeekday
	})
}
