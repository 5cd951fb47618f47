package table

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/daynames"
	"okienko/internal/text/monthnames"
	"okienko/internal/text/textmatch"
)

// Cells are often copied without their headings. This file checks the row that was taken for the
// headings against the rows below it, by comparing the kinds of their cells.

// FirstRow is what the first row of a table turns out to be.
type FirstRow int

// The verdicts on a first row.
const (
	Headings FirstRow = iota
	Data
	Ambiguous // only the editor knows
)

// A kind classifies the content of a cell. The kind of an amount is numberKind followed by its
// unit, so that "120 l" differs from "12 zł".
type kind string

const (
	emptyKind   kind = ""
	wordsKind   kind = "words"
	absentKind  kind = "absent" // a word in place of a value, such as "nieczynne"
	weekdayKind kind = "weekday"
	monthKind   kind = "month"
	dateKind    kind = "date"
	yearKind    kind = "year"
	timeKind    kind = "time"
	contactKind kind = "contact"
	numberKind  kind = "number"
)

// monthName matches the folded name of a month in any form, such as "stycznia" or "stycz".
var monthName = monthnames.Pattern(append([]monthnames.List{monthnames.Polish.Abbreviated, monthnames.Ukrainian.Abbreviated}, monthnames.Whole...)...)

// These patterns match folded texts.
var (
	// absentCell matches what is written in place of a value: "nieczynne", "brak danych", "-".
	absentCell = regexp.MustCompile(`^(?:nieczynn[eya]|zamkniet[eya]|bezplatn\pL+|gratis|za darmo|wstep wolny|brak(?: danych)?|b\.? ?d\.?|` +
		`closed|free|n/a|зачинено|вихідн\pL+|без(?:коштовно|платно|оплатно)|[-–—])$`)

	// monthCell matches the Polish name of a month, such as "styczen".
	monthCell = regexp.MustCompile(`^` + monthnames.Pattern(monthnames.Polish.Alone) + `$`)

	// dateCell matches "5.01.2026", "2026-01-05" and "5-6 stycznia 2026 r.".
	dateCell = regexp.MustCompile(`^(?:\d\d?[./-]\d\d?[./-](?:\d\d|\d{4})|\d{4}-\d\d-\d\d|\d\d?(?:[-–]\d\d?)? ` + monthName + `(?: \d{4})?)(?: ?r\.?)?$`)

	// timeCell matches "8:00", "8.00-15.30" and "od 8 do 15.30".
	timeCell = regexp.MustCompile(`^(?:godz\. ?)?(?:\d\d?:\d\d(?::00| ?[ap]m)?|(?:od )?\d\d?(?:[.:]\d\d)? ?(?:[-–—]|do) ?\d\d?[.:]\d\d)$`)

	// contactCell matches a telephone number or a mail address.
	contactCell = regexp.MustCompile(`^(?:tel\.? ?)?(?:\+\d\d\d? ?)?\(?\d{2,3}\)?[ -]\d{3}[ -]\d\d[ -]?\d\d?$|^\S+@\S+\.\S+$`)

	// usualHeading matches the words that head columns far more often than they name rows.
	usualHeading = regexp.MustCompile(`^(?:l\.? ?p|nr|numer|nazwa|imie|nazwisko|imie i nazwisko|data|termin|dzien|godzin[ay]|miesiac|rok|wiek|linia|klasa|` +
		`miejsce|miejscowosc|solectwo|wies|ulic[ae]|adres|rejon|rodzaj|sprawa|wydzial|referat|stanowisko|funkcja|opis|uwagi|telefon|` +
		`no|name|date|day|time|month|year|age|line|place|address|type|notes|№|назва|дата|день|час|місяць|рік|місце|адреса)[.:]?$`)
)

