package listtext

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/daynames"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// eventSigns turns the pin before a place into a separator, and non-breaking spaces into ordinary
// ones.
var eventSigns = strings.NewReplacer("📍", ";", "\u00a0", " ", "\u202f", " ")

// dawn is 5:00, in minutes. An earlier hour may belong to the evening of the day before.
const dawn = 5 * 60

// maxLineLength is in bytes. A longer line is not worth searching for a date.
const maxLineLength = maxDateLength + 8*signage.MaxCell

// isNight reports whether an event begins between midnight and dawn.
func (p Programme) isNight(e signage.Event) bool {
	return e.From < p.at(calendar.DateOf(e.From.Time(), p.Zone), dawn)
}

// A timetable reads the lines of a programme in their order, and remembers what earlier lines mean
// for later ones. It is in one of two states:
//
//   - day is zero, and each line needs its own date;
//   - day is set, and a line that begins with an hour belongs to that day.
//
// A date alone on a line sets day, and so does a row of one day below headings. Any other line with
// its own date clears it.
type timetable struct {
	Programme
	headings headings // the nearest headings above the line, if any
	columns  columns
	day      calendar.Date
	lastHour calendar.TimeOfDay // the day's previous hour
}

// eventText returns the text of a line without bullets, and with its separators made regular.
func eventText(l line) string {
	return withSpacedDash(withoutBullet(withSemicolons(eventSigns.Replace(l.text))))
}

// read returns the events of line i, or the problem with that line. A line is one of four things, which
// are tried in this order: a day alone above its hours ("16 kwietnia"), a row below headings, an hour of
// the day above ("10:00 Warsztaty"), or an event with its own date ("17.04 18:00 Koncert").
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
		t.day = day
		t.lastHour = 0
		if t.Today.AddDays(maxDaysAhead).Before(day) && !hasYear(text) {
			return nil, l.problem("lines.no_year")
		}
		return nil, phrase.Text{}
	}

	row := t.readRow(l)
	t.day = row.day
	if row.fits {
		return row.events, row.problem
	}

	if !t.day.IsZero() && t.lacksDay(text) {
		return t.readHour(l, text, next)
	}
	t.day = calendar.Date{}
	return t.readWithWeekdays(l, text, t.columns)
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
		if !begins.isTightRange && !t.isAmongHours(begins, next) {
			return nil, l.problem("lines.hour_or_date")
		}
		text = strings.Replace(text, ".", ":", 1)
	}
	events, problem := t.readWithWeekdays(l, calendartext.FormatDate(t.day)+" "+text, t.columns)

	// "0:30" below "22:00" may be meant for the next day, which only the editor knows.
	if len(events) > 0 && begins.hour < t.lastHour && events[0].From < t.at(t.day, dawn) {
		return nil, l.problem("lines.night")
	}
	t.lastHour = begins.hour
	return events, problem
}

// loneDay parses a text that holds one date and nothing else, except its correct weekday.
func (t *timetable) loneDay(text string) (calendar.Date, bool) {
	text = strings.TrimRight(text, ":;, ")
	date, weekdays := withoutWeekdays(text, t.Today)
	p, ok := readPeriod(date, t.Today)
	isOtherDay := func(words string) bool { return !slices.Contains(daynames.Parse(words), p.From.Date.Weekday()) }
	ok = ok && !slices.ContainsFunc(weekdays, isOtherDay)

	isWholeDays := !p.From.HasTime && !p.Until.HasTime
	ends := !p.IsOpenEnded && !p.FurtherNotice
	isOneDay := p.Until.Date.IsZero() || p.Until.Date == p.From.Date
	return p.From.Date, ok && isWholeDays && ends && isOneDay
}
