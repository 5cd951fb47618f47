package view

import (
	"strconv"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/internal/text/paging"
	"okienko/internal/text/phrase"
	"okienko/widgets"
)

// queues is the list of the numbers that wait in each queue. It draws a page of a [table].
type queues struct {
	box             *fyne.Container
	palette         widgets.Palette
	head, part      *label // the heading, and which page is shown
	nobody, unknown *label
	rule            *canvas.Rectangle // above "there is no queue"
	rows            []*queueRow
	pages           int
}

type queueRow struct {
	box         *fyne.Container
	rule        *canvas.Rectangle
	name, notes *label
	lines       []*label // of numbers
}

func newQueues(palette widgets.Palette) *queues {
	q := &queues{
		palette: palette,
		head:    newLabel(),
		part:    newLabel(),
		nobody:  newLabel(),
		unknown: newLabel(),
		rule:    newRule(palette),
	}
	q.box = group(q.head, q.part, q.rule, q.nobody, q.unknown)
	return q
}

// row returns the row with index i, and creates it if necessary.
func (q *queues) row(i int) *queueRow {
	for len(q.rows) <= i {
		r := &queueRow{rule: newRule(q.palette), name: newLabel(), notes: newLabel()}
		r.box = group(r.rule, r.name, r.notes)
		q.rows = append(q.rows, r)
		q.box.Add(r.box)
	}
	return q.rows[i]
}

func (q *queues) arrange(b flow.Board, p layout) {
	visible := b.Layout == flow.WholeHall && (b.Scene == flow.Calling || b.Scene == flow.Welcome) && p.list.h > 0
	q.pages = 0
	if !visible {
		setVisible(q.box, false)
		return
	}
	setVisible(q.box, true)

	em := p.textSize
	r := p.list
	t := tableOf(b, p)

	var page [][]entry
	q.pages = len(t.pages)
	if q.pages > 0 {
		page = t.pages[b.Turn%q.pages]
	}
	q.arrangeHead(b, p)
	fitUnknown(q.unknown, b, p)
	q.setColumns(page, t, p)

	isEmpty := q.pages == 0 && !b.Stale.IsLong()
	setVisible(q.rule, isEmpty)
	setVisible(q.nobody, isEmpty)
	position(q.rule, ruleAbove(r, p.unit))
	style := widgets.TextStyle{Size: em, Colour: widgets.Foreground, Lines: 1, Middle: true}
	fitText(q.nobody, localizeKey(b, "hall.nobody_waits"), style, rect{r.x, r.y, r.w, (lineHeight + maxSpace) * em})
}

// arrangeHead writes the heading and the page number. The page number is as prominent as the heading,
// since a resident who misses it may think that her number has gone.
func (q *queues) arrangeHead(b flow.Board, p layout) {
	var head, part string
	if hasNumbers(b) || b.Stale.IsLong() {
		head = localizeKey(b, "hall.waiting")
	}
	head = headText(b, head)
	if q.pages > 1 {
		part = localize(b, phrase.T("hall.part", "Part", strconv.Itoa(b.Turn%q.pages+1), "Parts", strconv.Itoa(q.pages)))
	}

	style := headStyle(p.unit)
	style.Size = max(style.Size, headSize*p.textSize)
	style.Bold = true
	style.Colour = widgets.Foreground
	style = shrinkToFit(head+" · "+part, style, p.head)
	fitText(q.head, head, style, p.head)

	style.Align = fyne.TextAlignTrailing
	fitText(q.part, part, style, p.head)
}

// setColumns draws a page of t. Spare height is spread among the entries.
func (q *queues) setColumns(columns [][]entry, t table, p layout) {
	em := p.textSize

	// All entries get the same space, which is as much as the fullest column can afford.
	space := maxSpace * em
	for _, column := range columns {
		space = min(space, minSpace*em+(t.column.h-paging.Height(column))/float32(len(column)))
	}

	used := 0
	for i, column := range columns {
		r := t.column
		r.x += float32(i) * (r.w + columnGap*em)
		for _, e := range column {
			row := q.row(used)
			used++
			position(row.rule, ruleAbove(r, p.unit))
			height := e.Height() - e.space
			row.set(e, t, rect{r.x, r.y + space/2, r.w, height})
			r.y += height + space
		}
	}

	for i, row := range q.rows {
		setVisible(row.box, i < used)
	}
}

// set draws an entry in r. Its name is level with its first line, if it has several.
func (row *queueRow) set(e entry, t table, r rect) {
	em := t.styles.numbers.Size
	fitText(row.name, e.name, t.styles.name, rect{r.x, r.y, t.indent - nameGap*em, e.nameHeight})

	for len(row.lines) < len(e.lines) {
		line := newLabel()
		row.lines = append(row.lines, line)
		row.box.Add(line)
	}

	spareHeight := r.h - e.linesHeight - e.notesHeight
	cell := rect{r.x + t.indent, r.y + spareHeight/2, r.w - t.indent, lineHeight * em}
	for i, line := range row.lines {
		setVisible(line, i < len(e.lines))
		if i < len(e.lines) {
			fitText(line, e.lines[i], t.styles.numbers, capitalsIn(cell, em))
			cell.y += cell.h
		}
	}

	setVisible(row.notes, e.notes != "")
	if e.notes != "" {
		cell.h = e.notesHeight
		fitText(row.notes, e.notes, t.styles.notes, cell)
	}
}
