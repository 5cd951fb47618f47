package view

import (
	"cmp"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/internal/text/paging"
	"okienko/internal/text/phrase"
	"okienko/widgets"
)

// queues is the list of departments, with the numbers that have waited longest and the waits. It
// draws a page of a [table].
type queues struct {
	box                 *fyne.Container
	palette             widgets.Palette
	headLeft, headRight *label
	nobody, unknown     *label
	rule                *canvas.Rectangle // above "there is no queue"
	rows                []*queueRow
	pages               int
}

type queueRow struct {
	box               *fyne.Container
	rule              *canvas.Rectangle
	plate             *widgets.LetterPlate
	numbers           []*label
	name, wait, notes *label
}

func newQueues(palette widgets.Palette) *queues {
	q := &queues{
		palette:   palette,
		headLeft:  newLabel(),
		headRight: newLabel(),
		nobody:    newLabel(),
		unknown:   newLabel(),
		rule:      newRule(palette),
	}
	q.box = group(q.headLeft, q.headRight, q.rule, q.nobody, q.unknown)
	return q
}

// row returns the row with index i, and creates it if necessary.
func (q *queues) row(i int) *queueRow {
	for len(q.rows) <= i {
		r := &queueRow{
			rule:  newRule(q.palette),
			plate: widgets.NewLetterPlate(""),
			name:  newLabel(),
			wait:  newLabel(),
			notes: newLabel(),
		}
		r.box = group(r.rule, r.plate, r.name, r.wait, r.notes)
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
	q.arrangeHead(b, slices.Concat(page...), p)
	fitUnknown(q.unknown, b, p)
	q.setColumns(page, t, p)

	isEmpty := q.pages == 0 && !b.Stale.IsLong()
	setVisible(q.rule, isEmpty)
	setVisible(q.nobody, isEmpty)
	position(q.rule, ruleAbove(r, p.unit))
	style := widgets.TextStyle{Size: em, Colour: widgets.Foreground, Lines: 1, Middle: true}
	fitText(q.nobody, localizeKey(b, "hall.nobody_waits"), style, rect{r.x, r.y, r.w, (lineHeight + maxSpace) * em})
}

// arrangeHead writes the headings of the numbers and of the waits, and the page number.
func (q *queues) arrangeHead(b flow.Board, page []entry, p layout) {
	showsNumbers := slices.ContainsFunc(page, func(e entry) bool { return len(e.numbers) > 0 })
	showsWaits := slices.ContainsFunc(page, func(e entry) bool { return e.wait != "" })

	var waits, part string
	switch {
	case showsWaits && showsNumbers: // or a wait would seem to be for the number beside it
		waits = localizeKey(b, "hall.new_ticket_waits")
	case showsWaits || b.Stale.IsLong():
		waits = localizeKey(b, "hall.queues")
	}
	if q.pages > 1 {
		part = localize(b, phrase.T("hall.part", "Part", strconv.Itoa(b.Turn%q.pages+1), "Parts", strconv.Itoa(q.pages)))
	}
	waits = headText(b, waits)

	left, right := part, waits
	leftStyle := headStyle(p.unit)
	isBesideClock := p.head.w < p.list.w
	switch {
	case showsNumbers:
		left, right = localizeKey(b, "hall.waiting_from"), cmp.Or(waits, part)
		leftStyle.Bold = true
		leftStyle.Colour = widgets.Foreground
	case isBesideClock || b.Stale.IsLong():
		left, right = waits, part
	}

	leftStyle = shrinkToFit(left+" "+right, leftStyle, p.head)
	fitText(q.headLeft, left, leftStyle, p.head)

	rightStyle := headStyle(p.unit)
	rightStyle.Size = leftStyle.Size
	rightStyle.Align = fyne.TextAlignTrailing
	fitText(q.headRight, right, rightStyle, p.head)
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
			r.y += space / 2
			row.setNumbers(e, t, r, em)
			row.setWords(e, t, r, em)
			r.y += e.lineHeight + e.notesHeight + space/2
		}
	}

	for i, row := range q.rows {
		setVisible(row.box, i < used)
	}
}

// setNumbers draws an entry's numbers, or else its plate, at the top left of r.
func (row *queueRow) setNumbers(e entry, t table, r rect, em float32) {
	setVisible(row.plate, len(e.numbers) == 0)
	row.plate.Set(e.letters)
	position(row.plate, rect{r.x, r.y + max(0, e.lineHeight-plateSide*em)/2, plateSide * em, plateSide * em})

	for len(row.numbers) < len(e.numbers) {
		number := newLabel()
		row.numbers = append(row.numbers, number)
		row.box.Add(number)
	}
	for i, number := range row.numbers {
		setVisible(number, i < len(e.numbers))
	}

	cell := rect{r.x, r.y, max(t.indent, t.numberStep), lineHeight * em}
	cell.y += max(0, e.lineHeight-float32(len(e.numbers))*cell.h) / 2
	for i, number := range e.numbers {
		fitText(row.numbers[i], number, t.styles.number, capitalsIn(cell, em))
		if t.numberStep > 0 {
			cell.x += t.numberStep
		} else {
			cell.y += cell.h
		}
	}
}

// setWords draws an entry's name, wait and notes at the top of r.
func (row *queueRow) setWords(e entry, t table, r rect, em float32) {
	x := r.x + t.indent

	hasLine := e.name != "" || e.wait != ""
	setVisible(row.name, hasLine)
	setVisible(row.wait, hasLine)
	if hasLine {
		fitText(row.name, e.name, t.styles.name, rect{x, r.y, e.nameWidth, e.lineHeight})
		fitText(row.wait, e.wait, t.styles.wait, rect{x, r.y, t.lineWidth, e.lineHeight})
		r.y += e.lineHeight - noteLift*em
	}

	setVisible(row.notes, e.notes != "")
	if e.notes != "" {
		fitText(row.notes, e.notes, t.styles.notes, rect{x, r.y, r.w - t.indent, e.notesHeight})
	}
}
