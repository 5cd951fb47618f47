package lists

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"okienko/internal/text/plaintext"
	"okienko/office/plan"
)

// Input limits, above the size of any real office's list.
const (
	MostBytes = 4 << 20
	MostRows  = 2000
	mostCells = 100 // per row
	unpacked  = 64 << 20
)

// Sheet is one table. Only a workbook's sheets have names.
type Sheet struct {
	Name   string
	Rows   []Row
	About  Subject           // subject to assume without headings; optional
	Beside plan.DepartmentID // default department of new services; optional

	Commas bool // split at commas, which are part of the text if there are no headings
}

// Subject is what a list is about.
type Subject string

// The subjects of lists.
const (
	Services    Subject = "services"
	People      Subject = "people"
	Departments Subject = "departments"
)

// Row is a non-empty row of a table.
type Row struct {
	Line  int // spreadsheet row number
	Cells []string
}

// Fault is the catalogue key of an error that makes a whole file unreadable.
type Fault string

// The faults of a file as a whole.
const (
	TooLarge   Fault = "lists.fault_too_large"
	NoWorkbook Fault = "lists.fault_workbook" // unsupported, damaged or password-protected
	NoText     Fault = "lists.fault_text"
	Empty      Fault = "lists.fault_empty"
)

func (f Fault) Error() string { return string(f) }

// LooksLikeList reports whether a file looks like a list rather than like an office file.
func LooksLikeList(data []byte) bool {
	if IsWorkbook(data) {
		return true
	}
	first, _, _ := strings.Cut(strings.TrimSpace(Decode(data[:min(len(data), 4096)])), "\n")
	return !strings.Contains(first, ": ") && !strings.HasPrefix(first, "#") && strings.ContainsAny(first, separators)
}

// IsWorkbook reports whether a file is packed as workbooks are, and so is no text.
func IsWorkbook(data []byte) bool {
	return bytes.HasPrefix(data, []byte("PK\x03\x04")) || bytes.HasPrefix(data, []byte("\xd0\xcf\x11\xe0"))
}

// Read parses a workbook, delimited text or copied cells. Any error is a Fault.
func Read(data []byte) (all []Sheet, err error) {
	switch {
	case len(data) > MostBytes:
		return nil, TooLarge
	case IsWorkbook(data):
		all, err = workbook(data)
	default:
		all, err = separated(Decode(data))
	}
	if err == nil && len(all) == 0 {
		err = Empty
	}
	return all, err
}

func workbook(data []byte) (all []Sheet, err error) {
	f, err := excelize.OpenReader(bytes.NewReader(data), excelize.Options{UnzipSizeLimit: unpacked, UnzipXMLSizeLimit: unpacked})
	if err != nil {
		return nil, NoWorkbook
	}
	defer f.Close()
	for _, name := range f.GetSheetList() {
		if shown, err := f.GetSheetVisible(name); err != nil || !shown {
			continue
		}
		rows, err := f.Rows(name)
		if err != nil {
			continue // a sheet that is a chart
		}
		s := Sheet{Name: name}
		for line := 1; rows.Next(); line++ {
			cells, err := rows.Columns()
			if err != nil {
				return nil, NoWorkbook
			}
			if err := s.add(line, cells); err != nil {
				return nil, err
			}
		}
		if rows.Error() != nil {
			return nil, NoWorkbook
		}
		if len(s.Rows) > 0 {
			all = append(all, s)
		}
	}
	return all, nil
}

// dropControl is a strings.Map function that drops control characters, such as terminal escapes, except
// newline and tab.
func dropControl(r rune) rune {
	if unicode.IsControl(r) && r != '\n' && r != '\t' {
		return -1
	}
	return r
}

// add appends a row unless it is empty.
func (s *Sheet) add(line int, cells []string) error {
	last := 0 // a coloured row has cells to the edge of the sheet
	for i := range cells {
		cells[i] = strings.TrimSpace(strings.Map(dropControl, norm.NFC.String(cells[i])))
		if cells[i] != "" {
			last = i + 1
		}
	}
	cells = cells[:last]
	switch {
	case last == 0:
		return nil
	case len(s.Rows) == MostRows || len(cells) > mostCells:
		return TooLarge
	}
	s.Rows = append(s.Rows, Row{Line: line, Cells: cells})
	return nil
}

// separators are tried in this order: copied cells have tabs, and a list in Polish has
// commas within its texts.
const separators = "\t;,|"

func separated(text string) ([]Sheet, error) {
	if strings.ContainsRune(text, 0) {
		return nil, NoText
	}
	text = strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
	before := 1 // number of the text's first line
	if first, rest, _ := strings.Cut(text, "\n"); len(first) == len("sep=;") && strings.HasPrefix(first, "sep=") {
		text, before = rest, 2
	}
	var best Sheet
	most := -1
	for _, r := range separators {
		s, alike, err := split(text, r, before)
		if err != nil {
			return nil, err
		}
		if alike > most {
			best, most = s, alike
			best.Commas = r == ','
		}
	}
	if len(best.Rows) == 0 {
		return nil, Empty
	}
	return []Sheet{best}, nil
}

// split parses text with one separator. alike is the largest number of rows with the same cell
// count, ignoring single-cell rows.
func split(text string, separator rune, before int) (s Sheet, alike int, err error) {
	r := csv.NewReader(strings.NewReader(text))
	r.Comma, r.LazyQuotes, r.FieldsPerRecord = separator, true, -1
	lengths := make(map[int]int)
	for {
		cells, err := r.Read()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return s, 0, NoText
		}
		line, _ := r.FieldPos(0)
		if err := s.add(line+before-1, cells); err != nil {
			return s, 0, err
		}
		if len(cells) > 1 {
			lengths[len(cells)]++
			alike = max(alike, lengths[len(cells)])
		}
	}
	return s, alike, nil
}

// Decode guesses the encoding of data and converts it to UTF-8. Excel in Poland saves
// Windows-1250, and old lists use ISO 8859-2 or the DOS code page.
func Decode(data []byte) string {
	text := plaintext.Decode(string(data))
	if utf8.ValidString(text) {
		return text
	}
	best, most := text, 0
	for i, letters := range []*charmap.Charmap{charmap.Windows1250, charmap.Windows1251, charmap.ISO8859_2, charmap.CodePage852} {
		read, err := letters.NewDecoder().String(text)
		if err != nil {
			continue
		}
		if n := languageScore(read); i == 0 || n > most {
			best, most = read, n
		}
	}
	return best
}

// languageScore scores how much a text looks like Polish or Ukrainian.
func languageScore(text string) (n int) {
	var last rune
	for _, r := range text {
		switch {
		case r < utf8.RuneSelf, strings.ContainsRune("„”“’–—…•°§€\u00a0", r):
		case strings.ContainsRune("ąćęłńóśźżĄĆĘŁŃÓŚŹŻ", r):
			n++
		case unicode.Is(unicode.Cyrillic, r) && (last > unicode.MaxASCII || !unicode.IsLetter(last)):
			n++
		default:
			n--
		}
		if unicode.Is(unicode.Cyrillic, last) && r < utf8.RuneSelf && unicode.IsLetter(r) {
			n -= 2 // no word mixes Cyrillic and Latin
		}
		last = r
	}
	return n
}
