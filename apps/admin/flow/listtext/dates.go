package listtext

import (
	"regexp"
	"slices"

	"okienko/internal/text/daynames"
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
)

// This file finds the date in the line of an event. It may stand before the name or after it, behind
// the number of a list's item, and apart from its time. dates_end.go finds where a date ends. A part is
// a day or an hour that package timescan has found; see timephrases.go.

const (
	// andWord matches the word "and" between spaces, in each language.
	andWord = ` (?i:i|oraz|and|&|і|й|та) `

	// maxDateLength is in bytes, and has room for two dates in Ukrainian words.
	maxDateLength = 140

	// maxDateNumbers is the most groups of digits that a date range can have: two dates, each with
	// year, month, day, hour, minute and second.
	maxDateNumbers = 12
)

var (
	// digits matches a group of digits.
	digits = regexp.MustCompile(`\d+`)

	// separator matches what may divide a date from a name: "; ", " | ", " – ", ", " or ": ".
	separator = regexp.MustCompile(`\pZ*[;|][;\pZ]*|[,:]?\pZ+[-–—]\pZ+|[,:]\pZ+`)

	// gap matches each position where a date may end: a separator, a space, a long dash or the
	// text's end.
	gap = regexp.MustCompile(separator.String() + `|\pZ+|[–—]|$`)
)

var (
	// numbering matches the number of a list's item, such as "1. " or "12;".
	numbering = regexp.MustCompile(`^\d\d?(?:\.?;|\.\pZ)\pZ*`)

	// tooShortForName matches what is too little for a name: figures, an abbreviation, or a number
	// with one word.
	tooShortForName = regexp.MustCompile(`^(?:[\d\pP\pZ]*|\pL{2,3}\.|\d\d? \pL+)$`)

	// listedNumber matches the end of "Bal – 28, ", whose number may be a day of the month that follows.
	listedNumber = regexp.MustCompile(`^\D*\d\d?, $`)

	// leadingAnd matches a conjunction that may continue a date, such as "i " or "oraz ".
	leadingAnd = regexp.MustCompile(`^(?:i|oraz|lub|and|to) `)
)

// mayBeName reports whether the words before a date can be an event's name, and are no part of the date.
func mayBeName(words string) bool {
	hasFigures := slices.ContainsFunc(partsOf(words), func(p timescan.Part) bool {
		return isInFigures(p) && !p.IsBare
	})
	return !hasFigures && !tooShortForName.MatchString(words) && daynames.Parse(words) == nil
}

// continuesDate reports whether rest, the text after a date, is more of that date, which was
// therefore read only in part. That is so if rest begins with "and" and a number, or with a further
// day or hour. Names begin with capitals, so words in lower case are taken for a part of the date.
func continuesDate(rest string) bool {
	if and := leadingAnd.FindString(rest); and != "" {
		rest = rest[len(and):]
		if beginsWithDigit(rest) {
			return true
		}
	}

	match := leadingMatch(rest)
	if match.Kind == 0 {
		return false
	}

	first := match.Parts[0]
	if !first.HasHourWord && !isLowerCase(first.Lead.In(rest)) { // a name, such as "Od 12.05 nowe ceny"
		return false
	}

	switch first.Kind {
	case timescan.Month: // the "marca" that is left of "5 marca", but not "Grudzień z bajką"
		return first.From == 0 && isLowerCase(match.In(rest))
	case timescan.Weekday:
		return isLowerCase(first.In(rest)) && (len(match.Parts) > 1 || firstSeparator.MatchString(rest[first.To:]))
	case timescan.Date, timescan.Unresolved: // "1/2 finału" and "3 i 4 klasa" are names
		return first.HasNumericMonth && (first.HasHourWord || len(first.In(rest)) > len("1/2"))
	}
	return isInFigures(first)
}

// findDate returns a line's date, which comes before or after the name, and the rest of the line.
// It skips the numbering of a list. The date is empty if none was found.
func findDate(text string, today calendar.Date) (date, rest string) {
	const maxNumbers = 5 // a date may look like numbering too: "1. 2. 16. 04. 27. Koncert"
	readings := []string{text}

	for len(readings) <= maxNumbers && numbering.MatchString(text) {
		text = numbering.ReplaceAllString(text, "")
		readings = append(readings, text)
	}

	// Each reading has lost one more leading number. The shortest that still has a date wins.
	for _, bare := range slices.Backward(readings) {
		date, rest = findUnnumberedDate(bare, today)
		if date != "" {
			break
		}
	}
	return date, rest
}

// findUnnumberedDate looks for the date at the beginning, and then after each of the first
// separators, as in "Koncert – 16.04". A time that stands later in the line is added to the date.
// In rest, a name that stood before the date comes first, and a semicolon separates it from what
// followed the date.
func findUnnumberedDate(text string, today calendar.Date) (date, rest string) {
	date, rest = cutDate(text, today)

	const maxPartsOfName = 4
	name := ""
	for _, at := range separator.FindAllStringIndex(text, maxPartsOfName) {
		endsInListedDay := listedNumber.MatchString(text[:at[1]]) && beginsWithDigit(text[at[1]:])
		if date != "" || endsInListedDay || !mayBeName(text[:at[0]]) {
			break
		}
		name = text[:at[0]] + ";"
		date, rest = cutDate(text[at[1]:], today)
	}

	if date == "" || continuesDate(rest) {
		return "", ""
	}
	if hours, words := cutLateTime(rest); hours != "" && !quotedCell.MatchString(rest) {
		if _, ok := readPeriod(date+" "+hours, today); ok {
			return date + " " + hours, name + words
		}
	}
	return date, name + rest
}
