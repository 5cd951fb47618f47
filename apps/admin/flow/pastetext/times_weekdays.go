package pastetext

import (
	"slices"
	"time"

	"okienko/internal/text/timescan"
	"okienko/office/calendar"
)

// A notice may name a weekday without a date, as in "do piątku" (until Friday). This file decides what
// that means for how long the notice stays true, and records it in the [reader], which collects the
// result for one text. A match is a phrase about time that package timescan has found. The text's dates
// have been read before: r.coming has its coming days, and r.dates those that may end its showing.

// weekdayUse is what a text means by weekdays without a date.
type weekdayUse int

const (
	weekdayIgnored  weekdayUse = iota // opening hours such as "pon.-pt. 8-15", or a past event
	weekdayRepeated                   // "w każdy wtorek" (every Tuesday)
	weekdayNext                       // the next such day
)

// weekdayUseOf classifies a match of weekdays. sentence is the sentence around it, in lower case.
func weekdayUseOf(match timescan.Match, sentence string) weekdayUse {
	weekdays := match.PartsOfKind(timescan.Weekday)
	first, last := weekdays[0], weekdays[len(weekdays)-1]
	if first.IsRepeated || last.IsRepeated {
		return weekdayRepeated
	}

	endsWeek := last.Weekday >= time.Friday || last.Weekday == time.Sunday
	isWorkingWeek := len(weekdays) > 1 && first.Weekday == time.Monday && endsWeek
	isTimetable := match.Parts[0].Preposition == "" && len(match.PartsOfKind(timescan.Clock)) != 1
	if isWorkingWeek || isTimetable || pastEvent.MatchString(sentence) {
		return weekdayIgnored
	}
	return weekdayNext
}

// readWeekdays reads weekdays without a date.
func (r *reader) readWeekdays(match timescan.Match) {
	switch weekdayUseOf(match, sentenceAround(r.text, match.Span)) {
	case weekdayRepeated:
		r.readRepetition(match)
	case weekdayNext:
		r.readNextWeekday(match)
	}
}

// readNextWeekday makes the text last until the named weekdays are over. Only "w najbliższy piątek"
// (this coming Friday) is sure enough to be offered as an end, and only if the text has no other date.
func (r *reader) readNextWeekday(match timescan.Match) {
	weekdays := match.PartsOfKind(timescan.Weekday)
	isOneDay := len(weekdays) == 1
	isBeginning := match.Parts[0].IsFrom()

	firstDay, isCertain := r.dayOfWeekday(match, weekdays[0])
	if isBeginning {
		r.noteStart(match, r.at(firstDay, 0))
	}
	if weekdays[0].IsComing && isCertain && isOneDay && !isBeginning && len(r.dates) == 0 {
		r.readComingWeekday(match, firstDay)
		return
	}

	finalDay := nextWeekday(firstDay, weekdays[len(weekdays)-1].Weekday)
	if isOneDay && crossesMidnight(match) {
		finalDay = finalDay.AddDays(1)
	}
	if r.endOf(finalDay) > r.Last {
		r.noteDayToOutlast(match, finalDay)
	}
}

// dayOfWeekday returns the date of a match's first weekday. "Next Friday", and "this coming Friday" on
// a Friday, are not certain. They get the later reading, so that the notice does not leave too early.
func (r *reader) dayOfWeekday(match timescan.Match, weekday timescan.Part) (day calendar.Date, isCertain bool) {
	// "Do piątku" (until Friday) is counted from the latest day that was named before it.
	from := r.today
	for _, m := range r.coming {
		if match.Parts[0].IsUntil() && m.To <= match.From && from.Before(m.first) {
			from = m.first
		}
	}

	day = nextWeekday(from, weekday.Weekday)
	if weekday.IsLater || weekday.IsComing && day == r.today {
		return day.AddDays(7), false
	}
	return day, true
}

// readRepetition reads "w każdy wtorek" and "co tydzień", beside which a single date may be only
// the first of many.
func (r *reader) readRepetition(match timescan.Match) {
	hasOnlySingleDays := len(r.dates) > 0 && !slices.ContainsFunc(r.dates, func(d Date) bool { return d.isRange || !d.isEvent })
	if hasOnlySingleDays && !openingHours.MatchString(sentenceAround(r.text, match.Span)) {
		r.noteUnclear(match, false)
	}
}

// readComingWeekday reads "w najbliższy piątek" as "pojutrze" is read.
func (r *reader) readComingWeekday(match timescan.Match, day calendar.Date) {
	match.Parts = slices.Clone(match.Parts)
	for i, p := range match.Parts {
		if p.Kind == timescan.Weekday {
			match.Parts[i].Kind = timescan.NearDay
			match.Parts[i].Count = r.today.DaysUntil(day)
		}
	}

	m := newMention(match, r.today)
	role := event
	if match.Parts[0].IsUntil() {
		role = lastDay
	}
	r.coming = append(r.coming, m)
	r.noteDay(match, m.last)
	r.dates = withDate(r.dates, r.dateOf(m, role))
}

// nextWeekday returns the first day with the given weekday that is not before from.
func nextWeekday(from calendar.Date, weekday time.Weekday) calendar.Date {
	return from.AddDays((int(weekday) - int(from.Weekday()) + 7) % 7)
}
