package pastetext

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
)

// The scanner reports days as they are written. This file places them in the calendar, and works
// out the period that their hours make. What the days mean for the notice is decided in times.go.
//
// The scanner (package timescan) returns matches. A match is a phrase, and its parts are single days
// or clock times. Among the kinds of part, a NearDay counts from today, as "jutro" (tomorrow) does,
// and a NextDay counts from the day named before it, as "dnia następnego" (the next day) does.

const (
	// recentDays is for how many days a past date without a year is not taken for next year's.
	recentDays = 31

	// maxDaysAhead is how far ahead a day without a year may lie. A later one may as well have passed.
	maxDaysAhead = 240
)

// A mention is a match that names days, placed in the calendar.
type mention struct {
	timescan.Match
	first, last calendar.Date

	// shape describes the match's days and clock times with their links, such as "D C-C" for "5
	// maja, godz. 8-14". See shapeOf.
	shape  string
	clocks []timescan.Part

	// days and timed are the event's period, in a form that periodtext reads. Both are empty if the
	// days do not belong to one event.
	days  string
	timed string // with the hours, if there are any and their meaning is clear

	// These flags say how the mention extends over days. They combine as follows:
	//
	//	5-9 maja, godz. 8-14                  isRange (the hours apply on each day)
	//	od 5 maja godz. 8 do 6 maja godz. 14  isRange, isStretch
	//	5 maja, godz. 22-6                    isStretch, isOvernight
	//	5-9 maja, godz. 22-6                  isRange, isOvernight
	isRange     bool // two days are written, as the ends of a period
	isStretch   bool // it runs without a break from an hour of one day to an hour of another
	isOvernight bool // last is the morning after the last day that is written

	// These flags say how far the dates can be trusted. They do not affect days and timed.
	isFar      bool // it lacks its year, and may be long past or far ahead
	isMistaken bool // its weekday is wrong, or it ends before it begins
	hasYear    bool // the year of at least one day is certain

	misnamed calendar.Date // the date beside a wrong weekday; zero if there is none
}

// namesDays reports whether a match names days that can be placed in the calendar without context:
// a date, a month, a feast, or a word such as "jutro" (tomorrow). A date that is a name, such as
// the street "ul. 3 Maja", names no day.
//
// The comparison relies on the order of timescan's kinds, which begins Date, Month, Feast, NearDay.
// The kind of a match is the earliest kind among its parts.
func namesDays(match timescan.Match) bool { return match.Kind <= timescan.NearDay && !match.IsName }

// newMention places a match in the calendar. namesDays must be true for it.
func newMention(match timescan.Match, today calendar.Date) mention {
	m := mention{Match: match, clocks: match.PartsOfKind(timescan.Clock)}
	parts := daysAndClocks(match)
	m.shape = shapeOf(parts)
	written := slices.DeleteFunc(parts, func(p timescan.Part) bool { return p.Kind == timescan.Clock })
	days := placeDays(written, today)

	m.first = slices.MinFunc(days, calendar.Date.Compare)
	m.last = slices.MaxFunc(days, calendar.Date.Compare)

	// Two days are a range if the shape has a "-" between them.
	m.isRange = len(days) == 2 &&
		strings.Contains(m.shape[strings.Index(m.shape, "D"):strings.LastIndex(m.shape, "D")], "-")
	m.hasYear = slices.ContainsFunc(written, isFixed)
	wrong := wrongWeekday(match, days)
	m.isMistaken = m.isRange && days[1].Before(days[0]) || wrong >= 0
	if wrong >= 0 {
		m.misnamed = dateBeside(match.Parts, wrong, written, days)
	}

	// In "15 maja, 15 września i 15 listopada" any of the days may be the one that is far off.
	isFar := func(d calendar.Date) bool { return today.DaysUntil(d) > maxDaysAhead }
	isLongPast := func(d calendar.Date) bool { return d.DaysUntil(today) > recentDays }
	m.isFar = !m.hasYear && (isFar(m.last) || !m.isRange && slices.ContainsFunc(days, isLongPast))

	m.readPeriod()
	return m
}

