package framed

import (
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
	"okienko/widgets"
)

// statusHeight has room for two lines of tinyStyle.
const statusHeight = 34

// statusArea takes the room of the status line from the foot of the window.
func (w *Window) statusArea(window *rect) rect {
	if w.page.Frame.Status == nil {
		return rect{}
	}
	return window.CutBottom(statusHeight)
}

// weightColours returns the colours of something that needs attention.
func (w *Window) weightColours(weight page.Weight) (fill, ink colour) {
	switch weight {
	case page.Alarm:
		return w.Alert, w.OnAction
	case page.Warning:
		return w.CautionWash, w.Ink
	}
	return w.Card, w.Ink
}

// status draws the status line, all of which is one button.
func (w *Window) status(r rect) {
	s := w.page.Frame.Status
	if s == nil || s.Text.Empty() {
		return
	}
	text, icon := w.say(s.Text), iconOf(s.Weight)
	fill, ink := w.weightColours(s.Weight)
	if s.Count == 0 {
		fill, ink, icon = w.Ground, w.Soft, widgets.IconCheck
	}
	w.Fill(r, fill, 0)
	w.Fill(area(r.X, r.Y, r.W, 1), w.Rule, 0)
	var state surface.State
	if it := s.Open; it.ID != "" {
		state = w.Target(r, target{Key: ButtonKey(it.ID), Label: text + " " + w.say(it.Label), Tip: w.tip(it), Stop: s.Count > 0, Press: func() { w.press(it.ID) }})
	}
	if state.Ringed {
		w.Outline(r.Inset(3, 3), ink, radius)
	}
	r = r.Inset(margin, 0)
	w.Icon(r.CutLeft(surface.IconSide), icon, ink)
	r.CutLeft(smallGap)
	if s.Open.ID != "" && s.Count > 0 && !s.Open.On {
		label := w.say(s.Open.Label)
		w.Icon(r.CutRight(surface.IconSide), widgets.IconChevronRight, ink)
		box := r.CutRight(w.Width(label, labelStyle) + 4)
		if width := w.Text(box, label, labelStyle.In(ink)); state.Hovered {
			w.Fill(area(box.X, box.Bottom()-smallGap, width, 1), ink, 0)
		}
		r.CutRight(pad)
	}
	t := bodyStyle
	if w.Width(text, t) > r.W {
		t = tinyStyle
	}
	w.TwoLines(r, text, t.In(ink).Cuttable())
}
