package view

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// comers lists the upcoming tickets, in place of the queues.
type comers struct {
	box  *fyne.Container
	head *words
	text string
	rows [mostComers]comerRow
	n    int
}

type comerRow struct {
	number, department, wait *words
	view                     flow.Upcoming
	waitText                 string
	rule                     *canvas.Rectangle
}

// mostComers is the number of rows.
const mostComers = 10

func newComers(palette widgets.Palette) *comers {
	c := &comers{head: newWords(), box: group()}
	c.box.Add(c.head)
	for i := range c.rows {
		c.rows[i] = comerRow{
			number: newWords(), department: newWords(), wait: newWords(), rule: canvas.NewRectangle(palette[widgets.Line]),
		}
		for _, o := range c.rows[i].objects() {
			c.box.Add(o)
		}
	}
	return c
}

func (r *comerRow) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.number, r.department, r.wait, r.rule}
}

func (c *comers) set(b flow.Board) {
	visible := b.Layout == flow.NextTen && (b.Scene == flow.Calling || b.Scene == flow.Welcome)
	show(c.box, visible)
	if !visible {
		return
	}
	c.text = text(b, "hall.soon")
	if b.Stale.On() {
		c.text = say(b, b.Stale.AsOf)
	}
	c.n = min(len(b.Comers), mostComers)
	for i := range c.rows {
		row := &c.rows[i]
		for _, o := range row.objects() {
			show(o, i < c.n)
		}
		if i < c.n {
			row.view, row.waitText = b.Comers[i], say(b, b.Comers[i].Wait)
		}
	}
}

// arrange lays out the rows in fixed slots, however many are used.
func (c *comers) arrange(p places) {
	u, r := p.unit, p.list
	inColumn := (mostComers + p.columns - 1) / p.columns
	if p.zoned {
		u, inColumn = 1.3*u, flow.RowsInZone
	}
	head := 44 * u
	space := 36 * u
	w := (r.w - float32(p.columns-1)*space) / float32(p.columns)
	high := (r.h - head) / float32(inColumn)
	write(c.head, c.text, widgets.TextStyle{Size: 27 * u, Bold: true, Colour: widgets.Soft, Lines: 1}, rect{r.x, r.y, r.w, head})
	number, department, wait := c.fit(w, high, u, p.zoned)
	for i := range c.rows[:c.n] {
		row := &c.rows[i]
		at := comerCells(rect{r.x + float32(i/inColumn)*(w+space), r.y + head + float32(i%inColumn)*high, w, high}, u)
		write(row.number, row.view.Number, number, at.number)
		write(row.department, row.view.Department, department, at.department)
		write(row.wait, row.waitText, wait, at.wait)
		put(row.rule, rect{at.number.x, at.number.y + high - 1, w, max(1, u)})
	}
}

// comerPlaces holds the cells of a row.
type comerPlaces struct{ number, department, wait rect }

func comerCells(r rect, u float32) comerPlaces {
	number := rect{r.x, r.y, r.w * 0.24, r.h}
	wait := rect{r.x + r.w*0.7, r.y, r.w * 0.3, r.h}
	x := number.x + number.w + 12*u
	return comerPlaces{number: number, department: rect{x, r.y + r.h*0.04, wait.x - x - 14*u, r.h * 0.92}, wait: wait}
}

// fit returns each column's text style, sized for its longest entry.
func (c *comers) fit(w, high, u float32, large bool) (number, department, wait widgets.TextStyle) {
	number = widgets.TextStyle{Size: min(high*0.7, 58*u), Bold: true, Colour: widgets.Ink, Lines: 1, Middle: true}
	department = widgets.TextStyle{Size: min(high*0.42, 34*u), Colour: widgets.Ink, Lines: 2, Middle: true}
	wait = widgets.TextStyle{Size: min(high*0.44, 34*u), Colour: widgets.Ink, Lines: 1, Middle: true}
	if large {
		number.Size, department.Size, wait.Size = 70*u, 48*u, 48*u
	}
	at := comerCells(rect{w: w, h: high}, u)
	for _, row := range c.rows[:c.n] {
		number = fitting(row.view.Number, number, at.number)
		department = fitting(row.view.Department, department, at.department)
		wait = fitting(row.waitText, wait, at.wait)
	}
	return number, department, wait
}
