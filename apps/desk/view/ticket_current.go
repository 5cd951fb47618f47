package view

import (
	"strings"

	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/widgets"
)

// currentCard shows the number and details of the ticket that the desk is handling.
type currentCard struct {
	card                *widgets.Card
	number              *widgets.NumberFrame
	numberArea          *clickArea
	link                *widgets.DeskButton // opens the ticket's card, as a click on the number does
	service, state      *widgets.Paragraph
	hallWarning, badges *widgets.Signs
	notes               *widgets.Paragraph
	booking             hintButton
	isShown, isEmpty    bool
}

// hintButton is a button that is stacked among texts.
type hintButton struct {
	*widgets.DeskButton
	isShown bool
}

// HeightFor implements [wrappedText].
func (b hintButton) HeightFor(float32) float32 {
	if !b.isShown {
		return 0
	}
	return linkHeight + linkPadding
}

func newCurrentCard(v *View) *currentCard {
	openCard := func() { v.clickHandler(action.Action(v.screen.OpenCard.ID))() }
	return &currentCard{
		numberArea:  newClickArea(openCard),
		link:        v.newButton(openCard),
		booking:     hintButton{DeskButton: v.newButton(v.clickHandler(action.OpenBooking))},
		card:        widgets.NewCard(),
		number:      widgets.NewNumberFrame(widgets.NumberFrameView{}),
		service:     widgets.NewParagraph("", widgets.TextStyle{}),
		state:       widgets.NewParagraph("", widgets.TextStyle{}),
		hallWarning: widgets.NewSigns(plainTextSize),
		badges:      widgets.NewSigns(mediumTextSize),
		notes:       widgets.NewParagraph("", widgets.TextStyle{}),
	}
}

func (h *currentCard) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{h.card, h.number, h.service, h.state, h.hallWarning, h.badges, h.notes, h.numberArea, h.link, h.booking.DeskButton}
}

func (h *currentCard) show(s viewmodel.Screen) {
	h.isShown = s.Name == viewmodel.Working
	setVisible(h.isShown, h.card, h.number, h.service, h.state, h.hallWarning, h.badges, h.notes)
	setVisible(h.isShown && s.OpenCard.ID != "" && s.Current.Number != "", h.numberArea, h.link)
	h.booking.isShown = s.Current.Booking.ID != ""
	setVisible(h.booking.isShown, h.booking)
	if s.Name != viewmodel.Working {
		return
	}

	h.isEmpty = s.Current.Number == ""
	h.number.Set(widgets.NumberFrameView{Number: s.Current.Number, Lit: s.Current.Lit})
	h.link.Set(widgets.ButtonView{Compact: true, Kind: widgets.Quiet, Label: localize(s, s.OpenCard.Label), Size: plainTextSize})
	booking := s.Current.Booking
	if h.booking.isShown {
		h.booking.Set(widgets.ButtonView{
			Compact: true, Kind: widgets.Secondary, Icon: widgets.Icon(booking.Glyph), Label: localize(s, booking.Label),
			Shortcut: action.Shortcut(action.OpenBooking), Size: plainTextSize,
		})
	}

	h.service.Set(localize(s, s.Current.Service))
	state := localize(s, s.Current.State)
	if waited := localize(s, s.Current.Waited); waited != "" {
		state += ", " + waited
	}
	h.state.Set(capitalize(state))
	h.hallWarning.Set(signViews(s, []viewmodel.Badge{s.Current.HallWarning}))
	h.badges.Set(signViews(s, s.Current.Badges))
	h.notes.Set(notesText(s, s.Current.Notes))
}

// capitalize begins a line with a capital letter.
func capitalize(text string) string {
	runes := []rune(text)
	if len(runes) == 0 {
		return ""
	}
	return strings.ToUpper(string(runes[0])) + string(runes[1:])
}

// minHeight returns the height that the texts need beside a small number.
// It switches to small text in order to measure; place chooses the styles anew.
func (h *currentCard) minHeight(width float32) float32 {
	h.setTextStyles(smallText)
	if h.isEmpty {
		return heightOf([]wrappedText{h.state, h.service}, width)
	}
	beside := heightOf(h.headTexts(), width-smallNumberWidth-gap)
	below := heightOf(h.detailTexts(), width)
	return max(smallNumberHeight, beside) + below + smallNumberGap
}

// The size of the number when the texts are next to it, and its height when they are below.
const (
	smallNumberWidth, smallNumberHeight        = 112, 56
	minLargeNumberHeight, maxLargeNumberHeight = 72, 110
	largeNumberAspect                          = 2.1 // its width over its height
	linkHeight                                 = 20  // what the link takes from a small number
	linkPadding                                = 4   // what its button adds to that
	linkGap                                    = 2   // between a small number and the link
	smallNumberGap                             = 4   // the space below a small number
)

