package framed

import (
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
	"okienko/widgets"
)

// This file draws one day of a diary's week. A box is a span of time in that day: an appointment,
// or free, closed or blocked hours. The column is shaded, and only free hours are white.

const (
	minBoxHeight = 18
	minBoxWidth  = 65 // holds most surnames
	surnameWidth = 78 // holds a surname of ten letters
	clockWidth   = 44 // the extra width of the first lane, which shows the times
	freeMargin   = 8  // beside the boxes, so that a taken time can be clicked too
	moreWidth    = 28 // of the counts of the appointments that have no lane
	boxIconSide  = 13
)

// boxIcons holds the icon that marks each state of an appointment.
var boxIcons = map[page.BoxKind]widgets.Icon{
	page.NeedsPhoneCall: widgets.IconPhone,
	page.Arrived:        widgets.IconPeople,
	page.Served:         widgets.IconCheck,
	page.Missed:         widgets.IconDash,
}

// placedBox is a box with its rectangle in the day's column. Overlapping appointments lie in lanes
// side by side.
type placedBox struct {
	box         page.Box
	area        rect
	lane, lanes int
}

// assignLanes gives a day's appointments their lanes in a column of some width. left has the
// appointments for which no lane is left.
//
// Each appointment takes the first free lane. For example, 9:00–10:00 takes the left half, and
// 9:00–9:30 and 9:30–10:00 follow each other in the right. An appointment at 10:00 overlaps none of
// them, and has the whole width again.
func assignLanes(d page.DiaryDay, width float32) (placed []placedBox, left []page.Box) {
	maxLanes := max(1, int(width-freeMargin)/minBoxWidth)
	var laneEnds []int // the last minute of each lane in the present group of overlapping boxes
	first := 0         // the index in placed of that group's first box

	for _, box := range d.Boxes {
		if !box.IsAppointment() {
			continue
		}
		if len(laneEnds) > 0 && slices.Max(laneEnds) <= box.From { // it begins after all lanes, and so starts a new group
			laneEnds = nil
			first = len(placed)
		}

		lane := slices.IndexFunc(laneEnds, func(end int) bool { return end <= box.From })
		if lane < 0 && len(laneEnds) == maxLanes {
			left = append(left, box)
			continue
		}
		if lane < 0 {
			lane = len(laneEnds)
			laneEnds = append(laneEnds, 0)
		}
		laneEnds[lane] = drawnEnd(box)

		placed = append(placed, placedBox{box: box, lane: lane})
		for i := first; i < len(placed); i++ { // this box may have added a lane to its group
			placed[i].lanes = len(laneEnds)
		}
	}
	return placed, left
}

// sharesHour reports whether a box reaches into an hour of the clock in which one of the others begins.
func sharesHour(box page.Box, others []page.Box) bool {
	return slices.ContainsFunc(others, func(other page.Box) bool {
		hour := other.From - other.From%minutesPerHour
		return box.From < hour+minutesPerHour && hour < drawnEnd(box)
	})
}

// laneArea returns the rectangle of an appointment in a column. It leaves a hairline above the box,
// and 2 units at its left.
func (g *diaryGrid) laneArea(column rect, p placedBox) rect {
	extra := max(0, min(clockWidth, column.W-float32(p.lanes*surnameWidth)))
	width := float32(int(column.W-extra) / p.lanes)

	r := g.scale.slice(column, p.box.From, drawnEnd(p.box))
	r.W = width + extra
	if p.lane > 0 {
		r.X += extra + float32(p.lane)*width
		r.W = width
	}
	r.CutTop(1)
	r.CutLeft(2)
	return r
}

