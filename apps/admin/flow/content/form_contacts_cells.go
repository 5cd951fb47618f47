package content

import (
	"regexp"
	"slices"
	"strings"

	"okienko/internal/text/textmatch"
	"okienko/internal/ui/builder"
)

// Contacts are often copied from a spreadsheet, and arrive as lines with tabs. This file turns them
// into the lines that a person would type, such as "Anna Nowak; pok. 12; wew. 104". In such a line a
// bare number needs a label: "pok." is Polish for a room, and "wew." for a telephone's extension.

// withoutTabs turns copied cells into lines of contacts. A row of headings gives no line, but says
// how to read the cells below it: "12" under "Wew." is an extension and no room, and "Imię" and
// "Nazwisko" make one name.
func withoutTabs(text string) string {
	var lines, headings []string
	for line := range strings.SplitSeq(text, "\n") {
		switch cells := strings.Split(line, "\t"); {
		case len(cells) == 1:
			lines = append(lines, line)
		case areContactHeadings(line):
			headings = builder.Map(cells, func(cell string) string { return textmatch.Fold(strings.TrimSpace(cell)) })
		default:
			lines = append(lines, strings.Join(underHeadings(cells, headings), "; "))
		}
	}
	return strings.Join(lines, "\n")
}

// headedBy matches a heading that begins with one of some words, perhaps after "nr" or "adres".
func headedBy(words string) *regexp.Regexp {
	return regexp.MustCompile(`^((nr|numer|adres)[. ]+)?(` + words + `)($|\PL)`)
}

// contactColumn matches a column's heading in lower case without accents, such as "nr tel." or
// "pokoj". Its label is put before bare digits, so that readContact gets "pok. 12" for "12".
type contactColumn struct {
	*regexp.Regexp
	label string
}

var (
	nameHeading    = headedBy(`imie|nazwisko|(first |last |sur)?name|ім.я|прізвище`)
	contactColumns = []contactColumn{ // the first that matches counts
		{headedBy(`(tel\pL*[. ]+)?(wew\pL*|ext|extension)`), "wew. "},
		{headedBy(`tel|telefon[uy]?|kom|komorka|(tele)?phone|mobile|тел|телефон`), "tel. "},
		{headedBy(`faksu?|fax|факс`), "fax "},
		{headedBy(`pok|pokoju?|room|каб|кабінет`), "pok. "},
		{headedBy(`(e-?)?mail`), ""},
		{nameHeading, ""},
	}
	bareDigits = regexp.MustCompile(`^[+(]*\d`) // "12", "+48 22…", "(22) 123…"
)

// columnOf returns the index in contactColumns that matches a heading, or -1.
func columnOf(heading string) int {
	return slices.IndexFunc(contactColumns, func(c contactColumn) bool { return c.MatchString(heading) })
}

// areContactHeadings reports whether a line is a row of headings. One cell that is exactly a known
// heading is enough. Of cells that only begin like one it takes two, since "Telefon zaufania" is a
// contact.
func areContactHeadings(line string) bool {
	// A cell that is exactly a heading scores 2, and a cell that begins like one scores 1. A line
	// with digits or a mail address is a contact whatever its score.
	known := 0
	for _, cell := range builder.Map(strings.Split(textmatch.Fold(line), "\t"), strings.TrimSpace) {
		if at := columnOf(cell); at >= 0 && contactColumns[at].FindString(cell) == cell {
			known += 2
		} else if at >= 0 {
			known++
		}
	}
	return known >= 2 && !strings.ContainsAny(line, "@0123456789")
}

// underHeadings returns a row's cells with the whole name first, bare digits labelled, and no
// leading ordinal.
func underHeadings(cells, headings []string) []string {
	var name, others []string
	for i, cell := range builder.Map(cells, strings.TrimSpace) {
		switch {
		case i >= len(headings):
			others = append(others, cell)
		case nameHeading.MatchString(headings[i]):
			name = append(name, cell)
		case columnOf(headings[i]) >= 0 && bareDigits.MatchString(cell):
			others = append(others, contactColumns[columnOf(headings[i])].label+cell)
		case i > 0 || !ordinal.MatchString(cell): // only a row's number in the first column is dropped
			others = append(others, cell)
		}
	}

	if len(name) == 0 {
		return others
	}
	return slices.Insert(others, 0, strings.Join(name, " "))
}
