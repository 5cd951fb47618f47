package table

import (
	"bytes"
	"encoding/xml"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"okienko/internal/plaintext"
)

const maxUnpacked = 64 << 20

// readWorkbook returns the sheets as Excel shows them: without what is hidden, and rounded alike.
func readWorkbook(data []byte) (all []sheet, err error) {
	defer func() {
		if recover() != nil { // the library panics on some damaged files
			all, err = nil, ErrWorkbook
		}
	}()
	book, err := excelize.OpenReader(bytes.NewReader(data), excelize.Options{
		UnzipSizeLimit: maxUnpacked, UnzipXMLSizeLimit: maxUnpacked, ShortDatePattern: "dd.mm.yyyy", LongTimePattern: "h:mm:ss",
	})
	if err != nil && strings.Contains(err.Error(), "unzip size exceeds") {
		return nil, ErrTooLarge
	} else if err != nil {
		return nil, ErrWorkbook
	}
	defer book.Close()
	names := book.GetSheetList()
	if len(names) == 0 {
		return nil, ErrWorkbook // another kind of document
	}
	for i, name := range names {
		if shown, err := book.GetSheetVisible(name); err != nil || !shown {
			continue
		}
		s, err := readSheet(book, name)
		if err != nil {
			return nil, ErrWorkbook
		}
		if readLayout(book, i).apply(&s); len(s.rows) > 0 {
			all = append(all, s)
		}
	}
	return all, nil
}

// readSheet reads each row twice: as it is shown, and as it is stored, which tells numbers from text.
func readSheet(book *excelize.File, name string) (s sheet, err error) {
	shown, err := book.Rows(name)
	if err != nil {
		return s, nil // a sheet that is a chart
	}
	stored, err := book.Rows(name)
	if err != nil {
		return s, err
	}
	for line := 1; !s.more && line <= excelize.TotalRows && shown.Next() && stored.Next(); line++ {
		hidden := shown.GetRowOpts().Hidden
		texts, err := shown.Columns()
		if err != nil {
			return s, err
		}
		values, err := stored.Columns(excelize.Options{RawCellValue: true})
		if err != nil {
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
	return s, shown.Error()
}

// layout is read here because the library, to tell it, makes a cell for every position up to the last.
type layout struct {
	Columns []struct {
		First  int  `xml:"min,attr"`
		Last   int  `xml:"max,attr"`
		Hidden bool `xml:"hidden,attr"`
	} `xml:"cols>col"`
	Merged []struct {
		Range string `xml:"ref,attr"`
	} `xml:"mergeCells>mergeCell"`
}

func readLayout(book *excelize.File, index int) (l layout) {
	decode := func(name string, into any) {
		part, _ := book.Pkg.Load(name)
		data, _ := part.([]byte)
		_ = xml.Unmarshal(data, into) // what is missing or damaged has no layout
	}
	var parts struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	decode("xl/_rels/workbook.xml.rels", &parts)
	for _, p := range parts.All {
		if p.ID == book.WorkBook.Sheets.Sheet[index].ID {
			decode(path.Join("xl", strings.TrimPrefix(p.Target, "/xl/")), &l)
		}
	}
	return l
}

func (l layout) apply(s *sheet) {
	for _, m := range l.Merged[:min(len(l.Merged), maxRows*maxColumns/2)] {
		s.merge(m.Range)
	}
	for i := range s.rows {
		r := &s.rows[i]
		for _, c := range l.Columns {
			if first, last := max(c.First-1, 0), min(c.Last, len(r.cells)); c.Hidden && first < last {
				clear(r.cells[first:last])
			}
		}
		for len(r.cells) > 0 && !r.cells[len(r.cells)-1].filled() {
			r.cells = r.cells[:len(r.cells)-1]
		}
	}
	s.rows = slices.DeleteFunc(s.rows, func(r row) bool { return len(r.cells) == 0 })
}

// merge repeats the first cell of a range such as D48:D49 in the others.
func (s *sheet) merge(cells string) {
	first, last, _ := strings.Cut(cells, ":")
	left, top, _ := excelize.CellNameToCoordinates(first)
	right, bottom, _ := excelize.CellNameToCoordinates(last)
	right = min(right, maxColumns)
	at, found := slices.BinarySearchFunc(s.rows, top, func(r row, line int) int { return r.line - line })
	if !found || left < 1 || left > right || !s.rows[at].at(left-1).filled() {
		return
	}
	value := s.rows[at].at(left - 1)
	for ; at < len(s.rows) && s.rows[at].line <= bottom; at++ {
		r := &s.rows[at]
		r.cells = append(r.cells, make([]cell, max(0, right-len(r.cells)))...)
		for column := left; column <= right; column++ {
			value.spans = column > left
			r.cells[column-1] = value
		}
	}
}
