package listtext

import (
	"regexp"
	"slices"
	"strings"
)

// A pasted table of events often has headings, such as "Data; Godzina; Nazwa". This file recognises
// them and gives each column its role. rows_read.go then reads the lines below by those roles.

// role is what a column of events holds, by its heading.
type role int

const (
	otherRole role = iota
	numberRole
	dateRole
	lastDateRole
	weekdayRole
	timeRole
	endTimeRole
	nameRole
	placeRole
)

// heading compiles a pattern that matches a whole heading in any case, with an optional "." or ":".
func heading(words string) *regexp.Regexp { return regexp.MustCompile(`(?i)^(?:` + words + `)[.:]?$`) }

// These are the pieces of the patterns in roles.
const (
	dateWord = `data|daty|terminy?|kiedy|dates?|when|дата|коли`
	dayWord  = `dzie[ńn]|dni|days?|день`
	timeWord = `godzin[ay]|godz\.?|czas|times?|hours?|час|година`
	endWord  = `do|koniec|zako[ńn]czeni[ae]|ends?|to|until|до|кінець|закінчення|завершення`

	// moreWords matches further words of a heading, as in "miejsce (adres)".
	moreWords = `(?:[ /(,].*)?`

	// ofWhat follows "termin" in "termin zebrania" or "data i godzina", but not in
	// "termin w ustaleniu", which is no heading.
	ofWhat = `(?: ?[/(,].*| (?:i|and|of|і|та) .+| (?:od|from|з|від)| \pL+(?:nia|cia|ęć|[ae]ń|ów|[drst]u|[jk]i|[wz]y|ння|ів|[дк]у)(?: .+)?)?`
)

// roles lists the pattern of each role's headings. The first match wins. For example, "Data
// zakończenia" is the last date, and "Termin zapisów" is not a date of the event.
var roles = []struct {
	role    role
	heading *regexp.Regexp
}{
	{numberRole, heading(`l\.? ?p|nr|no|#|№(?: ?з/п)?`)},
	{otherRole, heading(`czas trwania|(?:termin|data) (?:zapisów|zgłoszeń)`)},
	{lastDateRole, heading(`(?:` + dateWord + `) (?:` + endWord + `)|end date`)},
	{endTimeRole, heading(`(?:(?:` + timeWord + `) )?(?:` + endWord + `)|end time`)},
	{dateRole, heading(`(?:` + dateWord + `)` + ofWhat + `|\pL+ date|(?:` + dayWord + `)(?: i | and | і | ?/ ?|, )(?:` + timeWord + `|` + dateWord + `)`)},
	{weekdayRole, heading(dayWord + `|dzie[ńn] tyg(?:odnia)?|weekday|day of (?:the )?week|день тижня`)},
	{timeRole, heading(`(?:` + timeWord + `)` + ofWhat + `|od|początek|rozpoczęcie|starts?|start time|from|з|від|початок`)},
	{placeRole, heading(`(?:miejsce|adres|lokalizacja|gdzie|place|venue|location|address|місце|адреса)` + moreWords + `|miejscowość|sala|room|where|де|зала`)},
	{nameRole, heading(`(?:nazwa|tytuł|temat|wydarzeni[ae]|imprez[ay]|name|title|events?|назва|подія|захід)` + moreWords +
		`|rodzaj .+|zadanie|zawody|zajęcia|program|film|spektakl|co|what|subject|activity`)},
}

// plainDateHeading matches a heading that is only a word for the date, such as "Data" or "Dzień".
var plainDateHeading = heading(dateWord + `|` + dayWord)

// headings is a parsed line of headings, such as "Data; Nazwa; Miejsce".
type headings struct {
	texts     []string
	roles     []role
	separator *regexp.Regexp // nil for semicolons
}

// readHeadings parses a line as the headings of a table of events, and reports whether it is one.
// Such a line has no digit, and one of these:
//
//   - a cell that is only a word for the date, such as "Data";
//   - two known headings, of which one is a date or a time;
//   - exactly two cells: an unknown heading, and then a heading of dates.
//
// So "Dzień Kobiet; Sala" (Women's Day; Hall) is an event that lacks its date.
func readHeadings(text string) (h headings, ok bool) {
	if hasDigit(text) || len(text) > maxLineLength {
		return h, false
	}

	for _, separator := range []*regexp.Regexp{nil, bars, spaces, dashes} {
		h = headings{texts: cellsBy(separator, text), separator: separator}
		if len(h.texts) > 1 {
			break
		}
	}

	known := 0
	for _, cell := range h.texts {
		r := roleOf(cell)
		if r != otherRole {
			known++
		}
		if r != placeRole && h.has(r) { // a second date or name is only more words
			r = otherRole
		}
		h.roles = append(h.roles, r)
	}
	h.findDate()

	saysWhen := h.has(dateRole) || h.has(timeRole)
	isOnlyWhen := len(h.texts) == 2 && h.roles[0] == otherRole && h.roles[1] == dateRole // "Sołectwo; Termin zebrania"
	return h, slices.ContainsFunc(h.texts, plainDateHeading.MatchString) || saysWhen && known > 1 || isOnlyWhen
}

func roleOf(text string) role {
	for _, r := range roles {
		if r.heading.MatchString(text) {
			return r.role
		}
	}
	return otherRole
}

func (h headings) has(r role) bool { return slices.Contains(h.roles, r) }

// findDate makes a column such as "Dzień" the date's column if no other heading is a date.
func (h headings) findDate() {
	if at := slices.Index(h.roles, weekdayRole); at >= 0 && !h.has(dateRole) {
		h.roles[at] = dateRole
	}
}

// nameColumn returns the column that names the events, or -1. If no heading says which it is, it is
// the first column without a role, or else the first column of places.
func (h headings) nameColumn() int {
	for _, r := range []role{nameRole, otherRole, placeRole} {
		if at := slices.Index(h.roles, r); at >= 0 {
			return at
		}
	}
	return -1
}

// cellsOf splits a row at the separator of the headings. A dash also occurs within cells, as in
// "18:00 - 20:00", so splitting at dashes may give more cells than there are headings. cellsOf then
// joins the ends of ranges again, and gives any remaining excess to the name.
func (h headings) cellsOf(text string) []string {
	cells := cellsBy(h.separator, text)
	if h.separator != dashes || strings.Contains(text, ";") {
		return cells
	}

	join := func(i int) { cells = slices.Replace(cells, i, i+2, cells[i]+" – "+cells[i+1]) }
	for i := 0; i < len(h.roles) && len(cells) > len(h.roles); i++ {
		if h.roles[i] != numberRole && isRange(cells[i], cells[i+1]) {
			join(i)
		}
	}

	for name := h.nameColumn(); name >= 0 && len(cells) > len(h.roles); {
		join(name)
	}
	return cells
}
