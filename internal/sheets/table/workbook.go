package table

import (
	"bytes"
	"encoding/xml"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"okienko/internal/text/plaintext"
)

// sheetWork is what opening a sheet counts for, in bytes.
const sheetWork = 64 << 10

// workbook is the reading of one file.
type workbook struct {
	*excelize.File
	parts   map[string]string // the names of the archive's files, by the ID of their relationship
	longest int               // bytes of the longest shared text
	limit   int               // bytes of the unpacked file
	work    int               // bytes gone through: a small file may use one text or one sheet again and again
}

// spend counts work, and fails past the limit.
func (w *workbook) spend(bytes int) error {
	if w.work += bytes; w.work > 2*w.limit {
		return ErrTooLarge
	}
	return nil
}

// readWorkbook returns the sheets as Excel shows them: without what is hidden, and rounded alike.
func readWorkbook(data []byte, limit int) (all []sheet, err error) {
	defer func() {
		if recover() != nil { // the library panics on some damaged files
			all, err = nil, ErrWorkbook
		}
	}()
	book, err := excelize.OpenReader(bytes.NewReader(data), excelize.Options{
		UnzipSizeLimit: int64(limit), UnzipXMLSizeLimit: int64(limit), ShortDatePattern: "dd.mm.yyyy", LongTimePattern: "h:mm:ss",
	})
	if err != nil && strings.Contains(err.Error(), "unzip size exceeds") {
		return nil, ErrTooLarge
	} else if err != nil {
		return nil, ErrWorkbook
	}
	defer book.Close()
	if len(book.GetSheetList()) == 0 {
		return nil, ErrWorkbook // another kind of document
	}
	w := &workbook{File: book, parts: make(map[string]string), limit: limit}
	w.index()
	for _, listed := range book.WorkBook.Sheets.Sheet {
		if listed.State != "" && listed.State != "visible" {
			continue
		}
		s, err := w.sheet(listed.Name, w.parts[listed.ID])
		if err != nil {
			return nil, err
		}
		if len(s.rows) > 0 {
			all = append(all, s)
		}
	}
	return all, nil
}

// index fills in parts and longest.
func (w *workbook) index() {
	var index struct {
		Parts []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
		Texts []struct {
			Markup []byte `xml:",innerxml"`
		} `xml:"si"`
	}
	w.decode("xl/_rels/workbook.xml.rels", &index)
	w.decode("xl/sharedStrings.xml", &index)
	for _, p := range index.Parts {
		w.parts[p.ID] = path.Join("xl", strings.TrimPrefix(p.Target, "/xl/"))
	}
	for _, text := range index.Texts {
		w.longest = max(w.longest, len(text.Markup))
	}
}

// decode reads a file of the archive as far as it is sound, and returns its size.
func (w *workbook) decode(name string, into any) (size int) {
	part, _ := w.Pkg.Load(name)
	data, _ := part.([]byte)
	_ = xml.Unmarshal(data, into)
	return len(data)
}

func (w *workbook) sheet(name, part string) (s sheet, err error) {
	var l layout
	if err := w.spend(sheetWork + w.decode(part, &l)); err != nil {
		return s, err
	}
	for _, r := range l.Rows {
		if len(r.Cells) > w.limit/(w.longest+1) { // the library reads a row at once
			return s, ErrTooLarge
		}
	}
	s, err = w.cells(name)
	l.apply(&s)
	return s, err
}

// cells reads each row twice: as it is shown, and as it is stored, which tells numbers from text.
func (w *workbook) cells(name string) (s sheet, err error) {
	shown, err := w.Rows(name)
	if err != nil {
		return s, nil // a sheet that is a chart
	}
	stored, err := w.Rows(name)
	if err != nil {
		return s, ErrWorkbook
	}
	for line := 1; !s.more && line <= excelize.TotalRows && shown.Next() && stored.Next(); line++ {
		hidden := shown.GetRowOpts().Hidden
		texts, err1 := shown.Columns()
		values, err2 := stored.Columns(excelize.Options{RawCellValue: true})
		if err1 != nil || err2 != nil {
			return s, ErrWorkbook
		}
		size := 1
		for _, text := range texts {
			size += 1 + len(text)
		}
		if err := w.spend(size); err != nil {
			return s, err
		}
		cells := make([]cell, min(len(texts), len(values), maxColumns))
		for i := range cells {
			_, notNumber := strconv.ParseFloat(values[i], 64)
			cells[i] = cell{text: oneLine(plaintext.Decode(texts[i])), typed: notNumber == nil}
		}
		if !hidden && slices.ContainsFunc(cells, cell.filled) {
			s.rows = append(s.rows, row{line, cells})
			s.more = len(s.rows) == maxRows
		}
	}
	if shown.Error() != nil {
		return s, ErrWorkbook
	}
	return s, nil
}
