package framed

import (
	"strconv"

	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
	"okienko/widgets"
)

// This file draws Choice blocks (a segmented bar or radio buttons), Check blocks and Fold blocks.

// tickHeight is the height of a row with a tick box or a radio button.
const tickHeight = 24

// choiceCursor is the option that the arrow keys have reached. It may be ahead of the page, which
// shows the choice only once the flow has answered.
type choiceCursor struct{ option, version int }

// chooser returns a Tab stop at which the arrow keys choose among a block's options.
func (w *Window) chooser(key string, b page.Block) target {
	highlighted := w.stateOf[choiceCursor](key)
	if highlighted.version != w.version {
		*highlighted = choiceCursor{b.Chosen, w.version}
	}

	onKey := func(pressed string) bool {
		to, moves := stepByKey(sideways(pressed), highlighted.option, len(b.Options), 1)
		// Space matters only while nothing is chosen: it then takes the first option.
		if (moves || pressed == surface.Space) && to != highlighted.option {
			highlighted.option = to
			w.choosingKey = key
			w.send(page.Chose{ID: b.ID, Option: to})
		}
		return moves
	}
	return w.describeControl(b, a11y.Group, target{Key: key, TabStop: !b.Off, Keys: onKey})
}

// option adds a target in r that chooses option i on a click, and returns its state.
func (w *Window) option(r rect, b page.Block, i int) surface.State {
	t := target{
		Key:       RowKey(b.ID, strconv.Itoa(i)),
		Owner:     b.ID,
		Label:     w.localize(b.Options[i]),
		Press:     func() { w.send(page.Chose{ID: b.ID, Option: i}) },
		Role:      a11y.RadioButton,
		HasCursor: i == max(0, b.Chosen),
		States:    a11y.Checked.If(i == b.Chosen) | a11y.Disabled.If(b.Off),
	}
	if b.Off {
		w.AddNode(r, t)
		return surface.State{}
	}
	return w.Target(r, t)
}

// segmentsWidth returns the width of a segmented bar with the options in one row.
func (w *Window) segmentsWidth(options []string) float32 {
	width := float32(2 * segmentInset)
	for _, o := range options {
		width += w.Width(o, strongStyle) + gap + smallGap
	}
	return width
}

// choice lays out a Choice block as a segmented bar, or as radio buttons if the bar would not fit.
func (w *Window) choice(b page.Block, width float32) piece {
	if b.Swatches != nil {
		return w.swatches(b, width)
	}

	options := w.localizeAll(b.Options)
	cells, height := w.segmentCells(options, width)
	if cells == nil {
		return w.radios(b, width)
	}

	return fixed(height, func(r rect) {
		r.W = cells[len(cells)-1].Right() + 2*segmentInset
		w.focusRing(r, w.Target(r, w.chooser(b.ID, b)))
		w.Box(r, w.Card, w.borderColour(b), radius)

		for i, c := range cells {
			segment := area(r.X+segmentInset+c.X, r.Y+segmentInset+c.Y, c.W, c.H)
			style := bodyStyle.WithColour(w.textColour(b.Off))
			reach := segment         // what a click may hit
			if height == rowHeight { // the bar has one row
				reach = segment.Inset(0, -segmentInset)
			} else {
				w.segmentRules(segment, c)
			}

			state := w.option(reach, b, i)
			if i == b.Chosen {
				style = strongStyle.WithColour(w.Action)
				w.selection(segment, smallRadius)
			} else if state.Hovered {
				w.Fill(segment, w.Hover, smallRadius)
			}
			w.Text(segment, options[i], style.Centred())
		}
	})
}

// segmentInset is the space between a segmented bar's border and its segments.
const segmentInset = 3

// segmentRules draws the lines at the left and the top of a segment, in a bar of several rows.
func (w *Window) segmentRules(segment, cell rect) {
	if cell.X > 0 {
		w.Fill(area(segment.X, segment.Y, 1, segment.H), w.Rule, 0)
	}
	if cell.Y > 0 {
		w.Fill(segment.CutTop(1), w.Rule, 0)
	}
}

// segmentCells returns the rectangles of the options within their bar and the bar's height, or nil
// if the options do not fit. In a panel the bar fills the width, and may have several rows.
func (w *Window) segmentCells(options []string, width float32) (cells []rect, height float32) {
	const cellHeight = rowHeight - 2*segmentInset
	var widths []float32
	var x float32
	for i, o := range options {
		widths = append(widths, w.Width(o, strongStyle)+gap)
		cells = append(cells, area(x, 0, widths[i]+smallGap, cellHeight))
		x = cells[i].Right()
	}

	if w.isPanel && len(options) > 1 {
		cells, height = surface.EvenRows(widths, width-2*segmentInset, cellHeight, 0)
		if cells[1].Y > 0 { // not even two options share a row
			return nil, 0
		}
		return cells, height + 2*segmentInset
	}

	if w.segmentsWidth(options) > width {
		return nil, 0
	}
	return cells, rowHeight
}

