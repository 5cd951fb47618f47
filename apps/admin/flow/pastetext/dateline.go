package pastetext

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/timescan"
)

// WithoutDateLine returns text without the first line of its notice, if that line says nothing but
// the date d. The caller shows the date separately.
func WithoutDateLine(text string, d Date) string {
	opening := cmp.Or(mailOpening.FindString(text), postOpening.FindString(text))
	first, rest, _ := strings.Cut(text[len(opening):], "\n")
	l := divideAtMatch(first)

	isSameDate := slices.Equal(strings.Fields(strings.ToLower(l.In(first))), strings.Fields(strings.ToLower(d.Text)))
	if !d.IsWhole || !l.opensWithDay() || !l.endsLine() || !isSameDate {
		return text
	}
	return strings.TrimSpace(opening + strings.TrimSpace(rest))
}

// opensWithDay reports whether a line begins with the day on which something happens: "Już w sobotę o 17:30".
func (l datedLine) opensWithDay() bool {
	namesDay := l.Kind != 0 && l.Kind <= timescan.Weekday // the kinds up to Weekday name days; zero is no match
	beginsLine := l.head == "" || strings.EqualFold(l.head, "już ")
	if !namesDay || !beginsLine {
		return false
	}
	return !l.Parts[0].IsFrom() && !l.Parts[0].IsUntil()
}
