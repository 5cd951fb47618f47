package framed

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
)

// A Month block shows several weeks as a grid of days, in which the user picks a range of dates by
// dragging or with Shift. Each of the block's rows is a day: its ID is the date as YYYY-MM-DD, so
// that dates compare as strings, and its Cells are the lines of text in that day, the opening hours
// first. A day is On if it is in the picked range, and Off if it is closed.
//
// The rows must make up whole weeks, and at least one. The block's Value is the range that the flow
// (the program's logic) holds, as two dates around page.RangeSeparator, or "" if there is none.

const (
	monthHeadHeight = 26
	minWeekHeight   = 64
	maxWeekHeight   = 150
	dayPad          = 6
)

// monthGrid is the state of a Month block.
type monthGrid struct {
	block          page.Block
	version        int
	anchor, cursor string // dates: where the range was begun, and where it ends
	isDragged      bool   // the mouse is extending the range, which the flow gets only on release
	cells          []rect // where the days were last drawn
}

// sync updates the grid once for each new page, which version identifies. It adopts the flow's
// range when that changes, and keeps the cursor on a visible day.
func (g *monthGrid) sync(b page.Block, version int) {
	if g.version == version {
		return
	}

	if b.Value != g.block.Value && b.Value != "" && !g.isDragged {
		g.anchor, g.cursor, _ = strings.Cut(b.Value, page.RangeSeparator)
	}
	g.block = b
	g.version = version

	// The cursor takes the first of these dates that is in sight. The anchor stays if there is a
	// range, and otherwise follows the cursor.
	for _, date := range []string{g.cursor, b.Today, b.Rows[0].ID} {
		if slices.ContainsFunc(b.Rows, func(r page.Row) bool { return r.ID == date }) {
			g.moveTo(date, b.Value != "" || g.isDragged)
			return
		}
	}
}

// moveTo puts the cursor on a date. If extends is set, the range extends to that date; otherwise it
// becomes that date alone.
func (g *monthGrid) moveTo(date string, extends bool) {
	g.cursor = date
	if !extends {
		g.anchor = date
	}
}

// pickDays sends the current range to the flow.
func (w *Window) pickDays(g *monthGrid) {
	w.send(page.Picked{ID: g.block.ID, Row: g.anchor + page.RangeSeparator + g.cursor})
}

// month lays out a Month block.
func (w *Window) month(b page.Block) piece {
	g := w.stateOf[monthGrid]("month " + b.ID)
	g.sync(b, w.version)
	lines := float32(len(b.Rows) / weekDays)
	minHeight := monthHeadHeight + lines*minWeekHeight + 2*cardInset
	return piece{minHeight: minHeight, stretch: stretchFirst, draw: func(r rect) {
		w.card(r)
		stop := target{Key: b.ID, TabStop: true, Keys: func(key string) bool { return w.onMonthKey(g, key) }}
		state := w.Target(r, w.describeControl(b, a11y.List, stop))

		r = r.Inset(cardInset, cardInset)
		head := r.CutTop(monthHeadHeight)
		widths := dayWidths(b.Rows, r.W)
		w.Mute(func() {
			for i, name := range strings.Fields(w.localizeKey("page.weekdays")) {
				w.Text(head.CutLeft(widths[i]).Inset(dayPad, 0), name, smallStyle.WithColour(w.SecondaryText))
			}
		})

		g.cells = g.cells[:0]
		height := float32(int(r.H / lines))
		for week := range slices.Chunk(b.Rows, weekDays) {
			line := r.CutTop(height)
			for i, day := range week {
				cell := line.CutLeft(widths[i])
				g.cells = append(g.cells, cell)
				w.monthDay(cell, g, day, state.HasFocusRing && day.ID == g.cursor)
			}
		}
	}}.atMost(monthHeadHeight + lines*maxWeekHeight)
}

// monthAbove stacks a month on the piece below it. The month's height does not depend on that piece
// as long as it fits, so that a click which changes the piece does not move the days.
func monthAbove(month, below piece) piece {
	const share = 0.72
	all := stack(gap, month, below)
	all.draw = func(r rect) {
		height := min(float32(int(r.H*share)), r.H-gap-below.minHeight)
		month.draw(r.CutTop(max(month.minHeight, height)))
		r.CutTop(gap)
		below.draw(r)
	}
	return all
}

