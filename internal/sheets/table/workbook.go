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

// sheetCost is what spend is charged for opening a sheet, in bytes, on top of the sheet's size.
const sheetCost = 64 << 10

// workbookReader is the state of reading an XLSX file with the library excelize. The file is an archive
// of XML files, called parts. Its cells refer by number to shared texts, each of which is stored
// once.
type workbookReader struct {
	*excelize.File
	locale      locale
	parts       map[string]string // the names of the archive's files, by the ID of their relationship
	styles      []cellStyle
	runs        map[string][]run // the runs of each shared text that has several fonts, by the text's number
	longestText int              // bytes of the longest shared text
	limit       int              // the largest allowed size of the unpacked file, in bytes
	bytesRead   int              // the work so far; a small file may use one text or sheet again and again
}

// spend adds to the count of bytes read, and returns ErrTooLarge once it is over twice the limit.
func (w *workbookReader) spend(bytes int) error {
	w.bytesRead += bytes
	if w.bytesRead > 2*w.limit {
		return ErrTooLarge
	}
	return nil
}

// readWorkbook returns the visible sheets as Excel shows them in a locale. limit is the largest
// allowed size of the unpacked file.
func readWorkbook(data []byte, limit int, l locale) (all Workbook, err error) {
	defer func() {
		if recover() != nil { // the library panics on some damaged files
			all, err = nil, ErrWorkbook
		}
	}()

	data, truncatedParts, err := excerptOf(data, limit)
	if err != nil {
		return nil, err
	}

	book, err := excelize.OpenReader(bytes.NewReader(data), excelize.Options{
		UnzipSizeLimit:    int64(len(data)),
		UnzipXMLSizeLimit: int64(len(data)),
	})
	if err != nil {
		return nil, ErrWorkbook
	}
	defer book.Close()
	if len(book.GetSheetList()) == 0 {
		return nil, ErrWorkbook // another kind of document
	}

	w := &workbookReader{
		File:   book,
		locale: l,
		parts:  make(map[string]string),
		runs:   make(map[string][]run),
		limit:  limit,
	}
	w.readIndex()
	for i, listed := range book.WorkBook.Sheets.Sheet {
		isHidden := listed.State != "" && listed.State != "visible"
		if isHidden || len(all) == maxSheets {
			continue
		}

		s, err := w.readSheet(listed.Name, w.parts[listed.ID])
		if err != nil {
			return nil, err
		}
		s.IsTruncated = s.IsTruncated || truncatedParts[w.parts[listed.ID]]
		s.Name = CleanCell(listed.Name)
		s.isActive = i == book.GetActiveSheetIndex()
		all = append(all, s)
	}
	return all, nil
}

// readIndex fills in parts, styles, runs and longestText.
func (w *workbookReader) readIndex() {
	var index struct {
		Parts []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
		Texts []struct {
			Markup []byte `xml:",innerxml"`
			Runs   []run  `xml:"r"`
		} `xml:"si"`
	}
	// The first file fills index.Parts, and the second index.Texts.
	w.decode("xl/_rels/workbook.xml.rels", &index)
	w.decode("xl/sharedStrings.xml", &index)

	for _, p := range index.Parts {
		w.parts[p.ID] = path.Join("xl", strings.TrimPrefix(p.Target, "/xl/"))
	}

	var all styles
	w.decode("xl/styles.xml", &all)
	w.styles = all.resolve(w.locale)

	for i, text := range index.Texts {
		if len(text.Runs) > 0 {
			w.runs[strconv.Itoa(i)] = text.Runs
		}
		w.longestText = max(w.longestText, len(text.Markup))
	}
}

// decode unmarshals a part of the archive, up to its first error, and returns the part's size.
func (w *workbookReader) decode(name string, into any) (size int) {
	part, _ := w.Pkg.Load(name)
	data, _ := part.([]byte)
	_ = xml.Unmarshal(data, into)
	return len(data)
}

