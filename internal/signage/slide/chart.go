package slide

import (
	"cmp"
	"image/color"
	"math"
	"regexp"
	"slices"
	"strings"

	"okienko/internal/sheets/table/meaning"
	"okienko/office/signage"
)

// series is a column of amounts.
type series struct {
	name, unit       string
	values           []float64 // NaN where a cell has none
	texts            []string
	total            float64 // as the table gives it, or NaN
	rounded, grouped bool    // how its amounts are written
}

func known(v float64) bool { return !math.IsNaN(v) }

// listed returns the sum of the values.
func (s series) listed() (sum float64) {
	for _, v := range s.values {
		if known(v) {
			sum += v
		}
	}
	return sum
}

// seriesOf reads some rows of a column.
func (p *page) seriesOf(l ledger, n int, rows []int) series {
	s := series{name: meaning.Bare(l.Header[n]), unit: l.Columns[n].Unit, total: math.NaN()}
	for _, i := range rows {
		v := l.value(i, n)
		s.values, s.rounded, s.grouped = append(s.values, v), s.rounded || math.Abs(v) >= million, s.grouped || math.Abs(v) >= 10_000
	}
	for at, i := range rows {
		text, cell := p.amount(s, s.values[at]), l.Rows[i][n]
		if strings.HasSuffix(cell, "*") && strings.Contains(p.words(), "*") {
			text += "*" // the item's text has the footnote
		}
		s.texts = append(s.texts, text)
	}
	if i := l.totalRow(); i >= 0 {
		s.total = l.value(i, n)
	}
	return s
}

// drawn returns the columns that a chart draws.
func (l ledger) drawn() (all []int) {
	for n, c := range l.Columns {
		if c.Role == signage.SeriesColumn {
			all = append(all, n)
		}
	}
	return all
}

func (p *page) allSeries(l ledger) (all []series) {
	for _, n := range l.drawn() {
		all = append(all, p.seriesOf(l, n, l.parts()))
	}
	return slices.DeleteFunc(all, func(s series) bool { return !slices.ContainsFunc(s.values, known) })
}

// inUnit returns the series that can share a scale.
func inUnit(all []series, unit string) []series {
	return slices.DeleteFunc(slices.Clone(all), func(s series) bool { return s.unit != unit })
}

// extent returns the range of all values and of zero, which no chart leaves out.
func extent(all []series) (least, most float64) {
	for _, s := range all {
		for _, v := range s.values {
			if known(v) {
				least, most = min(least, v), max(most, v)
			}
		}
	}
	if most-least < 1e-9 {
		most = least + 1
	}
	return least, most
}

// shapeOf returns the shape that was chosen, or bars if that one would misstate the numbers.
func (p *page) shapeOf(l ledger, all []series) signage.Shape {
	suits := false
	switch p.Content.Shape {
	case signage.Line:
		suits = len(l.parts()) > 1 && len(inUnit(all, all[0].unit)) == len(all)
	case signage.Shares:
		least, _ := extent(all[:1])
		suits = least == 0 && (all[0].unit != "%" || all[0].listed() < 103) // rounded shares may exceed the whole a little
		suits = suits && (len(l.parts()) > 1 || len(all) == 1)              // one row has its parts side by side
		// A full table may have been cut, and then its rows are not the whole.
		suits = suits && (len(l.Rows) < signage.MaxRows || known(all[0].total) || all[0].unit == "%")
	case signage.Progress:
		_, _, suits = l.planAndDone()
	}
	if suits {
		return p.Content.Shape
	}
	return signage.Bars
}

func (p *page) chart() {
	l := p.ledger()
	all := p.allSeries(l)
	if len(all) == 0 {
		p.table() // there are no numbers to draw
		return
	}
	p.listed()
	switch p.shapeOf(l, all) {
	case signage.Line:
		p.above(p.chartHeading(l, all), 0.4, 1.15)
		p.set(p.lines(l.names(l.parts()), all, min(p.free.h, 1.3*p.free.w)), p.free, 1, optical)
	case signage.Shares:
		p.shares(l, all[0])
	case signage.Progress:
		p.progress(l)
	default:
		if upright := p.standing(l, all); upright != nil {
			p.headed(p.heading(), stack(0.5, p.seriesKey(l, all), upright), 1.1)
		} else {
			p.headed(p.chartHeading(l, all), p.bars(l, all), 1.4)
		}
	}
}

func (p *page) totalName(l ledger) string {
	return cmp.Or(strings.TrimRight(ofWhich.ReplaceAllString(l.name(l.totalRow()), ""), ":, "), p.say("slide.data.total"))
}

var ofWhich = regexp.MustCompile(`(?i)\b(w tym|z tego|of which):?$`)

// chartHeading adds to the title what is measured, and the total as a headline.
func (p *page) chartHeading(l ledger, all []series) block {
	s, caption := all[0], light(0.9, p.soft)
	if strings.Contains(strings.ToLower(p.title()), strings.ToLower(s.name)) {
		s.name = ""
	}
	switch {
	case len(all) == 1 && known(s.total):
		return stack(0.1, p.heading(), flowing(0.6, bold(1.7, p.accent).piece(p.amount(s, s.total)), caption.piece(joined(p.totalName(l), s.name))))
	case len(all) == 1:
		return stack(0.1, p.heading(), caption.text(s.name))
	case known(s.total) && l.from == 0:
		return stack(0.2, p.heading(), p.seriesKey(l, all))
	}
	return p.heading()
}

// seriesKey names the series in their order and colours, each with its total if it has one.
func (p *page) seriesKey(l ledger, all []series) block {
	var pieces []piece
	if l.totalRow() >= 0 {
		pieces = append(pieces, light(1, p.soft).piece(p.totalName(l)))
	}
	for n, s := range all {
		if known(s.total) {
			s.name += ": " + p.amount(s, s.total)
		}
		name := bold(1, p.ink).piece(s.name)
		pieces = append(pieces, piece{dotted(p.series(n), name.block), sum(name.width, smalls(1.05))})
	}
	return flowing(0.7, pieces...)
}

// dotted sets a dot of a colour before a block.
func dotted(c color.RGBA, b block) block {
	dot := func(width float64, _ sizes) box {
		return box{width, []element{disc(point{width / 2, width / 2}, width/2, c)}}
	}
	return beside(dot, smalls(0.7), 0.35, middle, b)
}
