package listtext

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"okienko/internal/text/timescan"
)

// Package timescan finds the days and hours in a line, so this package has no patterns for them. It
// returns matches, such as "16.04 godz. 18", which consist of parts, such as "16.04" and "18". A
// part's lead is the words that introduce it ("godz.", Polish for "at the hour of"), and its link is
// how it is joined to the part before it, such as by a dash. A bare part is an hour that is written
// as a plain number. From and To are byte offsets. This file has the helpers that examine parts.

// partsOf returns the days and hours of a row, in their order.
func partsOf(text string) (parts []timescan.Part) {
	for _, match := range timescan.ScanRow(text) {
		parts = append(parts, match.Parts...)
	}
	return parts
}

// leadingMatch returns the match with which a text begins, or the zero match if there is none.
func leadingMatch(text string) timescan.Match {
	if matches := timescan.ScanRow(text); len(matches) > 0 && matches[0].WithLead().From == 0 {
		return matches[0]
	}
	return timescan.Match{}
}

func beginsWithDate(text string) bool { return leadingMatch(withoutBullet(text)).Kind == timescan.Date }

func beginsWithDigit(text string) bool { return text != "" && hasDigit(text[:1]) }

func isLowerCase(text string) bool { return text == strings.ToLower(text) }

func isClock(p timescan.Part) bool { return p.Kind == timescan.Clock }

// isInFigures reports whether a part is a day or an hour in digits, even an invalid one. A plain
// number counts only after a word such as "godz.".
func isInFigures(p timescan.Part) bool {
	return p.HasNumericMonth || isClock(p) && (!p.IsBare || p.HasHourWord)
}

func hasYear(text string) bool {
	return slices.ContainsFunc(partsOf(text), func(p timescan.Part) bool { return p.Year != 0 })
}

// isListed reports whether "and" or a comma joins a part to the previous part.
func isListed(p timescan.Part) bool { return p.Link == timescan.And || p.Link == timescan.Comma }

// isTight reports whether no space stands between two parts.
func isTight(text string, first, second timescan.Part) bool {
	return !strings.ContainsFunc(text[first.To:second.From], unicode.IsSpace)
}

var (
	// dashThenName matches the start of "- Warsztaty", and captures the first letter.
	dashThenName = regexp.MustCompile(`^ ?[-–—] ?(\pL)`)

	// nameThenDash matches the end of "Warsztaty -", and captures the last letter.
	nameThenDash = regexp.MustCompile(`(\pL) ?[-–—] ?$`)
)

// withSpacedDash puts spaces around the dash between a date and its name: "2 grudnia- Warsztaty".
func withSpacedDash(text string) string {
	matches := timescan.Scan(text)
	if len(matches) == 0 || matches[0].Kind != timescan.Date && matches[0].Kind != timescan.Clock {
		return text
	}

	match := matches[0]
	head, tail := text[:match.From], text[match.To:]
	switch {
	case head == "":
		tail = dashThenName.ReplaceAllString(tail, " – $1")
	case tail == "" && match.Kind == timescan.Date:
		head = nameThenDash.ReplaceAllString(head, "$1 – ")
	}
	return head + match.In(text) + tail
}
