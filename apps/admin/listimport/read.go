package listimport

import (
	"errors"
	"strings"

	"okienko/internal/sheets/table"
	"okienko/internal/text/textfile"
	"okienko/office/plan"
)

// Input limits, above the size of any real office's list.
const (
	MaxBytes = 4 << 20
	MaxRows  = table.MaxRows
)

// Sheet is one table of a file or of the clipboard. Only a workbook's sheets have names. [Read]
// fills in the rows, and the caller may then set the optional fields.
type Sheet struct {
	Name              string
	Rows              []Row
	Subject           Subject           // subject to assume without headings; optional
	DefaultDepartment plan.DepartmentID // default department of new services; optional

	OpenedFrom Subject // subject of the table from which the import began; optional

	SplitAtCommas bool // the rows were split at commas, which are part of the text if there are no headings

	// These fields are the user's corrections of what was guessed; see layout.go.
	chosenSubject      Subject
	columns            []column
	firstRowIsHeadings bool // although no heading is recognised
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
type Row = table.Row

// FileError is the catalogue key of an error that makes a whole file unreadable.
type FileError string

// The errors that Read returns.
const (
	TooLarge   FileError = "lists.fault_too_large"
	NoWorkbook FileError = "lists.fault_workbook" // unsupported, damaged or password-protected
	NoText     FileError = "lists.fault_text"
	Empty      FileError = "lists.fault_empty"
)

func (f FileError) Error() string { return string(f) }

// LooksLikeList reports whether a file looks like a list rather than like an office file.
func LooksLikeList(data []byte) bool {
	if table.IsWorkbook(data) {
		return true
	}

	// An office file is YAML, so it begins with a comment or with "key: value".
	const sampleBytes = 4096
	sample := textfile.Decode(data[:min(len(data), sampleBytes)], textfile.UTF8)
	firstLine, _, _ := strings.Cut(strings.TrimSpace(sample), "\n")
	isYAML := strings.Contains(firstLine, ": ") || strings.HasPrefix(firstLine, "#")
	return !isYAML && strings.ContainsAny(firstLine, table.Separators)
}

// Read parses a workbook, delimited text or copied cells. The error is a [FileError], or a
// [textfile.AmbiguousError] if the text must first be converted with [table.ToUTF8].
func Read(data []byte) (all []Sheet, err error) {
	if len(data) > MaxBytes {
		return nil, TooLarge
	}

	book, err := table.Open(data)
	switch {
	case errors.As(err, new(*textfile.AmbiguousError)):
		return nil, err
	case errors.Is(err, table.ErrTooLarge):
		return nil, TooLarge
	case errors.Is(err, table.ErrWorkbook):
		return nil, NoWorkbook
	case err != nil:
		return nil, NoText
	case len(book) == 0:
		return nil, Empty
	}

	for _, s := range book {
		if s.IsTruncated {
			return nil, TooLarge
		}
		all = append(all, Sheet{Name: s.Name, Rows: s.Rows(), SplitAtCommas: s.Commas})
	}
	return all, nil
}
