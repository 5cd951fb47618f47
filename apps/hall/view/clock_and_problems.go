package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/widgets"
)

// clock is the office's time and date.
type clock struct {
	box        *fyne.Container
	time, date *label
}

func newClock() *clock {
	c := &clock{time: newLabel(), date: newLabel()}
	c.box = group(c.time, c.date)
	return c
}

// arrange sets the time at the right, and the date before it.
func (c *clock) arrange(b flow.Board, p layout) {
	r := p.clock
	setVisible(c.box, r.h > 0 && !b.Minute.IsZero())
	if !c.box.Visible() {
		return
	}
	const timeAspect = 2.3 // the time's width over its height

	// The text sizes, as shares of the height.
	const (
		timeTextShare = 0.76
		dateTextShare = 0.36
	)

	width := min(r.w, r.h*timeAspect)
	style := widgets.TextStyle{Size: r.h * timeTextShare, Bold: true, Colour: widgets.Foreground, Lines: 1, Middle: true, Align: fyne.TextAlignTrailing}
	fitText(c.time, phrase.Clock(b.Minute), style, rect{r.x + r.w - width, r.y, width, r.h})

	setVisible(c.date, p.showsDate)
	if p.showsDate {
		style = widgets.TextStyle{Size: r.h * dateTextShare, Colour: widgets.Soft, Lines: 1, Middle: true}
		fitText(c.date, i18n.ShortDate(b.Lang, b.Minute), style, rect{r.x, r.y, r.w - width, r.h})
	}
}

// problemList shows [flow.Board.Problems] for staff, each with an icon.
type problemList struct {
	box   *fyne.Container
	signs [4]*widgets.IconImage
	words [4]*label
}

func newProblemList() *problemList {
	s := &problemList{box: group()}
	for i := range s.signs {
		s.signs[i] = widgets.NewIconImage(widgets.IconWarning, widgets.Alert)
		s.words[i] = newLabel()
		s.box.Add(s.signs[i])
		s.box.Add(s.words[i])
	}
	return s
}

// arrange gives each problem a line.
func (s *problemList) arrange(b flow.Board, p layout) {
	// The measures of a line, as shares of its height.
	const (
		iconTop  = 0.1
		iconSide = 0.8
		textSize = 0.7
		textLeft = 1.05
	)

	for i := range s.signs {
		visible := i < len(b.Problems) && p.status.h > 0
		setVisible(s.signs[i], visible)
		setVisible(s.words[i], visible)
		if !visible {
			continue
		}

		r := p.status
		r.h /= float32(len(b.Problems))
		r.y += float32(i) * r.h
		position(s.signs[i], rect{r.x, r.y + r.h*iconTop, r.h * iconSide, r.h * iconSide})
		style := widgets.TextStyle{Size: r.h * textSize, Colour: widgets.Foreground, Lines: 1, Middle: true}
		fitText(s.words[i], localize(b, b.Problems[i]), style, rect{r.x + r.h*textLeft, r.y, r.w - r.h*textLeft, r.h})
	}
}
