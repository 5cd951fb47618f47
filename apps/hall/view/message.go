package view

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// message is the band at the bottom. It shows the staff's message to the hall, or else a calendar
// notice.
type message struct {
	box        *fyne.Container
	body, edge *canvas.Rectangle
	sign       *widgets.IconImage
	text       *label
}

func newMessage(palette widgets.Palette) *message {
	m := &message{
		body: canvas.NewRectangle(palette[widgets.Plate]),
		edge: canvas.NewRectangle(palette[widgets.Background]),
		sign: widgets.NewIconImage(widgets.IconInfo, widgets.OnPlate),
		text: newLabel(),
	}
	m.box = group(m.body, m.edge, m.sign, m.text)
	return m
}

// The measures of the band, in units.
const (
	minMessageHeight = 116
	messageIconSize  = 64
	messageIconGap   = 28
	messageLeft      = margin + messageIconSize + messageIconGap // where the text begins
	messagePad       = 16                                        // above and below the text
	noticeTextSize   = 46
	maxNoticeHeight  = 190 // three lines; a longer text gets smaller letters
)

// arrange lays out the canvas around the staff's message. A message matters more than the list, so its letters are
// as large as the list's, and its band grows to hold it. Only awaited numbers matter more: if the band would make them
// too small, the message moves onto the panel of the queues, or else shrinks.
func (m *message) arrange(b flow.Board, size fyne.Size, n constraints) layout {
	u := min(size.Width, size.Height) / designSide
	if b.Message == "" {
		return m.arrangeCalendarNotice(b, size, n, u)
	}

	setVisible(m.box, true)
	style := widgets.TextStyle{Size: wordSize(n.minNumberSize, u), Bold: true, Colour: widgets.OnPlate, Middle: true}

	// heightAt returns the band's height at a width. It fits every text that takes turns in the
	// band, so that the layout does not jump.
	heightAt := func(width float32) float32 {
		width -= (messageLeft + margin) * u
		height := widgets.NewParagraph(b.Message, style).HeightFor(width)
		for _, text := range b.Translations {
			height = max(height, widgets.NewParagraph(text, style).HeightFor(width))
		}
		return max(minMessageHeight*u, height+2*messagePad*u+1)
	}

	// layoutAbove returns the layout for a band of that height. It reads n at each call.
	layoutAbove := func(height float32) layout {
		n := n
		n.bottom = height
		return computeLayout(size, n)
	}

	// Awaited numbers must stay legible, or at least as large as the lowest band would leave them.
	neededNumberSize := min(n.minNumberSize, awaitedSize(layoutAbove(minMessageHeight*u), n))
	const maxHeightShare = 0.45
	height := min(heightAt(size.Width), size.Height*maxHeightShare)
	n.wideList = needsWideList(b, size, n, height)

	// The light panel holds the queues. It can take the message only if it stands beside the calls.
	if p := layoutAbove(0); p.lightPanel.x > 0 && awaitedSize(layoutAbove(height), n) < neededNumberSize {
		n.aside = min(heightAt(p.lightPanel.w), p.head.h+p.list.h)
		m.place(b.Message, style, rect{p.lightPanel.x, size.Height - n.aside, p.lightPanel.w, n.aside}, u)
		return layoutAbove(0) // differs from p, since n.aside now reserves the message's room
	}

	const shrinkStep = 0.95

	// Otherwise the band stays at the bottom, and shrinks until the numbers fit.
	for height > minMessageHeight*u && awaitedSize(layoutAbove(height), n) < neededNumberSize {
		height = max(minMessageHeight*u, height*shrinkStep)
	}
	m.place(b.Message, style, rect{0, size.Height - height, size.Width, height}, u)
	return layoutAbove(height)
}

// arrangeCalendarNotice lays out the canvas around a calendar notice. A notice is not urgent, so it
// is hidden while awaited numbers need its room. It is also hidden if it would push out the queues,
// or the numbers that will be called again. While people wait, notices about other days appear only
// if the queues still fit on one page.
func (m *message) arrangeCalendarNotice(b flow.Board, size fyne.Size, n constraints, u float32) layout {
	n.wideList = needsWideList(b, size, n, 0)
	whole := computeLayout(size, n)
	if b.CalendarNotice == "" {
		setVisible(m.box, false)
		return whole
	}

	style := widgets.TextStyle{Size: noticeTextSize * u, Bold: true, Colour: widgets.OnPlate, Middle: true}
	var height float32 // of the longest notice, or the calls would jump at each turn
	for _, text := range append([]string{b.CalendarNotice}, b.CalendarNotices...) {
		height = max(height, widgets.NewParagraph(text, style).HeightFor(size.Width-(messageLeft+margin)*u))
	}
	n.bottom = min(height, maxNoticeHeight*u) + 2*messagePad*u + 1
	n.wideList = needsWideList(b, size, n, n.bottom)
	above := computeLayout(size, n)

	hasOtherDays := b.CalendarNotice != b.TodaysNotice || !slices.Equal(b.CalendarNotices, b.TodaysNotices)
	if hasOtherDays && hasNumbers(b) && !listFits(b, above) {
		b.CalendarNotice, b.CalendarNotices = b.TodaysNotice, b.TodaysNotices
		n.bottom = 0
		return m.arrangeCalendarNotice(b, size, n, u)
	}

	// The notice fits if it costs nothing that the layout without it (whole) has. A height of zero
	// means that an area is not shown.
	keepsNumbers := awaitedSize(above, n) >= min(n.minNumberSize, awaitedSize(whole, n))
	keepsQueues := whole.list.h == 0 || above.list.h > 0
	keepsAgain := whole.notes.again.h == 0 || above.notes.again.h > 0 && above.list.h > 0
	fits := keepsNumbers && keepsQueues && keepsAgain

	setVisible(m.box, fits)
	if !fits {
		return whole
	}
	m.place(b.CalendarNotice, style, rect{0, size.Height - n.bottom, size.Width, n.bottom}, u)
	return above
}

func (m *message) place(text string, style widgets.TextStyle, r rect, u float32) {
	position(m.body, r)
	position(m.edge, rect{r.x, r.y, r.w, bandEdge * u})
	position(m.sign, rect{r.x + margin*u, r.y + r.h/2 - messageIconSize/2*u, messageIconSize * u, messageIconSize * u})
	fitText(m.text, text, style, rect{r.x + messageLeft*u, r.y + messagePad*u, r.w - (messageLeft+margin)*u, r.h - 2*messagePad*u})
}
