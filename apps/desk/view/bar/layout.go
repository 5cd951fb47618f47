package bar

import (
	"math"
	"slices"

	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/widgets"
)

// The bar's size. On a narrow screen it shrinks down to MinWidth.
const (
	Width, MinWidth = 860, 640
	Height          = 40
)

// The buttons are as wide in every state and language, so none ever moves under the pointer.
const (
	stepWidth              = 220
	moreWidth              = 44
	helpWidth              = 124
	numberWidth, signWidth = 76, 20
	minWordsWidth          = 200 // the count of those who wait gives way to a ticket's words
	edge, gap              = 4, 10
	textSize               = 14
)

type arrangement struct{ *Bar }

func (a *arrangement) MinSize([]fyne.CanvasObject) fyne.Size        { return fyne.NewSize(MinWidth, Height) }
func (a *arrangement) Layout(_ []fyne.CanvasObject, size fyne.Size) { a.arrange(size) }

// arrange places the buttons from the right and the number from the left. The text gets the width
// between them.
func (b *Bar) arrange(size fyne.Size) {
	s := b.screen
	b.background.Resize(size)
	b.grip.Resize(size)

	// left and right bound the width that is still free. Each placed object moves one of them
	// inwards.
	left := float32(edge)
	right := size.Width - edge
	fromRight := func(o fyne.CanvasObject, width float32) {
		place(o, right-width, width)
		right -= width + edge
	}
	fromRight(b.help, helpWidth)
	fromRight(b.more, moreWidth)
	fromRight(b.step, stepWidth)

	// The screen's own buttons, such as the answers to a request, use the tray's widgets while the
	// tray is closed. "Did not come" stands beside the number and the words of a call, and is
	// omitted if they would have too little room.
	besideCall := len(s.Buttons) == 1 && s.Buttons[0].ID == string(action.Absent)
	omitted := besideCall && right-left-b.tray[0].MinSize().Width < numberWidth+minWordsWidth
	if len(s.Tray) == 0 && !omitted {
		for i := range slices.Backward(s.Buttons) {
			fromRight(b.tray[i], b.tray[i].MinSize().Width)
		}
	}

	var trayWidth float32
	for _, button := range b.tray[:len(s.Tray)] {
		trayWidth += button.MinSize().Width
	}
	hasRoomForNumber := left+numberWidth+trayWidth <= right
	showsNumber := s.Number != "" && (len(s.Buttons) == 0 || besideCall) && hasRoomForNumber
	if showsNumber {
		itemWidth := max(numberWidth, b.number.Width()+gap)
		place(b.plate, left, itemWidth)
		place(b.number, left, itemWidth)
		left += itemWidth
	}
	setVisible(showsNumber, b.plate, b.number)

	// The tray is the row of further buttons that replaces the text. It ends at right, and shrinks
	// evenly if it does not fit. The loop also sets the visibility of the screen's own buttons,
	// which were placed above. A disabled item is drawn as a plain label from expired.
	shrink := min(1, (right-left)/max(1, trayWidth))
	for i, x := 0, right-trayWidth*shrink; i < len(b.tray); i++ {
		it := b.trayItem(i)
		if omitted {
			it.ID, it.Off = "", false
		}
		setVisible(it.Off, b.expired[i])
		setVisible(it.ID != "" && !it.Off, b.tray[i])
		if i < len(s.Tray) {
			itemWidth := b.tray[i].MinSize().Width * shrink
			place(b.tray[i], x, itemWidth)
			place(b.expired[i], x, itemWidth)
			x += itemWidth
		}
	}

	setVisible(len(s.Tray) == 0, b.words)
	showsSign := len(s.Tray) == 0 && (s.Severity != viewmodel.Info || s.OnBreak)
	setVisible(showsSign, b.sign)
	left = left + gap
	right = right - edge
	if showsSign {
		b.sign.Move(fyne.NewPos(left, (Height-signWidth)/2))
		b.sign.Resize(fyne.NewSquareSize(signWidth))
		left += signWidth + edge*2
	}

	hasRoomForCount := s.Number == "" || right-left > minWordsWidth+b.waiting.Width()
	showsCount := len(b.sideItems()) == 0 && b.waiting.Text() != "" && hasRoomForCount
	setVisible(showsCount, b.waiting)
	if showsCount {
		fromRight(b.waiting, b.waiting.Width()+1) // 1 more, so that rounding cuts no text
		right -= gap
	}

	b.setWords(right - left)
	b.words.Move(fyne.NewPos(left, 0))
	b.words.Resize(fyne.NewSize(right-left, Height))
}

// setWords sets the bar's text, in two smaller lines if it does not fit on one.
func (b *Bar) setWords(room float32) {
	style := widgets.TextStyle{Size: textSize, Bold: b.screen.Severity == viewmodel.Alarm, Colour: widgets.Foreground, Lines: 1, Middle: true, Ellipsis: true}
	b.words.SetIn(joinWords(b.screen), style)
	if b.words.Width() > room {
		style.Size = textSize - 1
		style.Lines = 2
		b.words.SetIn(b.words.Text(), style)
	}
}

// place places an object on the line, at whole pixels.
func place(o fyne.CanvasObject, x, width float32) {
	o.Move(fyne.NewPos(float32(math.Round(float64(x))), edge))
	o.Resize(fyne.NewSize(float32(math.Round(float64(width))), Height-2*edge))
}

func setVisible(on bool, objects ...fyne.CanvasObject) {
	for _, o := range objects {
		if on {
			o.Show()
		} else {
			o.Hide()
		}
	}
}
