package table

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// isDatePart reports whether a token of a format stands for a part of a date or time, as "dd" does.
func isDatePart(token string) bool { return strings.ContainsAny(token[:1], "ymdhsYMDHS") }

// systemFormats maps the tokens that mean "the long date or time format of the reader's computer"
// to the format that is used instead. The rest of the cell's format is then ignored.
var systemFormats = map[string]string{
	"[$-f800]": "dddd, d mmmm yyyy", "[$-x-sysdate]": "dddd, d mmmm yyyy", "[$-f400]": "h:mm:ss", "[$-x-systime]": "h:mm:ss",
}

// dayZero begins a workbook's count of days. Excel's day 1 is 1 January 1900, but it also counts a
// 29 February 1900. Starting a day early makes later dates right.
var dayZero = time.Date(1899, time.December, 30, 0, 0, 0, 0, time.UTC)

// isoLayouts are the ways in which a strict workbook stores dates and times. Each has a format for
// cells whose own format is not one of a date.
var isoLayouts = []struct{ layout, format string }{
	{time.DateOnly, builtInFormats[14]},
	{time.TimeOnly, builtInFormats[20]},
	{"2006-01-02T15:04:05", builtInFormats[22]},
}

// formatISODate writes a date or time that is stored as text, such as "15:59:59.9999", in the
// cell's format. It returns any other text unchanged.
func (l locale) formatISODate(text, code string) string {
	for _, iso := range isoLayouts {
		at, err := time.Parse(iso.layout, strings.TrimSuffix(text, "Z"))
		if err != nil {
			continue
		}
		if at.Year() == 0 { // a time without a date
			at = at.AddDate(dayZero.Year(), int(dayZero.Month())-1, dayZero.Day()-1)
		}
		days := float64(at.Round(time.Second).Unix()-dayZero.Unix()) / (24 * 60 * 60)

		tokens, _ := formatSection(code, days)
		isDateFormat := slices.ContainsFunc(tokens, isDatePart) && !slices.ContainsFunc(tokens, isPlaceholder)
		if !isDateFormat || libraryOnly.MatchString(code) {
			tokens, _ = formatSection(iso.format, days)
		}
		return l.formatDate(days, tokens, false)
	}
	return text
}

// formatDate writes a date, which a workbook stores as a count of days. tokens are the pieces of
// its format, such as "dd", ".", "mm". from1904 is the workbook's setting that starts the count in
// 1904.
func (l locale) formatDate(days float64, tokens []string, from1904 bool) string {
	start := dayZero
	if from1904 {
		start = time.Date(1904, time.January, 1, 0, 0, 0, 0, time.UTC)
	}
	at := time.Unix(start.Unix()+int64(math.Round(days*24*60*60)), 0).UTC()

	if code, ok := systemFormats[strings.ToLower(tokens[0])]; ok {
		tokens, _ = formatSection(code, 1) // only splits the code into tokens; any value would do
	}
	if l.lang != "en" { // an English office keeps the file's order of day and month
		tokens = dayFirst(tokens)
	}

	var parts []string
	for _, t := range tokens {
		if isDatePart(t) {
			parts = append(parts, strings.ToLower(t))
		}
	}

	text, n := "", 0
	for _, t := range tokens {
		if isDatePart(t) {
			text += l.datePart(at, parts, n)
			n++
		} else if !strings.EqualFold(t, "am/pm") { // hours are always written from 0 to 23
			text += literal(t)
		}
	}
	return text
}

// dayFirst replaces the format m/d/yyyy with dd.mm.yyyy, because a Pole would read "1/5/2026" as 1
// May. It returns other formats unchanged.
func dayFirst(tokens []string) []string {
	isOnceOrTwice := func(i int, letter string) bool { return strings.HasPrefix(letter+letter, strings.ToLower(tokens[i])) }

	// Look for five tokens: "m" or "mm", a separator, "d" or "dd", a separator, and the year.
	i := slices.IndexFunc(tokens, isDatePart)
	if i+4 < len(tokens) && isOnceOrTwice(i, "m") && isOnceOrTwice(i+2, "d") && strings.ContainsAny(tokens[i+4], "yY") {
		return slices.Concat([]string{"dd", ".", "mm", ".", "yyyy"}, tokens[i+5:])
	}
	return tokens
}

// datePart writes what parts[n] stands for. parts are a format's runs of letters, such as "dd",
// "mmmm", "yyyy".
func (l locale) datePart(at time.Time, parts []string, n int) string {
	part := parts[n]
	number := func(v int) string { return fmt.Sprintf("%0*d", min(len(part), 2), v) }
	afterHours := n > 0 && parts[n-1][0] == 'h'
	beforeSeconds := n+1 < len(parts) && parts[n+1][0] == 's'

	switch letter := part[0]; {
	case letter == 'y' && len(part) > 2:
		return number(at.Year())
	case letter == 'y':
		return number(at.Year() % 100)
	case letter == 'h':
		return number(at.Hour())
	case letter == 's':
		return number(at.Second())
	case part == "ddd":
		return l.weekdays[at.Weekday()]
	case letter == 'd' && len(part) > 2:
		return l.weekday(at.Weekday())
	case letter == 'd':
		return number(at.Day())
		// Only runs of "m" are left. A short one means minutes after hours or before seconds, and
		// otherwise the month.
	case len(part) <= 2 && (afterHours || beforeSeconds):
		return number(at.Minute())
	case len(part) <= 2:
		return number(int(at.Month()))
	case part == "mmm":
		return l.months.Short()[at.Month()-1]
	case slices.Contains(parts, "d") || slices.Contains(parts, "dd"):
		return l.months.InDate[at.Month()-1]
	}
	return l.months.Alone[at.Month()-1]
}
