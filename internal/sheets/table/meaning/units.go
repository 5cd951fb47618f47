package meaning

import (
	"cmp"
	"regexp"
	"strings"

	"okienko/internal/text/monthnames"
	"okienko/internal/text/textmatch"
	"okienko/office/signage"
)

// This file recognises units such as "zł" and "km²", and scales such as "tys." (thousands), both
// after a number and in a heading.

// measure is a unit with its power of ten: "tys. zł".
type measure struct {
	power int
	unit  string
}

const (
	scales = `tysi\pL+|ty[sś]|milion\pL*|mln|miliard\pL*|mld|thousands?|millions?|billions?|['’]000|тис|млн|млрд`
	units  = `(?:z[łl]otych|z[łl]|pln|euro?|usd|грн|[€$£%‰]|proc|osób|osob[ay]|os|szt|kg|mg|tonach|ton|t|k?m[23²³]?|mb|ha|[kmg]wh|l|h|°c)\.?(?: ?/ ?[\pL\d²³]+\.?)*`
)

var (
	// afterNumber matches what may follow a number, such as " tys. zł netto" or " wniosków". It
	// captures the scale, and either a known unit or any other noun.
	afterNumber = regexp.MustCompile(`^(?i: ?(` + scales + `)\.?)?(?:(?i: ?(` + units + `))| (\p{Ll}{2,}\.?))?(?: brutto| netto)?$`)

	// polishMonths matches a Polish month's name in any form, whole or abbreviated.
	polishMonths = monthnames.Pattern(append(monthnames.Polish.Whole(), monthnames.Polish.Short(), monthnames.Polish.Abbreviated)...)

	// period matches a normalized word that makes the number before it a date or a position rather
	// than a quantity: "stycznia", "kwartal", "pietro".
	period = regexp.MustCompile(`^(` + polishMonths + `|kw|kwartal|polrocze|roku?|pietro|miejsce|klasa)$`)

	// inHeading matches a unit within a heading, such as " (w tys. zł)". measureIn names its
	// groups.
	inHeading = regexp.MustCompile(`(?i)(^|,? ?[(\[]|,? )((?:(?:dane|kwoty) )?w |in )?(?:(` + scales + `)\.? ?(` + units + `)?|(` + units + `))([)\]]|$|[ ,*])`)

	// lateScale matches a scale that follows its unit, such as " (tys.)" in "zł (tys.)".
	lateScale = regexp.MustCompile(`(?i)^[ ,]*[(\[]?(?:w |in )?(` + scales + `)\.?[)\]]*$`)

	// endsInPerOrLimit matches a text that makes the unit after it part of a rate or a limit, such
	// as "Zgony na 10" or "Dotacje do".
	endsInPerOrLimit = regexp.MustCompile(`(?i)((^| )(na|do|od|powyżej|poniżej|ponad)( \d+)?|(^|\D)\d{1,3})$`)
)

// measureAfter parses the text that follows a number, and returns false if it is not a measure. Any
// noun can be counted, but "5 stycznia" is a date.
func measureAfter(text string) (measure, bool) {
	found := afterNumber.FindStringSubmatch(text)
	const scale, unit, noun = 1, 2, 3 // the groups of afterNumber
	if found == nil || period.MatchString(normalize(found[noun])) {
		return measure{}, false
	}
	return measureOf(found[scale], found[unit]+found[noun]), true
}

// scalePowers maps the start of each word for a scale to its power of ten.
var scalePowers = map[string]int{
	"ty": 3, "thousand": 3, "'000": 3, "’000": 3, "тис": 3,
	"mln": 6, "milion": 6, "million": 6, "млн": 6,
	"mld": 9, "miliard": 9, "billion": 9, "млрд": 9,
}

// measureOf returns the measure with a scale and a unit as they were written. Either may be empty.
func measureOf(scale, unit string) (m measure) {
	for start, power := range scalePowers {
		if strings.HasPrefix(strings.ToLower(scale), start) {
			m.power = power
		}
	}
	m.unit = cmp.Or(standardSpellings[strings.TrimSuffix(textmatch.Fold(unit), ".")], unit)
	return m
}

// standardSpellings maps the folded spellings of a unit to the spelling that screens show.
var standardSpellings = map[string]string{
	"zl": "zł", "pln": "zł", "zloty": "zł", "zlote": "zł", "zlotych": "zł", "proc": "%", "eur": "€", "euro": "€",
	"os": "os.", "osoba": "os.", "osoby": "os.", "osob": "os.", "szt": "szt.", "ton": "t", "tony": "t", "tonach": "t",
	"m2": "m²", "m3": "m³", "km2": "km²", "dzien": "dni",
}

