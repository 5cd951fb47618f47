package hours

import (
	"time"
	"unicode"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
)

const (
	noticeDays   = 7
	maxRangeDays = 366
)

// Ahead returns one line about the next closed working day or other hours in the coming week, or "".
// Hours that hold today already give way to any other news.
func Ahead(c calendar.Calendar, today calendar.Date, lang string) string {
	var first calendar.Date
	for n := 1; n <= noticeDays; n++ {
		d := today.AddDays(n)
		if !isUnusual(c, d) {
			continue
		}
		if now := c.Hours(today); !now.Open || !isUnusual(c, today) || c.Hours(d).Hours != now.Hours {
			return lineFrom(c, d, lang)
		}
		if first.IsZero() {
			first = d
		}
	}
	if first.IsZero() {
		return ""
	}
	return lineFrom(c, first, lang)
}

func isUnusual(c calendar.Calendar, d calendar.Date) bool {
	return c.Hours(d).Hours != c.Week[d.Weekday()]
}

// lastLike returns the last working day of the run that has the hours of first. An extra day stands alone.
func lastLike(c calendar.Calendar, first calendar.Date) calendar.Date {
	last, begin := first, c.Hours(first)
	if !c.Week[first.Weekday()].Valid() || begin.Open && begin.Holiday != "" {
		return first
	}
	for n := 1; n < maxRangeDays; n++ {
		d := first.AddDays(n)
		switch day, isWeekday := c.Hours(d), c.Week[d.Weekday()].Valid(); {
		case day.Hours == begin.Hours && isWeekday && day.Why != calendar.ByWeek:
			last = d
		case day.Open || isWeekday && day.Holiday == "":
			return last
		}
	}
	return last
}

func lineFrom(c calendar.Calendar, first calendar.Date, lang string) string {
	day, last := c.Hours(first), lastLike(c, first)
	days, key := i18n.ShortDate(lang, Noon(first)), "ahead.open"
	if last != first {
		days, key = i18n.DayOfMonth(lang, Noon(first))+" – "+i18n.DayOfMonth(lang, Noon(last)), "ahead.open_working_days"
	}
	if !day.Open {
		key = "ahead.closed"
	}
	line := []rune(i18n.Say(lang, phrase.T(key, "Days", days, "Hours", calendartext.Hours(day.Hours))))
	line[0] = unicode.ToUpper(line[0])
	return string(line)
}

// Noon returns a time on a date, for the functions that write dates.
func Noon(d calendar.Date) time.Time { return time.Date(d.Year, d.Month, d.Day, 12, 0, 0, 0, time.UTC) }
