package listtext

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/daynames"
	"okienko/internal/text/phrase"
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// A line often names the weekday beside its date: "piątek, 16.04" (Friday, 16 April). This file checks
// such weekdays against the dates, which catches mistyped days. weekdays.go finds them.

// townNames lists the Polish weekdays that are also the names of towns.
var townNames = []string{"Sobota", "Środa", "Piątek"}

// readWithWeekdays reads a line without its weekdays, and then checks them against its dates.
func (p Programme) readWithWeekdays(l line, text string, c columns) ([]signage.Event, phrase.Text) {
	rest, weekdays := withoutWeekdays(text, p.Today)
	events, problem := p.readDays(l, rest, c)
	if len(events) == 0 || p.fallOn(events, weekdays) {
		return events, problem
	}

	// A weekday at the end that does not fit may be the event's place.
	last := weekdays[len(weekdays)-1]
	endsInTown := slices.Contains(townNames, last) && strings.HasSuffix(text, "; "+last)
	if endsInTown && events[0].Place == "" && p.fallOn(events, weekdays[:len(weekdays)-1]) {
		for i := range events {
			events[i].Place = last
		}
		return events, problem
	}
	return nil, l.problem("lines.weekday")
}

// isEveryWeek reports whether a text names weekdays that repeat, as "wtorki" does.
func isEveryWeek(weekdays string) bool {
	return slices.ContainsFunc(partsOf(weekdays), func(p timescan.Part) bool { return p.IsRepeated })
}

// fallOn reports whether events, which must not be empty, agree with the weekdays that their line
// names, if it names any. They agree if each event begins or ends on one of those weekdays, or if two
// weekdays name the ends of all the events together, as in "Friday - Sunday".
func (p Programme) fallOn(events []signage.Event, weekdays []string) bool {
	var named []time.Weekday
	for _, words := range weekdays {
		named = append(named, daynames.Parse(words)...)
	}
	if len(named) == 0 {
		return true
	}

	// A repeating weekday, such as "wtorki" (Tuesdays), names no end of a range.
	isWeekly := slices.ContainsFunc(weekdays, isEveryWeek)
	if !isWeekly && namesEnds(named, p.firstDay(events[0]), p.lastDay(events[len(events)-1])) {
		return true
	}

	for _, e := range events {
		first, last := p.firstDay(e), p.lastDay(e)
		if !slices.Contains(named, first.Weekday()) && !slices.Contains(named, last.Weekday()) {
			return false
		}
		if isWeekly && first.AddDays(1).Before(last) { // a weekly event lasts at most overnight
			return false
		}
	}
	return true
}

// namesEnds reports whether named is the weekdays of first and last, which lie within one week.
func namesEnds(named []time.Weekday, first, last calendar.Date) bool {
	return slices.Equal(named, []time.Weekday{first.Weekday(), last.Weekday()}) && last.Before(first.AddDays(7))
}

func (p Programme) firstDay(e signage.Event) calendar.Date {
	return calendar.DateOf(e.From.Time(), p.Zone)
}

// lastDay returns the day on which an event ends. An end at midnight belongs to the day before.
func (p Programme) lastDay(e signage.Event) calendar.Date {
	return calendar.DateOf(max(e.From, e.KnownEnd().Add(-time.Minute)).Time(), p.Zone)
}
