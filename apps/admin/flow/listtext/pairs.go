package listtext

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"okienko/internal/text/timescan"
)

// A table of two columns is often typed as a list: "Urodzenia: 84" or "Bilet - 10 zł". This file
// splits such a line into its name and value. A dash may also join a range, as in "Kasa 8:00 -
// 15:00", where the line must not be split.

const dash = `\pZ*[-–—]\pZ*`

var (
	// pairMark matches what separates a name from its value: ": ", " - " or " = ".
	pairMark = regexp.MustCompile(`(?::|\pZ[-–—=])\pZ+`)

	// These match a name and its value without a mark: "Urodzenia 84", "Bilet 10 - 20 zł" and
	// "Wiek od 7 do 12 lat".
	bareAmount = regexp.MustCompile(`^([^";]+?),?\pZ+(` + amount + `)[,.]?$`)
	bareRange  = regexp.MustCompile(`^([^";]+?),?\pZ+((?:` + amount + dash + `|(?i:od|from|з|від) ` + amount +
		` (?i:do|to|до) )` + amount + `(?: \pL+\.?)?)[,.]?$`)

	// endsInRange matches a text that ends in the first half of a range, such as "Wiek 7 -" or
	// "od 7 do".
	endsInRange = regexp.MustCompile(`\d(?:\pZ*[-–—]| (?i:do|to|до))$`)
)

// cutLastRange divides "Ferie 18 stycznia - 29 stycznia" or "Kasa 8:00 - 15:00" before its range of
// days or hours. name is empty for any other text.
func cutLastRange(text string) (name, value string) {
	matches := timescan.Scan(text)
	if len(matches) == 0 || strings.Contains(text, `"`) {
		return "", ""
	}
	match := matches[len(matches)-1]
	tail := strings.TrimRight(text[match.To:], ",.")
	dates := match.PartsOfKind(timescan.Date)
	ends := match.Parts[max(0, len(match.Parts)-2):]
	endsInHours := len(ends) == 2 && isClock(ends[0]) && isClock(ends[1]) && ends[1].Link.IsRange()
	hasOneWordAtMost := !strings.ContainsFunc(strings.TrimPrefix(tail, " "), func(r rune) bool { return !unicode.IsLetter(r) })

	var from int
	switch {
	case len(dates) == 2 && dates[1].Link.IsRange() && tail == "":
		from = match.WithLead().From
	case endsInHours && hasOneWordAtMost:
		from = ends[0].Lead.From
	default:
		return "", ""
	}

	value = text[from:match.To]
	if tail != "" { // the word keeps the full stop of its abbreviation
		value = text[from:]
	}
	return strings.TrimRight(text[:from], ", "), value
}

// readPair splits "Urodzenia: 84" into a name and a value, at the last mark that is not within a
// range. If mayBeBare is set, it also splits "Urodzenia 84". It returns nil for any other text.
func readPair(text string, mayBeBare bool) []string {
	const maxMarks = 12
	if strings.Contains(text, ";") {
		return nil
	}

	pair := func(name, value string) []string {
		return []string{strings.TrimSpace(name), strings.TrimSuffix(value, ",")}
	}

	for _, at := range slices.Backward(pairMark.FindAllStringIndex(text, maxMarks)) {
		name, value := strings.TrimSpace(text[:at[0]]), text[at[1]:]
		isInRange := strings.ContainsAny(text[at[0]:at[1]], "-–—") && isRange(name, value)
		if !isInRange && name != "" && value != "" && !strings.Contains(name, `"`) {
			return pair(name, value)
		}
	}

	if !mayBeBare {
		return nil
	}
	if name, value := cutLastRange(text); name != "" && !endsInRange.MatchString(name) {
		return pair(name, value)
	}

	for _, bare := range []*regexp.Regexp{bareRange, bareAmount} {
		if found := bare.FindStringSubmatch(text); found != nil && !endsInRange.MatchString(found[1]) {
			return pair(found[1], found[2])
		}
	}
	return nil
}
