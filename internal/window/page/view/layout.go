package view

import (
	"slices"

	"fyne.io/fyne/v2"

	"okienko/internal/ui/page"
	"okienko/widgets"
)

// From top to bottom, a page has a header, the top blocks in a grid, one or two scrolling columns,
// the status line and the buttons. A single column is centred and kept to a readable width.

// arrangement is the fyne.Layout of the window.
type arrangement struct{ v *View }

// Layout places everything.
func (a *arrangement) Layout(_ []fyne.CanvasObject, size fyne.Size) { a.v.arrange(size) }

// MinSize returns the size of a small screen at double text size. Columns scroll at that size.
func (a *arrangement) MinSize([]fyne.CanvasObject) fyne.Size {
	const (
		narrowWidth = 720
		usualWidth  = 900
		height      = 480
	)

	if a.v.page.Narrow {
		return fyne.NewSize(narrowWidth, height)
	}
	return fyne.NewSize(usualWidth, height)
}

// Page dimensions.
const (
	margin        = 28
	topMargin     = 20
	gap           = 12             // wider than a focus ring reaches
	headerHeight  = 52             // of the title and its buttons
	rowHeight     = 56             // of the buttons at the bottom
	sectionGap    = 18             // between the parts of the window
	footerGap     = sectionGap - 2 // above the status line and above the buttons
	readableWidth = 760
	columnGap     = 32  // between the columns
	topSpaceShare = 0.2 // share of the free space placed above a single column

	headerButtonHeight = 44
	minButtonWidth     = 140 // of the buttons at the bottom
	minForwardWidth    = 220 // of the last of them
)

// arrange positions all parts of the page in a window of the given size.
func (v *View) arrange(size fyne.Size) {
	if size.Width <= 0 || size.Height <= 0 {
		return
	}
	if v.Framed() != nil {
		v.framed.Content().Resize(size)
		return
	}

	restoreFocusedView := v.keepInView()
	defer restoreFocusedView()

	x := float32(margin)
	y := float32(topMargin)
	width := size.Width - 2*margin
	v.arrangeHeader(x, y, width)
	y += headerHeight + sectionGap
	bottom := v.arrangeFooter(x, size.Height-margin, width)

	y = layOutGrid(v.columns[topColumn], x, y, width)
	if len(v.columns[topColumn]) > 0 {
		y += sectionGap - gap
	}

	// Without a right column, the left column is centred. If it has a fixed height, it also moves
	// down by a share of the free space.
	leftWidth := width
	if len(v.columns[rightColumn]) == 0 {
		leftWidth = min(width, readableWidth)
		x += (width - leftWidth) / 2
		if height, isFixed := v.columns[leftColumn].height(leftWidth); isFixed && height > 0 {
			free := max(0, bottom-y-height-spaceBefore(v.columns[leftColumn][0].kind))
			y = v.columnTop(y, free, size)
		}
		v.scrollers[1].layOut(nil, 0, 0, 0, 0) // hides the right column
	} else {
		leftWidth = (width - columnGap) * v.leftShare()
		v.scrollers[1].layOut(v.columns[rightColumn], x+leftWidth+columnGap, y, width-leftWidth-columnGap, bottom-y)
	}
	v.scrollers[0].layOut(v.columns[leftColumn], x, y, leftWidth, bottom-y)
}

// columnAnchor records a single column's top and the conditions for which it was computed.
type columnAnchor struct {
	lang     string
	contrast bool
	size     fyne.Size
	y        float32
}

// columnTop returns the top of a single column that could start at y and has free height to spare.
// The result is stored in v.anchor and reused on the same page, so that nothing moves from under
// the pointer when a choice, error or message appears. The column moves up only as far as it must
// in order to fit.
func (v *View) columnTop(y, free float32, size fyne.Size) float32 {
	// at copies the stored y, so that the comparison tests only the language, the contrast and the
	// size. Show clears the anchor for a new page.
	at := columnAnchor{v.page.Lang, v.page.Contrast, size, v.anchor.y}
	if at != v.anchor || v.page.Name == "" {
		at.y = y + free*topSpaceShare
		v.anchor = at
	}
	return min(max(y, at.y), y+free)
}

