package calendartext

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/i18n"
	"okienko/internal/text/monthnames"
	"okienko/internal/text/textmatch"
	"okienko/office/calendar"
)

// This file parses written dates and ranges of dates. People often omit the year, and in a range
// also the first month, so a date is first parsed into a [partialDate] and then resolved against a
// reference day.

// FormatDate formats a date as "24.12.2026".
func FormatDate(d calendar.Date) string {
	return fmt.Sprintf("%d.%02d.%d", d.Day, int(d.Month), d.Year)
}

// ParseDate parses "24.12.2026", "24/12/26", "24 XII 2026", "czwartek, 24 grudnia 2026 r." and
// "2026-12-24". A date without a year means its first occurrence on or after from. If from is zero,
// the year is required. Input fields use [ParseDay], which also accepts days in words.
func ParseDate(text string, from calendar.Date) (calendar.Date, bool) {
	d, ok := parsePartialDate(normalise(text))
	if !ok || d.month == 0 {
		return calendar.Date{}, false
	}
	return d.resolve(from)
}

// startOfPastYear returns the first day of the twelve months that end today.
func startOfPastYear(today calendar.Date) calendar.Date {
	return calendar.Date{Year: today.Year - 1, Month: today.Month, Day: today.Day}.AddDays(1)
}

// ParsePastRange parses the two ends of a range as [ParsePastDate] does, except that the range may
// end in the future if it includes today. If from is invalid, first is zero.
func ParsePastRange(from, to string, today calendar.Date) (first, last calendar.Date, ok bool) {
	first, ok = parserUpTo(today).parseTypedDay(from, fromWords)
	if !ok {
		return calendar.Date{}, calendar.Date{}, false
	}

	last, ok = parseEndAfter(to, first, today)
	if ok && isCurrentRange(first, last, today) {
		return first, last, true
	}

	last, ok = parserUpTo(today).parseTypedDay(to, toWords)
	return first, last, ok && !last.Before(first)
}

// parseEndAfter parses the last day of a range. A weekday, or a date without a year, means its
// first occurrence on or after first.
func parseEndAfter(text string, first, today calendar.Date) (calendar.Date, bool) {
	if weekday, ok := ParseWeekday(text, first); ok && !weekday.HasTime {
		return weekday.Date, true
	}
	parser := dayParser{today: today, earliest: first, looksBack: true}
	return parser.parseTypedDay(text, toWords)
}

// isCurrentRange reports whether a range includes today.
func isCurrentRange(first, last, today calendar.Date) bool {
	return !today.Before(first) && !last.Before(today) && !looksSwapped(first, last)
}

// looksSwapped reports whether a range crosses New Year and lasts nearly a year, as "20.11-10.11"
// does. Its ends were probably typed in the wrong order.
func looksSwapped(first, last calendar.Date) bool {
	return first.Year != last.Year && first.AddDays(maxDays-recentDays).Before(last)
}

// maxDays limits a range to one year; a longer one is treated as a typo.
const maxDays = 366

// ParseDays parses a day as [ParseDay] does, or a range such as "24–31.12.2026", "24 grudnia - 2
// stycznia" or "od 24.12 do 2.01.2027". It returns every day covered, or nil if the text is
// invalid. A range without a year may have begun already if it includes today. If today is zero, as
// for a file, only dates with a year are accepted.
func ParseDays(text string, today calendar.Date) []calendar.Date {
	if today.IsZero() {
		return parseDates(text, today)
	}
	if d, ok := ParseDay(text, today, today); ok {
		return []calendar.Date{d}
	}
	return parseDates(withThisYear(normalise(text), today), today)
}

// parseDates is like [ParseDays], but does not accept days in words.
func parseDates(text string, from calendar.Date) (days []calendar.Date) {
	if d, ok := ParseDate(text, from); ok {
		return []calendar.Date{d}
	}

	// Rewrite "od A do B" as "A - B", and try each hyphen as the middle of the range.
	text, _ = replaceWords(normalise(text), func(word string) (string, bool) {
		switch {
		case fromWords[word]:
			return "", true
		case toWords[word]:
			return "-", true
		}
		return word, true
	})
	for _, i := range rangeSplits(text) {
		a, okA := parsePartialDate(text[:i])
		b, okB := parsePartialDate(text[i+1:])
		if !okA || !okB || b.month == 0 {
			continue
		}

		first, last, ok := resolveRange(a, b, from)
		if !ok || first.AddDays(maxDays-1).Before(last) {
			return nil
		}

		for d := first; !last.Before(d); d = d.AddDays(1) {
			days = append(days, d)
		}
		return days
	}
	return nil
}

// partialDate is a date as it was written; omitted parts are zero.
type partialDate struct {
	year, month, day int
	weekday          string // the word beside the date, which must name its weekday
}

