package listtext

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/timescan"
)

// Words after a date may continue it, as the "18:00" of "16.04 18:00", or may begin the event's name, as
// the "3 Maja" of "16.04 3 Maja w gminie". This file judges one such day or hour, called a part. It is
// firm if it surely belongs to the date.
//
// A part's lead is the words that introduce it, such as "godz." (at the hour of). A bare hour is written
// as a plain number. Names begin with capitals, so words in lower case are taken for a date.

// isFirmEnd reports whether a firm part ends at the byte offset end. parts must be partsOf(text), and end
// must be positive.
func isFirmEnd(text string, parts []timescan.Part, end int) bool {
	if text[end-1] == ')' {
		return true
	}

	i := partEndingAt(parts, end)
	if i < 0 {
		i = partEndingAt(parts, len(strings.TrimSuffix(text[:end], ".")))
	}
	if i < 0 {
		return false
	}

	switch p := parts[i]; p.Kind {
	case timescan.Date:
		return isFirmDate(text, p, parts[0])
	case timescan.Weekday:
		return isLowerCase(p.In(text))
	case timescan.Clock:
		isMarked := !p.IsBare || hasLeadOfHour(text, p) // "18:00" or "godz. 18"
		return isMarked || i > 0 && endsRangeOfHours(text, parts[i-1], p)
	}
	return false
}

// endsRangeOfHours reports whether the plain number to ends a range, as in "19-21" and "godz. 19 - 21".
// It does not in "18:00 – 3 świnki" (3 little pigs).
func endsRangeOfHours(text string, from, to timescan.Part) bool {
	if !isClock(from) || to.Link != timescan.Dash || to.Preposition != "" {
		return false
	}
	return isTight(text, from, to) || from.IsBare && hasLeadOfHour(text, from)
}

// isFirmDate reports whether a date that the scanner has found is surely a date, and not the
// beginning of a name. first is the first part of the text.
//
// A year after a space counts only if it is in the 2000s, and follows a month's name or a full
// stop. Any other date needs a month. If that is a capitalised word without a year, it counts only
// if the text's first date has capitals too.
func isFirmDate(text string, date, first timescan.Part) bool {
	words := date.In(text)
	if before, hasLooseYear := strings.CutSuffix(words, " "+strconv.Itoa(date.Year)); hasLooseYear {
		// The number begins the name in "8.01 2001 Odyseja" and in "8 stycznia 1920 Bitwa".
		return date.Year/100 == 20 && (!date.HasNumericMonth || strings.HasSuffix(before, "."))
	}

	hasCapitalsLikeFirst := first.Kind == timescan.Date && !isLowerCase(first.In(text))
	return date.Month != 0 && (date.HasNumericMonth || date.Year != 0 || isLowerCase(words) || hasCapitalsLikeFirst)
}

// hasLeadOfHour reports whether the words before a plain number mark it as an hour.
func hasLeadOfHour(text string, p timescan.Part) bool {
	return p.HasHourWord || p.Preposition != "" && !p.IsFrom() && isLowerCase(p.Lead.In(text))
}

// partEndingAt returns the index of the part that ends at the byte offset end, or -1.
func partEndingAt(parts []timescan.Part, end int) int {
	return slices.IndexFunc(parts, func(p timescan.Part) bool { return p.To == end })
}