// place puts the texts below the number, or next to it if the height is short.
func (h *currentCard) place(x, y, width, height float32) {
	if !h.isShown {
		return
	}
	setVisible(!h.isEmpty, h.number)
	h.setTextStyles(normalText)
	if h.isEmpty {
		setVisible(false, h.hallWarning, h.badges, h.notes)
		stack([]wrappedText{h.state, h.service}, x, y, width, y+height)
		return
	}

	// The large number gets the height that the texts leave. If that is enough, the link goes to
	// its right, and the texts below it.
	largeHeight := min(maxLargeNumberHeight, height-heightOf(h.texts(), width)-controlGap)
	if largeHeight >= minLargeNumberHeight {
		linkWidth := widthWithGap(h.link)
		h.placeNumber(x, y, min(largeHeight*largeNumberAspect, width-linkWidth), largeHeight)
		place(h.link, x+width-linkWidth+gap, y, linkWidth-gap, controlHeight)
		stack(h.texts(), x, y+largeHeight+controlGap, width, y+height)
		return
	}

	// Otherwise the number is small. The link goes below it and takes a part of its height, the
	// service and the state go to its right, and the other texts below both. The number reaches
	// controlGap up into the card's padding.
	h.setTextStyles(smallText)
	numberHeight := float32(smallNumberHeight)
	if h.link.Visible() {
		numberHeight -= linkHeight
	}
	h.placeNumber(x, y-controlGap, smallNumberWidth, numberHeight+controlGap)
	place(h.link, x, y+numberHeight+linkGap, smallNumberWidth, linkHeight+linkPadding)
	end := stack(h.headTexts(), x+smallNumberWidth+gap, y, width-smallNumberWidth-gap, y+height)
	top := max(end, y+smallNumberHeight+smallNumberGap)
	stack(h.details(width, y+height-top), x, top, width, y+height)
}

func (h *currentCard) placeNumber(x, y, width, height float32) {
	place(h.number, x, y, width, height)
	place(h.numberArea, x, y, width, height)
}

// details returns the texts below a small number. If they do not fit, it shrinks the notes to one
// line.
func (h *currentCard) details(width, room float32) []wrappedText {
	all := h.detailTexts()
	if heightOf(all, width) > room {
		h.setNotes(1)
	}
	return all
}

// setNotes limits the notes to the given number of lines.
func (h *currentCard) setNotes(lines int) {
	h.notes.SetIn(h.notes.Text(), widgets.TextStyle{Size: mediumTextSize, Colour: widgets.Foreground, Lines: lines, Ellipsis: true})
}

// The arguments of setTextStyles.
const smallText, normalText = true, false

// setTextStyles selects normal or small text. Without a ticket the state is the headline.
func (h *currentCard) setTextStyles(small bool) {
	service := widgets.TextStyle{Size: serviceTextSize, Bold: true, Colour: widgets.Foreground, Lines: 2, Ellipsis: true}
	state := widgets.TextStyle{Size: mediumTextSize, Colour: widgets.Soft, Lines: 2}
	switch {
	case h.isEmpty:
		service, state = state, service
	case small:
		service.Size = mediumTextSize
		state.Size = plainTextSize
	}
	h.service.SetIn(h.service.Text(), service)
	h.state.SetIn(h.state.Text(), state)
	h.setNotes(3)
}

// wrappedText is an object whose height depends on its width.
type wrappedText interface {
	fyne.CanvasObject
	HeightFor(width float32) float32
}

// texts returns the texts from top to bottom.
func (h *currentCard) texts() []wrappedText {
	return append(h.headTexts(), h.detailTexts()...)
}

// headTexts returns the texts that go beside a small number.
func (h *currentCard) headTexts() []wrappedText { return []wrappedText{h.service, h.state} }

func (h *currentCard) detailTexts() []wrappedText {
	return []wrappedText{h.hallWarning, h.badges, h.notes, h.booking}
}

// textGap is the space below each text of a stack.
const textGap = 3

// signLineHeight is the height of one line of badges.
const signLineHeight = 22

// heightOf returns the height of a stack of texts, with their gaps.
func heightOf(texts []wrappedText, width float32) (total float32) {
	for _, o := range texts {
		if itemHeight := o.HeightFor(width); itemHeight > 0 {
			total += itemHeight + textGap
		}
	}
	return total
}

// stack places texts one below the other, and returns where they end. It hides the texts that do
// not fit.
func stack(texts []wrappedText, x, y, width, bottom float32) float32 {
	const overhang = 4 // how far a text may reach below bottom
	for _, o := range texts {
		itemHeight := o.HeightFor(width)
		// Signs, such as a resident's needs, are cut to the lines that fit: showing some is better than hiding all.
		if _, isSigns := o.(*widgets.Signs); isSigns && bottom+overhang-y >= signLineHeight {
			itemHeight = min(itemHeight, bottom+overhang-y)
		}

		fits := itemHeight > 0 && y+itemHeight <= bottom+overhang
		setVisible(fits, o)
		place(o, x, y, width, itemHeight+1) // Signs drops a line that rounding cuts
		if fits {
			y += itemHeight + textGap
		}
	}
	return y
}
