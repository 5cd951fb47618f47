package card

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
	"okienko/office/calendar"
)

// timeQuery is what the clerk typed for the time, such as "25.11", "Friday 14", "Friday morning" or "14:00".
// Both the day and the hour are optional.
type timeQuery struct {
	days          []calendar.Date    // the days that suit it, in order; none if it was not understood
	date          calendar.Date      // the one day that it names; zero for a weekday, a month or "from Friday"
	hour          calendar.TimeOfDay // the earliest time of day that suits it
	isMorning     bool               // no time from noon on suits it
	hasDay        bool
	hasHour       bool
	isToTheMinute bool // "14:00" means that time, and "14" any from then on
	isPast        bool // it names a day before today, so no day suits it
}

// parseTimeQuery parses a typed time. If the text names no day, every day on or after from suits
// it.
func parseTimeQuery(s session.Session, text string, from calendar.Date) timeQuery {
	text, half, hasHalf := calendartext.CutHalfDay(text)
	query := parseDayAndHour(s, text, from)
	switch {
	case !hasHalf:
	case !query.hasHour:
		query.hour = half.From
		query.isMorning = half.To == calendartext.Noon
	case query.hour < half.From: // "2 in the afternoon"
		query.hour += calendartext.Noon
	}
	return query
}

// hours returns the times of day at which a suggestion may begin.
func (q timeQuery) hours() calendar.Span {
	if q.isMorning {
		return calendar.Span{To: calendartext.Noon}
	}
	return fromHour(q.hour)
}

// fromHour returns the rest of the day.
func fromHour(hour calendar.TimeOfDay) calendar.Span {
	return calendar.Span{From: hour, To: 2 * calendartext.Noon}
}

// parseDayAndHour is parseTimeQuery for a text without words for the morning or the afternoon.
func parseDayAndHour(s session.Session, text string, from calendar.Date) timeQuery {
	words := session.WithoutPrepositions(strings.ReplaceAll(text, ",", " "))
	text = strings.Join(words, " ")

	// A day of the last few weeks is a slip, and does not mean that day of next year.
	if typed, ok := calendartext.ParseNearDateTime(text, s.Today()); ok && typed.Date.Before(s.Today()) {
		return timeQuery{isPast: true}
	}

	// Try the whole text as a day first. If that fails, its last word may be an hour.
	if days := parseDays(s, text, from); len(days) > 0 {
		return timeQuery{days: days, date: namedDate(s, text, days), hasDay: text != ""}
	}

	day, hour, found := session.CutHour(text)
	if !found {
		return timeQuery{}
	}
	hasMinutes := len(words[len(words)-1]) > len("14") // an hour alone has at most two characters
	days := parseDays(s, day, from)
	return timeQuery{
		days:          days,
		date:          namedDate(s, day, days),
		hour:          hour,
		hasDay:        day != "",
		hasHour:       true,
		isToTheMinute: hasMinutes && !session.IsLowerBound(text),
	}
}

// namedDate returns the one day that a text names, such as "22.10" or "tomorrow", given the days that
// suit the text. It returns zero for a weekday, a month, or the day on which a search begins.
func namedDate(s session.Session, text string, days []calendar.Date) calendar.Date {
	isWeekday := len(days) > 1 && days[1] != days[0].AddDays(1)
	if text == "" || len(days) == 0 || isWeekday {
		return calendar.Date{}
	}

	_, isDay := calendartext.ParseDay(text, s.Today(), s.Today())
	isHalfTyped := len(halfTypedDays(s, text)) == 1 // such as "tomo"
	if !isDay && !isHalfTyped {
		return calendar.Date{}
	}
	return days[0]
}

// parseDays returns the days that suit a text, in order, or nil if the text is not understood. A
// weekday such as "środa" (Wednesday) gives every Wednesday that can be booked. A date gives that
// day and all later ones, so that they can be suggested if the day is full. An empty text gives the
// days from the date from on.
func parseDays(s session.Session, text string, from calendar.Date) []calendar.Date {
	if text == "" {
		return daysFrom(s, from)
	}

	today := s.Today()
	if days := halfTypedDays(s, text); len(days) > 0 {
		// "Today" and "tomorrow" name one date. Later days suit too, as they do after a typed date.
		if len(days) == 1 && days[0].Before(today.AddDays(2)) {
			return daysFrom(s, days[0])
		}
		return days
	}

	date, ok := calendartext.ParseFirstDay(text, today, today /* earliest */)
	// "25.11 14" could read as a date in 2014. Refusing past dates lets parseTimeQuery take the 14 as an hour.
	if !ok || date.Before(today) {
		return nil
	}

	days := daysFrom(s, date)
	_, isWeekday := calendartext.ParseWeekday(text, today)
	// A weekday alone means only such days. With a further word, as in "od środy" (from Wednesday), any later day suits too.
	if isWeekday && !strings.Contains(text, " ") {
		return slices.DeleteFunc(days, func(d calendar.Date) bool { return d.Weekday() != date.Weekday() })
	}
	return days
}

// halfTypedDays returns the days whose names begin with a text, such as "czw" (Thursday) or "grud" (December).
func halfTypedDays(s session.Session, text string) []calendar.Date {
	if strings.ContainsAny(text, "0123456789") {
		return nil
	}
	return slices.DeleteFunc(daysFrom(s, s.Today()), func(d calendar.Date) bool { return !s.NamesDay(text, d) })
}

// daysFrom returns a date, or today if that is later, and the following ones that can be booked.
func daysFrom(s session.Session, first calendar.Date) []calendar.Date {
	if first.Before(s.Today()) {
		first = s.Today()
	}

	days := []calendar.Date{first}
	last := s.Today().AddDays(booking.MaxDaysAhead)
	for d := first.AddDays(1); !last.Before(d); d = d.AddDays(1) {
		days = append(days, d)
	}
	return days
}