// dayWidths returns the width of each weekday's column. A weekday that is closed and unmarked in
// all the weeks shown, such as Sunday, is narrower.
func dayWidths(days []page.Row, width float32) (widths [weekDays]float32) {
	const closedShare = 0.72
	// widths first holds each weekday's share, and is scaled to the width at the end.
	for i, day := range days {
		isMarked := slices.ContainsFunc(day.Cells, func(c page.Cell) bool { return c.Tone == page.Bad || c.Tone == page.Strong })
		widths[i%weekDays] = max(widths[i%weekDays], closedShare)
		if !day.Off || isMarked {
			widths[i%weekDays] = 1
		}
	}

	var sum float32
	for _, share := range widths {
		sum += share
	}
	for i, share := range widths {
		widths[i] = float32(int(width * share / sum))
	}
	return widths
}

// onMonthKey moves the cursor, extending the range if Shift is held, or opens a day on Enter. It
// reports whether it has used the key.
func (w *Window) onMonthKey(g *monthGrid, key string) bool {
	perPage := len(g.block.Rows) - weekDays // one week stays in sight
	step, moves := map[string]int{
		surface.Left:     -1,
		surface.Right:    1,
		surface.Up:       -weekDays,
		surface.Down:     weekDays,
		surface.PageUp:   -perPage,
		surface.PageDown: perPage,
		surface.Space:    0,
	}[key]

	switch {
	case moves:
		date := dateIn(g.cursor, time.Time{}).AddDate(0, 0, step)
		g.moveTo(date.Format(time.DateOnly), surface.IsShiftHeld())
	case key == surface.Home:
		g.moveTo(g.block.Today, surface.IsShiftHeld())
	case key == surface.Enter:
		// If no visible day is selected, the day under the cursor is picked before it is opened.
		if selectedIndex(g.block.Rows) < 0 {
			g.moveTo(g.cursor, false /* extends */)
			w.pickDays(g)
		}
		w.send(page.Opened{ID: g.block.ID, Row: g.cursor})
		return true
	default:
		return false
	}
	w.pickDays(g)
	return true
}

// dayTarget returns the target of a day, which starts a range on a click or a drag. lines are the
// day's texts.
func (w *Window) dayTarget(g *monthGrid, day page.Row, lines []string) target {
	return target{
		Key:       RowKey(g.block.ID, day.ID),
		Owner:     g.block.ID,
		HasCursor: day.ID == g.cursor,
		Role:      a11y.ListItem,
		Label:     join(", ", w.localize(day.Detail), strings.Join(lines, ", ")),
		States:    a11y.Selected.If(day.On),
		Press: func() {
			g.moveTo(day.ID, surface.IsShiftHeld())
			w.pickDays(g)
		},

		// Point is called when the button goes down on this day, and then for each move of the
		// drag, also over other days. The first call starts the range, and the others extend it.
		Point: func(at fyne.Position) {
			if !g.isDragged {
				g.isDragged = true
				g.moveTo(day.ID, surface.IsShiftHeld())
				return
			}
			isUnderPointer := func(r rect) bool { return !r.Intersect(area(at.X, at.Y, 1, 1)).Empty() }
			if i := slices.IndexFunc(g.cells, isUnderPointer); i >= 0 {
				g.moveTo(g.block.Rows[i].ID, true /* extends */)
			}
		},
		Drop: func() {
			g.isDragged = false
			if g.cursor != day.ID { // otherwise it is a click, which Press handles
				w.pickDays(g)
			}
		},
	}
}

