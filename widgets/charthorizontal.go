package widgets

import "fyne.io/fyne/v2"

// The dimensions of horizontal bar charts.
const (
	labelShare = 0.4 // of the width
	rowMost    = 46
	rowLeast   = 24
)

// rowsIn returns how many categories fit into an area.
func (c *Chart) rowsIn(a area) int {
	if a.tooSmall() {
		return 0
	}
	return min(len(c.view.Labels), int(a.h/rowLeast))
}

// drawHorizontal draws a horizontal bar chart: a row with name, bars and values for each category that fits.
func (c *Chart) drawHorizontal(a area) {
	rows := c.rowsIn(a)
	pitch := min(rowMost, a.h/float32(rows))
	size := max(chartLeast, min(chartText, pitch*0.42))
	label := a.w * labelShare
	values := c.widest(rows, size)
	scale := (a.w - label - values - 18) / float32(max(1, c.most()))
	for i := range rows {
		y := a.y + float32(i)*pitch
		set := TextStyle{Size: size, Colour: Ink, Lines: max(1, int(pitch/(size*lineSpacing))), Middle: true, Ellipsis: true}
		c.pen.wrapped(c.view.Labels[i], set, c.palette, area{a.x, y, label - 10, pitch})
		c.lieRow(i, area{a.x + label, y, a.w - label, pitch}, scale, size)
	}
	axis := c.pen.box()
	axis.FillColor, axis.StrokeWidth, axis.CornerRadius = c.palette[Line], 0, 0
	place(axis, a.x+label-2, a.y, 2, float32(rows)*pitch)
}

// lieRow draws the second series first, and the first one inside it.
func (c *Chart) lieRow(at int, a area, scale, size float32) {
	end := a.x
	for series := len(c.view.Series) - 1; series >= 0; series-- {
		v := c.value(series, at)
		if v <= 0 {
			continue
		}
		share := float32(0.66)
		if series == 0 && len(c.view.Series) > 1 {
			share = 0.34
		}
		high := a.h * share
		wide := max(2, float32(v)*scale)
		c.bar(series, area{a.x, a.y + (a.h-high)/2, wide, high})
		end = max(end, a.x+wide)
	}
	c.pen.text(c.values(at), TextStyle{Size: size, Bold: true, Colour: Ink, Middle: true}, c.palette, area{end + 8, a.y, a.x + a.w - end - 8, a.h})
}

// values returns the numbers shown at the end of a bar.
func (c *Chart) values(at int) string {
	said := ""
	for series := range c.view.Series {
		if v := c.value(series, at); v != NoValue {
			if said != "" {
				said += " · "
			}
			said += c.said(v)
		}
	}
	return said
}

func (c *Chart) widest(rows int, size float32) float32 {
	wide := float32(0)
	for i := range rows {
		wide = max(wide, measure(c.values(i), size, true))
	}
	return wide
}

// trailing returns a right-aligned text style.
func trailing(size float32) TextStyle {
	return TextStyle{Size: size, Colour: Soft, Align: fyne.TextAlignTrailing, Middle: true}
}
