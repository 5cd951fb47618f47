package source

import (
	"errors"

	"okienko/internal/sheets/table"
	"okienko/internal/text/textfile"
	"okienko/office/feature"
	"okienko/office/signage"
)

// readSpreadsheet reads a workbook or a CSV file. A table with invalid text waits until an editor
// has chosen its encoding, so the error may be a [textfile.AmbiguousError].
func readSpreadsheet(o signage.Origin, doc document) (signage.Data, error) {
	if table.IsWorkbook(doc.body) {
		return table.ReadSource(doc.body, o)
	}

	// Package table reports invalid text, because it can tell it from a binary file.
	if name, err := doc.encoding(); err == nil {
		o.Encoding = name
	}
	d, err := table.ReadSource(doc.body, o)
	_, isAmbiguous := errors.AsType[*textfile.AmbiguousError](err)
	if !isAmbiguous || isAtLevel(o, feature.SourceEncodings) {
		return d, err
	}

	// Until the office's upgrade is complete, nobody can choose an encoding, and the table would
	// leave the screens meanwhile. So the office's code page is used, and a note says so.
	o.Encoding = textfile.Encodings(o.Reading.Language)[0]
	d, err = table.ReadSource(doc.body, o)
	return withFirstNote(d, note("feeds.note_code_page", "Encoding", o.Encoding)), err
}
