package calendartext

import (
	"strings"

	"okienko/office/calendar"
)

// Period is a moment, or the time between two. An end without a time includes its day.
type Period struct {
	From, Until Moment // either may be zero
	Open        bool   // "od jutra": it goes on, and no end is named
}

// ReadPeriod parses what ReadMoment does, and "4-15 stycznia", "jutro 8-14", "od piątku 22:00 do
// poniedziałku 6:00" or "do 15.01". Without a year, it is the first such period that has not ended.
func ReadPeriod(text string, today calendar.Date) (Period, bool) {
	var open, closed bool
	text, _ = words(normalise(text), func(word string) (string, bool) {
		switch {
		case toWords[word]:
			closed = true
			return " - ", true
		case fromWords[word]:
			open = true
			return "", true
		case word == "dnia" || word == "dniu" || word == "dniach":
			return "", true
		}
		return word, true
	})
	if at, ok := ReadMoment(text, today); ok && !closed {
		return Period{From: at, Open: open}, true
	}
	for i := range text {
		if text[i] != '-' {
			continue
		}
		a, b := strings.TrimSpace(text[:i]), strings.TrimSpace(text[i+1:])
		if a == "" {
			until, ok := ReadMoment(b, today)
			return Period{Until: until}, ok
		}
		hours, inHours := readHoursOfDay(a, b, today)
		days, inDays := readEnds(a, b, today)
		switch {
		case inHours && strings.Contains(b, ":"), inHours && (!inDays || days.From.Timed && likeATime(a, hours)):
			return hours, true
		case inDays:
			return days, true
		}
	}
	return Period{}, false
}

// likeATime decides on an end that could be either: "jutro 8.00-14.10", but "4.01 8:00 - 15.01".
func likeATime(beginning string, p Period) bool {
	return !strings.Contains(beginning, ":") && p.Until.Time%5 == 0 && p.From.Date == p.Until.Date
}

// readHoursOfDay reads a beginning, and the time at which it ends, perhaps overnight.
func readHoursOfDay(a, b string, today calendar.Date) (Period, bool) {
	from, begins := ReadMoment(a, today)
	if !begins {
		from, begins = ReadMoment("today "+a, today)
	}
	until, ends := ReadMoment("today "+b, from.Date)
	if until.Time <= from.Time {
		until.Date = until.Date.AddDays(1)
	}
	return Period{From: from, Until: until}, begins && ends && until.Timed && (from.Timed || strings.Contains(b, ":"))
}

// readEnds reads two moments, of which the first may leave its month and year to the second.
func readEnds(a, b string, today calendar.Date) (p Period, ok bool) {
	if p.Until, ok = ReadMoment(b, today); !ok {
		return p, false
	}
	if w, written := readWritten(strings.TrimPrefix(a, "w ")); written && w.month == 0 {
		w.month, w.year = int(p.Until.Date.Month), p.Until.Date.Year
		p.From.Date, ok = w.from(today)
		return p, ok && p.ordered()
	}
	next, named := ReadMoment(a, today)
	if nextWeek, _ := ReadMoment(a, today.AddDays(7)); named && nextWeek.Date == next.Date.AddDays(7) { // "jutro", "piątek"
		p.From = next
	} else if p.From, ok = ReadMoment(a, p.Until.Date.AddDays(2-mostDays)); !ok || p.From != next && p.From.Date.Before(today.AddDays(-mostDays/2)) {
		return p, false // more likely the ends are swapped
	}
	if _, fromToday := daysAhead[strings.Fields(b)[0]]; !p.ordered() && !fromToday {
		p.Until, ok = ReadMoment(b, p.From.Date)
	}
	return p, ok && p.ordered()
}

func (p Period) ordered() bool {
	return p.From.Date.Before(p.Until.Date) || p.From.Date == p.Until.Date && (!p.Until.Timed || p.From.Time < p.Until.Time)
}