// sameUnit reports whether two units are the same, apart from the endings of nouns: "2 wnioski", "5
// wniosków".
func sameUnit(a, b string) bool {
	const stem = 4
	a, b = textmatch.Fold(a), textmatch.Fold(b)
	shareStem := min(len(a), len(b)) >= stem && a[:stem] == b[:stem]
	return a == b || shareStem && !strings.Contains(a+b, "/")
}

// measureIn returns the measure that a heading or a title names, and its position, text[from:to].
// It returns zeros if there is none, as in "Na 10 tys. mieszkańców".
func measureIn(text string) (m measure, from, to int) {
	// The groups of inHeading, as in " (w tys. zł)". A unit without a scale has a group of its own.
	const opening, preposition, scale, scaledUnit, plainUnit, closing = 1, 2, 3, 4, 5, 6

	for _, at := range inHeading.FindAllStringSubmatchIndex(text, -1) {
		// at has the start and end of each group, or -1 twice for one that did not match. part
		// returns a group's text, or "".
		part := func(n int) string { return text[max(at[2*n], 0):max(at[2*n+1], 0)] }
		m = measureOf(part(scale), part(scaledUnit)+part(plainUnit))
		afterUnit := text[at[2*closing]:]
		if late := lateScale.FindStringSubmatch(afterUnit); late != nil && m.power == 0 {
			return measureOf(late[1], m.unit), at[0], len(text)
		}

		// A short word such as "t" or "ha" is a unit only if it is marked as one: "w ha", "(ha)". A
		// scale, "zł" and "%" need no mark, unless they belong to a rate or a limit: "na 10 tys.",
		// "do 500 zł".
		isInBrackets := strings.ContainsAny(part(opening), "([") && part(closing) != " "
		isMarked := part(preposition) != "" || isInBrackets
		needsNoMark := m.power > 0 || m.unit == "zł" || m.unit == "%"
		if isMarked || needsNoMark && !endsInPerOrLimit.MatchString(text[:at[0]]) {
			return m, at[0], at[1]
		}
	}
	return measure{}, 0, 0
}

// UnitIn returns the unit that a heading or a title names, such as "tys. zł", or "".
func UnitIn(text string) string {
	m, _, _ := measureIn(text)
	return m.String()
}

func (m measure) String() string {
	return strings.TrimSpace([]string{"", "tys.", "mln", "mld"}[m.power/3] + " " + m.unit)
}

// WithoutUnit returns a heading without its unit: "Plan (tys. zł)" becomes "Plan".
func WithoutUnit(heading string) string {
	m, from, to := measureIn(heading)
	if m.unit == "%" && from == 0 { // "% planu" would make no sense without it
		return heading
	}

	rest := heading[to:]
	// The unit may take an opening bracket with it. Put that back, so that "Cena (zł, brutto)"
	// becomes "Cena (brutto)".
	if strings.Count(heading[from:to], "(") > strings.Count(heading[from:to], ")") {
		rest = "(" + strings.TrimSpace(rest)
	}
	bare := OneLine(heading[:from] + " " + rest)

	// A heading in two languages names its scale twice: "w tys." and "in thousands".
	if again, _, _ := measureIn(bare); m.power > 0 && again.power == m.power {
		return WithoutUnit(bare)
	}
	return bare
}

var (
	// ratio matches the normalized heading of values that do not add up: "udzial", "wydatki na
	// mieszkanca".
	ratio = regexp.MustCompile(`\b(procent|wskaznik|udzial|struktura|dynamika|stopien|odsetek|frekwencja|stopa|sredni[ae]?|gestosc|mediana|przecietn\w+|per|rate|na (1 )?(mieszkanca|osobe|ucznia|km2?|ha)|na 10+( 000| tys)? \w+|na 1 (000|tys) \w+)\b`)

	// counted matches the normalized heading of a count, such as "liczba umow".
	counted = regexp.MustCompile(`\b(liczba|ilosc)\b`)
)

// TakesUnit reports whether the unit that a table's title names applies to column n.
func TakesUnit(g signage.Grid, n int, unit string) bool {
	c, heading := g.Columns[n], normalize(g.Header[n])
	m, _ := measureAfter(unit)
	scaled := !every(g.Rows, func(cells []string) bool { return amountOf(cells[n]).power == 0 })
	hasOwnUnit := c.Unit != "" || scaled || UnitIn(g.Header[n]) != ""

	if len(c.Values) == 0 || hasOwnUnit {
		return false
	}
	if ratio.MatchString(heading) && m.unit != "%" { // "Udział" is not in "tys. zł"
		return false
	}
	if counted.MatchString(heading) { // "Liczba uczniów" may be in thousands, but not in złoty
		return m.unit != "zł" && m.unit != "%"
	}
	return true
}
