package framed

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/internal/window/page/surface"
)

// A Diary block shows appointments in one of two ways: as a week, with a column of hours for each
// day (see diary_day.go) or a table of departments (see diary_departments.go), or as a list of the
// selected day. The list is shown if the block is On, or if the week does not fit. The flow (the
// program's logic) owns the selected day and row, which it marks with On; the keys only ask it
// to move them.
//
// The block's first item is the button that switches between the week and the list. Any further
// items are buttons below the list. A target is an area that takes input, and a stop is a target
// that the Tab key reaches.

const (
	dayHeadHeight  = 28 // without the summary
	summaryPitch   = 17 // the height of a line of the summary
	hoursWidth     = 68 // also holds the word that switches to the list
	minDayWidth    = 72
	minHoursHeight = 230 // a lower diary shows its list
	pickedMinutes  = 15  // a click on free time is rounded down to a multiple of this
)

const minutesPerHour = 60

// dayUnderline is the height of the bar below the selected day's name.
const dayUnderline = 3

// diaryGrid is the state of a Diary block.
type diaryGrid struct {
	w               *Window
	block           page.Block
	controls        []page.Block // of the selected row
	table           *table       // nil unless the list is drawn as a table
	spans           []span       // the table's columns
	scrollsSideways bool         // the table has more columns than fit
	scale           hourScale
	hours           rect   // the visible area of the days' columns
	summaryLines    int    // how many lines the summaries in the days' heads take
	revealed        string // the selected box or row that was last scrolled into view
	below           cursor // of the list below the table of departments

	// These recognize the second half of a double click; see picking.
	pressedAt, clickedAt fyne.Position // of the click under way, and of the previous click
	clickedWidth         float32       // the width of hours at the previous click
}

// diary lays out a Diary block. The controls appear in the selected row of its list.
func (w *Window) diary(b page.Block, controls ...page.Block) piece {
	g := w.stateOf[diaryGrid]("diary " + b.ID)
	g.w = w
	g.block = b
	g.controls = controls

	p := piece{minHeight: dayHeadHeight + minListRows*rowHeight, stretch: stretchFirst, draw: g.draw}
	if w.isPanel {
		return p
	}
	return p.padded(gap, smallGap, w.card)
}

// clockText formats minutes after midnight as a time of day.
func clockText(minute int) string {
	return phrase.HourMinute(minute/minutesPerHour, minute%minutesPerHour)
}

func (g *diaryGrid) draw(r rect) {
	w := g.w
	b := g.block
	g.table = nil // drawTable sets it again
	w.lastDiary = g
	g.divide(r)

	canShowWeek := g.hasRoomForWeek(r)
	if b.On || !canShowWeek {
		g.revealed = ""
		g.list(r)
		g.ignoreEcho()
	} else {
		g.week(r) // here picking ignores the echo of a double click
	}

	if canShowWeek && len(b.Items) > 0 {
		g.listSwitch(area(r.X, r.Y, hoursWidth-smallGap/2, dayHeadHeight-dayUnderline), b.Items[0])
	}
}

// divide sets aside the heads of the rows and of the days. The rest of r becomes g.hours.
func (g *diaryGrid) divide(r rect) {
	days := g.block.Diary
	if g.departments() != nil && r.W >= float32(departmentWidth+len(days)*minSummaryWidth) {
		r.CutLeft(departmentWidth)
	} else {
		r.CutLeft(hoursWidth)
	}
	g.hours = r

	g.summaryLines = 0
	for i, d := range days {
		g.summaryLines = max(g.summaryLines, g.linesOf(d.Summary, g.column(i, r).W-2*smallGap))
	}
	g.hours.CutTop(g.headHeight())
}

// linesOf returns how many lines a day's summary takes in a width.
func (g *diaryGrid) linesOf(s page.DaySummary, width float32) int {
	w := g.w
	switch {
	case s.Booked.Empty():
		return 0
	case w.Width(w.localize(s.Booked), smallStyle)+smallGap+w.Width(w.localize(s.Free), g.freeStyle(s)) <= width:
		return 1
	}
	return 2
}

