package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow/viewmodel"
)

// arrangement is the layout of the window.
type arrangement struct{ v *View }

// Layout places everything.
func (a *arrangement) Layout(_ []fyne.CanvasObject, size fyne.Size) { a.v.arrange(size) }

// The least size of the window.
const (
	minWindowWidth  = 880
	minWindowHeight = 424
)

// MinSize returns a size that fits a 1366 by 768 screen at 150 percent, less a title bar and a task bar.
// 900 by 600 is comfortable.
func (a *arrangement) MinSize(_ []fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(minWindowWidth, minWindowHeight)
}

// The dimensions that the areas share.
const (
	margin          = 16 // of the window
	gap             = 12 // between areas, wider than a focus ring
	controlGap      = 8  // between controls
	cardPadding     = 16
	controlHeight   = 32 // height of a button
	plainTextSize   = 14
	mediumTextSize  = 15
	serviceTextSize = 20  // the name of a ticket's service
	shortHeight     = 560 // a lower window leaves out what it can
	footerHeight    = 48  // the status bar with its margins
	footerMargin    = 4   // above and below the status bar
	footerMargins   = 8   // both together
)

// arrange positions every part of the window. The header and the notices come first. Below them is
// the diary, the desk or the sign-in form.
func (v *View) arrange(size fyne.Size) {
	if size.Width <= 0 || size.Height <= 0 {
		return
	}

	v.syncDiaryWithSize(size)
	v.background.place(size)
	width := size.Width - 2*margin
	v.header.place(margin, gap, width)

	notices := v.notices.count
	if size.Height < shortHeight {
		if v.screen.Name == viewmodel.Working { // leave the space to the ticket in hand
			notices = v.notices.urgentCount()
		}
		notices = min(notices, noticeColumns)
	}
	const headerBottom = gap + controlHeight + gap
	top := v.notices.place(margin, headerBottom, width, notices)

	if v.showsDiary {
		v.arrangeDiary(top, width, size.Height-footerHeight)
		return
	}
	if v.screen.Name == viewmodel.Working {
		v.arrangeDesk(top, width, size.Height-footerHeight)
		return
	}

	// The other screens have the sign-in form, with the status bar below its fields.
	bottom := size.Height - margin
	if v.screen.Name == viewmodel.SigningIn { // above the form, a new notice would move its button from under the pointer
		bottom -= top - headerBottom
		top = headerBottom
		v.notices.place(margin, bottom+controlGap, width, notices)
	}
	line := v.signIn.place(margin, top, width, bottom-top)
	left := v.signIn.nameWidth(width)

	const minStatusHeight = 48

	// The status bar grows if its text needs it, but never reaches into the window's lower margin.
	v.statusBar.place(line.X, line.Y, left, min(bottom-line.Y, v.statusBar.heightFor(left, minStatusHeight)))
}

// arrangeDesk puts the visit to the left, where reading begins, and the lists to the right. Dialogs
// and long messages take their room from the lists, so that the visit's buttons stay in place.
func (v *View) arrangeDesk(top, width, bottom float32) {
	const visitShare, minVisitWidth, maxVisitWidth = 0.38, 350, 406
	visitWidth := round(min(max(width*visitShare, minVisitWidth), maxVisitWidth))
	v.arrangeVisit(margin, top, visitWidth, bottom-top)

	x := margin + visitWidth + gap
	rightWidth := width - visitWidth - gap
	footerTop := bottom + footerMargin
	// The shield swallows the second half of a double click where the first half has opened or closed a card.
	place(v.card.shield, x, top, rightWidth, bottom+footerHeight-top)
	// A card has displaced the diary, so the visit's buttons lie where the diary's row was clicked. Shield them too.
	if v.screen.Diary.IsOpen() {
		place(v.card.shield, margin, top, width, bottom+footerHeight-top)
	}

	// In a low window the card also takes the footer below it, and the status bar keeps only the
	// part below the visit.
	if v.screen.Card.IsOpen() && bottom+footerHeight < shortHeight {
		width = visitWidth
		bottom = bottom + footerHeight - gap
	}

	bottom = v.placeStatusBar(footerTop, width, x, rightWidth, bottom)
	listsWidth := v.card.place(x, top, rightWidth, bottom-top)
	v.lists.setRoom(v.screen, listsWidth > 0)
	v.lists.place(x, top, listsWidth, bottom-top)
	v.evacuation.place(x, top, rightWidth, bottom-top)
}

// placeStatusBar puts the status bar into the footer if it fits there, or else at the bottom of the
// area given by x, width and bottom. It returns where that area then ends.
func (v *View) placeStatusBar(footerTop, footerWidth, x, width, bottom float32) float32 {
	if v.statusBar.placeInFooter(margin, footerTop, footerWidth, footerHeight-footerMargins) {
		return bottom
	}
	height := v.statusBar.heightFor(width, controlHeight+2*controlGap)
	v.statusBar.place(x, bottom-height, width, height)
	return bottom - height - controlGap
}

// arrangeVisit fills the left card. The next ticket gets the room that the current ticket can
// spare.
func (v *View) arrangeVisit(x, y, width, height float32) {
	place(v.current.card, x, y, width, height)
	sizes := stepSizesFor(y + height + footerHeight) // the sum is about the window's height
	stepsTop := y + height - sizes.gap - sizes.height()
	x, y = x+cardPadding, y+cardPadding
	width -= 2 * cardPadding
	v.buttons.place(x, stepsTop, width, sizes)

	const clearance = 4

	// room is the height above the buttons, less their gap and some clearance. The current ticket
	// keeps its least height, and the next ticket is placed at the bottom of the rest.
	room := stepsTop - sizes.gap - clearance - y
	nextHeight := v.next.heightFor(width, room-v.current.minHeight(width)-gap)
	v.next.place(x, y+room-nextHeight, width, nextHeight)
	if nextHeight > 0 {
		room -= nextHeight + gap
	}
	v.current.place(x, y, width, room)
}