// readSheet reads the sheet that has the given name and is stored in the given part.
func (w *workbookReader) readSheet(name, part string) (s Sheet, err error) {
	var l layout
	if err := w.spend(sheetCost + w.decode(part, &l)); err != nil {
		return s, err
	}

	for _, r := range l.Rows {
		// The library builds a whole row before spend can count it. So refuse a row that would pass
		// the limit if each of its cells had the longest text.
		if len(r.Cells) > w.limit/(w.longestText+1) {
			return s, ErrTooLarge
		}
	}

	s, err = w.readRows(name, l.byLine())
	l.apply(&s)
	return s, err
}

// readRows reads a sheet's rows through excelize. byLine has the same rows as the file stores them.
func (w *workbookReader) readRows(name string, byLine map[int][]storedCell) (s Sheet, err error) {
	shown, err := w.Rows(name)
	if err != nil {
		return s, nil // a sheet that is a chart
	}

	for line := 1; !s.IsTruncated && line <= excelize.TotalRows && shown.Next(); line++ {
		hidden := shown.GetRowOpts().Hidden
		texts, err := shown.Columns()
		if err != nil {
			return s, ErrWorkbook
		}

		size := 1
		for _, text := range texts {
			size += 1 + len(text)
		}
		if err := w.spend(size); err != nil {
			return s, err
		}

		s.hasMoreColumns = s.hasMoreColumns || len(texts) > maxColumns
		w.addRow(&s, row{line: line, hidden: hidden}, texts, byLine[line])
	}

	if shown.Error() != nil {
		return s, ErrWorkbook
	}
	return s, nil
}

// addRow fills r with its cells and adds it to the sheet. texts are the cells as the library shows
// them, and stored as the file has them. Text that is struck out is dropped and noted. If all words
// of the row are, they stay, and the row is marked hidden.
func (w *workbookReader) addRow(s *Sheet, r row, texts []string, stored []storedCell) {
	r.cells = make([]cell, min(len(texts), maxColumns))
	struck := slices.Clone(r.cells)
	column := 0
	for _, c := range stored {
		// A cell comes next after the previous one, unless it has a name such as "D7".
		column++
		if c.Name != "" {
			column, _, _ = excelize.CellNameToCoordinates(c.Name)
		}
		// A formula without a value was never computed. One of type "str" gives a text, which may
		// rightly be empty.
		if c.Formula != nil && c.Value == "" && c.Type != "str" && !r.hidden {
			s.uncomputedCells = append(s.uncomputedCells, c.Name)
		}
		if i := column - 1; 0 <= i && i < len(r.cells) {
			r.cells[i], struck[i] = w.readCell(c, texts[i])
		}
	}

	allStruck := slices.ContainsFunc(struck, cell.isWord) && !slices.ContainsFunc(r.cells, cell.isWord)
	for i, c := range struck {
		if c.isFilled() && allStruck {
			r.cells[i], r.hidden = c, true
		} else if c.isFilled() && !r.hidden {
			s.struckTexts = append(s.struckTexts, c.text)
		}
	}
	s.add(r)
}

// readCell returns the text of a cell, and separately what is struck out in it. text is the cell as
// excelize formats it, in English.
func (w *workbookReader) readCell(c storedCell, text string) (kept, struck cell) {
	style := cellStyle{format: builtInFormats[0]}
	if c.Style < uint(len(w.styles)) {
		style = w.styles[c.Style]
	}

	// A cell's type is "b" for true or false, "d" for a date in ISO 8601, "n" or none for a number,
	// and "s" for a shared text.
	switch value, err := strconv.ParseFloat(c.Value, 64); {
	case c.Type == "b" && value == 0:
		text = w.locale.no
	case c.Type == "b":
		text = w.locale.yes
	case c.Type == "d":
		text = w.locale.formatISODate(c.Value, style.format)
	case err == nil && (c.Type == "" || c.Type == "n"):
		from1904 := w.WorkBook.WorkbookPr != nil && w.WorkBook.WorkbookPr.Date1904
		text = w.locale.formatNumber(value, style.format, text, from1904)
	}

	runs := []run{{Text: plaintext.Decode(text)}}
	if several := w.runs[c.Value]; c.Type == "s" && several != nil {
		runs = several
	}
	text, struckText := joinRuns(runs, style.struck)

	kept = cellOf(strings.ReplaceAll(text, "_x000D_", "")) // a carriage return, as XLSX escapes it
	kept.indented = kept.indented || style.indented
	return kept, cellOf(struckText)
}
