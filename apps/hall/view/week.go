package view

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/internal/text/i18n"
	"okienko/widgets"
)

// week shows the opening hours of the next seven days.
type week struct {
	box       *fyne.Container
	title     *label
	titleText string
	days      [7]*weekDay
}

// weekDay shows a day's name and hours, with its date and any remark below.
type weekDay struct {
	name, span, date             *label
	nameText, spanText, dateText string
	rule                         *canvas.Rectangle
}

// daysInZone is how many days are legible beside content.
const daysInZone = 4

func (d *weekDay) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{d.name, d.span, d.date, d.rule}
}

func newWeek(palette widgets.Palette) *week {
	w := &week{title: newLabel(), box: group()}
	w.box.Add(w.title)
	for i := range w.days {
		d := &weekDay{name: newLabel(), span: newLabel(), date: newLabel(), rule: newRule(palette)}
		w.days[i] = d
		for _, o := range d.objects() {
			w.box.Add(o)
		}
	}
	return w
}

func (w *week) set(b flow.Board) {
	visible := b.Scene == flow.Closed && !b.Layout.ShowsSingleNumber() && len(b.Greeting.Dropped) == 0
	setVisible(w.box, visible)
	if !visible {
		return
	}

	w.titleText = localizeKey(b, "hall.hours")
	for i, day := range b.Greeting.Week {
		d := w.days[i]
		d.nameText = i18n.Weekday(b.Lang, day.Date.Weekday())
		d.spanText = day.Span
		d.dateText = i18n.DayOfMonth(b.Lang, day.Date)
		if day.Span == "" {
			d.spanText = localizeKey(b, "hall.closed_day")
		}
		if !day.Reason.Empty() {
			d.dateText += ", " + localize(b, day.Reason)
		}
	}
}

func (w *week) arrange(p layout) {
	if !w.box.Visible() {
		return
	}
	u, r := p.unit, p.list
	fitText(w.title, w.titleText, headStyle(u), p.head)

	shown := len(w.days)
	if p.zoned {
		shown = daysInZone
	}
	height := r.h / float32(shown)
	for i, d := range w.days {
		for _, o := range d.objects() {
			setVisible(o, i < shown)
		}
		d.arrange(rect{r.x, r.y + float32(i)*height, r.w, height}, u)
	}
}

// arrange puts the day's name and hours on the first line of r, and the date below them.
func (d *weekDay) arrange(r rect, u float32) {
	// Shares of r's height, except for nameWidthShare.
	const (
		nameWidthShare        = 0.6
		nameTopShare          = 0.06
		nameHeightShare       = 0.52
		nameTextShare         = 0.41
		splitHoursTextShare   = 0.68 // all lines together
		splitHoursHeightShare = 0.9
		dateTextShare         = 0.29
		dateHeightShare       = 0.36
	)

	position(d.rule, ruleAbove(r, u))
	name := rect{r.x, r.y + r.h*nameTopShare, r.w * nameWidthShare, r.h * nameHeightShare}
	style := widgets.TextStyle{Size: r.h * nameTextShare, Bold: true, Colour: widgets.Foreground, Lines: 1, Middle: true}
	fitText(d.name, d.nameText, style, name)

	style.Align = fyne.TextAlignTrailing
	span := rect{r.x + name.w, name.y, r.w - name.w, name.h}
	dateWidth := r.w
	if strings.Contains(d.spanText, ",") { // the hours after a break stand below those before it
		style.Lines = 1 + strings.Count(d.spanText, ",")
		style.Size = r.h * splitHoursTextShare / float32(style.Lines)
		span.h = r.h * splitHoursHeightShare
		dateWidth = name.w
	}
	fitText(d.span, strings.ReplaceAll(d.spanText, ", ", "\n"), style, span)

	style = widgets.TextStyle{Size: r.h * dateTextShare, Colour: widgets.Foreground, Lines: 1, Middle: true}
	fitText(d.date, d.dateText, style, rect{r.x, name.y + name.h, dateWidth, r.h * dateHeightShare})
}
