package widgets

import (
	"image/color"

	"fyne.io/fyne/v2"
)

// This file draws the rows of a [QueueList] that is Dense. Such rows are low, for a mouse, and
// their texts form columns that line up across the list:
//
//	| number or icon | text | detail | check mark | end |

// The dimensions of a dense row, in pixels.
const (
	denseOneLine     = 32 // the height of a row with one line
	denseTwoLines    = 46 // the height of a row with two lines
	denseText        = 15 // the text size of the number and the text
	denseDetail      = 14 // the text size of the detail and the end
	denseSmallDetail = 12 // the text size of a detail that takes two lines of a low row
	densePad         = 8  // the margin at each side
	denseSign        = 20 // the side of the icon before the text
	densePlate       = 24 // the side of the letter plate before the text
	denseGap         = 14 // between columns
	denseCheck       = 26 // the room for the check mark
	denseCheckSide   = 18
	denseSeparator   = 1 // the height of the line between rows
)

// denseColumns holds the column widths that the rows of a dense list share. All but end include
// the gap after the column.
type denseColumns struct {
	number    float32 // the ticket number, or the icon or letter in its place
	text      float32 // the text of rows that have a detail
	detail    float32
	end       float32
	textAlone float32 // the text of rows without a detail
}

// columnsOf returns the column widths at which no text of the rows is cut.
func columnsOf(views []LineView) (columns denseColumns) {
	for _, v := range views {
		switch {
		case v.Number != "":
			columns.number = max(columns.number, measure(v.Number, denseText, true /* bold */)+denseGap)
		case v.Letter != "" || v.Sign != NoIcon:
			columns.number = max(columns.number, denseSign+denseGap)
		}

		textWidth := measure(v.Text, denseText, false /* bold */) + denseGap
		if v.Detail == "" {
			columns.textAlone = max(columns.textAlone, textWidth)
		} else {
			isBold := v.Icon != NoIcon // a dense row draws no icon, and emphasises the detail instead
			columns.text = max(columns.text, textWidth)
			columns.detail = max(columns.detail, measure(v.Detail, denseDetail, isBold)+denseGap)
		}

		columns.end = max(columns.end, measure(v.End, denseDetail, true /* bold */)+roundingSlack)
	}
	return columns
}

// densePitch returns the height of dense rows: two lines if the list Wraps and its columns do not
// fit side by side, and otherwise one line.
func (l *QueueList) densePitch() float32 {
	c := l.columns

	// A row needs the number, the wider of the two kinds of text, and the end. The room is the
	// list's width without the focus ring, the scroll bar, the margins and the check mark, whether
	// or not they are shown.
	needed := c.number + max(c.textAlone, c.text+c.detail) + c.end
	room := l.Size().Width - 2*RingReach - trackWidth - trackGap - 2*densePad - denseCheck
	if l.Wraps && needed > room {
		return denseTwoLines
	}
	return denseOneLine
}

// paintDense colours a dense row. Its bar is the thin line that separates it from the next.
func (r *queueRow) paintDense(p Palette) {
	r.body.CornerRadius = compactRadius
	r.body.FillColor = color.Transparent
	r.body.StrokeColor, r.body.StrokeWidth = p[Action], 0
	if r.view.On || r.pressed {
		r.body.FillColor = p[Highlight]
		r.body.StrokeWidth = thinBorder(p)
	}
	if r.hasCursor || r.view.Aim {
		r.body.StrokeColor, r.body.StrokeWidth = p[Focus], compactRing
	}

	r.bar.CornerRadius = 0
	r.bar.FillColor = p[Highlight]
	setVisible(r.bar, r.body.StrokeWidth == 0)

	setVisible(r.check, r.checked())
	setVisible(r.glyph, false)
	setVisible(r.plate, r.view.Number == "" && r.view.Sign == NoIcon && r.view.Letter != "")
	setVisible(r.sign, r.view.Number == "" && r.view.Sign != NoIcon)
	r.sign.Set(r.view.Sign, r.textColour())
	r.plate.Set(r.view.Letter)
}

// arrangeDense lays out number, text, detail and end as columns.
func (r *queueRow) arrangeDense(size fyne.Size) {
	view, columns, height := r.view, r.list.columns, size.Height
	place(r.body, 0, 0, size.Width, height)
	place(r.bar, 0, height-denseSeparator, size.Width, denseSeparator)

	// The first column shows only one of the plate, the icon and the number.
	place(r.plate, densePad, (height-densePlate)/2, densePlate, densePlate)
	place(r.sign, densePad, (height-denseSign)/2, denseSign, denseSign)
	r.number.SetIn(view.Number, TextStyle{Size: denseText, Bold: true, Colour: r.textColour(), Lines: 1, Middle: true})
	place(r.number, densePad, 0, columns.number, height)

	endStyle := TextStyle{Size: denseDetail, Colour: Soft, Align: fyne.TextAlignTrailing, Lines: 1, Middle: true}
	if view.Late {
		endStyle.Colour, endStyle.Bold = Alert, true
	}
	r.end.SetIn(view.End, endStyle)
	right := size.Width - densePad - columns.end
	place(r.end, right, 0, columns.end, height)

	if r.checked() {
		right -= denseCheck
		place(r.check, right, (height-denseCheckSide)/2, denseCheckSide, denseCheckSide)
	}

	left := densePad + columns.number
	r.arrangeDenseText(left, right-left-densePad, height)
}

// arrangeDenseText places the detail beside the text, or below it in a row of two lines. If they
// do not both fit, the text is cut first, because a clerk must not miss the detail.
func (r *queueRow) arrangeDenseText(x, width, height float32) {
	view := r.view
	text := TextStyle{Size: denseText, Colour: r.textColour(), Lines: 1, Middle: true, Ellipsis: true}
	detail := TextStyle{Size: denseDetail, Colour: Soft, Lines: 1, Middle: true, Ellipsis: true}
	if view.Icon != NoIcon {
		detail.Colour, detail.Bold = Action, true
	}

	switch {
	case view.Detail == "":
		text.Lines = int(height / (denseText * fontLineHeight)) // as many as fit
		place(r.text, x, 0, width, height)

	case height > denseOneLine:
		// The end moves up to the text's line, so the detail can run on below it. Each line takes
		// half of the height. The offsets of 1 to 3 pixels draw the two lines closer together.
		const topPad = 3
		lineHeight := height/2 - 2
		detailTop := height/2 - 1
		place(r.text, x, topPad, width, lineHeight)
		place(r.detail, x, detailTop, width+r.list.columns.end, lineHeight)
		place(r.end, r.end.Position().X, topPad, r.end.Size().Width, lineHeight)

	default:
		// The detail normally starts after the text column. A long detail starts further left, so as
		// to fit, but leaves the text minTextShare of the width. If it still does not fit, it takes
		// two lines of smaller text.
		const minTextShare = 0.3
		detailWidth := measure(view.Detail, detail.Size, detail.Bold)
		wanted := min(r.list.columns.text, width-detailWidth-2*roundingSlack)
		detailOffset := float32(int(max(width*minTextShare, wanted)))
		if detailWidth > width-detailOffset {
			detail.Size, detail.Lines = denseSmallDetail, 2
		}
		place(r.text, x, 0, detailOffset-densePad, height)
		place(r.detail, x+detailOffset, 0, width-detailOffset, height)
	}

	r.text.SetIn(view.Text, text)
	r.detail.SetIn(view.Detail, detail)
}
