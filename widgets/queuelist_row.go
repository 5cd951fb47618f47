package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
)

// LineView is what one row of a [QueueList] shows. In a list that is not Dense, the parts are
// placed like this:
//
//	Letter    Number    Text            End
//	or Sign             Icon Detail
type LineView struct {
	ID     string // unique in its list
	Letter string // of the ticket series, drawn on a square plate
	Sign   Icon   // an icon in place of Letter, for rows without a ticket series
	Number string // may be empty
	Text   string
	Icon   Icon   // before the detail; in a dense list it only emphasises the detail
	Detail string // below the text; may be empty
	End    string // at the right edge
	On     bool   // selected
	Aim    bool   // the window's shortcuts act on this row; it is framed like the cursor's, whatever On says
	Off    bool   // disabled; this is not the opposite of On
	Late   bool   // End shows a wait that is too long; only dense rows mark it
}

// spokenText returns the row as text for a screen reader.
func (v LineView) spokenText() string {
	return joinForReader(v.Number, v.Text, v.Detail, v.End)
}

// queueRow is the widget for one visible row of a [QueueList]. It shows another [LineView] whenever
// the list scrolls or changes. It has two layouts: the default one in this file, and the dense one
// in queuelist_dense.go.
type queueRow struct {
	widgetBase
	touch

	list        *QueueList
	view        LineView
	pressedID   string // the row's ID at MouseDown
	hasCursor   bool
	body, bar   *canvas.Rectangle // the bar marks a selected row, or separates dense rows
	plate       *LetterPlate
	sign        *IconImage // shows LineView.Sign
	glyph       *IconImage // shows LineView.Icon
	check       *IconImage
	number, end *Paragraph
	text        *Paragraph
	detail      *Paragraph
}

// The dimensions of a row in the default layout, in pixels.
const (
	rowRadius         = 8
	rowSelectedBorder = 2
	rowCursorBorder   = 4
	rowBarWidth       = 6
	rowPad            = 14 // the margin at each side
	rowPlateSide      = 30
	rowPlateGap       = 10
	rowNumberWidth    = 62
	rowNumberRoom     = 70 // the number and the gap after it
	rowTextGap        = 12 // between the text and the last column
	rowIconSide       = 18 // the icon before the detail
	rowIconRoom       = 24 // that icon and the gap after it
	rowCheckSide      = 22
	rowCheckOffset    = 30 // from the check mark's left edge to End
	rowCheckRoom      = 36 // the check mark and the gaps around it
)

// The text sizes of a row in the default layout, in pixels.
const (
	rowNumberText    = 20
	rowMainText      = 16.5
	rowEndText       = 16
	rowDetailText    = 14.5
	rowMinDetailText = 12.5
)

func newQueueRow(list *QueueList) *queueRow {
	r := &queueRow{
		list:   list,
		body:   newRectangle(rowRadius),
		bar:    newRectangle(rowBarWidth / 2),
		plate:  NewLetterPlate(""),
		sign:   NewIconImage(NoIcon, Foreground),
		glyph:  NewIconImage(NoIcon, Foreground),
		check:  NewIconImage(IconCheck, Action),
		number: NewParagraph("", TextStyle{}),
		end:    NewParagraph("", TextStyle{}),
		text:   NewParagraph("", TextStyle{}),
		detail: NewParagraph("", TextStyle{}),
	}

	r.touch = touch{onChange: r.Refresh}
	r.onTap = func() {
		// If the list moved during the press, the row now shows another person, whom the user did
		// not mean to call.
		if r.pressedID == r.view.ID {
			r.list.onRowTapped(r.view.ID)
		}
	}

	r.ExtendBaseWidget(r)
	return r
}

func (r *queueRow) set(view LineView, cursor bool) {
	if r.view != view || r.hasCursor != cursor {
		r.view = view
		r.hasCursor = cursor
		r.off = view.Off && r.list.Refused == nil // Refused needs the taps on a disabled row
		r.Refresh()
	}
}

// MouseDown records the row's current ID.
func (r *queueRow) MouseDown(e *desktop.MouseEvent) {
	r.pressedID = r.view.ID
	r.touch.MouseDown(e)
}

// TappedSecondary opens the row's menu on a right click.
func (r *queueRow) TappedSecondary(*fyne.PointEvent) { r.list.openMenu(r.view.ID) }

// AccessibilityLabel returns the row as text.
func (r *queueRow) AccessibilityLabel() string { return r.view.spokenText() }

// AccessibilityRole implements fyne.Accessible.
func (r *queueRow) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer implements fyne.Widget.
func (r *queueRow) CreateRenderer() fyne.WidgetRenderer {
	r.ExtendBaseWidget(r)
	return newRenderer(r)
}

func (r *queueRow) parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.body, r.bar, r.plate, r.sign, r.number, r.text, r.glyph, r.detail, r.check, r.end}
}

