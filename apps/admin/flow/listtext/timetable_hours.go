package listtext

import (
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
)

// In a timetable, a day stands alone on a line, and the lines below it begin with hours: "10:00
// Warsztaty". The difficulty is that "12.05" may be a time, or the date 12 May. This file decides that.
// A part is a day or an hour that package timescan has found.

// opening is the time with which a line of a timetable begins, such as the "10:00" of "10:00
// Warsztaty".
type opening struct {
	hour      calendar.TimeOfDay
	ambiguous string // the figures, if they may also be a day: "12.05"

	// These are set if a second time follows that cannot be a day: "12.05 do 13.30", or tightly
	// "12.05-13.30".
	hasSecond, isTightRange bool
}

// openingOf returns the time with which a text may begin, or false if it begins with none.
func openingOf(text string) (opening, bool) {
	parts := leadingMatch(text).Parts
	if len(parts) == 0 || parts[0].IsUntil() {
		return opening{}, false
	}

	first := parts[0]
	var o opening
	switch {
	case isClock(first) && isInFigures(first), first.HasHourWord: // "godz. 25" is refused later, as an hour
		o.hour = calendar.TimeOfDay(60*first.Hour + first.Minute)
	case first.IsAmbiguous: // scanned as a date, so the day is the hour and the month is the minutes
		o.hour = calendar.TimeOfDay(60*first.Day + int(first.Month))
	default:
		return opening{}, false
	}

	if first.IsAmbiguous && !first.HasHourWord && (first.Preposition == "" || first.IsFrom()) {
		o.ambiguous = first.In(text)
	}

	if len(parts) > 1 && isClock(parts[1]) && !parts[1].IsBare && !parts[1].IsAmbiguous && !parts[1].HasHourWord {
		second := parts[1]
		o.hasSecond = second.Link.IsRange() || second.Link == timescan.And
		o.isTightRange = second.Link == timescan.Dash && isTight(text, first, second)
	}
	return o, true
}

// lacksDay reports whether a text may begin with a time, and has no date beside that. It is true if
// a second time follows the first, or if the text does not begin with a date that has hours or a
// year. So it is true for "12.05 Koncert", and false for "12.05 18:00 Koncert".
func (t *timetable) lacksDay(text string) bool {
	begins, ok := openingOf(text)
	if !ok {
		return false
	}

	date, _ := cutDate(text, t.Today)
	p, _ := readPeriod(date, t.Today)
	isOnlyANumber := !p.From.HasTime && p.Daily == nil && !hasYear(date)
	return begins.hasSecond || isOnlyANumber
}

// isAmongHours reports whether "12.05" is a time and not 12 May. It must be a multiple of five
// minutes, lie between the hours above and below it, and as a date be over a month from the
// timetable's day.
func (t *timetable) isAmongHours(begins opening, next string) bool {
	const nearDays = 31
	later, ok := openingOf(next)
	date, _ := t.loneDay(begins.ambiguous)
	isFar := date.Before(t.day.AddDays(-nearDays)) || t.day.AddDays(nearDays).Before(date)
	nextIsSurelyHour := ok && later.ambiguous == ""

	isRound := begins.hour%5 == 0
	isInOrder := t.lastHour <= begins.hour && begins.hour <= later.hour
	return nextIsSurelyHour && isRound && isInOrder && isFar
}