// daysAndClocks returns the parts of a match without its weekdays, and without a "jutro" (tomorrow)
// that its date restates.
//
// A part's Link says how it is joined to the part before it. The links are declared in the order
// Beside, Comma, And, Dash, To and so on, so "<= Comma" means one of the two weakest links, and max
// picks the stronger of two. A dropped part hands its link on to the next day if that has only a
// weak one. So in "od 5 maja do piątku, 9 maja" (from 5 May to Friday, 9 May), the two dates are
// still joined by "do".
func daysAndClocks(match timescan.Match) []timescan.Part {
	var parts []timescan.Part
	carried := timescan.Beside // the link before the parts that were left out
	for i, p := range match.Parts {
		if p.Kind == timescan.Weekday || p.Kind == timescan.NearDay && isRestated(match.Parts, i) {
			carried = max(carried, p.Link)
			continue
		}
		if p.Kind != timescan.Clock && p.Link <= timescan.Comma {
			p.Link = max(p.Link, carried)
		}
		parts = append(parts, p)
		carried = timescan.Beside
	}
	return parts
}

// isRestated reports whether a date stands beside part i, with at most a weekday between them.
func isRestated(parts []timescan.Part, i int) bool {
	isClose := func(p timescan.Part) bool { return p.Link <= timescan.Comma || p.Link == timescan.Dash }
	if i > 0 && parts[i-1].Kind == timescan.Date && isClose(parts[i]) {
		return true
	}
	for _, p := range parts[i+1:] {
		if p.Kind != timescan.Weekday || !isClose(p) {
			return p.Kind == timescan.Date && isClose(p)
		}
	}
	return false
}

// shapeOf describes parts as a short string, which readPeriod compares with the forms that it
// knows. It writes D for a day and C for a clock time. Between them, "-" is a range, "&" a list,
// and a space joins a day and its hour. ">" stands for "z 3 na 4" or "3/4", which mean the night
// between two days, or an event that is moved from one to the other.
func shapeOf(parts []timescan.Part) string {
	var shape strings.Builder
	for i, p := range parts {
		isClock := p.Kind == timescan.Clock
		switch {
		case i == 0:
		case p.Link == timescan.To || p.Link == timescan.Dash && (!isClock || parts[i-1].Kind == timescan.Clock):
			shape.WriteString("-")
		case isClock != (parts[i-1].Kind == timescan.Clock) && p.Link != timescan.And:
			shape.WriteString(" ")
		case p.Link == timescan.Onto || p.Link == timescan.Slash:
			shape.WriteString(">")
		default:
			shape.WriteString("&")
		}

		if isClock {
			shape.WriteString("C")
		} else {
			shape.WriteString("D")
		}
	}
	return shape.String()
}

// isFixed reports whether a part leaves no doubt about its year.
func isFixed(p timescan.Part) bool { return p.Year != 0 || p.IsThisYear || p.Kind == timescan.NearDay }

// placeDays returns the date of each part. One part is the anchor, which is placed from today: the
// last part whose year is known, or else the last that does not depend on a neighbour. The others lie
// as near to the anchor as their order allows.
func placeDays(parts []timescan.Part, today calendar.Date) []calendar.Date {
	// "The next day" and a day without its month can only be placed from a neighbour.
	needsNeighbour := func(p timescan.Part) bool {
		return p.Kind == timescan.NextDay || p.Kind == timescan.Date && p.Month == 0
	}

	anchor := len(parts) - 1
	for anchor > 0 && needsNeighbour(parts[anchor]) {
		anchor--
	}
	for i, p := range parts {
		if isFixed(p) {
			anchor = i
		}
	}

	days := make([]calendar.Date, len(parts))
	days[anchor] = DateOf(parts[anchor], today)
	for i := anchor - 1; i >= 0; i-- {
		days[i] = placeNear(parts[i], days[i+1], -1, today)
	}
	for i := anchor + 1; i < len(parts); i++ {
		days[i] = placeNear(parts[i], days[i-1], 1, today)
	}
	return days
}

