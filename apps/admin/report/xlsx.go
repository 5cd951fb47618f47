package report

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"

	"okienko/internal/text/phrase"
	"okienko/internal/text/printable"
	"okienko/internal/ui/screen"
)

// XLSX writes a workbook with a sheet for each table. Numbers, dates and times are stored as typed
// values, rounded as everywhere else.
func XLSX(to io.Writer, d screen.Document, translate Translator) (err error) {
	defer printable.Recover("a workbook", &err)
	f := excelize.NewFile()
	defer func() { err = errors.Join(err, f.Close()) }()
	typeface, err := f.GetDefaultFont()
	if err != nil {
		return fmt.Errorf("write a workbook: %w", err)
	}

	book := workbook{
		File:       f,
		palette:    paletteOf(d.Brand),
		translate:  translate,
		typeface:   typeface,
		styles:     make(map[cellStyle]int),
		sheetCount: new(int),
	}
	if err := book.sheets(d); err != nil {
		return fmt.Errorf("write a workbook: %w", err)
	}
	if err := f.SetDocProps(&excelize.DocProperties{Title: translate(d.Title), Creator: "Okienko"}); err != nil {
		return fmt.Errorf("write a workbook: %w", err)
	}
	if err := f.Write(to); err != nil {
		return fmt.Errorf("write a workbook: %w", err)
	}
	return nil
}

// workbook is an XLSX file that is being written. Its copies share the styles and the sheet count.
type workbook struct {
	*excelize.File
	palette
	translate  Translator
	typeface   string
	styles     map[cellStyle]int // the IDs of the styles that the file has so far
	sheetCount *int
}

// sheets writes all sheets of the document.
func (b workbook) sheets(d screen.Document) (err error) {
	if d.Summary != nil {
		err = b.summary(d.Summary)
	}
	for _, t := range d.Tables {
		err = errors.Join(err, b.sheet(t, d))
	}
	if len(d.Glossary.Rows) > 0 {
		err = errors.Join(err, b.glossary(d.Glossary))
	}
	return errors.Join(err, b.notes(d), b.putCrest(b.GetSheetName(0)))
}

// addSheet adds a sheet and returns its name. A new file already has one sheet, so the first call
// renames it.
func (b workbook) addSheet(title phrase.Text) (string, error) {
	name := sheetName(b.translate(title), *b.sheetCount)
	*b.sheetCount++
	if *b.sheetCount == 1 {
		return name, b.SetSheetName(b.GetSheetName(0), name)
	}
	_, err := b.NewSheet(name)
	return name, err
}

// maxSheetName is the maximum length of a sheet name in UTF-16 code units; an emoji takes two.
const maxSheetName = 31

// sheetName converts a title to a valid sheet name. An empty title is replaced by the sheet's
// number, which is no+1.
func sheetName(title string, no int) string {
	name := strings.Map(func(r rune) rune {
		if strings.ContainsRune(`:\/?*[]'`, r) {
			return ' '
		}
		return r
	}, title)
	name = strings.TrimSpace(name)
	if name == "" {
		name = fmt.Sprint(no + 1)
	}
	for len(utf16.Encode([]rune(name))) > maxSheetName {
		_, size := utf8.DecodeLastRuneInString(name)
		name = name[:len(name)-size]
	}
	return name
}

// Sheet layout. A blank row separates the description from the table, so that spreadsheets detect
// the table.
const (
	headRow          = 3
	firstColumnWidth = 42.0 // characters in the first column
	valueWidth       = 15.0 // and in the others
	sheetLineHeight  = 15.0 // points
)

// sheet writes a table on a sheet of its own, below the document's subtitles. The headers and the
// first column stay in view when the sheet scrolls.
func (b workbook) sheet(t screen.Table, d screen.Document) error {
	name, err := b.addSheet(t.Title)
	if err != nil {
		return err
	}

	about := make([]string, 0, len(d.Subtitles))
	for _, line := range d.Subtitles {
		about = append(about, b.translate(line))
	}
	if err := errors.Join(b.SetCellStr(name, "A1", strings.Join(about, ", ")), b.headerRow(name, headRow, t)); err != nil {
		return err
	}

	y := headRow + 1
	for _, row := range t.Rows {
		if err := b.row(name, y, row, false); err != nil {
			return err
		}
		y++
	}
	if err := b.row(name, y, t.Total, true); err != nil {
		return err
	}

	panes := &excelize.Panes{
		Freeze:      true,
		XSplit:      1,
		YSplit:      headRow,
		TopLeftCell: fmt.Sprint("B", headRow+1),
		ActivePane:  "bottomRight",
	}
	return errors.Join(b.setUpPrinting(name, t), b.SetPanes(name, panes))
}

// setUpPrinting sets up legible printing: landscape, with the sheet's name, the headers and the first
// column on every page.
func (b workbook) setUpPrinting(name string, t screen.Table) error {
	const columns = 14 // on a page
	return errors.Join(
		b.fitToPages(name, "landscape", (len(t.Columns)+columns-1)/columns),
		// &L and &R align left and right, &B is bold, &A the sheet's name, &P the page and &N the page count.
		b.SetHeaderFooter(name, &excelize.HeaderFooterOptions{OddHeader: "&L&B&A", OddFooter: "&R&P / &N"}),
		b.SetDefinedName(&excelize.DefinedName{
			Name: "_xlnm.Print_Titles", Scope: name, RefersTo: fmt.Sprintf("'%s'!$A:$A,'%s'!$1:$%d", name, name, headRow),
		}),
	)
}

