package framed

import (
	"math"

	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/internal/ui/plot"
	"okienko/internal/ui/screen"
	"okienko/internal/window/page/surface"
)

// This file draws Chart blocks. Package plot computes the geometry of columns, lines and bars; the
// functions here add the card, the legend, the axes and the tooltips.

// legendHeight is the height of a chart's legend.
const legendHeight = 20

// titledCard lays out a card with a block's title, hint and legend above a drawing, and a note
// below. The legend is beside the title if it fits there.
func (w *Window) titledCard(b page.Block, width float32, drawing piece, note string) piece {
	width -= 2 * pad
	title := w.localize(b.Text)
	hint := w.localize(b.Hint)
	legendWidth := w.legendWidth(b.Chart)

	head := stack(0,
		w.text(title, strongStyle.WithColour(w.Foreground), width),
		w.text(hint, smallStyle.WithColour(w.SecondaryText), width))
	switch {
	case legendWidth == 0: // a single series needs no legend
	case title != "" && w.Width(title, strongStyle)+legendWidth <= width:
		head = head.padded(0, 0, func(r rect) {
			w.legend(area(r.Right()-legendWidth+pad, r.Y, legendWidth, legendHeight), b.Chart) // legendWidth includes a pad after the last name
		})
	default:
		head = stack(2, head, fixed(legendHeight, func(r rect) { w.legend(r, b.Chart) }))
	}

	footnote := w.text(note, tinyStyle.WithColour(w.SecondaryText), width)
	return stack(smallGap, head, drawing, footnote).padded(pad, gap, w.card)
}

// legendWidth returns the width of a chart's legend, or 0 if it needs none. Each series takes one
// pad for its colour sample, then its name, and one pad after the name.
func (w *Window) legendWidth(c screen.Chart) (width float32) {
	if len(c.Series) > 1 {
		for _, s := range c.Series {
			width += w.Width(w.localize(s.Name), smallStyle) + 2*pad
		}
	}
	return width
}

// legend draws the colour and the name of each series. If they do not fit, the first name gets only
// half of the room.
func (w *Window) legend(r rect, c screen.Chart) {
	const sampleSide = 10
	for i, s := range c.Series {
		w.chartBar(i, r.CutLeft(pad).X, r.Y+(legendHeight-sampleSide)/2, sampleSide, sampleSide)
		room := r
		if r.W < w.legendWidth(c)-2*pad && i == 0 {
			room.W /= 2
		}
		r.CutLeft(w.Text(room, w.localize(s.Name), smallStyle.WithColour(w.SecondaryText).Truncatable()) + pad)
	}
}

// chartBar draws one bar or column in the colour of its series.
func (w *Window) chartBar(series int, x, y, width, height float32) {
	const (
		maxRadius        = 3
		minSidePerRadius = 3
	)

	fill := w.Action
	if series > 0 {
		fill = w.Pale
	}
	w.Fill(area(x, y, width, height), fill, min(maxRadius, width/minSidePerRadius, height/minSidePerRadius))
}

// chart lays out a Chart block.
func (w *Window) chart(b page.Block, width float32) piece {
	c := b.Chart
	data := plot.Data{Categories: len(c.Labels), Digits: c.Digits}
	for _, s := range c.Series {
		data.Series = append(data.Series, s.Values)
	}

	const minHeight = 110
	drawing := piece{minHeight: minHeight, stretch: stretchFirst, draw: func(r rect) { w.drawColumnChart(r, c, data) }}
	switch {
	case data.Categories == 0 || len(data.Series) == 0:
		drawing.draw = func(r rect) {
			w.CentredParagraph(r, w.localize(b.Empty), bodyStyle.WithColour(w.SecondaryText).Centred())
		}
	case c.Form == screen.BarChart:
		// A bar chart has a row for each category, so it wants height only for those rows.
		drawing.wantedHeight = float32(data.Categories) * tickHeight
		drawing.stretch = stretchIfSpare
		drawing.draw = func(r rect) { w.drawBarChart(r, b, data) }
		fallthrough
	default:
		drawing = w.withFigures(b, drawing, w.chartFigures)
	}

	return w.titledCard(b, width, drawing, w.localize(c.Note)).atMost(width) // a chart taller than wide would exaggerate differences
}