// layOutGrid places the first block at full width and the rest in pairs, with an odd last one at full
// width. It returns the y below them.
func layOutGrid(c column, x, y, width float32) float32 {
	for i := 0; i < len(c); {
		row := c[i:min(i+2, len(c))]
		if i == 0 {
			row = c[:1]
		}
		each := (width - gap*float32(len(row)-1)) / float32(len(row))
		height := float32(0)
		for _, p := range row {
			height = max(height, p.height(each))
		}
		for j, p := range row {
			p.place(x+float32(j)*(each+gap), y, each, height)
		}
		y += height + gap
		i += len(row)
	}
	return y
}

// leftShare returns the left column's share of the width when there are two columns.
func (v *View) leftShare() float32 {
	const defaultShare = 0.5
	if v.page.LeftShare > 0 {
		return v.page.LeftShare
	}
	return defaultShare
}

// rows groups a column's blocks into rows, pairing half-width blocks.
func (c column) rows() (all []column) {
	for i := 0; i < len(c); {
		n := 1
		if c[i].half && i+1 < len(c) && c[i+1].half {
			n = 2
		}
		all = append(all, c[i:i+n])
		i += n
	}
	return all
}

// blockWidth returns the width of each block in a row.
func (c column) blockWidth(width float32) float32 {
	if c[0].half {
		return (width - halfGap) / 2
	}
	return width
}

// labelOffset returns how far below a row's top p begins, so that fields line up when one's label wraps.
func (c column) labelOffset(p *piece, width float32) (offset float32) {
	for _, other := range c {
		if other != p && other.growth != nil && p.growth != nil {
			offset = max(offset, other.growth(c.blockWidth(width))-p.growth(c.blockWidth(width)))
		}
	}
	return offset
}

// rowHeight returns a row's height. For a row that fills the remaining space, it returns the minimum
// and false.
func (c column) rowHeight(width float32) (height float32, fixed bool) {
	for _, p := range c {
		if p.height == nil {
			return minListHeight, false
		}
		height = max(height, c.labelOffset(p, width)+p.height(c.blockWidth(width)))
	}
	return height, true
}

// height returns a column's minimum height and whether all its rows have fixed heights.
func (c column) height(width float32) (height float32, isFixed bool) {
	isFixed = true
	for i, line := range c.rows() {
		rowHeight, fixed := line.rowHeight(width)
		height += rowHeight
		isFixed = isFixed && fixed
		if i > 0 {
			height += spaceBefore(line[0].kind)
		}
	}
	return height, isFixed
}

// stack places the rows from top to bottom. A row without a fixed height gets the remaining space.
func (c column) stack(x, y, width, height float32) {
	minHeight, _ := c.height(width)
	rest := max(0, height-minHeight)
	for i, line := range c.rows() {
		if i > 0 {
			y += spaceBefore(line[0].kind)
		}
		rowHeight, fixed := line.rowHeight(width)
		if !fixed {
			rowHeight += rest
		}
		each := line.blockWidth(width)
		for j, p := range line {
			offset := line.labelOffset(p, width)
			p.place(x+float32(j)*(each+halfGap), y+offset, each, rowHeight-offset)
		}
		y += rowHeight
	}
}

// minListHeight is the minimum height of a stretching list; halfGap is the space between half-width
// blocks.
const (
	minListHeight = 172
	halfGap       = 2 * gap
)

// spaceBefore returns the space above a block.
func spaceBefore(k page.Kind) float32 {
	const (
		beforeText    = 10
		beforeControl = 18 // also before a list or a note
		beforeOther   = 14
	)

	switch k {
	case page.Body, page.SecondaryText:
		return beforeText
	case page.Field, page.Choice, page.Actions, page.List, page.Note:
		return beforeControl
	}
	return beforeOther
}