func (g *diaryGrid) headHeight() float32 { return dayHeadHeight + float32(g.summaryLines*summaryPitch) }

// hasRoomForWeek reports whether r has room for the days, and for all of the chosen day's appointments.
func (g *diaryGrid) hasRoomForWeek(r rect) bool {
	days := g.block.Diary
	isTooNarrow := g.hours.W < float32(len(days)*minDayWidth)
	switch {
	case len(days) == 0 || isTooNarrow || g.hours.H < minHoursHeight:
		return false
	case g.departments() != nil:
		return r.W-g.hours.W >= departmentWidth
	}

	chosen := max(0, slices.IndexFunc(days, func(d page.DiaryDay) bool { return d.On }))
	_, left := assignLanes(days[chosen], g.column(chosen, g.hours).W)
	return len(left) == 0
}

// column returns the part of r that lies in a day's column.
func (g *diaryGrid) column(day int, r rect) rect {
	width := float32(int(g.hours.W) / len(g.block.Diary))
	return area(g.hours.X+float32(day)*width, r.Y, width, r.H)
}

// heads draws the days' heads in r. They have the same positions above the week and above the list.
func (g *diaryGrid) heads(r rect, hasCursor bool) {
	for i, d := range g.block.Diary {
		g.head(g.column(i, r), d, d.On && hasCursor)
	}
}

// week draws the days' heads, and below them the hours or the table of departments.
func (g *diaryGrid) week(r rect) {
	w := g.w
	state := g.stop(area(g.hours.X, r.Y, g.hours.W, r.H)) // the stop leaves out the switch
	w.focusRing(r, state)

	w.Mute(func() {
		isTable := g.departments() != nil
		g.heads(r.CutTop(g.headHeight()), isTable || selectedIndex(g.block.Rows) < 0)
		if isTable {
			g.departmentTable(r)
			return
		}

		g.scale = newHourScale(g.block.Diary, r.H)
		w.Scroll(g.block.ID+" hours", r, g.scale.height(), g.days)
	})
}

// days draws the days' columns and the scale of hours.
func (g *diaryGrid) days(r rect) {
	w := g.w
	for i, d := range g.block.Diary {
		column := g.column(i, r)
		g.day(column, d)
		w.Fill(column.CutLeft(1), w.Rule, 0)
	}

	for minute := g.scale.from; minute < g.scale.to(); minute += minutesPerHour {
		label := area(r.X, r.Y+g.scale.offsetOf(minute), hoursWidth-dayPad, smallStyle.LineHeight())
		w.Text(label, clockText(minute), smallStyle.WithColour(w.SecondaryText).Trailing())
	}
}

// listSwitch draws the button that switches between the week and the list.
func (g *diaryGrid) listSwitch(r rect, it screen.Item) {
	w := g.w
	state := w.itemTarget(r, it)
	fill := w.Card
	if state.Hovered {
		fill = w.Highlight
	}
	w.Box(r, fill, w.Border, radius)
	w.focusRing(r, state)
	w.Text(r, w.localize(it.Label), labelStyle.WithColour(w.Foreground).Centred())
}

// stop adds the diary's Tab stop in r, which takes its keys.
func (g *diaryGrid) stop(r rect) surface.State {
	return g.w.Target(r, g.w.describeControl(g.block, a11y.List, target{Key: g.block.ID, TabStop: true, Keys: g.onKey}))
}

