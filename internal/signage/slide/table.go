package slide

import (
	"regexp"
	"strings"

	"okienko/internal/sheets/table/headings"
	"okienko/internal/text/i18n"
	"okienko/office/signage"
)

// listed sets the frame of a table, a list or a chart: margins, credit and link.
func (p *page) listed() {
	p.indent()
	p.credited("")
	p.linked(p.Content.Link)
}

func (p *page) table() {
	p.listed()
	p.headed(p.heading(), p.grid(), 1.3)
}

// column is a column of a table, ready to be set.
type column struct {
	cells         []block // the header first
	least, wanted float64 // widths in ems: of the longest word, and of the longest cell
	numbers       bool
}

func (p *page) column(n int) column {
	g := p.Content.Data.Table
	texts, numbers := localised(p.lang, g, n)
	c := column{numbers: numbers && n > 0}
	for i, text := range append([]string{g.Header[n]}, texts...) {
		t := light(1, p.ink).atMost(p.brief)
		if i == 0 {
			t.face, t.colour = semiBold(), p.accent
		}
		if text = legibleSigns(text); c.numbers {
			t.align, t.face = end, semiBold()
		}
		const longestWord = 11 // ems; a longer one is broken before it makes the whole table small
		cell, least := t.text(text), min(t.longestWord(text), longestWord)
		if numbers && i > 0 && number.MatchString(g.Rows[i-1][n]) {
			cell, least = t.line(text), t.face.width(text)
		}
		c.cells = append(c.cells, cell)
		c.least, c.wanted = max(c.least, least+0.01), max(c.wanted, t.face.width(text)+0.01)
	}
	return c
}

func (p *page) grid() block {
	g := p.Content.Data.Table
	if len(g.Header) == 0 {
		return nil
	}
	all := make([]column, len(g.Header))
	for n := range all {
		all[n] = p.column(n)
	}
	return func(width float64, s sizes) box {
		widths, gap, fits := columnWidths(all, width, s)
		if !fits {
			return tooWide
		}
		row := func(i int, align float64) block {
			var cells []block
			for _, c := range all {
				cells = append(cells, c.cells[i])
			}
			return func(float64, sizes) box { return columns(s, widths, gap, align, cells...) }
		}
		var rows []block
		for i := range g.Rows {
			rows = append(rows, row(i+1, start))
		}
		return airy(0.28, 0.4, stack(0.28, row(0, end), rule(p.accent, 0.07)), ruled(p.surface, 0.28, rows...))(width, s)
	}
}

// columnWidths gives each column its longest word, and shares the rest among those that would wrap.
func columnWidths(all []column, width float64, s sizes) (widths []float64, gap float64, fits bool) {
	size, least, wanted := s.of(1), 0.0, 0.0
	for _, c := range all {
		least, wanted = least+c.least*size, wanted+c.wanted*size
	}
	gap = 1.1 * s.step
	room := width - gap*float64(len(all)-1)
	for _, c := range all {
		if room >= wanted {
			widths = append(widths, c.wanted*size+(room-wanted)/float64(len(all)))
		} else {
			widths = append(widths, size*(c.least+(c.wanted-c.least)*(room-least)/(wanted-least)))
		}
	}
	// Smaller text is better than every row in two lines.
	return widths, gap, room >= least && (room >= wanted || size <= 1.001*s.legible)
}

// number matches a number as a table stores it. "007" is a name.
var number = regexp.MustCompile(`^(-?)(0|[1-9]\d{0,17})(?:\.(\d+))?$`)

// localised returns a column with its numbers as a language writes them, and whether most cells are
// numbers. They get the same decimals; thousands are grouped only if one has five digits, which
// spares years. Telephone numbers and codes stay as they are.
func localised(lang string, g signage.Grid, n int) (cells []string, numbers bool) {
	var count, other, digits, decimals int
	for _, row := range g.Rows {
		cells = append(cells, row[n])
		if parts := number.FindStringSubmatch(row[n]); parts != nil {
			count, digits, decimals = count+1, max(digits, len(parts[2])), max(decimals, len(parts[3]))
		} else if len([]rune(row[n])) > 1 {
			other++
		}
	}
	if count <= other || headings.OfCodes(g.Header[n]) {
		return cells, false
	}
	if decimals == 1 && (digits > 4 || headings.OfMoney(g.Header[n])) {
		decimals = 2 // money, whose last zero a spreadsheet has dropped
	}
	for i, cell := range cells {
		cells[i] = written(lang, cell, decimals, digits > 4)
	}
	return cells, true
}

// written returns a stored number with at least some decimals. Other text stays as it is.
func written(lang, cell string, decimals int, grouped bool) string {
	parts := number.FindStringSubmatch(cell)
	if parts == nil {
		return cell
	}
	whole, fraction, separator := parts[2], parts[3], "\u00a0"
	if i18n.Point(lang) == "." {
		separator = ","
	}
	for at := len(whole) - 3; grouped && at > 0; at -= 3 {
		whole = whole[:at] + separator + whole[at:]
	}
	if fraction += strings.Repeat("0", max(0, decimals-len(fraction))); fraction != "" {
		whole += i18n.Point(lang) + fraction
	}
	return strings.Replace(parts[1], "-", "−", 1) + whole
}
