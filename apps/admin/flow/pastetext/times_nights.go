package pastetext

import (
	"slices"
	"strings"

	"okienko/internal/text/timescan"
)

// "On 8 December there will be no water from 22:00 to 5:00" is still true on the 9th. This file finds
// the words that make a named day run into the next morning, so that its notice stays long enough.
//
// A match is a phrase about time that package timescan has found. A mention is a match that names
// days, placed in the calendar. The [reader] holds the text and its mentions, in their order.

// attachNights makes a day run into the next morning if words elsewhere say so, as in "8 grudnia
// nie będzie wody w godz. 22.00-5.00". The words belong to the last day before them, or else to
// the text's first day.
func (r *reader) attachNights(matches []timescan.Match) {
	if len(r.mentions) == 0 {
		return
	}

	daysBefore := 0
	for _, match := range matches {
		if namesDays(match) {
			daysBefore++
			continue
		}

		i := max(0, daysBefore-1)
		isNight := match.Kind == timescan.NextDay ||
			match.Kind == timescan.Clock && crossesMidnight(match) ||
			daysBefore > 0 && endsNextMorning(r.mentions[i], match)
		if isNight && r.ownsNight(i, match) {
			r.mentions[i].runOvernight()
		}
	}
}

// ownsNight reports whether a night begins on the day of mention i. A night in another sentence
// does so only if something takes place or begins on that day. The date of a letter and a deadline
// have no night.
func (r *reader) ownsNight(i int, night timescan.Match) bool {
	m := r.mentions[i]
	both := r.text[min(m.From, night.From):max(m.To, night.To)]
	if _, rest := cutSentence(both); rest == "" && !strings.Contains(both, "\n") {
		return true
	}

	role := r.roleOf(i)
	return role == event || role == reached
}

// beginsNight reports whether a mention's sentence speaks of a night that begins on the mention's
// day. It is false for a Thursday in "nocą (ze środy na czwartek)", where the night ends on that day.
func beginsNight(m mention, sentence string) bool {
	if m.isRange || !atNight.MatchString(sentence) {
		return false
	}

	endsOnDay := func(p timescan.Part) bool {
		return p.Kind == timescan.Weekday && p.Link == timescan.Onto && p.Weekday == m.last.Weekday()
	}
	for _, match := range append(timescan.Scan(sentence), m.Match) {
		if slices.ContainsFunc(match.Parts, endsOnDay) {
			return false
		}
	}
	return true
}

// endsNextMorning reports whether a match is the "do godz. 5" after a mention's "od godz. 22".
func endsNextMorning(m mention, match timescan.Match) bool {
	const noon = 12 * 60
	if match.Kind != timescan.Clock || !match.Parts[0].IsUntil() || len(m.clocks) != 1 {
		return false
	}
	return minutesOf(match.Parts[0]) < min(noon, minutesOf(m.clocks[0]))
}
