package listtext

import (
	"slices"
	"strings"

	"okienko/internal/text/daynames"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// A programme is a list of events, one on each line. This file answers the questions about one line
// or event that do not depend on the lines around it.

// eventSigns turns the pin before a place into a separator, and non-breaking spaces into ordinary
// ones.
var eventSigns = strings.NewReplacer("📍", ";", "\u00a0", " ", "\u202f", " ")

// dawn is 5:00, in minutes. An earlier hour may belong to the evening of the day before.
const dawn = 5 * 60

// isNight reports whether an event begins between midnight and dawn.
func (p Programme) isNight(e signage.Event) bool {
	return e.From < p.at(calendar.DateOf(e.From.Time(), p.Zone), dawn)
}

// eventText returns the text of a line without bullets, and with its separators made regular.
func eventText(l line) string {
	return withSpacedDash(withoutBullet(withSemicolons(eventSigns.Replace(l.text))))
}

// loneDay parses a text that holds one date and nothing else, except its correct weekday.
func (p Programme) loneDay(text string) (calendar.Date, bool) {
	text = strings.TrimRight(text, ":;, ")
	date, weekdays := withoutWeekdays(text, p.Today)
	period, ok := readPeriod(date, p.Today)
	isOtherDay := func(words string) bool { return !slices.Contains(daynames.Parse(words), period.From.Date.Weekday()) }
	ok = ok && !slices.ContainsFunc(weekdays, isOtherDay)

	isWholeDays := !period.From.HasTime && !period.Until.HasTime
	ends := !period.IsOpenEnded && !period.FurtherNotice
	isOneDay := period.Until.Date.IsZero() || period.Until.Date == period.From.Date
	return period.From.Date, ok && isWholeDays && ends && isOneDay
}
