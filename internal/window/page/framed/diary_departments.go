package framed

import (
	"math"

	"fyne.io/fyne/v2"

	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
)

// The appointments of several departments cannot be read on one scale of hours. Their week is a
// table instead, with a row for each department and a summary in each cell. The room below
// the table shows who comes on the chosen day.

const (
	departmentWidth  = 150 // of the column of names
	minSummaryWidth  = 100
	departmentHeight = 48
	minRowsBelow     = 3 // with room for fewer, the day's list is left out
)

// departments returns the rows of the week's table, or nil if the week is drawn by hours.
func (g *diaryGrid) departments() []page.DiaryCell {
	if len(g.block.Diary) == 0 {
		return nil
	}
	return g.block.Diary[0].Departments
}

// departmentTable draws the table's rows in r, and the chosen day's list if there is room.
func (g *diaryGrid) departmentTable(r rect) {
	w := g.w
	height := float32(len(g.departments()) * departmentHeight)
	table := r.CutTop(min(r.H, height))

	w.Scroll(g.block.ID+" departments", table, height, func(r rect) {
		for i, department := range g.departments() {
			row := r.CutTop(departmentHeight)
			g.departmentName(area(row.X, row.Y, departmentWidth, row.H), department)
			for n, d := range g.block.Diary {
				g.cell(g.column(n, row), d, d.Departments[i])
			}
			w.Fill(row.CutTop(1), w.Rule, 0)
		}
	})
	w.Fill(r.CutTop(1), w.Rule, 0)

	r.CutTop(smallGap)
	if r.H >= (1+minRowsBelow)*rowHeight {
		g.listBelow(r)
	}
}

// listBelow draws the chosen day's heading and rows.
func (g *diaryGrid) listBelow(r rect) {
	w, b := g.w, g.block
	w.Text(r.CutTop(rowHeight).Inset(smallGap, 0), w.localize(b.Text), strongStyle.WithColour(w.Foreground).Truncatable())
	if len(b.Rows) == 0 {
		w.Paragraph(r.Inset(smallGap, 0), w.localize(b.Empty), bodyStyle.WithColour(w.SecondaryText))
		return
	}

	// The list begins with the selected row, which is the next appointment.
	if selected := selectedIndex(b.Rows); selected >= 0 && g.revealed != b.Rows[selected].ID {
		g.revealed = b.Rows[selected].ID
		g.below = cursor{top: selected}
	}

	height := func(i int) float32 { return w.markedRow(b.Rows[i], r.W).minHeight }
	w.rows(b.ID, r, &g.below, len(b.Rows), height, func(i int, r rect) {
		row := b.Rows[i]
		t := w.describeRow(row, false /* ticks */, target{Key: RowKey(b.ID, row.ID), Owner: b.ID})
		state := w.Target(r, g.picking(t, func(fyne.Position) any { return page.Picked{ID: b.ID, Row: row.ID} }))
		w.rowBackground(r, row.On, i == len(b.Rows)-1, surface.State{Hovered: state.Hovered})
		w.markedRow(row, r.W).draw(r)
	})
}

// departmentName draws the head of a row, which picks its department.
func (g *diaryGrid) departmentName(r rect, department page.DiaryCell) {
	w, id := g.w, g.block.ID
	name := w.localize(department.Name)

	t := target{Key: RowKey(id, department.ID), Role: a11y.ListItem, Label: name}
	state := w.Target(r, g.picking(t, func(fyne.Position) any { return page.Picked{ID: id, Row: department.ID} }))
	if state.Hovered {
		w.Fill(r, w.Hover, 0)
	}
	w.TwoLines(r.Inset(smallGap, 0), name, strongStyle.WithColour(w.Foreground).Truncatable())
}

// cell draws a department's day. A click on its free time picks that time, and any other click picks
// the day.
func (g *diaryGrid) cell(r rect, d page.DiaryDay, cell page.DiaryCell) {
	const linkPadding = 3

	w, id := g.w, g.block.ID
	booked := w.localize(cell.Booked)
	free := w.localize(cell.Free)
	subject := join(", ", w.localize(cell.Name), w.localize(d.FullName))

	whole := target{Key: RowKey(id, cell.ID+" "+d.Date), Role: a11y.ListItem, Label: join(", ", subject, booked, free)}
	pickDay := func(fyne.Position) any {
		g.clickedWidth = math.MaxFloat32 // the list that opens must ignore the rest of a double click
		return page.PickedDay{ID: id, Date: d.Date, Department: cell.ID}
	}
	if state := w.Target(r, g.picking(whole, pickDay)); state.Hovered {
		w.Fill(r, w.Hover, 0)
	}
	w.Fill(area(r.X, r.Y, 1, r.H), w.Rule, 0)

	lines := r.Centre(r.W-2*smallGap, 2*summaryPitch+linkPadding)
	w.Text(lines.CutTop(summaryPitch), booked, bodyStyle.WithColour(w.Foreground).Truncatable())
	lines.CutTop(linkPadding)

	style := g.freeStyle(cell.DaySummary)
	if cell.Room == page.HasFreeTime {
		link := area(lines.X, lines.Y, min(lines.W, w.Width(free, style)), lines.H).Inset(-linkPadding, 0)
		t := target{Key: whole.Key + " free", Label: join(", ", free, subject)}
		pickTime := func(fyne.Position) any {
			return page.PickedTime{ID: id, Date: d.Date, Minute: cell.FirstFree, Department: cell.ID}
		}
		if state := w.Target(link, g.picking(t, pickTime)); state.Hovered {
			w.Box(link, w.Highlight, w.Action, smallRadius)
		}
	}
	w.Text(lines, free, style)
}

// freeStyle returns the style of the text that says what is free.
func (g *diaryGrid) freeStyle(s page.DaySummary) surface.TextStyle {
	switch s.Room {
	case page.HasFreeTime:
		return labelStyle.WithColour(g.w.Good).Truncatable()
	case page.IsFull:
		return labelStyle.WithColour(g.w.Caution).Truncatable()
	}
	return smallStyle.WithColour(g.w.SecondaryText).Truncatable()
}