// list draws the rows below the days' heads, or below their heading if there are no days.
func (g *diaryGrid) list(r rect) {
	w, b := g.w, g.block
	if len(b.Items) > 1 {
		buttons := w.buttons(b.Items[1:], r.W, rowStyle{})
		defer buttons.draw(r.CutBottom(buttons.minHeight)) // last, so that Tab reaches the list first
		r.CutBottom(smallGap)
	}

	ringed := r // what the focus ring surrounds
	heads := r.CutTop(g.headHeight())
	isTable := !w.isPanel && len(b.Diary) > 0 && len(b.Columns) > 0
	if isTable {
		ringed = r // without the heads, which have been cut off
	}

	// The list's stop leaves out the column with the selected row's controls, which are stops of
	// their own.
	stop := r
	if len(g.controls) > 0 {
		stop.CutRight(rowControlsWidth(r))
	}
	state := g.stop(stop)
	w.focusRing(ringed, state)
	if isTable { // in a table Left and Right choose a column, so the days need a stop of their own
		days := area(g.hours.X, heads.Y, g.hours.W, heads.H)
		daysStop := target{Key: b.ID + " days", TabStop: true, Role: a11y.Group, Label: w.localize(b.Text), Keys: g.onDayKey}
		w.focusRing(days, w.Target(days, daysStop))
	}

	w.Mute(func() {
		if len(b.Diary) == 0 {
			w.Text(heads.Inset(gap, 0), w.localize(b.Text), strongStyle.WithColour(w.Foreground).Truncatable())
		}
		g.heads(heads, selectedIndex(b.Rows) < 0)
	})
	w.Fill(r.CutTop(1), w.Rule, 0)

	if len(b.Rows) == 0 {
		w.Paragraph(r.Inset(gap, gap), w.localize(b.Empty), bodyStyle.WithColour(w.SecondaryText))
		return
	}
	if isTable {
		g.drawTable(r, state.HasFocusRing)
		return
	}
	w.markedRows(r, b, g.controls)
}

// head draws a day's name and summary, underlined if the day is selected. Today has the word "today"
// beside its name, or a frame around it if there is no room for the word.
func (g *diaryGrid) head(r rect, d page.DiaryDay, hasCursor bool) {
	const (
		framePadding      = 4
		totalFramePadding = 8
	)

	w, id := g.w, g.block.ID
	name := w.localize(d.Name)
	style := strongStyle.WithColour(w.Foreground).Truncatable()
	isToday := d.Date == g.block.Today

	t := target{
		Key:       RowKey(id, d.Date),
		Owner:     id,
		Role:      a11y.ListItem,
		Label:     join(", ", cmp.Or(w.localize(d.FullName), name), w.localize(d.Summary.Booked), w.localize(d.Summary.Free)),
		States:    a11y.Selected.If(d.On),
		HasCursor: hasCursor,
		Press: func() {
			if !w.isPanel { // a table's stop begins below the days
				w.Focus(id)
			}
			w.send(page.PickedDay{ID: id, Date: d.Date})
		},
	}
	if d.Date < g.block.Today {
		style = bodyStyle.WithColour(w.SecondaryText).Truncatable()
	}
	if isToday {
		t.Hint = w.localizeKey("page.today")
	}
	state := w.Target(r, t)
	if state.Hovered {
		w.Fill(r, w.Hover, 0)
	}
	bar := r.CutBottom(dayUnderline)
	if d.On {
		w.Fill(bar, w.Action, 0)
	}

	summary := r.CutBottom(float32(g.summaryLines * summaryPitch))
	summary.Y -= 2 // away from the bar
	summary.CutLeft(smallGap)
	g.summary(summary, d.Summary)

	// Draw the name, and then the word "today" in the rest of the line. On other days t.Hint is
	// empty, so it always fits and nothing is drawn.
	r = r.Inset(smallGap, 2)
	width := w.Text(r, name, style)
	rest := area(r.X+width+dayPad, r.Y, r.W-width-dayPad, r.H)
	if w.Width(t.Hint, smallStyle) <= rest.W {
		w.Text(rest, t.Hint, smallStyle.WithColour(w.Action))
	} else if isToday {
		w.Box(area(r.X-framePadding, r.Y, width+totalFramePadding, r.H), colour{}, w.Action, smallRadius)
	}
}

