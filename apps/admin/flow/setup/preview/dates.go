package preview

import (
	"strconv"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
)

// LongDate formats a date with the name of its month.
func LongDate(lang string, d calendar.Date) string { return i18n.LongDate(lang, hourstext.Noon(d)) }

// Weekday formats a date in short form, after the name of its weekday.
func Weekday(lang string, d calendar.Date) string {
	return i18n.Weekday(lang, d.Weekday()) + ", " + calendartext.FormatDate(d)
}

// ShortDay is like [Weekday], without the year.
func ShortDay(lang string, d calendar.Date) string {
	return strings.TrimSuffix(Weekday(lang, d), "."+strconv.Itoa(d.Year))
}

// DateRange formats a range of days in the way that it can be typed.
func DateRange(from, to calendar.Date) string {
	if from == to {
		return calendartext.FormatDate(from)
	}
	return calendartext.FormatDate(from) + "–" + calendartext.FormatDate(to)
}

// PastNote returns the warning that a range of days is in the past.
func PastNote(from, to calendar.Date) page.Block {
	return page.Block{Kind: page.Note, ID: "past", Severity: page.Warning, Text: phrase.T("dates.past", "Days", DateRange(from, to))}
}