// drawColumnChart draws a column chart or a line chart. Tooltips give the exact values.
func (w *Window) drawColumnChart(r rect, c screen.Chart, data plot.Data) {
	const (
		labelsHeight = 20
		gridPitch    = 44 // the rough distance between grid lines
		maxPitch     = 72 // of columns at their full width; a few columns do not grow into slabs
		minGridSteps = 3
		labelsGap    = 3
	)

	small := tinyStyle.WithColour(w.SecondaryText)
	if axis := w.localize(c.Axis); axis != "" {
		w.Text(r.CutBottom(pad), axis, small.Centred())
	}
	labelsArea := r.CutBottom(labelsHeight)
	r.CutTop(smallGap)

	// Draw the grid and its scale. step is the value between two grid lines, and top is the value
	// of the highest line. The values are integers with c.Digits decimal places, so dividing by
	// data.Unit gives whole numbers.
	step, top := data.Scale(max(minGridSteps, int(r.H/gridPitch)))
	format := func(v int) string { return i18n.Number(w.page.Lang, v/data.Unit(), 0) }
	scale := r.CutLeft(w.Width(format(top), small) + smallGap)
	plotArea := plot.Area[float32]{Data: data, Top: top, X: r.X, Y: r.Y, W: r.W, H: r.H}
	for v := 0; v <= top; v += step {
		w.Fill(area(r.X, plotArea.ValueY(v), r.W, 1), surface.Mix(w.Rule, w.Card, ruleFade), 0)
		w.Text(area(scale.X, plotArea.ValueY(v)-smallGap, scale.W-smallGap, pad), format(v), small.Trailing())
	}

	if c.Form == screen.LineChart {
		plotArea.Lines(func(series int, x1, y1, x2, y2 float32) {
			// The first series is a line 2 units thick in the action colour. Later series are
			// thinner, and have the border colour.
			w.Line(x1, y1, x2, y2, 2/float32(series+1), []colour{w.Action, w.Border}[min(series, 1)])
		})
	} else {
		// Pitch is the width of one category. Beyond maxPitch, each column is narrowed around its
		// centre.
		narrowing := min(1, maxPitch/plotArea.Pitch())
		plotArea.Columns(1, func(series int, x, y, width, height float32) {
			w.chartBar(series, x+width*(1-narrowing)/2, y, width*narrowing, height)
		})
	}

	// Draw the names of the categories, and give each category a tooltip with its values.
	labels := w.localizeAll(c.Labels)
	w.axis(area(r.X, labelsArea.Y+labelsGap, r.W, labelsArea.H-labelsGap), labels)
	for i, tip := range labels {
		for _, s := range c.Series {
			if i < len(s.Values) && s.Values[i] != screen.NoValue {
				tip += "\n" + i18n.Number(w.page.Lang, s.Values[i], c.Digits) + " · " + w.localize(s.Name)
			}
		}
		w.Tooltip(area(plotArea.CentreX(i)-plotArea.Pitch()/2, r.Y, plotArea.Pitch(), r.H), tip)
	}
}

// axis draws evenly spaced labels along r. If not all fit, it draws every second, every third and
// so on.
func (w *Window) axis(r rect, labels []string) {
	pitch := r.W / float32(len(labels))
	labelWidth := w.widest(labels, tinyStyle)
	every := max(1, int(math.Ceil(float64((labelWidth+smallGap)/pitch))))

	for i := 0; i < len(labels); i += every {
		box := area(r.X+(float32(i)+0.5)*pitch-labelWidth/2, r.Y, labelWidth, r.H)

		// A label is centred on its category. It is left out if it would stick out too far at
		// either end.
		if box.Right() <= r.Right()+gap && box.X >= r.X-margin {
			w.Text(box, labels[i], tinyStyle.WithColour(w.SecondaryText).Centred())
		}
	}
}

// drawBarChart draws a row for each category, with its name, its bars and its values. The rows
// scroll.
func (w *Window) drawBarChart(r rect, b page.Block, data plot.Data) {
	labels := w.localizeAll(b.Chart.Labels)
	number := func(v int) string { return i18n.Number(w.page.Lang, v, data.Digits) }

	const maxNamesShare = 0.42
	namesWidth := min(r.W*maxNamesShare, w.widest(labels, smallStyle))
	numbersWidth := float32(len(data.Series)) * (w.Width(number(data.Max()), labelStyle) + gap)
	pitch := max(tickHeight, min(rowHeight, float32(int(r.H)/len(labels))))
	c := w.stateOf[cursor]("chart " + b.ID)
	w.rows(b.ID, r, c, len(labels), func(int) float32 { return pitch }, func(i int, row rect) {
		w.Text(row.CutLeft(namesWidth), labels[i], smallStyle.WithColour(w.Foreground).Truncatable())

		// plot.Rows places the bars of category i at Y + i*Pitch. The list has already scrolled
		// this row into place, so Y is where the first row would be. Scale is the length of a bar
		// for the value 1.
		bars := plot.Rows[float32]{
			Data:      data,
			X:         row.X + gap,
			Y:         row.Y - float32(i)*pitch,
			Pitch:     pitch,
			MinLength: 2,
			Inner:     0.34,
			Scale:     (row.W - numbersWidth - 2*gap) / float32(max(1, data.Max())),
		}

		// Bars draws the bars and returns the X at which the longest ends. The values follow there.
		row.CutLeft(bars.Bars(i, w.chartBar) + smallGap - row.X)
		w.Text(row, data.Label(i, number), labelStyle.WithColour(w.Foreground))
	})
}