// summary draws how much of a day is booked, and beside or below that what is free.
func (g *diaryGrid) summary(r rect, s page.DaySummary) {
	w := g.w
	line := r.CutTop(summaryPitch)
	line.CutLeft(w.Text(line, w.localize(s.Booked), smallStyle.WithColour(w.Foreground).Truncatable()) + smallGap)
	if g.summaryLines > 1 {
		line = r
	}
	w.Text(line, w.localize(s.Free), g.freeStyle(s))
}

// onKey handles a key at the diary's stop, and reports whether it has used the key.
func (g *diaryGrid) onKey(key string) bool {
	b := g.block
	if used := g.onHeadKey(key); used {
		return true
	}
	if used := g.onDayKey(key); used {
		return true
	}

	switch at := selectedIndex(b.Rows); {
	case rowSteps[key] != 0:
		g.w.send(page.Stepped{ID: b.ID, By: g.steps(rowSteps[key])})
	case (key == surface.Enter || key == surface.Space) && at >= 0:
		g.w.send(page.Picked{ID: b.ID, Row: b.Rows[at].ID})
	default:
		return false
	}
	return true
}

// onDayKey handles Left and Right, which select another day.
func (g *diaryGrid) onDayKey(key string) bool {
	switch {
	case len(g.block.Diary) == 0:
		return false
	case key == surface.Left:
		g.turnDay(-1)
	case key == surface.Right:
		g.turnDay(1)
	default:
		return false
	}
	return true
}

// turnDay picks the day before (by is -1) or after (+1). From the last column it goes on to the first of the next
// week, as from Friday to Monday, and likewise backwards.
func (g *diaryGrid) turnDay(by int) {
	days := g.block.Diary

	// to is the index of the new day. It is -1 or len(days) beyond either end of the week. The date
	// is then taken from the column at the opposite end, and moved by one week.
	to := max(0, slices.IndexFunc(days, func(d page.DiaryDay) bool { return d.On })) + by
	date := days[(to+len(days))%len(days)].Date
	switch {
	case len(days) == 1: // a single day is no week
		date = dateIn(date, time.Time{}).AddDate(0, 0, by).Format(time.DateOnly)
	case to < 0 || to >= len(days):
		date = dateIn(date, time.Time{}).AddDate(0, 0, by*weekDays).Format(time.DateOnly)
	}
	g.w.send(page.PickedDay{ID: g.block.ID, Date: date})
}

// picking returns t as a part of the week that sends a message when it is clicked.
//
// The first half of a double click may open a card beside the diary, which narrows the week. The
// second half, called the echo, would then hit something else, so it is ignored.
func (g *diaryGrid) picking(t target, message func(at fyne.Position) any) target {
	t.Owner = g.block.ID
	t.Point = func(at fyne.Position) { g.pressedAt = at }
	t.Press = func() {
		at := g.pressedAt // zero if the press did not come from the mouse
		isEcho := !at.IsZero() && !g.echoArea().Intersect(area(at.X, at.Y, 1, 1)).Empty()
		g.pressedAt = fyne.Position{}
		g.clickedAt = at
		g.clickedWidth = g.hours.W
		if !isEcho {
			g.w.send(message(at))
		}
	}
	return t
}

// echoArea returns where the second half of a double click would land. It is empty unless the first
// half has narrowed the week.
func (g *diaryGrid) echoArea() rect {
	const tremor = 6 // how far the mouse may move within a double click
	if g.clickedAt.IsZero() || g.hours.W >= g.clickedWidth {
		return rect{}
	}
	return area(g.clickedAt.X, g.clickedAt.Y, 0, 0).Inset(-tremor, -tremor)
}

// ignoreEcho covers the echo area with a target that swallows one click. It protects the list when
// that has replaced the narrowed week.
func (g *diaryGrid) ignoreEcho() {
	r := g.echoArea()
	if r.Empty() {
		return
	}

	// The swallowed click records the narrowed width, which makes echoArea empty from then on.
	g.w.Target(r, target{Key: g.block.ID + " echo", Owner: g.block.ID, Press: func() { g.clickedWidth = g.hours.W }})
}
