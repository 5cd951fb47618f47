package view

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// recentList shows the calls that are over, at the foot of the dark panel. Nobody may take one for an invitation, even
// without the words or the colours. So the numbers are small and thin, are ticked off, and have neither frame nor room.
type recentList struct {
	box     *fyne.Container
	rule    *canvas.Rectangle // separates the title from the live calls above it
	title   *label
	ticks   []*widgets.IconImage
	numbers []*label
}

// The measures of the list. Those in ems follow the text size of its numbers.
const (
	recentMargin      = 14 // above the rule, in units
	recentTitleHeight = 56 // in units
	recentRowEms      = 1.32
	recentTickEms     = 0.8
	recentGapEms      = 0.45
	maxRecentRows     = 3
	maxRecentShare    = 0.3 // of the height of a greeting
)

// recentGrid is the geometry of the list. The zero value has room for nothing.
type recentGrid struct {
	area      rect
	textSize  float32
	cellWidth float32
	columns   int
	shown     int
}

func newRecentList(palette widgets.Palette) *recentList {
	l := &recentList{rule: newRule(palette), title: newLabel()}
	l.box = group(l.rule, l.title)
	return l
}

// dimmed returns the palette with its secondary text as faint as the required contrast allows.
func dimmed(p widgets.Palette) widgets.Palette {
	minContrast := widgets.TextContrast
	if p == widgets.Contrast {
		minContrast = widgets.HighTextContrast
	}

	soft := p[widgets.Soft]
	ground := p[widgets.Background]
	for percent := range 100 {
		mix := func(front, back uint8) uint8 { return uint8((int(front)*(100-percent) + int(back)*percent) / 100) }
		fainter := color.NRGBA{R: mix(soft.R, ground.R), G: mix(soft.G, ground.G), B: mix(soft.B, ground.B), A: 0xFF}
		if widgets.ContrastRatio(fainter, ground) < minContrast {
			break
		}
		p[widgets.Soft] = fainter
	}
	return p
}

// recentLineHeight returns the height of a list that has one line of numbers.
func recentLineHeight(p layout, n constraints) float32 {
	const rounding = 0.5 // must not leave the line just short of fitting
	return (recentMargin+recentTitleHeight)*p.unit + recentRowEms*wordSize(n.minNumberSize, p.unit) + rounding
}

// recentGridFor puts as many of count numbers as fit into the free height at the foot of the calls.
// p is the board's layout, and n its constraints. A cell holds a tick, a number and a gap.
func recentGridFor(p layout, n constraints, count int, free float32) recentGrid {
	em := wordSize(n.minNumberSize, p.unit)
	title := (recentMargin + recentTitleHeight) * p.unit
	g := recentGrid{textSize: em, cellWidth: (recentTickEms + n.numberEms + recentGapEms) * em}
	g.columns = int((p.calls.w + recentGapEms*em) / g.cellWidth) // the last cell needs no gap
	freeRows := int((free - title) / (recentRowEms * em))
	g.shown = min(count, g.columns*min(freeRows, maxRecentRows))
	if g.shown <= 0 {
		return recentGrid{}
	}

	rows := (g.shown + g.columns - 1) / g.columns
	height := title + float32(rows)*recentRowEms*em
	g.area = rect{p.calls.x, p.calls.y + p.calls.h - height, p.calls.w, height}
	return g
}

// spareStageHeight returns the height that the stage, a call which stands alone, can give up while
// its number keeps its size. That is its two margins, and the part of its window (the frame around
// the number) that the number does not need. The width usually limits the number's size, so the
// window is taller than necessary.
func (p layout) spareStageHeight(n constraints) float32 {
	const rounding = 1.02
	neededWindow := min(p.window, p.numberTextSize(n.numberEms)/frameTextHeightShare*rounding)
	return 2*p.stageMargin() + p.window - neededWindow
}

// stageMargin returns the empty height above a call that stands alone. The same lies below it.
func (p layout) stageMargin() float32 { return p.stage.y - p.calls.y }

// withStageShortened returns the layout with the given height freed below the single call. The
// margins shrink first, and then the window.
func (p layout) withStageShortened(by float32) layout {
	fromMargins := min(by, 2*p.stageMargin())
	p.stage.y -= fromMargins / 2
	p.window -= by - fromMargins
	return p
}

func (l *recentList) arrange(b flow.Board, g recentGrid, u float32) {
	setVisible(l.box, g.shown > 0)
	if g.shown == 0 {
		return
	}

	for len(l.numbers) < g.shown {
		tick := widgets.NewIconImage(widgets.IconCheck, widgets.Soft)
		number := newLabel()
		l.ticks = append(l.ticks, tick)
		l.numbers = append(l.numbers, number)
		l.box.Add(tick)
		l.box.Add(number)
	}

	title := rect{g.area.x, g.area.y + recentMargin*u, g.area.w, recentTitleHeight * u}
	position(l.rule, ruleAbove(title, u))
	fitText(l.title, localizeKey(b, "hall.recent"), headStyle(u), title)

	em := g.textSize
	style := widgets.TextStyle{Size: em, Colour: widgets.Soft, Lines: 1, Middle: true}
	for i, number := range l.numbers {
		setVisible(number, i < g.shown)
		setVisible(l.ticks[i], i < g.shown)
		if i >= g.shown {
			continue
		}
		height := recentRowEms * em
		tick := recentTickEms * em
		x := g.area.x + float32(i%g.columns)*g.cellWidth
		y := title.y + title.h + float32(i/g.columns)*height
		const tickAspect = 0.9 // its width over its height
		position(l.ticks[i], rect{x, y + (height-tick)/2, tick * tickAspect, tick})
		fitText(number, b.Recent[i], style, rect{x + tick, y, g.cellWidth - tick - recentGapEms*em/2, height})
	}
}