// resolveRange resolves the ends of a range, filling in the parts that one omits from the other.
func resolveRange(start, end partialDate, from calendar.Date) (first, last calendar.Date, ok bool) {
	if start.month == 0 {
		start.month = end.month
		start.year = end.year
	}
	if start.year == 0 && end.year != 0 {
		start.year = end.year
		if start.month > end.month { // over New Year
			start.year--
		}
	}

	// Prefer a range that includes today: on 4 January, "24.12-6.01" began last year.
	if began, known := start.resolve(startOfPastYear(from)); known && !from.IsZero() {
		last, ok = end.resolve(began)
		if ok && isCurrentRange(began, last, from) {
			return began, last, true
		}
	}

	first, ok = start.resolve(from)
	if !ok {
		return first, last, false
	}
	last, ok = end.resolve(first)
	isSwapped := start.year == 0 && looksSwapped(first, last)
	return first, last, ok && !last.Before(first) && !isSwapped
}

// maxLeapGap is the maximum number of years between two leap days.
const maxLeapGap = 8

// resolve returns the date that p means. Without a year, that is its first occurrence on or after
// from. It returns false if the date does not exist or falls on another weekday than p names.
func (p partialDate) resolve(from calendar.Date) (calendar.Date, bool) {
	firstYear, lastYear := p.year, p.year
	if p.year == 0 {
		if from.IsZero() {
			return calendar.Date{}, false
		}
		firstYear, lastYear = from.Year, from.Year+maxLeapGap
	}

	for year := firstYear; year <= lastYear; year++ {
		d := calendar.Date{Year: year, Month: time.Month(p.month), Day: p.day}
		exists := d.AddDays(0) == d // the 30th of February becomes another day
		if exists && (p.year != 0 || !d.Before(from)) {
			return d, p.weekday == "" || isWeekday(p.weekday, d.Weekday())
		}
	}
	return calendar.Date{}, false
}

// listOfDays matches "4, 5.01", which is not 4 May 2001. A number pad's "4,01,2027" has two commas.
var listOfDays = regexp.MustCompile(`^\D*\d+ *, *\d+[^\d,]+\d`)

// parsePartialDate parses one date from normalised text. The month and the year may be missing.
func parsePartialDate(text string) (date partialDate, ok bool) {
	text, ok = replaceWords(text, func(word string) (string, bool) {
		switch month := monthOf(word); {
		case month != 0:
			return " " + strconv.Itoa(month) + " ", true
		case yearWords[word]:
			return "", true
		case date.weekday == "": // one other word is taken for the weekday, which resolve checks
			date.weekday = word
			return "", true
		}
		return "", false
	})

	numbers := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsDigit(r) })
	if !ok || listOfDays.MatchString(text) || !isOneDate(text, len(numbers)) {
		return date, false
	}
	if len(numbers) == 3 && len(numbers[0]) == 4 { // "2026-12-24"
		slices.Reverse(numbers)
	}

	// The numbers fill day, month and year in that order, as far as they go.
	for i, field := range []*int{&date.day, &date.month, &date.year}[:len(numbers)] {
		*field, _ = strconv.Atoi(numbers[i])
		isDayOrMonth := i < 2
		if isDayOrMonth && (len(numbers[i]) > 2 || *field == 0) {
			return date, false
		}
	}

	if len(numbers) == 3 && len(numbers[2]) == 2 {
		date.year += 2000
	} else if len(numbers) == 3 && len(numbers[2]) != 4 {
		return date, false
	}
	return date, date.month <= 12 && date.day <= 31
}

// isOneDate reports whether the separators in text make its n numbers a single date. Hyphens are
// allowed only in a full date: "1-3.05" and "1-3" are ranges.
func isOneDate(text string, n int) bool {
	// signs is the separators alone: "--" for "2026-12-24", and "//" for "24/12/26".
	signs := strings.Trim(strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) || r == ' ' || r == ',' {
			return -1
		}
		return r
	}, text), ".")

	switch strings.Trim(signs, "./") {
	case "":
		return n >= 1 && n <= 3
	case "--":
		return n == 3 && signs == "--"
	}
	return false
}

// yearWords may follow a year.
var yearWords = map[string]bool{"r": true, "roku": true, "р": true, "року": true}

// months maps the months' Roman numerals and names to their numbers.
var months = monthnames.Numbers(append([]monthnames.List{monthnames.Roman}, monthnames.Whole...)...)

// monthOf returns the number of the month that a word names or abbreviates, or zero.
func monthOf(word string) int {
	word = textmatch.Fold(word)
	if month, isWhole := months[word]; isWhole { // "vii" also begins "viii"
		return month
	}

	for name, month := range months {
		if abbreviatesAny(word, []string{name}) {
			return month
		}
	}
	return 0
}

// weekdayNames returns each weekday's folded names in all languages.
var weekdayNames = sync.OnceValue(func() (names [7][]string) {
	for d := range time.Weekday(7) {
		for _, l := range i18n.Languages {
			names[d] = append(names[d], textmatch.Fold(i18n.Weekday(l.Code, d)))
		}
	}
	return names
})

// isWeekday reports whether a word names a weekday, in any language and case.
func isWeekday(word string, d time.Weekday) bool {
	letters := []rune(word)
	word = string(letters[:min(len(letters), weekdayStemLength)])
	return abbreviatesAny(textmatch.Fold(word), weekdayNames()[d])
}

// abbreviatesAny reports whether a folded word is one of some names, or a prefix of one at least three letters long.
func abbreviatesAny(word string, names []string) bool {
	if utf8.RuneCountInString(word) < 3 {
		return slices.Contains(names, word)
	}
	return slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, word) })
}
