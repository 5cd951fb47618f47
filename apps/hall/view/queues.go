package view

import (
	"strconv"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// queues is the ruled table of departments with their queue lengths and waits.
type queues struct {
	box     *fyne.Container
	palette widgets.Palette
	heads   [3]*words
	texts   [3]string
	rows    []*queueRow
	shown   int
}

type queueRow struct {
	plate             *widgets.LetterPlate
	name, count, wait *words
	view              flow.Queue
	waitText          string
	rule              *canvas.Rectangle
}

func newQueues(palette widgets.Palette) *queues {
	q := &queues{box: group(), palette: palette}
	for i := range q.heads {
		q.heads[i] = newWords()
		q.box.Add(q.heads[i])
	}
	return q
}

func (q *queues) newRow() *queueRow {
	r := &queueRow{
		plate: widgets.NewLetterPlate(""), name: newWords(), count: newWords(), wait: newWords(),
		rule: canvas.NewRectangle(q.palette[widgets.Line]),
	}
	for _, o := range r.objects() {
		q.box.Add(o)
	}
	return r
}

func (r *queueRow) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.plate, r.name, r.count, r.wait, r.rule}
}

func (q *queues) set(b flow.Board) {
	visible := b.Layout == flow.WholeHall && (b.Scene == flow.Calling || b.Scene == flow.Welcome)
	show(q.box, visible)
	if !visible {
		return
	}
	q.texts = [3]string{text(b, "hall.queues"), text(b, "hall.waiting"), text(b, "hall.wait")}
	if b.Stale.On() {
		q.texts[0] = say(b, b.Stale.AsOf)
	}
	if !b.Part.Empty() {
		q.texts[0] += ", " + say(b, b.Part)
	}
	q.shown = len(b.Queues)
	for len(q.rows) < q.shown {
		q.rows = append(q.rows, q.newRow())
	}
	for i, row := range q.rows {
		for _, o := range row.objects() {
			show(o, i < q.shown)
		}
		if i < q.shown {
			row.view, row.waitText = b.Queues[i], say(b, b.Queues[i].Wait)
			row.plate.Set(row.view.Letters)
		}
	}
}

func (q *queues) arrange(p places) {
	u, r := p.unit, p.list
	inColumn := max(1, (q.shown+p.columns-1)/p.columns)
	head, space := 40*u, 36*u
	w := (r.w - float32(p.columns-1)*space) / float32(p.columns)
	high := min((r.h-head)/float32(inColumn), 128*u)
	form := usualRow(w, high, u)
	if p.zoned {
		head = 54 * u
		high = (r.h - head) / flow.RowsInZone
		form = largeRow(w, high, u)
	}
	q.arrangeHeads(rect{r.x, r.y, w, head}, form, p.columns == 1)
	q.fit(&form)
	for i, row := range q.rows[:q.shown] {
		column, down := i/inColumn, i%inColumn
		row.arrange(rect{r.x + float32(column)*(w+space), r.y + head + float32(down)*high, w, high}, u, form)
	}
}

// rowForm is what all rows share: the places of their parts, from a row's corner, and their text styles.
// Different sizes would suggest a ranking.
type rowForm struct {
	plate             rect
	name, count, wait cell
}

type cell struct {
	rect
	style widgets.TextStyle
}

func usualRow(w, h, u float32) rowForm {
	plate := min(h*0.72, 70*u, w*0.11)
	x := plate + 16*u
	return rowForm{
		plate: rect{0, (h - plate) / 2, plate, plate},
		name:  cell{rect{x, h * 0.03, w*0.57 - x - 14*u, h * 0.94}, widgets.TextStyle{Size: 36 * u, Bold: true, Colour: widgets.Ink, Lines: 2, Middle: true}},
		count: cell{rect{w * 0.57, 0, w * 0.095, h}, widgets.TextStyle{Size: min(h*0.56, 46*u), Bold: true, Colour: widgets.Ink, Lines: 1, Middle: true, Align: fyne.TextAlignTrailing}},
		wait:  cell{rect{w * 0.695, 0, w * 0.305, h}, widgets.TextStyle{Size: min(h*0.44, 34*u), Colour: widgets.Ink, Lines: 1, Middle: true}},
	}
}

// largeRow is a row beside content. Where it is high enough, the name has a line of its own.
func largeRow(w, h, u float32) rowForm {
	f, line := usualRow(w, h, u), h
	if h > w/8 {
		line = h / 2
		f.name.rect, f.count.rect, f.wait.rect = rect{f.name.x, 0, w - f.name.x, line}, rect{w * 0.43, line, w * 0.12, line}, rect{w * 0.58, line, w * 0.42, line}
	} else {
		f.name.w, f.count.rect, f.wait.rect = w*0.66-f.name.x-14*u, rect{w * 0.66, 0, w * 0.06, h}, rect{w * 0.74, 0, w * 0.26, h}
	}
	size := min(line*0.76, 64*u)
	f.name.style.Size, f.count.style.Size, f.wait.style.Size = size, size, size
	return f
}

// fit shrinks the styles for the longest entries.
func (q *queues) fit(f *rowForm) {
	for _, row := range q.rows[:q.shown] {
		f.name.style = fitting(row.view.Name, f.name.style, f.name.rect)
		f.count.style = fitting(strconv.Itoa(row.view.Waiting), f.count.style, f.count.rect)
		f.wait.style = fitting(row.waitText, f.wait.style, f.wait.rect)
	}
}

func (q *queues) arrangeHeads(r rect, f rowForm, all bool) {
	count := rect{r.x + f.count.x - r.w*0.1, r.y, f.count.w + r.w*0.1, r.h}
	set := widgets.TextStyle{Size: r.h * 0.625, Bold: true, Colour: widgets.Soft, Lines: 1}
	write(q.heads[0], q.texts[0], set, rect{r.x, r.y, f.count.x - r.w*0.07, r.h})
	set.Bold = false
	show(q.heads[1], all)
	show(q.heads[2], all)
	write(q.heads[2], q.texts[2], set, rect{r.x + f.wait.x, r.y, f.wait.w, r.h})
	set.Align = fyne.TextAlignTrailing
	write(q.heads[1], q.texts[1], set, count)
}

func (row *queueRow) arrange(r rect, u float32, f rowForm) {
	in := func(part rect) rect { return rect{r.x + part.x, r.y + part.y, part.w, part.h} }
	put(row.plate, in(f.plate))
	write(row.name, row.view.Name, f.name.style, in(f.name.rect))
	write(row.count, strconv.Itoa(row.view.Waiting), f.count.style, in(f.count.rect))
	write(row.wait, row.waitText, f.wait.style, in(f.wait.rect))
	put(row.rule, rect{r.x, r.y + r.h - 1, r.w, max(1, u)})
}
