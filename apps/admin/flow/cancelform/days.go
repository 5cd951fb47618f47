package cancelform

import (
	"slices"
	"time"

	"okienko/internal/text/timescan"
	"okienko/office/signage"
)

// A pasted notice or a table's row has no date of its own, but its words may name days. This file
// reads those days, so that they can be compared with the day of an event. Years are ignored, since
// texts seldom give them.

// dayOfYear is a day without its year.
type dayOfYear struct {
	month time.Month
	day   int
}

// daysIn returns the days that a text names, as in "05.02.2027" or "5 i 12 lutego" (5 and 12
// February). Of a range, it returns the first and the last day.
func daysIn(text string) (days []dayOfYear) {
	for _, match := range timescan.Scan(text) {
		if match.IsName { // a street such as "ul. 3 Maja"
			continue
		}

		// A day without a month has the month of the day after it.
		var month time.Month
		for _, date := range slices.Backward(match.PartsOfKind(timescan.Date)) {
			if date.Month != 0 {
				month = date.Month
			}
			days = append(days, dayOfYear{month, date.Day})
		}
	}
	return days
}

// namesDay reports whether a text names the day of a moment.
func namesDay(text string, at time.Time) bool {
	return slices.Contains(daysIn(text), dayOfYear{at.Month(), at.Day()})
}

// daysOf returns the first day of an announcement that has a date, or else the days that its words name.
func (o Env) daysOf(a signage.Announcement) []dayOfYear {
	if isUndated(a) {
		return daysIn(wordsOf(a))
	}
	begins := startTime(a).Time().In(o.Zone)
	return []dayOfYear{{begins.Month(), begins.Day()}}
}

// shareDay reports whether two announcements have a day in common, by their dates or their words.
func (o Env) shareDay(a, b signage.Announcement) bool {
	days := o.daysOf(a)
	return slices.ContainsFunc(o.daysOf(b), func(d dayOfYear) bool { return slices.Contains(days, d) })
}