// DateOf places a part that has its day and month. Without a year it is the next such day, unless
// one has only just passed.
func DateOf(p timescan.Part, today calendar.Date) calendar.Date {
	return placeNear(p, today.AddDays(-recentDays), 1, today)
}

// placeNear returns the first date that fits a part, going from a neighbour forwards (1) or backwards (-1).
func placeNear(p timescan.Part, neighbour calendar.Date, direction int, today calendar.Date) calendar.Date {
	switch {
	case p.Kind == timescan.NearDay:
		return today.AddDays(p.Count)
	case p.Kind == timescan.NextDay:
		return neighbour.AddDays(direction)
	case p.Year != 0:
		return dayOf(p, p.Year, p.Month)
	case p.IsThisYear:
		return dayOf(p, today.Year, p.Month)
	}

	year := neighbour.Year
	month := p.Month
	if month == 0 {
		month = neighbour.Month
	}
	if day := dayOf(p, year, month); day.Compare(neighbour)*direction >= 0 { // on the wanted side of the neighbour, or the same day
		return day
	}
	if p.Month == 0 { // the 30 of "z 30 na 1 grudnia"
		return dayOf(p, year, month+time.Month(direction))
	}
	return dayOf(p, year+direction, month)
}

// dayOf returns a part's day in some month. A month alone stands for its last day, except after "od".
func dayOf(p timescan.Part, year int, month time.Month) calendar.Date {
	day := p.Day
	switch {
	case p.Kind == timescan.Month && p.IsFrom():
		day = 1
	case p.Kind == timescan.Month:
		month++ // its day 0 is the last day of the month before
	}
	return calendar.DateOf(time.Date(year, month, day, 0, 0, 0, 0, time.UTC), time.UTC)
}

// isWeekly reports whether a match describes a regular week: "pon.-pt.", "we wtorki".
func isWeekly(match timescan.Match) bool {
	for i, p := range match.Parts {
		followsWeekday := i > 0 && match.Parts[i-1].Kind == timescan.Weekday
		if p.Kind == timescan.Weekday && (p.IsRepeated || followsWeekday) {
			return true
		}
	}
	return false
}

// wrongWeekday returns the index of a match's part that names a weekday on which none of its days
// falls, or -1.
func wrongWeekday(match timescan.Match, days []calendar.Date) int {
	if isWeekly(match) {
		return -1
	}
	return slices.IndexFunc(match.Parts, func(p timescan.Part) bool {
		isRight := slices.ContainsFunc(days, func(d calendar.Date) bool { return d.Weekday() == p.Weekday })
		return p.Kind == timescan.Weekday && !isRight
	})
}

// dateBeside returns the date that the weekday parts[i] describes. days holds the date of each
// written day. The result is zero for "od piątku do 9 maja", where the weekday is a day of its own.
func dateBeside(parts []timescan.Part, i int, written []timescan.Part, days []calendar.Date) calendar.Date {
	isClose := func(p timescan.Part) bool {
		return p.Link <= timescan.Comma || p.Link == timescan.Dash && len(days) == 1
	}
	for n, day := range written {
		precedes := i > 0 && parts[i-1].From == day.From && isClose(parts[i])
		follows := i+1 < len(parts) && parts[i+1].From == day.From && isClose(parts[i+1])
		if day.Kind == timescan.Date && (precedes || follows) {
			return days[n]
		}
	}
	return calendar.Date{}
}

func minutesOf(clock timescan.Part) int { return clock.Hour*60 + clock.Minute }

