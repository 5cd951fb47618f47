package listtext

import (
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// A programme is a list of events that an editor types or pastes. Its lines are of four kinds:
//
//	17.04 18:00 Koncert        an event with its own date
//	16 kwietnia                a day alone, above its hours
//	10:00 Warsztaty            an hour of the day above
//	18.04; 12:00; Kino         a row below headings such as "Data; Godzina; Wydarzenie"
//
// So a line's meaning depends on the lines above it. This file reads the lines in their order.

// maxLineLength is in bytes. A longer line is not worth searching for a date.
const maxLineLength = maxDateLength + 8*signage.MaxCell

// timetable remembers what the lines that have been read mean for the next one.
type timetable struct {
	Programme
	headings headings // the nearest headings above the line, if any
	columns  columns

	// day is the day of a line that begins with an hour. A day alone sets it, and so does a row of one
	// day below headings. An event with its own date clears it.
	day      calendar.Date
	lastHour calendar.TimeOfDay // of the previous line of that day
}

// read returns the events of line i, or the problem with that line. It tries the four kinds of line
// in turn.
func (t *timetable) read(lines []line, i int) ([]signage.Event, phrase.Text) {
	l := lines[i]
	if len(l.text) > maxLineLength {
		return nil, l.checkLength(signage.MaxCell, l.text)
	}
	text, next := eventText(l), ""
	if i+1 < len(lines) {
		next = eventText(lines[i+1])
	}

	if day, isLoneDay := t.loneDay(text); isLoneDay && t.needsDayAbove(next) {
		return nil, t.beginDay(l, day, hasYear(text))
	}

	// row.day is t.day again if the line has no cell with a date.
	row := t.readRow(l)
	t.day = row.day
	if row.fits {
		return row.events, row.problem
	}

	if isHourOfDay := !t.day.IsZero() && t.lacksDay(text); isHourOfDay {
		return t.readHour(l, text, next)
	}

	t.day = calendar.Date{}
	return t.readWithWeekdays(l, text, t.columns)
}

// beginDay makes a day the day of the lines below l. It returns a problem if the day is so far ahead
// that it needs a year, and has none.
func (t *timetable) beginDay(l line, day calendar.Date, hasYear bool) (problem phrase.Text) {
	t.day = day
	t.lastHour = 0
	if t.Today.AddDays(maxDaysAhead).Before(day) && !hasYear {
		return l.problem("lines.no_year")
	}
	return phrase.Text{}
}

// needsDayAbove reports whether the line with the text next takes its day from a line above it.
func (t *timetable) needsDayAbove(next string) bool {
	_, isHeadings := readHeadings(next)
	rowsLackDay := t.headings.has(timeRole) && !t.headings.has(dateRole)
	return t.lacksDay(next) || isHeadings || rowsLackDay
}

// readHour reads a line that begins with an hour of t.day, by putting that day before it. next is the
// text of the line below.
func (t *timetable) readHour(l line, text, next string) ([]signage.Event, phrase.Text) {
	// Figures such as "12.05" must first be shown to be a time, and then get a colon.
	begins, _ := openingOf(text)
	if begins.ambiguous != "" {
		isSurelyHour := begins.isTightRange || t.isAmongHours(begins, next)
		if !isSurelyHour {
			return nil, l.problem("lines.hour_or_date")
		}
		text = strings.Replace(text, ".", ":", 1)
	}
	events, problem := t.readWithWeekdays(l, calendartext.FormatDate(t.day)+" "+text, t.columns)

	// "0:30" below "22:00" may be meant for the next day, which only the editor knows.
	isBeforeDawn := len(events) > 0 && events[0].From < t.at(t.day, dawn)
	if isBeforeDawn && begins.hour < t.lastHour {
		return nil, l.problem("lines.night")
	}
	t.lastHour = begins.hour
	return events, problem
}