// monthDay draws a day's cell. A day whose texts do not fit gets them as a tooltip.
func (w *Window) monthDay(cell rect, g *monthGrid, day page.Row, hasFocusRing bool) {
	const (
		ringInset  = 2
		ringRadius = 3
		textPadY   = 4
	)

	var lines []string
	for _, line := range day.Cells {
		lines = append(lines, w.localize(line.Text))
	}
	state := w.Target(cell, w.dayTarget(g, day, lines))
	r := cell.Inset(1, 1)
	if g.isDragged {
		day.On = min(g.anchor, g.cursor) <= day.ID && day.ID <= max(g.anchor, g.cursor)
	}

	fill := w.Card
	edge := w.Rule
	switch {
	case day.Off:
		fill = w.Background
	case day.On:
		fill = w.Highlight
	case state.Hovered:
		fill = w.Hover
	}
	w.Box(r, fill, edge, smallRadius)
	if day.On {
		w.Outline(r, w.Action, smallRadius)
	}
	if hasFocusRing {
		w.Outline(r.Inset(ringInset, ringInset), w.FocusRing, ringRadius)
	}

	w.Mute(func() {
		if isWhole := w.dayTexts(r.Inset(dayPad, textPadY), day, lines, day.ID == g.block.Today); isWhole {
			return
		}
		w.Tooltip(cell, strings.Join(lines, "\n"))
		if hasFocusRing {
			w.ShowTooltipNow(cell, strings.Join(lines, "\n"))
		}
	})
}

// dayTexts draws a day's name and as many of its lines as fit, and reports whether all can be read.
func (w *Window) dayTexts(r rect, day page.Row, lines []string, isToday bool) (isWhole bool) {
	const (
		todayPadding      = 3
		totalTodayPadding = 6
		highlightOutset   = 2
		highlightRadius   = 3
	)

	top := r.CutTop(labelStyle.LineHeight())
	name := w.localize(day.Text)
	t := labelStyle.WithColour(w.Foreground).Truncatable()
	if isToday {
		t = t.WithColour(w.OnAction)
		w.Fill(area(top.X-todayPadding, top.Y, min(top.W, w.Width(name, t))+totalTodayPadding, top.H), w.Action, smallRadius)
	}
	w.Text(top, name, t)

	isWhole = true
	pitch := tinyStyle.LineHeight()
	for i, text := range lines {
		if r.H < pitch {
			return false
		}

		// The last line that fits gets an ellipsis if more lines follow.
		if r.H < 2*pitch && i < len(lines)-1 {
			text += " …"
		}

		t := tinyStyle.WithColour(w.Foreground).Truncatable()
		t.Bold = day.Cells[i].Tone == page.Strong
		var keptForLaterLines float32
		if i == 0 { // the day's hours matter most, so they may take all the room
			text = w.fittedHours(text, t, r.W)
		} else {
			keptForLaterLines = float32(len(lines)-1-i) * pitch
		}

		// A text wraps only if each later text still gets a line, and no single word is too wide.
		wrappedHeight := w.Height(text, t, r.W)
		hasRoomToWrap := wrappedHeight+keptForLaterLines <= r.H
		wraps := wrappedHeight > pitch && hasRoomToWrap && w.widest(strings.Fields(text), t) <= r.W
		height := pitch
		if wraps {
			height = wrappedHeight
		} else if wrappedHeight != pitch { // the text is cut to one line
			isWhole = false
		}

		line := r.CutTop(height)
		switch day.Cells[i].Tone {
		case page.Dim:
			t = t.WithColour(w.SecondaryText)
		case page.Bad:
			w.Fill(line.Inset(-highlightOutset, 0), w.CautionHighlight, highlightRadius)
		}
		if wraps {
			w.Paragraph(line, text, t)
		} else {
			w.Text(line, w.cutBeforeFigures(text, t, r.W), t)
		}
	}
	return isWhole
}

// fittedHours shortens opening hours that are too wide: "8:00–16:00" becomes "8–16". If that is not
// enough, it lets them wrap after the dash.
func (w *Window) fittedHours(text string, t surface.TextStyle, width float32) string {
	if w.Width(text, t) > width {
		text = strings.ReplaceAll(text, ":00", "")
	}
	if w.widest(strings.Fields(text), t) > width {
		text = strings.ReplaceAll(text, "–", "– ")
	}
	return text
}

// cutBeforeFigures truncates a long line before a time or number that would otherwise be cut in
// half, and so be misread.
func (w *Window) cutBeforeFigures(text string, t surface.TextStyle, width float32) string {
	if w.Width(text, t) <= width {
		return text
	}

	var kept string
	for word := range strings.SplitSeq(text, " ") {
		if w.Width(kept+word+"…", t) <= width {
			kept += word + " "
			continue
		}
		if kept != "" && strings.ContainsAny(word, "0123456789") {
			return strings.TrimSpace(kept) + "…"
		}
		break // the cut falls in the first word or in one without digits, and is left to Text
	}
	return text
}