// radios lays out a choice as radio buttons, which together are one stop.
func (w *Window) radios(b page.Block, width float32) piece {
	const (
		dotInset  = 5
		dotRadius = 3
	)

	var rows []piece
	for i, label := range w.localizeAll(b.Options) {
		rows = append(rows, w.labelAfterBox(label, b.Off, width, func(row, circle rect) {
			w.option(row, b, i)
			w.Box(circle, w.Card, w.borderColour(b), circle.W/2)
			if i == b.Chosen {
				w.Fill(circle, w.Action, circle.W/2)
				w.Fill(circle.Inset(dotInset, dotInset), w.OnAction, dotRadius)
			}
		}))
	}
	return stack(2, rows...).padded(0, 0, func(r rect) {
		state := w.Target(r, w.chooser(b.ID, b))
		w.focusRing(r.Inset(-2, 0), state)
	})
}

// labelAfterBox lays out a label after a tick box or a radio button. drawBox gets the whole row and
// the square in which to draw that box.
func (w *Window) labelAfterBox(label string, off bool, width float32, drawBox func(row, box rect)) piece {
	const labelPadding = 4 // above and below together
	words := w.text(label, bodyStyle.WithColour(w.textColour(off)), width-iconRoom)
	return fixed(max(tickHeight, words.minHeight+labelPadding), func(r rect) {
		r.W = min(r.W, iconRoom+w.Width(label, bodyStyle))
		drawBox(r, area(r.X, r.Y+(tickHeight-surface.IconSide)/2, surface.IconSide, surface.IconSide))
		r.CutLeft(iconRoom)
		words.draw(r.Inset(0, 2))
	})
}

// check lays out a Check block: a tick box with its label, and its hint or error below.
func (w *Window) check(b page.Block, width float32) piece {
	box := w.labelAfterBox(w.localize(b.Text), b.Off, width, func(row, square rect) {
		t := target{Key: b.ID, States: a11y.Checked.If(b.On), TabStop: !b.Off}
		// Enter presses the page's default button, and ticks the box only if there is none.
		t.Keys = func(key string) bool {
			if key != surface.Enter {
				return false
			}
			return w.pressDefault()
		}
		if !b.Off {
			t.Press = func() { w.send(page.Pressed{ID: b.ID}) }
		}
		if b.PassesText {
			t.Rune = func(c rune) { w.send(page.TypedAhead{ID: b.ID, Text: string(c)}) }
		}

		w.focusRing(row.Inset(-2, 0), w.Target(row, w.describeControl(b, a11y.CheckBox, t)))
		w.tickBox(square, b.On, b.Off)
	})
	return stack(0, box, w.hintOrError(b, width-iconRoom).padded(iconRoom, 0, nil))
}

// tickBox draws a tick box in the middle of r. on means ticked, and off means disabled.
func (w *Window) tickBox(r rect, on, off bool) {
	fill := w.Action
	edge := w.Border
	r = r.Centre(surface.IconSide, surface.IconSide)
	if off {
		fill = w.DisabledText
		edge = w.Rule
	}

	if on {
		w.Fill(r, fill, smallRadius)
		w.Icon(r, widgets.IconCheck, w.OnAction)
	} else {
		w.Box(r, w.Card, edge, smallRadius)
	}
}

// fold lays out a Fold block: a link that asks the flow to show or hide further blocks.
func (w *Window) fold(b page.Block, width float32) piece {
	const (
		iconGap     = 4
		padY        = 3
		totalPadY   = 6
		ringOutset  = 2
		hoverOutset = 3
	)

	label := w.localize(b.Text)
	icon := widgets.IconChevronRight
	if b.On {
		icon = widgets.IconChevronDown
	}

	const indent = surface.IconSide + iconGap
	words := w.text(label, labelStyle.WithColour(w.Action), width-indent)

	return w.labelled(b, width, fixed(words.minHeight+totalPadY, func(r rect) {
		r.W = min(r.W, indent+w.Width(label, labelStyle))
		t := target{
			Key:     b.ID,
			States:  a11y.Expandable | a11y.Expanded.If(b.On),
			TabStop: true,
			Press:   func() { w.send(page.Pressed{ID: b.ID}) },
		}
		s := w.Target(r, w.describeControl(b, a11y.Button, t))
		w.focusRing(r.Inset(-ringOutset, 0), s)
		if s.Hovered {
			w.Fill(r.Inset(-hoverOutset, 0), w.Hover, radius)
		}

		w.Icon(area(r.X, r.Y, surface.IconSide, tickHeight), icon, w.Action)
		r.CutLeft(indent)
		words.draw(r.Inset(0, padY))
	}))
}

// selection draws the background of what is chosen. High contrast adds an outline, since the tint would not show.
func (w *Window) selection(r rect, radius float32) {
	w.Fill(r, w.Highlight, radius)
	if w.page.Contrast {
		w.Outline(r, w.Action, radius)
	}
}

func (w *Window) textColour(off bool) colour {
	if off {
		return w.DisabledText
	}
	return w.Foreground
}

func (w *Window) borderColour(b page.Block) colour {
	switch {
	case b.Off:
		return w.Rule
	case !b.Error.Empty():
		return w.Alert
	}
	return w.Border
}