// crossesMidnight reports whether a match has a range of hours that ends on the next morning.
func crossesMidnight(match timescan.Match) bool {
	for i, end := range match.Parts[1:] {
		begin := match.Parts[i]
		isRange := begin.Kind == timescan.Clock && end.Kind == timescan.Clock && end.Link.IsRange()
		if isRange && minutesOf(end) > 0 && minutesOf(end) <= minutesOf(begin) {
			return true
		}
	}
	return false
}

// stretchShapes are the shapes that run from an hour of one day to an hour of another. Each has
// exactly two clock times.
var stretchShapes = []string{
	"D C-D C", // "od 5 maja godz. 8 do 6 maja godz. 14"
	"D C-D-C", // "od 5 maja od godz. 8 do 6 maja do godz. 14"
	"D C-C D", // "5 maja od godz. 22 do godz. 6 dnia 6 maja"
	"C D-C D", // "od godz. 8 dnia 5 maja do godz. 14 dnia 6 maja"
	"C D-D C", // "od godz. 8 dnia 5 maja do 6 maja godz. 14"
}

// dailyHoursShapes are the shapes whose time or hours apply on each of their days.
var dailyHoursShapes = []string{
	"D C",     // "5 maja o godz. 18"
	"C D",     // "o godz. 18 dnia 5 maja"
	"D C-C",   // "5 maja, godz. 8-14"
	"C-C D",   // "od godz. 8 do 14 w dniu 5 maja"
	"D-D C-C", // "5-9 maja, godz. 8-14"
}

// readPeriod sets days and timed by the mention's shape, and the flags for a period that goes past
// midnight. A shape that is not listed keeps its days at most. A feast, a whole month and a list of
// days get no period.
func (m *mention) readPeriod() {
	first := calendartext.FormatDate(m.first)
	last := calendartext.FormatDate(m.last)
	var hours []string
	for _, c := range m.clocks {
		hours = append(hours, phrase.HourMinute(c.Hour, c.Minute))
	}

	switch {
	case m.Kind == timescan.Feast || len(m.PartsOfKind(timescan.Month)) > 0:
		return
	case strings.Count(m.shape, "D") == 1:
		m.days = first
	case m.isRange:
		m.days = first + " - " + last
	}

	crosses := crossesMidnight(m.Match)
	isNight := m.shape == "D>D C-C" && crosses && m.first.AddDays(1) == m.last // "z 3 na 4 maja, godz. 22-6"
	isStretch := slices.Contains(stretchShapes, m.shape)
	switch {
	case isNight || isStretch:
		m.isStretch = true
		m.isRange = true
		m.days = first + " - " + last
		m.timed = first + " " + hours[0] + " - " + last + " " + hours[1]
	case crosses && m.shape == "D C-C": // "5 maja, godz. 22-6"
		m.runOvernight() // before isStretch is set, which would make it do nothing
		m.isStretch = true
		m.timed = first + " " + strings.Join(hours, "-")
	case crosses && !strings.Contains(m.shape, ">"): // "5-9 maja, godz. 22-6" gets no period, only a later last day
		m.runOvernight()
	case isWeekly(m.Match): // the hours apply only on some weekdays, so timed stays empty
	case slices.Contains(dailyHoursShapes, m.shape):
		m.timed = m.days + " " + strings.Join(hours, "-")
	}
}

// runOvernight makes a mention last into the next morning. Its days alone no longer describe it, so
// its period is cleared. It does nothing if last is the day of the end already: after an earlier
// call, in a stretch, or in "z 3 na 4".
func (m *mention) runOvernight() {
	if m.isOvernight || m.isStretch || strings.Contains(m.shape, ">") {
		return
	}
	m.isOvernight = true
	m.last = m.last.AddDays(1)
	m.days = ""
	m.timed = ""
}

// opening returns the part whose preposition tells whether the mention is a beginning or an end.
// The "od" of "od godz. 8 do 14 w dniu 5 marca" begins no period of days.
func (m mention) opening() timescan.Part {
	if strings.HasPrefix(m.shape, "C-C") {
		return m.Parts[2] // the part after the two hours
	}
	return m.Parts[0]
}
