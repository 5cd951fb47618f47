package view

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// upcomingList lists the upcoming tickets, in place of the queues.
type upcomingList struct {
	box           *fyne.Container
	head, unknown *label
	rows          [flow.MaxUpcoming]upcomingRow
}

type upcomingRow struct {
	box                      *fyne.Container
	number, department, wait *label
	rule                     *canvas.Rectangle
}

func newUpcomingList(palette widgets.Palette) *upcomingList {
	c := &upcomingList{head: newLabel(), unknown: newLabel()}
	c.box = group(c.head, c.unknown)
	for i := range c.rows {
		r := upcomingRow{number: newLabel(), department: newLabel(), wait: newLabel(), rule: newRule(palette)}
		r.box = group(r.rule, r.number, r.department, r.wait)
		c.rows[i] = r
		c.box.Add(r.box)
	}
	return c
}

// The smallest size of a row, and the gap between columns, in units.
const (
	minUpcomingWidth  = 640
	minUpcomingHeight = 68
	upcomingGap       = 36
)

// arrange lays out as many rows as fit, in fixed slots, however many are used.
func (c *upcomingList) arrange(b flow.Board, p layout) {
	visible := b.Layout == flow.NextTen && (b.Scene == flow.Calling || b.Scene == flow.Welcome) && p.list.h > 0
	setVisible(c.box, visible)
	if !visible {
		return
	}

	fitText(c.head, headText(b, localizeKey(b, "hall.soon")), headStyle(p.unit), p.head)
	fitUnknown(c.unknown, b, p)

	u, r := p.unit, p.list
	if p.zoned {
		const zoneScale = 1.4 // a zone's unit is small
		u *= zoneScale
	}

	// There are as many columns as fit. Each has its share of all slots, rounded up, as far as its
	// height allows.
	columns := max(1, int(r.w/(minUpcomingWidth*u)))
	rowsPerColumn := max(1, min((len(c.rows)+columns-1)/columns, int(r.h/(minUpcomingHeight*u))))
	w := (r.w - float32(columns-1)*upcomingGap*u) / float32(columns)
	height := r.h / float32(rowsPerColumn)
	list := b.Upcoming[:min(len(b.Upcoming), columns*rowsPerColumn)]

	const (
		maxNumberShare = 0.7 // of the row's height
		numberSize     = 64
		departmentSize = 36
		waitTextSize   = 44
	)

	// All numbers share one text size, and so do all departments. Each starts from a size in units,
	// and shrinks until every ticket fits.
	at := cellsOfUpcoming(rect{w: w, h: height}, u)
	number := widgets.TextStyle{Size: min(height*maxNumberShare, numberSize*u), Bold: true, Colour: widgets.Foreground, Lines: 1, Middle: true}
	department := widgets.TextStyle{Size: departmentSize * u, Colour: widgets.Soft, Lines: 2, Middle: true}
	wait := widgets.TextStyle{Size: waitTextSize * u, Colour: widgets.Foreground, Lines: 2, Middle: true, Align: fyne.TextAlignTrailing}
	for _, ticket := range list {
		number = shrinkToFit(ticket.Number, number, at.number)
		department = shrinkToFit(ticket.Department, department, at.department)
	}

	for i, row := range c.rows {
		setVisible(row.box, i < len(list))
		if i >= len(list) {
			continue
		}
		slot := rect{r.x + float32(i/rowsPerColumn)*(w+upcomingGap*u), r.y + float32(i%rowsPerColumn)*height, w, height}
		at := cellsOfUpcoming(slot, u)
		position(row.rule, ruleAbove(slot, p.unit))
		fitText(row.number, list[i].Number, number, at.number)
		fitText(row.department, list[i].Department, department, at.department)
		fitText(row.wait, strings.Join(linesOf(b, list[i].Wait, wait, at.wait.w), "\n"), wait, at.wait)
	}
}

// upcomingCells holds the cells of a row.
type upcomingCells struct{ number, department, wait rect }

func cellsOfUpcoming(r rect, u float32) upcomingCells {
	// The measures of the department's cell.
	const (
		gapBefore   = 14   // in units
		gapAfter    = 10   // in units
		topShare    = 0.04 // of the row's height
		heightShare = 0.92
	)

	const numberShare, waitShare = 0.24, 0.34 // of the width
	number := rect{r.x, r.y, r.w * numberShare, r.h}
	wait := rect{r.x + r.w*(1-waitShare), r.y, r.w * waitShare, r.h}
	x := number.x + number.w + gapBefore*u
	return upcomingCells{number: number, department: rect{x, r.y + r.h*topShare, wait.x - x - gapAfter*u, r.h * heightShare}, wait: wait}
}