// arrangeHeader places the clock and the header's buttons from the right, and gives the title the
// rest.
func (v *View) arrangeHeader(x, y, width float32) {
	right := x + width
	if v.page.Clock != "" {
		setBounds(v.clock, right-headerHeight*2, y, headerHeight*2, headerHeight)
		right -= headerHeight*2 + gap
	}

	v.fitHeader(right - x)
	for _, button := range slices.Backward(v.header) {
		buttonWidth := button.MinSize().Width
		setBounds(button, right-buttonWidth, y+(headerHeight-headerButtonHeight)/2, buttonWidth, headerButtonHeight)
		right -= buttonWidth + gap
	}
	setBounds(v.logo, x, y, right-x, headerHeight)
}

// fitHeader takes the icons, and then the key caps, from a crowded header's buttons until the title has room.
func (v *View) fitHeader(width float32) {
	const titleRoom = 270
	for form := fullButtons; form <= bareButtons; form++ {
		remaining := width
		for i, b := range v.header {
			b.Set(form.of(v.buttonView(v.page.Header[i], headerText)))
			remaining -= b.MinSize().Width + gap
		}
		if remaining >= titleRoom {
			return
		}
	}
}

// headerForm is how much the buttons of the header give up in order to fit.
type headerForm int

const (
	fullButtons  headerForm = iota
	smallButtons            // without icons
	bareButtons             // nor key caps; the keys still work
)

// of returns a button reduced to this form.
func (form headerForm) of(view widgets.ButtonView) widgets.ButtonView {
	if form >= smallButtons {
		view.Size = crowdedText
		view.Icon = widgets.NoIcon
	}
	if form == bareButtons {
		view.Shortcut = ""
	}
	return view
}

// arrangeFooter places the last button on the right, the others on the left (wrapping if necessary)
// and the status line above them. It returns the y at which the columns end.
func (v *View) arrangeFooter(x, bottom, width float32) float32 {
	if len(v.buttons) > 0 {
		// The last button leads forward, unless it is a plain button for Esc. forward is its index,
		// and so also the number of buttons on the left.
		forward := len(v.buttons) - 1
		right := x + width
		last := v.buttons[forward]
		if v.page.Buttons[forward].Value == page.BackKey && !v.page.Buttons[forward].Primary {
			forward++ // there is no forward button, so all go on the left
		} else {
			buttonWidth := max(minForwardWidth, last.MinSize().Width)
			setBounds(last, right-buttonWidth, bottom-rowHeight, buttonWidth, rowHeight)
			right -= buttonWidth + gap
		}
		bottom -= v.arrangeButtons(v.buttons[:forward], x, bottom, right-x) + footerGap
	}

	if !v.page.Line.Text.Empty() {
		height := v.line.HeightFor(width)
		setBounds(v.line, x, bottom-height, width, height)
		bottom -= height + footerGap
	}
	return bottom
}

// arrangeButtons places buttons in left-aligned rows that end at bottom, and returns their total
// height.
func (v *View) arrangeButtons(buttons []*widgets.DeskButton, x, bottom, width float32) float32 {
	var rows [][]*widgets.DeskButton
	left := float32(0)
	for _, b := range buttons {
		buttonWidth := max(minButtonWidth, b.MinSize().Width)
		if len(rows) == 0 || left+buttonWidth > width {
			rows = append(rows, nil)
			left = 0
		}
		rows[len(rows)-1] = append(rows[len(rows)-1], b)
		left += buttonWidth + gap
	}

	for i, row := range rows {
		left := x
		y := bottom - rowHeight - float32(len(rows)-1-i)*(rowHeight+gap)
		for _, b := range row {
			buttonWidth := max(minButtonWidth, b.MinSize().Width)
			setBounds(b, left, y, buttonWidth, rowHeight)
			left += buttonWidth + gap
		}
	}
	return max(rowHeight, float32(len(rows))*(rowHeight+gap)-gap)
}