// fitToPages scales a sheet for printing to the width of across A4 pages.
func (b workbook) fitToPages(name, orientation string, across int) error {
	a4, down := 9, 0 // the code of the paper size, and no limit on pages downwards
	fit := true
	return errors.Join(
		b.SetSheetProps(name, &excelize.SheetPropsOptions{FitToPage: &fit}),
		b.SetPageLayout(name, &excelize.PageLayoutOptions{Size: &a4, Orientation: &orientation, FitToWidth: &across, FitToHeight: &down}),
	)
}

// notes writes the gaps and notes below the wide table, which has every column, or else below the
// first table.
func (b workbook) notes(d screen.Document) error {
	if len(d.Tables) == 0 {
		return nil
	}
	t := d.Tables[max(0, slices.IndexFunc(d.Tables, func(t screen.Table) bool { return t.Wide }))]
	name := sheetName(b.translate(t.Title), 0)
	y := headRow + len(t.Rows) + 3 // after the total and a blank row
	for i, note := range append(slices.Clone(d.Gaps), d.Notes...) {
		if err := b.row(name, y+i, []phrase.Cell{phrase.TextCell(note)}, false); err != nil {
			return err
		}
	}
	return nil
}

// headerRow writes the header row, tall enough for its text.
func (b workbook) headerRow(name string, y int, t screen.Table) error {
	labels, errWords := b.style(cellStyle{bold: true, wraps: true, fill: b.tint})
	numbers, errNumbers := b.style(cellStyle{bold: true, wraps: true, align: "right", fill: b.tint})
	if err := errors.Join(errWords, errNumbers); err != nil {
		return err
	}

	maxLines := 1
	for x, c := range t.Columns {
		at, errAt := excelize.CoordinatesToCellName(x+1, y)
		column, errColumn := excelize.ColumnNumberToName(x + 1)
		width, style := valueWidth, numbers
		if x == 0 {
			width, style = firstColumnWidth, labels
		}
		text := header(c, b.translate)
		maxLines = max(maxLines, linesOf(text, int(width)-2)) // bold letters are wider
		if err := errors.Join(
			errAt, errColumn, b.SetCellStr(name, at, text), b.SetCellStyle(name, at, at, style), b.SetColWidth(name, column, column, width),
		); err != nil {
			return err
		}
	}
	return b.SetRowHeight(name, y, sheetLineHeight*float64(maxLines))
}

// linesOf estimates the number of lines that text takes when wrapped at the given number of
// characters. A word that does not fit in what is left of a line begins a new one, and takes
// further lines if it is longer than a whole line.
func linesOf(text string, letters int) int {
	lines, left := 0, 0
	for word := range strings.FieldsSeq(text) {
		n := utf8.RuneCountInString(word)
		if n > left {
			lines += 1 + n/(letters+1)
			left = letters
		}
		left -= n + 1
	}
	return max(1, lines)
}

// row writes cells into row y of a sheet. Rows are numbered from 1.
func (b workbook) row(name string, y int, cells []phrase.Cell, bold bool) error {
	for x, c := range cells {
		at, err := excelize.CoordinatesToCellName(x+1, y)
		if err != nil {
			return err
		}
		format := cellStyle{bold: bold, format: c.Format}
		switch {
		case c.Kind == phrase.KindEmpty:
			continue
		case c.Kind == phrase.KindNumber:
			format.format = numberFormat(c)
			err = b.SetCellFloat(name, at, c.Float(), c.Decimals, 64) // 64 is the size of the float in bits
		case c.Format != "": // a date or a time, which spreadsheets store as a number of days
			format.align = "left"
			err = b.SetCellFloat(name, at, c.Days, -1, 64) // -1 keeps all decimal places
		default:
			text := b.translate(c.Text)
			err = b.SetCellStr(name, at, text)
			lines := linesOf(text, firstColumnWidth)
			if x == 0 && len(cells) > 1 && lines > 1 { // a lone cell can overflow to the right instead
				format.wraps = true
				err = errors.Join(err, b.SetRowHeight(name, y, sheetLineHeight*float64(lines)))
			}
		}

		style, errStyle := b.style(format)
		if err := errors.Join(err, errStyle, b.SetCellStyle(name, at, at, style)); err != nil {
			return err
		}
	}
	return nil
}

// numberFormat returns the spreadsheet format of a number, such as "0" or "0.00".
func numberFormat(c phrase.Cell) string {
	return strings.TrimSuffix("0."+strings.Repeat("0", c.Decimals), ".")
}

// cellStyle is a cell's style.
type cellStyle struct {
	format      string
	bold, wraps bool
	atBottom    bool    // at the bottom of its row, below the crest
	align       string  // horizontal alignment; numbers default to right
	extraPoints float64 // points above the default size
	fill        [3]int  // none if zero
}

// style returns the ID of a style, and adds the style to the file on first use.
func (b workbook) style(wanted cellStyle) (int, error) {
	if style, known := b.styles[wanted]; known {
		return style, nil
	}
	s := &excelize.Style{
		Font:      &excelize.Font{Family: b.typeface, Size: 11 + wanted.extraPoints, Bold: wanted.bold},
		Alignment: &excelize.Alignment{Vertical: "top", WrapText: wanted.wraps, Horizontal: wanted.align},
	}
	if wanted.atBottom {
		s.Alignment.Vertical = "bottom"
	}
	if wanted.fill != [3]int{} {
		s.Fill = solidFill(wanted.fill)
	}
	if wanted.format != "" {
		s.CustomNumFmt = &wanted.format
	}
	style, err := b.NewStyle(s)
	b.styles[wanted] = style
	return style, err
}
