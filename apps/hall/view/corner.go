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
	time, date *words
}

func newClock() *clock {
	c := &clock{time: newWords(), date: newWords()}
	c.box = group(c.time, c.date)
	return c
}

// arrange sets the time at the right, and the date before it.
func (c *clock) arrange(b flow.Board, p places) {
	r := p.clock
	if show(c.box, r.h > 0 && !b.Minute.IsZero()); !c.box.Visible() {
		return
	}
	wide := min(r.w, r.h*2.3)
	set := widgets.TextStyle{Size: r.h * 0.76, Bold: true, Colour: widgets.Ink, Lines: 1, Middle: true, Align: fyne.TextAlignTrailing}
	write(c.time, phrase.Clock(b.Minute), set, rect{r.x + r.w - wide, r.y, wide, r.h})
	if show(c.date, p.dated); p.dated {
		set = widgets.TextStyle{Size: r.h * 0.36, Colour: widgets.Soft, Lines: 1, Middle: true}
		write(c.date, i18n.ShortDate(b.Lang, b.Minute), set, rect{r.x, r.y, r.w - wide, r.h})
	}
}

// status shows the faults for staff, each with an icon.
type status struct {
	box   *fyne.Container
	signs [4]*widgets.IconImage
	words [4]*words
}

func newStatus() *status {
	s := &status{box: group()}
	for i := range s.signs {
		s.signs[i], s.words[i] = widgets.NewIconImage(widgets.IconWarning, widgets.Alert), newWords()
		s.box.Add(s.signs[i])
		s.box.Add(s.words[i])
	}
	return s
}

// arrange gives each fault a line.
func (s *status) arrange(b flow.Board, p places) {
	for i := range s.signs {
		visible := i < len(b.Faults) && p.status.h > 0
		show(s.signs[i], visible)
		if show(s.words[i], visible); !visible {
			continue
		}
		r := p.status
		r.h /= float32(len(b.Faults))
		r.y += float32(i) * r.h
		put(s.signs[i], rect{r.x, r.y + r.h*0.1, r.h * 0.8, r.h * 0.8})
		set := widgets.TextStyle{Size: r.h * 0.7, Colour: widgets.Ink, Lines: 1, Middle: true}
		write(s.words[i], say(b, b.Faults[i]), set, rect{r.x + r.h*1.05, r.y, r.w - r.h*1.05, r.h})
	}
}
