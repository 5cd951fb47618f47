package listtext

import (
	"slices"
	"strings"

	"okienko/internal/text/timescan"
	"okienko/office/calendar"
)

// The date of an event is followed by its name, and names contain numbers too: "16.04 20 lat chóru" (20
// years of the choir) is not at 20:00. This file finds where the date ends. If a date may have been read
// only in part, the line is refused rather than given a wrong time. A part is a day or an hour that
// package timescan has found, with byte offsets; see timephrases.go.

// cutDate splits text after the longest date with which it begins; a date may include hours or be a
// range. If there is none, or the date would be misread, both results are empty.
func cutDate(text string, today calendar.Date) (date, rest string) {
	parts := partsOf(text)
	if beginsWithListedDay(parts) {
		return "", ""
	}

	// Try each gap of the text as the date's end, from the left.
	for _, at := range gap.FindAllStringIndex(text, maxDateLength) {
		head, between, tail := text[:at[0]], text[at[0]:at[1]], text[at[1]:]
		if len(head) > maxDateLength || len(digits.FindAllString(head, -1)) > maxDateNumbers {
			break
		}

		// Once a date is found, a longer head may only have taken in the beginning of the name. So the
		// added words must be a cell of their own, or clearly end a day or an hour.
		added := head[len(date):]
		isOwnCell := separator.MatchString(between) && !separator.MatchString(added)
		mayEndHere := date == "" || isOwnCell || isFirmEnd(text, parts, len(head))
		if !mayEndHere || !hasDigit(head) || !isDate(head, today) {
			continue
		}

		if endsInAnd(head, parts) && beginsWithDigit(tail) {
			return "", ""
		}
		date, rest = head, tail
	}

	if date == "" {
		return "", ""
	}
	return withoutNextDay(text, date, rest)
}

// endsInAnd reports whether head ends in the Polish "i" (and). A date field would read the "i" of
// "3-5 i 12 marca" as the Roman numeral of January. parts are those of the text that head begins.
func endsInAnd(head string, parts []timescan.Part) bool {
	isInPart := slices.ContainsFunc(parts, func(p timescan.Part) bool { return p.From < len(head) && len(head) <= p.To })
	return strings.HasSuffix(strings.ToLower(head), " i") && !isInPart
}

// withoutNextDay deals with words for "of the next day" after the hours of a text, which has been cut
// into date and rest. If the hours cross midnight, they already say that, and the words are dropped.
// Otherwise the date would end a day early, and both results are empty.
func withoutNextDay(text, date, rest string) (string, string) {
	words, isNight := nextDayIn(text)
	if words.To <= len(date) {
		return date, rest
	}
	if !isNight {
		return "", ""
	}
	rest = text[words.To:]
	return date, strings.TrimSpace(strings.TrimPrefix(rest, firstSeparator.FindString(rest)))
}

// nextDayIn returns the "dnia następnego" that ends the date and hours with which a text begins, or
// a zero span. isNight reports whether the hours cross midnight, so that those words add nothing.
func nextDayIn(text string) (words timescan.Span, isNight bool) {
	match := leadingMatch(text)
	clocks := match.PartsOfKind(timescan.Clock)
	if len(clocks) != 2 || match.Parts[len(match.Parts)-1].Kind != timescan.NextDay {
		return timescan.Span{}, false
	}

	words = match.Parts[len(match.Parts)-1].Span
	if !isLowerCase(words.In(text)) { // a name, such as "Kolejny dzień ferii"
		return timescan.Span{}, false
	}
	return words, clocks[1].Hour < clocks[0].Hour
}

// beginsWithListedDay reports whether the parts begin with a list such as "4 i 5 lutego" or "4, 5",
// which a date field would read as one day.
func beginsWithListedDay(parts []timescan.Part) bool {
	if len(parts) == 0 || parts[0].Lead.From > 0 || parts[0].Month != 0 {
		return false
	}
	if parts[0].Kind == timescan.Unresolved {
		return parts[0].HasNumericMonth
	}
	return parts[0].Kind == timescan.Date && len(parts) > 1 && isListed(parts[1])
}
