package listtext

import (
	"regexp"
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// A stored programme is edited as text, with a line for each event. This file writes that text, so that
// [Programme.Read] gives the same events back. A name that could be misread gets quotation marks.

// Write writes each event with its year, so that it means the same on any day.
func (p Programme) Write(events []signage.Event) string {
	lines := make([]string, len(events))
	for i, e := range events {
		lines[i] = p.formatEvent(e)
	}
	return strings.Join(lines, "\n")
}

// formatEvent formats an event. It quotes a name or a place that could be misread as part of the date.
func (p Programme) formatEvent(e signage.Event) string {
	when := p.formatPeriod(e)
	hoursInWords, _ := cutLateTime(e.Title + "; " + e.Place)
	needsQuotes := e.Title == "" || isLikeDate(when, e.Title) || hasLoneWeekdays(e.Title) || hoursInWords != ""

	text := when + "; " + writeCell(e.Title, needsQuotes)
	if e.Place != "" {
		text += "; " + writeCell(e.Place, hasLoneWeekdays(e.Place))
	}
	return text
}

// formatPeriod formats the date and hours of an event.
func (p Programme) formatPeriod(e signage.Event) string {
	from := e.From.Time().In(p.Zone)
	until := e.KnownEnd().Time().In(p.Zone)
	first := calendar.DateOf(from, p.Zone)
	last := calendar.DateOf(until, p.Zone)
	day := calendartext.FormatDate(first)
	begins := day + " " + phrase.Clock(from)

	switch {
	// An event of whole days ends at midnight, which already has the next day's date.
	case e.AllDay && first.Before(last.AddDays(-1)):
		return day + " – " + calendartext.FormatDate(last.AddDays(-1))
	case e.AllDay:
		return day
	case until.Equal(from):
		return begins
	case first == last:
		return begins + "–" + phrase.Clock(until)
	default:
		return begins + " – " + calendartext.FormatDate(last) + " " + phrase.Clock(until)
	}
}

// oddBeginning matches a name that begins like the continuation of a date: with a digit, a
// lower-case letter, a dash, a bracket or a bar.
var oddBeginning = regexp.MustCompile(`^[\d\p{Ll}\p{Pd}(|]`)

// isLikeDate reports whether an event's name could be read as more of the date before it, and so
// needs quotation marks. It scans the line as it would be written, and looks for a day or an hour
// with digits at the very beginning of the name, or one in figures anywhere in it.
func isLikeDate(date, name string) bool {
	date += "; "
	return oddBeginning.MatchString(name) || slices.ContainsFunc(partsOf(date+name), func(p timescan.Part) bool {
		beginsName := p.Lead.From == len(date) && hasDigit(p.In(date+name))
		return beginsName || p.From >= len(date) && isInFigures(p)
	})
}