// paint frames the row under the cursor, and marks a selected row with a frame, a bar and a check
// mark.
func (r *queueRow) paint(p Palette) {
	if r.list.Dense {
		r.paintDense(p)
		return
	}

	r.body.FillColor = p[Surface]
	r.body.StrokeColor, r.body.StrokeWidth = p[Action], 0
	if r.view.On || r.pressed {
		r.body.FillColor = p[Highlight]
		r.body.StrokeWidth = rowSelectedBorder
	}
	if r.hasCursor || r.view.Aim {
		r.body.StrokeColor, r.body.StrokeWidth = p[Focus], rowCursorBorder
	}
	if r.view.Off {
		r.body.FillColor = p[Background]
	}

	r.bar.FillColor = p[Action]
	setVisible(r.bar, r.view.On && !r.hasCursor && !r.view.Aim)
	setVisible(r.check, r.checked())
	setVisible(r.glyph, r.view.Icon != NoIcon && r.view.Detail != "")
	setVisible(r.plate, r.view.Sign == NoIcon)
	setVisible(r.sign, r.view.Sign != NoIcon)

	r.sign.Set(r.view.Sign, r.textColour())
	r.plate.Set(r.view.Letter)
	r.glyph.Set(r.view.Icon, r.textColour())
}

// checked reports whether the row needs a trailing check mark: it is selected, and its icon does
// not already show that.
func (r *queueRow) checked() bool {
	return r.view.On && r.view.Sign != IconSquareOn && r.view.Sign != IconCircleOn
}

func (r *queueRow) textColour() Colour {
	if r.view.Off {
		return Soft
	}
	return Foreground
}

func (r *queueRow) minSize() fyne.Size { return fyne.NewSize(listMinWidth, linePitch-lineGap) }

// arrange lays out the row so that columns align across the list.
func (r *queueRow) arrange(size fyne.Size) {
	if r.list.Dense {
		r.arrangeDense(size)
		return
	}

	const barTop, barLength = 0.12, 0.76 // shares of the height
	height := size.Height
	place(r.body, 0, 0, size.Width, height)
	place(r.bar, 0, height*barTop, rowBarWidth, height*barLength)
	place(r.plate, rowPad, (height-rowPlateSide)/2, rowPlateSide, rowPlateSide)
	place(r.sign, rowPad, (height-rowPlateSide)/2, rowPlateSide, rowPlateSide)

	x := float32(rowPad + rowPlateSide + rowPlateGap)
	if r.view.Number != "" {
		style := TextStyle{Size: rowNumberText, Bold: true, Colour: r.textColour(), Lines: 1, Middle: true}
		r.number.SetIn(r.view.Number, shrunkToWidth(style, r.view.Number, rowNumberWidth))
		place(r.number, x, 0, rowNumberWidth, height)
		x += rowNumberRoom
	} else {
		r.number.Set("")
	}

	// In a row with a detail, the last column takes only the upper line.
	const upperLineShare = 0.52
	endHeight := height
	if r.view.Detail != "" {
		endHeight = height * upperLineShare
	}
	right := size.Width - rowPad
	endWidth := r.arrangeEnd(right, endHeight)
	r.arrangeText(x, right, endWidth, height)
}

// arrangeEnd lays out the last column, which holds the check mark and End, and returns its width.
func (r *queueRow) arrangeEnd(right, height float32) float32 {
	style := TextStyle{Size: rowEndText, Colour: r.textColour(), Align: fyne.TextAlignTrailing, Lines: 1, Middle: true}
	width := float32(0)
	if r.view.End != "" {
		width = measure(r.view.End, style.Size, false) + roundingSlack
	}
	r.end.SetIn(r.view.End, style)
	place(r.end, right-width, 0, width, height)

	if r.checked() {
		place(r.check, right-width-rowCheckOffset, (height-rowCheckSide)/2, rowCheckSide, rowCheckSide)
		width += rowCheckRoom
	}
	return width
}

// arrangeText centres the text vertically, or puts it on one line above the detail. The detail may
// use the full width, so that the last column does not truncate it.
func (r *queueRow) arrangeText(x, right, endWidth, height float32) {
	width := right - x - endWidth - rowTextGap
	text := TextStyle{Size: rowMainText, Bold: r.list.boldNames, Colour: r.textColour(), Lines: 2, Middle: true, Ellipsis: true}
	if r.view.Detail == "" {
		r.text.SetIn(r.view.Text, text)
		place(r.text, x, 0, width, height)
		r.detail.Set("")
		return
	}

	// The positions of the two lines are shares of the row's height.
	const (
		textTop, textHeight     = 0.04, 0.48
		detailTop, detailHeight = 0.5, 0.42
		detailMiddle            = detailTop + detailHeight/2
	)
	text.Lines = 1
	r.text.SetIn(r.view.Text, text)
	place(r.text, x, height*textTop, width, height*textHeight)

	hasIcon := r.view.Icon != NoIcon
	indent := float32(0)
	if hasIcon {
		place(r.glyph, x, height*detailMiddle-rowIconSide/2, rowIconSide, rowIconSide)
		indent = rowIconRoom
	}

	detailWidth := right - x - indent

	// Normally only one of the text and the detail is bold, as the list decides. A detail with an
	// icon is always bold. A long detail shrinks to rowMinDetailText before it is cut.
	detail := TextStyle{Size: rowDetailText, Bold: !r.list.boldNames || hasIcon, Colour: r.textColour(), Lines: 1, Middle: true, Ellipsis: true}
	detail.Size = max(rowMinDetailText, shrunkToWidth(detail, r.view.Detail, detailWidth).Size)
	r.detail.SetIn(r.view.Detail, detail)
	place(r.detail, x+indent, height*detailTop, detailWidth, height*detailHeight)
}
