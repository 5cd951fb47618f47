package pastetext

import (
	"strings"
	"time"

	"okienko/internal/text/timescan"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// A notice may say how long something lasts without naming its last day: "naprawa zajmie dwa dni" (the
// repair will take two days), or "do końca ferii" (until the end of the holidays). If such words may
// carry the notice beyond the days that it names, no date is offered as its end. This file decides
// that, and records it in the [reader], which collects the result for one text.
//
// A match is a phrase about time that package timescan has found, here a Duration or Unresolved words.
// All days have been read before: r.coming has the coming ones, and r.Last is the end of the last.

// lengthUse is what the words of a length mean for a text.
type lengthUse int

const (
	lengthIgnored     lengthUse = iota // they are about something else, about the past, or stay within a day
	lengthWeekly                       // "co tydzień" (every week)
	lengthExact                        // a duration whose last day can be computed
	lengthPostponable                  // "przesuniemy na kolejne dni" (we will move it to later days)
	lengthOpen                         // they may mean any time
)

// readLength reads a duration, or words that the scanner could not resolve.
func (r *reader) readLength(match timescan.Match) {
	switch r.lengthUseOf(match) {
	case lengthWeekly:
		r.readRepetition(match)
	case lengthExact:
		if day := r.lastDayOf(match); r.endOf(day) > max(r.Last, r.endOf(r.today)) {
			r.noteDayToOutlast(match, day)
			r.noteUnclear(match, false /* isOpen */)
		}
	case lengthPostponable:
		r.noteUnclear(match, len(r.coming) == 0 /* isOpen */)
	case lengthOpen:
		r.noteUnclear(match, true /* isOpen */)
	}
}

func (r *reader) lengthUseOf(match timescan.Match) lengthUse {
	p := match.Parts[0]
	if p.IsRepeated && p.Unit == timescan.Weeks {
		return lengthWeekly
	}

	// Unit is set for any length, even a vague one such as "kilka dni" (a few days).
	if p.Unit != 0 && !r.isDurationOfMatter(match) { // as in "two days earlier"
		return lengthIgnored
	}
	if match.Kind == timescan.Duration {
		return lengthExact
	}
	return r.vagueUseOf(match)
}

// vagueUseOf is lengthUseOf for words that the scanner could not resolve.
func (r *reader) vagueUseOf(match timescan.Match) lengthUse {
	p := match.Parts[0]
	sentence := sentenceAround(r.text, match.Span)

	isWithinDay := p.Unit == timescan.Hours || p.Hour != 0 // "kilka godzin" (a few hours), "o 6 wieczorem"
	isPast := p.Year != 0 && p.Year < r.today.Year || pastEvent.MatchString(sentence)
	if isWithinDay || isPast {
		return lengthIgnored
	}

	isOfDays := strings.Contains(strings.ToLower(match.WithLead().In(r.text)), " dni")
	if p.IsLater && isOfDays && moves.MatchString(sentence) {
		return lengthPostponable
	}

	// Day is set for a date that does not exist, such as "31 lutego".
	saysUntilWhen := p.IsUntil() || p.IsWhole || p.IsLater || p.Preposition == "przez" || p.Unit != 0 || p.Day != 0
	isOnlyComingTime := p.IsComing && len(r.coming) == 0 // but not "w najbliższy weekend, 5-6 grudnia"
	speaksOfEnd := finishes.MatchString(sentence)        // "Koniec prac planujemy na wiosnę"
	if saysUntilWhen || isOnlyComingTime || speaksOfEnd {
		return lengthOpen
	}
	return lengthIgnored
}

// lastDayOf returns the day on which a duration ends at the earliest. It runs from the latest
// beginning that the text names, or in "14 dni od zakończenia" from the last day.
func (r *reader) lastDayOf(match timescan.Match) calendar.Date {
	from := queue.At(r.now)
	for _, m := range r.coming {
		if !m.opening().IsUntil() {
			from = max(from, r.beginningOf(m))
		}
	}

	if countedFromEnd.MatchString(after(r.text, match.To)) {
		from = max(from, r.Last, r.endOf(r.today))
	}

	// The first day counts too, so each case takes off a day or a minute: two days from Monday end
	// on Tuesday.
	begins := from.Time().In(r.now.Location())
	p := match.Parts[0]
	var ends time.Time
	switch p.Unit {
	case timescan.Hours:
		ends = begins.Add(time.Duration(p.Count)*time.Hour - time.Minute)
	case timescan.Days:
		ends = begins.AddDate(0, 0, p.Count-1)
	case timescan.WorkingDays:
		const weekend, workingWeek = 2, 5 // a weekend is added for each full working week, and one more in case the days straddle one
		ends = begins.AddDate(0, 0, p.Count-1+weekend*(p.Count/workingWeek+1))
	case timescan.Weeks:
		ends = begins.AddDate(0, 0, 7*p.Count-1)
	case timescan.Months:
		ends = begins.AddDate(0, p.Count, -1)
	case timescan.Years:
		ends = begins.AddDate(p.Count, 0, -1)
	}
	return calendar.DateOf(ends, ends.Location())
}