// day draws a day's column on the scale of hours. A click beside the boxes picks the time under it.
func (g *diaryGrid) day(r rect, d page.DiaryDay) {
	const boxInset = 2

	w, id := g.w, g.block.ID
	w.Target(r, g.picking(target{Key: id + " free " + d.Date}, func(at fyne.Position) any {
		minute := g.scale.minuteAt(at.Y - r.Y)
		return page.PickedTime{ID: id, Date: d.Date, Minute: minute - minute%pickedMinutes}
	}))

	g.shade(r)
	for _, box := range d.Boxes {
		if box.Kind == page.Free {
			w.Fill(g.scale.slice(r, box.From, box.To), w.Card, 0)
		}
	}
	for minute := g.scale.from; minute < g.scale.to(); minute += minutesPerHour {
		w.Fill(area(r.X, r.Y+g.scale.offsetOf(minute), r.W, 1), w.Rule, 0)
	}

	placed, left := assignLanes(d, r.W)
	lanes := r
	margin := lanes.CutRight(freeMargin)
	wide := lanes
	if len(left) > 0 {
		margin = lanes.CutRight(moreWidth)
		placed, left = assignLanes(d, r.W-moreWidth)
	}
	for i, p := range placed {
		if p.lanes == 1 && !sharesHour(p.box, left) { // no count is drawn beside it
			placed[i].area = g.laneArea(wide, p)
		} else {
			placed[i].area = g.laneArea(lanes, p)
		}
	}

	// Blocked hours are drawn over closed and free ones, and appointments over all of them.
	var hours []placedBox
	for _, kind := range []page.BoxKind{page.Closed, page.Free, page.Blocked} {
		for _, box := range d.Boxes {
			at := g.scale.slice(r.Inset(boxInset, 0), box.From, box.To)
			at.CutTop(1)
			if box.Kind == kind && !at.Empty() {
				hours = append(hours, placedBox{box: box, area: at})
			}
		}
	}
	for i, p := range hours {
		g.namedHours(p, d, slices.Concat(hours[i+1:], placed))
	}

	if g.scale.from < d.Past && d.Past < g.scale.to() { // a line marks the present time
		w.Fill(area(r.X, r.Y+g.scale.offsetOf(d.Past)-1, r.W, 2), w.Action, 0)
	}
	for _, p := range placed {
		if p.box.On {
			g.reveal(p)
		}
		if p.box.On || w.IsVisible(p.area) {
			g.appointment(p.area, d, p.box)
		}
	}
	g.countsOfLeft(margin, d, left)
}

// reveal scrolls to a newly selected box that is not wholly in sight, and to some of what follows it.
func (g *diaryGrid) reveal(p placedBox) {
	isNew := g.revealed != p.box.ID
	g.revealed = p.box.ID

	r := p.area
	if isNew && (r.Y < g.hours.Y || r.Bottom() > g.hours.Bottom()) {
		r.H = g.hours.H / 2
		g.w.Reveal(r)
	}
}

// shade marks a column as time that cannot be booked. High contrast has no shades, so it hatches the
// column with lines.
func (g *diaryGrid) shade(r rect) {
	const pitch = 6
	w := g.w
	w.Fill(r, w.Background, 0)
	for y := r.Y; w.page.Contrast && y < r.Bottom(); y += pitch {
		w.Fill(area(r.X, y, r.W, 1), w.Rule, 0)
	}
}

// namedHours draws free, closed or blocked hours. above holds the boxes that will be drawn over
// them. The name of the hours goes on the first line that none of those boxes covers, and is left
// out if there is no such line.
func (g *diaryGrid) namedHours(p placedBox, d page.DiaryDay, above []placedBox) {
	const linePadding = 4

	w := g.w
	foreground := g.boxBackground(p.area, d, p.box)
	style := smallStyle.WithColour(foreground).Truncatable()

	for r := p.area.Inset(dayPad, 0); r.H >= minBoxHeight-1; {
		line := r.CutTop(min(r.H, minBoxHeight+linePadding))
		if !slices.ContainsFunc(above, func(o placedBox) bool { return !o.area.Intersect(line).Empty() }) {
			w.Text(line, w.localize(p.box.Text), style)
			return
		}
	}
}

// countsOfLeft draws, hour by hour, how many appointments have no lane. A click on a count picks the
// day, whose list has them all.
func (g *diaryGrid) countsOfLeft(column rect, d page.DiaryDay, left []page.Box) {
	w, id := g.w, g.block.ID
	counts := make([]int, len(g.scale.heights))
	for _, box := range left {
		counts[g.scale.hourOf(box.From)]++
	}

	for hour, count := range counts {
		from := g.scale.from + hour*minutesPerHour
		r := g.scale.slice(column, from, from+minutesPerHour).Inset(1, 1)
		if count == 0 || !w.IsVisible(r) {
			continue
		}

		label := w.localize(phrase.T("page.more_visits", "Number", strconv.Itoa(count), "Time", clockText(from)))
		t := target{Key: id + " more " + d.Date + " " + clockText(from), Label: join(", ", label, w.localize(d.FullName)), Tooltip: label}
		edge := w.Border
		if state := w.Target(r, g.picking(t, func(fyne.Position) any { return page.PickedDay{ID: id, Date: d.Date} })); state.Hovered {
			edge = w.Action
		}
		w.Box(r, w.Card, edge, smallRadius)
		w.Text(r, "+"+strconv.Itoa(count), tinyStyle.WithColour(w.Action).Centred().Truncatable())
	}
}

