package source

import (
	"errors"

	"okienko/internal/sheets/table"
	"okienko/internal/text/textfile"
	"okienko/office/feature"
	"okienko/office/signage"
)

// readSpreadsheet reads a workbook or a CSV file. CSV is the only format of a source whose standard
// names no encoding, so the error may be a [textfile.AmbiguousError].
func readSpreadsheet(o signage.Origin, doc document) (signage.Data, error) {
	if doc.charset != "" && !table.IsWorkbook(doc.body) {
		return table.ReadSource([]byte(textfile.Decode(doc.body, doc.charset)), o)
	}

	d, err := table.ReadSource(doc.body, o)
	_, isAmbiguous := errors.AsType[*textfile.AmbiguousError](err)
	canStoreChoice := o.Reading.Level == 0 || o.Reading.Level >= feature.SourceEncodings
	if !isAmbiguous || canStoreChoice {
		return d, err
	}

	// Until the office's upgrade is complete, nobody can choose an encoding, and the table would
	// leave the screens meanwhile. So the office's code page is used, and a note says so.
	o.Encoding = textfile.Encodings(o.Reading.Language)[0]
	d, err = table.ReadSource(doc.body, o)
	return withFirstNote(d, note("feeds.note_code_page", "Encoding", o.Encoding)), err
}
