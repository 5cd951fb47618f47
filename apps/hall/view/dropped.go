package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// dropped lists the numbers that were still waiting at closing, in place of the week.
type dropped struct {
	box           *fyne.Container
	title, advice *label
	numbers       []*label
}

func newDropped() *dropped {
	d := &dropped{title: newLabel(), advice: newLabel()}
	d.box = group(d.title, d.advice)
	return d
}

// arrange draws a title, the numbers in columns, and an advice below them. p is the board's layout,
// and n its constraints.
func (d *dropped) arrange(b flow.Board, p layout, n constraints) {
	list := b.Greeting.Dropped
	setVisible(d.box, len(list) > 0)
	if len(list) == 0 {
		return
	}

	r := p.list
	style := widgets.TextStyle{Size: p.textSize, Bold: true, Colour: widgets.Foreground, Lines: 1, Middle: true}
	head := p.head

	// If the clock has a line of its own above, the title has the whole width and gets two lines.
	if p.showsDate {
		const titleHeightEms = 2.6
		head.h = p.textSize * titleHeightEms
		style.Lines = 2
		r.y, r.h = head.y+head.h, r.y+r.h-head.y-head.h
	}
	fitText(d.title, localizeKey(b, "hall.dropped"), style, head)

	const (
		adviceHeightEms = 3.4  // for three lines of smaller text
		maxAdviceShare  = 0.3  // of the height
		adviceScale     = 0.85 // of the title's text size
	)

	adviceHeight := min(p.textSize*adviceHeightEms, r.h*maxAdviceShare)
	r.h -= adviceHeight
	style.Size = p.textSize * adviceScale
	style.Bold = false
	style.Lines = 3
	fitText(d.advice, localizeKey(b, "hall.dropped_advice"), style, rect{r.x, r.y + r.h, r.w, adviceHeight})

	// Choose the number of columns that makes the numbers largest. gap is between columns, pitch is
	// the height of a row, and slack keeps a number from being shrunk by rounding. width is in ems
	// too.
	const gap, pitch, slack = 0.5, 1.32, 0.1 // in ems
	width := n.numberEms
	for _, number := range list {
		width = max(width, widthInEms(number))
	}
	style = widgets.TextStyle{Bold: true, Colour: widgets.Foreground, Lines: 1, Middle: true}
	columns := 1
	for c := 1; c <= len(list); c++ {
		rows := (len(list) + c - 1) / c
		byWidth := r.w / (float32(c)*(width+gap) - gap + slack)
		byHeight := r.h / float32(rows) / pitch
		size := min(wantedSize(n.minNumberSize, p.unit), byWidth, byHeight)
		if size > style.Size {
			style.Size = size
			columns = c
		}
	}

	for len(d.numbers) < len(list) {
		d.numbers = append(d.numbers, newLabel())
		d.box.Add(d.numbers[len(d.numbers)-1])
	}

	em := style.Size
	for i, label := range d.numbers {
		setVisible(label, i < len(list))
		if i < len(list) {
			x := r.x + float32(i%columns)*(width+gap)*em
			y := r.y + float32(i/columns)*pitch*em
			fitText(label, list[i], style, rect{x, y, (width + slack) * em, pitch * em})
		}
	}
}
