package listtext

import (
	"strings"
	"unicode"

	"okienko/internal/text/timescan"
)

// The time of an event may follow its name, as in "16.04; Koncert, godz. 18" ("godz." is Polish for "at
// the hour of"). This file takes such a time out, so that it can join the date. A match is a time or a
// range of hours that package timescan has found, and its first part's lead is the words before it.

// cutLateTime takes a time or a range of hours out of text. rest is the text without the time and the
// mark before it. hours is empty, and rest is text, if no time is set off from the words on both sides.
func cutLateTime(text string) (hours, rest string) {
	for _, match := range timescan.Scan(text) {
		first := match.Parts[0]
		if !isTimeOfEvent(match) || mayBePrice(first, text) {
			continue
		}

		head := text[:first.Lead.From]
		mark := markBefore(head, first)
		cells, endsCell := cellsAfter(text[match.To:], first)
		if mark != "" && endsCell {
			return match.In(text), strings.TrimSuffix(head, mark) + cells
		}
	}
	return "", text
}

// isTimeOfEvent reports whether a match is one time or one range of hours, and not a deadline.
func isTimeOfEvent(match timescan.Match) bool {
	first := match.Parts[0]
	isSingle := len(match.Parts) == 1 || len(match.Parts) == 2 && match.Parts[1].Link == timescan.Dash
	return match.Kind == timescan.Clock && isSingle && (first.Preposition == "" || first.Preposition == "o")
}

// mayBePrice reports whether figures such as "12.50" may be something else than a time.
func mayBePrice(time timescan.Part, text string) bool {
	figures := time.In(text)
	isQuarterHour := strings.Contains(figures, ".") && time.Minute%15 == 0
	return !time.HasHourWord && !strings.Contains(figures, ":") && !isQuarterHour
}

// markBefore returns the end of head that sets a time off from it, or "". That is a separator. After a
// word such as "godz.", it may also be an opening bracket, or the space before "o" (at).
func markBefore(head string, time timescan.Part) string {
	if time.HasHourWord && strings.HasSuffix(head, " (") {
		return " ("
	}
	if mark := lastSeparator.FindString(head); mark != "" {
		return mark
	}
	if time.HasHourWord && time.Preposition == "o" && strings.HasSuffix(head, " ") {
		return " "
	}
	return ""
}

// cellsAfter returns tail, the text after a time, as further cells. endsCell is false if the tail
// continues the time's own cell. Words after a comma become a cell: they are the place.
func cellsAfter(tail string, time timescan.Part) (cells string, endsCell bool) {
	if time.HasHourWord {
		tail = strings.TrimPrefix(strings.TrimPrefix(tail, "."), ")")
	}
	if place, hasComma := strings.CutPrefix(tail, ", "); hasComma && strings.IndexFunc(place, unicode.IsLetter) == 0 {
		return "; " + place, true
	}
	return tail, tail == "" || tail[0] == ';'
}