// boxBackground draws the background of a box and adds its target. It returns the colour for the
// box's texts.
func (g *diaryGrid) boxBackground(r rect, d page.DiaryDay, box page.Box) (foreground colour) {
	w, id := g.w, g.block.ID
	summary := join(", ", clockText(box.From)+"–"+clockText(box.To), w.localize(box.Text), w.localize(box.Detail))
	t := target{
		Role:      a11y.ListItem,
		Label:     join(", ", summary, w.localize(d.FullName)),
		States:    a11y.Selected.If(box.On),
		HasCursor: box.On,
	}

	var state surface.State
	if box.ID == "" { // it cannot be selected, so it is only described to a screen reader
		w.AddNode(r, target{Role: a11y.Label, Label: t.Label, Parent: id})
	} else {
		t.Key = RowKey(id, box.ID)
		state = w.Target(r, g.picking(t, func(fyne.Position) any { return page.Picked{ID: id, Row: box.ID} }))
		w.Tooltip(r, summary)
	}

	fill := w.Highlight
	edge := colour{}
	foreground = w.Foreground
	switch {
	case box.On:
		fill = w.Action
		foreground = w.OnAction
	case box.Kind == page.NeedsPhoneCall:
		fill = w.CautionHighlight
	case box.Kind == page.Arrived:
		edge = w.Good
	case box.Kind == page.Free: // day has filled it, below the lines of the hours
		return w.Good
	case box.Kind == page.Served, box.Kind == page.Missed:
		fill = w.Background
		edge = w.Rule
		foreground = w.SecondaryText
	case box.Kind == page.Blocked:
		fill = w.Background
		edge = w.Rule
	case box.Kind == page.Closed:
		fill = w.Background
		foreground = w.SecondaryText
	}

	switch {
	case state.Hovered:
		edge = w.Action
	case w.page.Contrast && box.IsAppointment():
		edge = w.Border
	case w.page.Contrast:
		edge = w.Rule
	}

	w.Box(r, fill, edge, smallRadius)
	return foreground
}

// appointment draws a box with as much as fits: its icons, its time, its text and its detail. If
// the box has only one line, the time is left out where it would crowd the text.
func (g *diaryGrid) appointment(r rect, d page.DiaryDay, box page.Box) {
	const (
		space          = 4
		tightPadding   = 2
		minTextWidth   = 24
		minDetailWidth = 100              // a shorter stump says nothing
		pitch          = minBoxHeight - 1 // the height of a line
		padY           = 3
	)

	w := g.w
	foreground := g.boxBackground(r, d, box)
	style := smallStyle.WithColour(foreground).Truncatable()
	clock := clockText(box.From)
	texts := []string{w.localize(box.Text), w.localize(box.Detail)}

	// A surname that is a little too long for a narrow lane gets smaller letters and less padding.
	padX := float32(space)
	isTooLong := r.W <= surnameWidth && w.Width(texts[0], style) > r.W-2*space
	if isTooLong && w.Width(texts[0], tinyStyle) <= r.W-2*tightPadding {
		style = tinyStyle.WithColour(foreground).Truncatable()
		padX = tightPadding
	}

	// Centre the first line in a low box. In a taller box it starts padY below the top.
	r = r.Inset(padX, min(padY, float32(int(r.H-pitch)/2)))

	line := r.CutTop(pitch)
	if icon, has := boxIcons[box.Kind]; has {
		w.SizedIcon(line.CutRight(boxIconSide), icon, foreground, boxIconSide)
	}
	if box.Glyph != "" {
		w.SizedIcon(line.CutRight(boxIconSide), widgets.Icon(box.Glyph), foreground, boxIconSide)
	}

	// Draw the time if there is room. r is now what lies below the first line; a further line may be
	// padY short, since it can use the box's bottom margin.
	needed := w.Width(clock, labelStyle)
	hasOneLine := r.H < pitch-padY
	if hasOneLine {
		needed += space + widthKeptForText(w.Width(texts[0], style), line.W)
	}
	if needed <= line.W {
		line.CutLeft(w.Text(line, clock, labelStyle.WithColour(foreground)) + space)
	}

	// The text goes beside the time if it fits there, or cut short if no line follows. It is then
	// removed from texts, so that texts[0] is the detail. What remains in texts goes on the lines
	// below.
	fitsWhole := w.Width(texts[0], style) <= line.W
	isWorthCutting := hasOneLine && line.W >= minTextWidth
	if fitsWhole || isWorthCutting {
		line.CutLeft(w.Text(line, texts[0], style) + space)
		texts = texts[1:]
	}
	hasRoomForDetail := hasOneLine && fitsWhole && line.W >= min(minDetailWidth, w.Width("· "+texts[0], style))
	if hasRoomForDetail && texts[0] != "" {
		w.Text(line, "· "+texts[0], style)
	}

	for _, text := range texts {
		if r.H >= pitch-padY { // the last line may use the margin
			w.Text(r.CutTop(pitch), text, style)
		}
	}
}

// widthKeptForText returns how much of a box's only line the time must leave to the text. A text
// that is truncated even without the time keeps just its first letters, since the time is more
// useful than a few more letters.
func widthKeptForText(textWidth, lineWidth float32) float32 {
	const firstLetters = 40
	if textWidth > lineWidth {
		return firstLetters
	}
	return min(textWidth, surnameWidth)
}