func kindOf(text string) kind {
	const maxBytes = 60
	c := cell{text: text}
	if len(text) > maxBytes {
		return wordsKind
	}

	switch folded := textmatch.Fold(text); {
	case text == "":
		return emptyKind
	case absentCell.MatchString(folded):
		return absentKind
	case daynames.Parse(text) != nil:
		return weekdayKind
	case monthCell.MatchString(folded):
		return monthKind
	case dateCell.MatchString(folded):
		return dateKind
	case timeCell.MatchString(folded):
		return timeKind
	case contactCell.MatchString(folded):
		return contactKind
	case c.isYear():
		return yearKind
	case meaning.IsAmount(text):
		return numberKind + kind(strings.ToLower(c.symbols()))
	}
	return wordsKind
}

// usualKind returns the kind of most cells that have a value, or wordsKind if they differ.
func usualKind(cells []string) kind {
	var kinds []kind
	for _, text := range cells {
		if k := kindOf(text); k != emptyKind && k != absentKind {
			kinds = append(kinds, k)
		}
	}

	for _, k := range kinds {
		if 2*count(kinds, func(other kind) bool { return other == k }) > len(kinds) {
			return k
		}
	}
	return wordsKind
}

// cellsIn returns the cells of a column that are not empty.
func cellsIn(rows [][]string, column int) (cells []string) {
	for _, r := range rows {
		if column < len(r) && r[column] != "" {
			cells = append(cells, r[column])
		}
	}
	return cells
}

// ClassifyFirstRow compares each cell of a table's first row with most cells below it. A telephone
// number above telephone numbers speaks for a row of data, and a word above them for headings.
func ClassifyFirstRow(first []string, below [][]string) FirstRow {
	const sampleRows = 12
	below = below[:min(len(below), sampleRows)]
	if len(first) < 2 || first[0] == "" || len(below) == 0 {
		return Headings
	}

	var alike, unlike int
	for i, text := range first {
		own, usual := kindOf(text), usualKind(cellsIn(below, i))
		switch {
		case own == emptyKind || usual == wordsKind:
		case i == 0 && own == usual && own == weekdayKind: // whatever stands beside Monday, it is no heading of Tuesday
			return Data
		case own == usual || own == absentKind:
			alike++
		default:
			unlike++
		}
	}

	hasUsualHeading := slices.ContainsFunc(first, func(text string) bool { return usualHeading.MatchString(textmatch.Fold(text)) })
	switch {
	case alike == 0 && unlike == 0 && !hasUsualHeading && isWordedAlike(first, below):
		return Ambiguous
	case alike == 0 || unlike > alike || numbersColumns(first):
		return Headings
	case unlike > 0 || hasUsualHeading: // "Linia;5;12"
		return Ambiguous
	}
	return Data
}

// numbersColumns reports whether the cells after the first number the columns, as in
// "Miesiąc;1;2;3".
func numbersColumns(first []string) bool {
	var r row
	for _, text := range first[1:] {
		r.cells = append(r.cells, cell{text: text})
	}
	return r.isColumnNumbers()
}

// isWordedAlike reports whether a row of words looks like the rows below it, as "Łazy;Jan Nowak"
// does above "Wola;Anna Lis". A heading usually differs from its column in its capitals, in its
// digits, or in being a single word.
func isWordedAlike(first []string, below [][]string) bool {
	type shape struct{ startsLowerCase, hasLowerCase, hasDigit, isOneWord bool }
	shapeOf := func(text string) shape {
		return shape{
			startsLowerCase: startsLowerCase.MatchString(text),
			hasLowerCase:    strings.ContainsFunc(text, unicode.IsLower),
			hasDigit:        strings.ContainsFunc(text, unicode.IsDigit),
			isOneWord:       !strings.Contains(text, " "),
		}
	}

	for i, text := range first {
		cells := cellsIn(below, i)
		if text == "" && len(cells) == 0 {
			continue
		}
		alike := count(cells, func(other string) bool { return shapeOf(other) == shapeOf(text) })
		if text == "" || alike < 2 || 2*alike <= len(cells) {
			return false
		}
	}
	return true
}
