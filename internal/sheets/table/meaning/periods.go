package meaning

import (
	"regexp"
	"slices"
	"strings"

	"okienko/internal/text/monthnames"
	"okienko/office/signage"
)

// This file recognises labels and headings that are times: years, quarters, months, days and hours.
// A line chart needs times along its axis, and shares of different times are rarely meaningful.

// monthNames matches a month's name in any form, and its Polish or English short form.
var monthNames = monthnames.Pattern(monthnames.Whole...) + `|` +
	monthnames.Pattern(monthnames.Polish.Short(), monthnames.English.Short(), monthnames.English.Abbreviated)

const (
	dayNames    = `pon|pn|wt|sr|czw|pt|sob|niedz|nd|poniedzialek|wtorek|sroda|czwartek|piatek|sobota|niedziela|(mon|tues|wednes|thurs|fri|satur|sun)day|понеділок|вівторок|середа|четвер|п ?ятниця|субота|неділя`
	periodNames = `kw|kwartal|polrocze|tydzien|q[1-4]|quarter|week|квартал|півріччя|тиждень`
)

var (
	// timeWord matches a normalized text with a year, month, weekday or period: "zgony 2025", "i
	// kwartal".
	timeWord = regexp.MustCompile(`(^| )((19|20)\d\d(r|р)?|` + monthNames + `|` + dayNames + `|` + periodNames + `)( |$)`)

	// timeDigits matches a time in digits or Roman numerals: "8:30", "8.00-10.00", "XII".
	timeDigits = regexp.MustCompile(`^(\d\d?[.:]\d\d(\.\d\d)?( ?[-–] ?\d\d?[.:]\d\d)?|I{1,3}|I?V|VI{1,3}|I?X|XII?)\**$`)

	// periodHeading matches the normalized heading of a column of times, such as "miesiac".
	periodHeading = regexp.MustCompile(`^(rok|lata|miesiac|kwartal|tydzien|dzien|data|godzina|godz|okres|year|month|quarter|week|day|date|hour|рік|місяць|квартал|тиждень|день|дата)( |$)`)

	// writtenYear matches a year anywhere in a text.
	writtenYear = regexp.MustCompile(`(19|20)\d\d`)
)

func isTime(text string) bool {
	return timeDigits.MatchString(text) || timeWord.MatchString(normalize(text))
}

// areTimes reports whether some texts are different times of one thing, as "Urodzenia 2025" and
// "Urodzenia 2026" are.
func areTimes(texts []string) bool {
	countYears := func(text string) int { return len(writtenYear.FindAllString(text, -1)) }
	periodLengths := filter(mapSlice(texts, monthsIn), func(n int) bool { return n > 0 })

	// Each text must be a time, and name no more years than the first: "2025/2024" after "2025"
	// compares two years. And all periods must be equally long: a year after its quarters is their
	// sum.
	isSingleTime := func(text string) bool { return isTime(text) && countYears(text) <= max(1, countYears(texts[0])) }
	if !every(texts, isSingleTime) || len(slices.Compact(periodLengths)) > 1 {
		return false
	}

	// The times must differ once the other words are dropped: "Plan 2026" and "Wykonanie 2026" are one time.
	seen := map[string]bool{}
	for _, text := range texts {
		timeWords := filter(strings.Fields(text), func(word string) bool { return isTime(word) || !hasLetters(word) })
		seen[strings.Join(timeWords, " ")] = true
	}
	return len(seen) == len(texts)
}

// rowsAreTimes reports whether the rows are points in time. Either the editor has said so, or their
// labels are times, or the labels all differ and have a heading such as "Miesiąc".
func (t *tree) rowsAreTimes() bool {
	labels := mapSlice(t.parts, t.label)
	areDistinct := len(slices.Compact(slices.Sorted(slices.Values(labels)))) == len(labels)
	headed := periodHeading.MatchString(normalize(t.Header[t.labelColumn])) && areDistinct
	return t.Reading.Periods || len(labels) > 1 && (headed || areTimes(labels))
}

// subjectColumn returns the column of words that says what each row is about, where the labels only
// say when, or -1.
func (t *tree) subjectColumn() int {
	if t.Reading.Labels != "" || !every(mapSlice(t.parts, t.label), isTime) {
		return -1
	}

	isName := func(cell string) bool { return hasLetters(cell) && !isCode(cell) }
	for _, n := range withRole(t.Grid, signage.TextColumn) {
		cells := mapSlice(t.parts, func(row int) string { return t.Rows[row][n] })
		if every(cells, isName) && len(slices.Compact(cells)) > 1 && !remarkHeading.MatchString(normalize(t.Header[n])) {
			return n
		}
	}
	return -1
}

// periodsAmong returns the rows, among the given ones, that are different times or name one thing
// at different times.
func (t *tree) periodsAmong(rows []int) []int {
	if len(rows) > 1 && (t.rowsAreTimes() || areTimes(mapSlice(rows, t.label))) {
		return rows
	}

	if some := filter(rows, func(row int) bool { return isPeriod(t.label(row)) }); len(some) > 1 {
		return some
	}

	// Last, look for rows with one label and different times in another column: "Drogi;2025" and
	// "Drogi;2026".
	columns := withRole(t.Grid, signage.TextColumn)
	return filter(rows, func(row int) bool {
		return slices.ContainsFunc(rows, func(other int) bool {
			return other != row && t.label(other) == t.label(row) &&
				slices.ContainsFunc(columns, func(n int) bool { return areTimes([]string{t.Rows[other][n], t.Rows[row][n]}) })
		})
	})
}

// isBackwards reports whether the newest year comes first.
func isBackwards(texts []string) bool {
	years := mapSlice(texts, writtenYear.FindString)
	return len(years) > 1 && !slices.Contains(years, "") && years[0] > years[len(years)-1]
}

// inOrderOfTime returns a copy of columns, reversed if their headings have the newest year first.
func (t *tree) inOrderOfTime(columns []int) []int {
	columns = slices.Clone(columns)
	if isBackwards(t.headings(columns)) {
		slices.Reverse(columns)
	}
	return columns
}

// cutCommonPrefix splits "Zgony 2025" and "Zgony 2026" into the rests "2025" and "2026", and the
// common "Zgony". Each heading keeps at least one word.
func cutCommonPrefix(headings []string) (rests []string, common string) {
	words := mapSlice(headings, strings.Fields)
	n := 0
	for every(words, func(w []string) bool { return len(w) > n+1 && w[n] == words[0][n] }) {
		n++
	}
	return mapSlice(words, func(w []string) string { return strings.Join(w[n:], " ") }), strings.Join(words[0][:n], " ")
}

// figureOrTime matches a normalized word that is a number or a part of a date: "2026r", "iv",
// "maja".
var figureOrTime = regexp.MustCompile(`^(\d+[rр]?|i{1,3}|i?v|vi{1,3}|i?x|xii?|` + monthNames + `|` + dayNames + `)$`)

// TextPattern returns a text's normalized words with "#" for each number or date. For example,
// "Stan na 30 maja" and "Stan na 1 czerwca" both give "stan na #".
func TextPattern(text string) string {
	words := mapSlice(strings.Fields(normalize(text)), func(word string) string { return figureOrTime.ReplaceAllString(word, "#") })
	return strings.Join(slices.Compact(words), " ")
}
