package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
)

// The canvas is divided into a dark panel for the calls and a light panel for everything else.
// There are three arrangements: side by side, stacked, and calls only. [computeLayout] chooses
// among them, and prefers legible awaited numbers to everything else. A number is awaited until its
// holder has come to the desk, and legible if it can be read from the farthest bench.
//
// In this file a is the area to divide, p the layout being built, and n its constraints. A number
// that is multiplied by u is in units. The stage is a call that is shown alone, and its window is
// the frame around its number. A zoned board shares the screen with slides.

// rect is a rectangle of the canvas in pixels.
type rect struct{ x, y, w, h float32 }

// inset returns r shrunk on all sides.
func (r rect) inset(by float32) rect { return rect{r.x + by, r.y + by, r.w - 2*by, r.h - 2*by} }

// layout holds the position of every area. An area that is not shown has zero height.
type layout struct {
	unit                        float32 // the layout unit: a 1080th of the canvas
	darkPanel, lightPanel, edge rect
	calls                       rect    // the list of calls, or one call alone
	stage                       rect    // the call that stands alone: caption, window and desk
	caption                     float32 // the heights of those three parts, from top to bottom
	window                      float32
	desk                        float32
	roomBesideDesk              bool // that call's room is beside its desk, and not below it
	greeting                    rect // replaces the calls when there are none
	logo                        rect
	clock                       rect
	showsDate                   bool    // the clock has the date
	list                        rect    // the queues, the upcoming tickets or the opening hours
	head                        rect    // the list's heading
	textSize                    float32 // the list's text size
	zoned                       bool    // the board shares the screen with content
	status                      rect    // the problems for staff
	code, invitation            rect    // the QR code for phones, and its text
	notes                       noteLayout
}

// Each arrangement is designed for a canvas of some width and height in units. Its unit is the
// scale at which that design fits.
const (
	designSide          = 1080 // the shorter side of a whole canvas
	minSideBySideWidth  = 1500
	uprightDesignHeight = 1700
	uprightZoneWidth    = 768
	uprightZoneHeight   = 1000
	wideZoneWidth       = 1080
	wideZoneHeight      = 700
)

// Fixed dimensions, in units.
const (
	captionHeight       = 72  // "Zapraszamy"
	deskHeight          = 132 // "Stanowisko 3"
	placeHeight         = 80  // "pokój 5, parter"
	logoHeight          = 64
	headHeight          = 64 // the heading of a list
	statusHeight        = 40
	minLightPanelHeight = 210 // a heading and one queue
	notedPanelHeight    = 390 // the same with both notes
	margin              = 48
	bandEdge            = 6  // separates a white band from the light panel
	panelEdge           = 3  // separates the two panels
	logoMargins         = 48 // above and below the logo together
	callsTopMargin      = 12 // without a logo
	callsBottomMargin   = 16
	directionsGap       = 8  // between a single call's window and its directions
	minWordSize         = 52 // the text size of the list and the message
)

// The share of the width or height that the dark panel gets at least, in each arrangement.
const (
	sideBySideShare  = 0.6
	uprightShare     = 0.55
	deepHallShare    = 0.66
	uprightZoneShare = 0.52
	wideZoneShare    = 0.58
	closedShare      = 0.44 // exactly, since the week needs the rest

	// These two replace the others while the list is wide; see needsWideList.
	besideWideListShare = 0.5
	aboveWideListShare  = 0.34 // in a zone, which is itself at most half of the screen
)

// The proportions of widgets.NumberFrame: the shares of its height and width available for text. The
// legibility test checks them.
const (
	frameTextHeightShare = 0.745
	frameTextWidthShare  = 0.84
	frameWallShare       = 0.21
	maxFrameAspect       = 0.5                  // height to width; a taller frame has no larger text
	captionTextShare     = 42.0 / captionHeight // of the height of the caption
)

// wordSize returns the text size of the list and the message. minSize is the legible size of a
// number.
func wordSize(minSize, u float32) float32 {
	return max(minWordSize*u, minSize*flow.WordSizePerNumberSize)
}

// constraints holds what a layout depends on, besides the size of the canvas.
type constraints struct {
	top           float32 // the height of a band above everything
	bottom        float32 // the height of a band below everything
	aside         float32 // the height of a strip below the light panel only
	numberEms     float32 // the width of the widest number, in ems
	minNumberSize float32 // the legible text size of a number
	figureEms     float32 // the width of the widest room or desk
	awaited       int     // the number of awaited calls
	alone         bool    // the calls have the whole display
	zoned         bool    // content stands beside the board
	wideList      bool    // the list may have half of the screen
	closed        bool
	problems      int     // the number of lines for staff
	recent        bool    // there are recent calls to list
	phone         bool    // there is a code for phones
	shorterSide   float32 // the shorter side of the display
	notes         noteTexts
}

// computeLayout chooses an arrangement for a canvas, and lays it out.
func computeLayout(size fyne.Size, n constraints) layout {
	a := rect{0, n.top, size.Width, size.Height - n.top - n.bottom}
	whole := a.h + n.bottom // a message takes its room from the queues, and leaves the scale alone
	upright := whole > a.w
	beside := sideBySideLayout(a, n, sideBySideShare)

	const zoneScale = 0.8
	switch {
	case n.alone:
		return callsOnlyLayout(a, n)
	case n.closed && !upright:
		return beside
	case n.zoned && upright:
		return stackedLayout(a, n, zoneScale*min(a.w/uprightZoneWidth, whole/uprightZoneHeight), uprightZoneShare)
	case n.zoned:
		return stackedLayout(a, n, zoneScale*min(a.w/wideZoneWidth, whole/wideZoneHeight), wideZoneShare)
	case upright:
		return stackedLayout(a, n, min(a.w/designSide, whole/uprightDesignHeight), uprightShare)
	case listedSize(beside.calls.w, n.numberEms) < n.minNumberSize: // a small screen in a deep hall
		return stackedLayout(a, n, a.h/designSide, deepHallShare)
	case n.wideList:
		return sideBySideLayout(a, n, besideWideListShare)
	}
	return beside
}

// needsWideList reports whether the list should take room from the calls. It does if it would not
// fit on one page otherwise, unless a number would then be too small to read. bottom is the height
// of a band below the board.
func needsWideList(b flow.Board, size fyne.Size, n constraints, bottom float32) bool {
	n.bottom = bottom
	n.wideList = false
	usual := computeLayout(size, n)
	if b.Scene == flow.Closed || listFits(b, usual) {
		return false
	}

	n.wideList = true
	n.awaited = max(1, n.awaited) // or the list would shrink again at every call
	wide := computeLayout(size, n)
	return awaitedSize(wide, n) >= min(n.minNumberSize, awaitedSize(usual, n))
}

// numberTextSize returns the text size of a number that stands alone: the lesser of what its
// frame's height and its width between the walls allow. widest is the widest number's width in ems.
func (p layout) numberTextSize(widest float32) float32 {
	byWidth := (p.stage.w - frameWallShare*p.window) * frameTextWidthShare / widest
	return min(p.window*frameTextHeightShare, byWidth)
}

// sideBySideLayout returns the default landscape layout: the calls on the left with the given share
// of the width, and the queues on the right.
func sideBySideLayout(a rect, n constraints, share float32) layout {
	u := min(a.h/designSide, a.w/minSideBySideWidth)
	p := layout{unit: u, showsDate: true}
	split := a.x + a.w*share
	p.darkPanel = rect{a.x, a.y, split - a.x, a.h}
	p.lightPanel = rect{split, a.y, a.x + a.w - split, a.h}
	p.edge = rect{split, a.y, panelEdge * u, a.h}
	p.layOutDarkPanel(margin*u, true /* hasLogo */, n)

	// The measures of the light panel, in units.
	const (
		sideMargin   = 36
		bottomMargin = 16
		clockTop     = 14
		clockHeight  = 96
	)

	in := p.lightPanel.inset(sideMargin * u)
	p.clock = rect{in.x, a.y + clockTop*u, in.w, clockHeight * u}
	p.layOutLightPanel(rect{in.x, p.calls.y, in.w, a.y + a.h - n.aside - bottomMargin*u - p.calls.y}, n)

	// If a message below the light panel leaves too little room for a queue, the list is hidden.
	if n.aside > 0 && p.head.h+p.list.h < minLightPanelHeight*u {
		p.list.h = 0
	}
	return p
}

// stackedLayout puts the queues below the calls. The calls get the given share of the height, and
// more while they need it. Beside content, it omits the office's name and, in opening hours, the
// clock, since slides show both.
func stackedLayout(a rect, n constraints, u, share float32) layout {
	p := layout{unit: u, zoned: n.zoned}

	// inset is the margin at the sides, and above is the room above the calls, for the logo if
	// there is one. They agree with layOutDarkPanel.
	inset, above := margin*u, (logoHeight+logoMargins)*u
	if n.zoned {
		const zoneMargin = 28 // in units
		inset, above = zoneMargin*u, callsTopMargin*u
	}

	// The dark panel starts with its share of the height. It grows until a heading and a row for
	// each awaited number fit. If the rest is then too low for a queue, it takes the whole area.
	size := min(wantedSize(n.minNumberSize, u), listedSize(a.w-2*inset, n.numberEms))
	height := share * (a.h + n.bottom)

	// Beside content, the light panel keeps enough height for both notes, or a band would push out
	// the line about who goes first.
	if n.zoned && n.notes.order != "" {
		height = min(height, a.h-notedPanelHeight*u)
	}
	const rounding = 0.01 // must not leave a number just short of legible
	heightFor := func(calls int) float32 {
		return above + headHeight*u + float32(calls)*size*rowHeightPerTextSize + callsBottomMargin*u + rounding
	}
	if n.wideList {
		lower := besideWideListShare * (a.h + n.bottom)
		if n.zoned {
			lower = aboveWideListShare * (a.h + n.bottom)
		}
		if n.recent { // they keep their line below one call
			lower = max(lower, heightFor(1)+recentLineHeight(p, n))
		}
		height = min(height, lower)
	}
	height = max(height, heightFor(max(1, n.awaited)))
	switch {
	case n.closed:
		height = a.h * closedShare
	case a.h-height < minLightPanelHeight*u:
		height = a.h
	}

	p.darkPanel = rect{a.x, a.y, a.w, height}
	p.layOutDarkPanel(inset, !n.zoned, n)
	if height == a.h {
		return p.withCallAgainStrip(a, inset, n)
	}

	// The measures of the light panel, in units.
	const (
		topMargin   = 12
		bothMargins = 20 // above and below
		clockRise   = 10 // above the heading
	)

	p.lightPanel = rect{a.x, a.y + height, a.w, a.h - height}
	p.edge = rect{a.x, p.lightPanel.y, a.w, panelEdge * u}
	p.layOutLightPanel(rect{p.calls.x, p.lightPanel.y + topMargin*u, p.calls.w, p.lightPanel.h - bothMargins*u}, n)
	if !n.zoned || n.closed {
		const clockWidth = 220
		p.head.w -= clockWidth * u
		p.clock = rect{p.head.x + p.head.w, p.head.y - clockRise*u, clockWidth * u, p.head.h + clockRise*u}
	}
	return p.withCallAgainStrip(a, inset, n)
}

// withCallAgainStrip returns the stacked layout p, unless p has no room for the numbers that will
// be called again. These numbers then get a strip in place of the queues, as high as the awaited
// numbers can spare.
func (p layout) withCallAgainStrip(a rect, inset float32, n constraints) layout {
	if n.notes.again == "" || p.notes.again.h > 0 {
		return p
	}

	u := p.unit

	const heightStep = 2 // in units

	// Try ever lower strips, until the awaited numbers stay legible, or as large as they were.
	needed := min(n.minNumberSize, awaitedSize(p, n))
	for height := maxAgainStrip * u; height >= minAgainStrip*u; height -= heightStep * u {
		q := layout{unit: u, zoned: n.zoned, darkPanel: rect{a.x, a.y, a.w, a.h - height}}
		q.layOutDarkPanel(inset, !n.zoned, n)
		if awaitedSize(q, n) >= needed {
			q.lightPanel = rect{a.x, a.y + a.h - height, a.w, height}
			const spareHeightPerPad = 4
			pad := (height - minAgainStrip*u) / spareHeightPerPad
			q.fillWithCallAgain(rect{q.calls.x, q.lightPanel.y + pad, q.calls.w, height - 2*pad}, n)
			return q
		}
	}
	return p
}

// layOutDarkPanel divides the dark panel among the logo, the calls and the greeting.
func (p *layout) layOutDarkPanel(inset float32, hasLogo bool, n constraints) {
	// All in units.
	const (
		logoTop             = 32
		greetingLeft        = 8
		greetingTop         = 24
		greetingSideMargins = 16 // left and right together
		greetingEndMargins  = 48 // above and below together
	)

	u, panel := p.unit, p.darkPanel
	top := callsTopMargin * u
	if hasLogo {
		p.logo = rect{panel.x + inset, panel.y + logoTop*u, panel.w - 2*inset, logoHeight * u}
		top = (logoHeight + logoMargins) * u
	}
	p.calls = rect{panel.x + inset, panel.y + top, panel.w - 2*inset, panel.h - top - callsBottomMargin*u}
	p.greeting = rect{p.calls.x + greetingLeft*u, p.calls.y + greetingTop*u, p.calls.w - greetingSideMargins*u, p.calls.h - greetingEndMargins*u}
	p.layOutStage(captionHeight*u, deskHeight*u, n)
}

// layOutStage centres one call, whose caption and line for the desk have the given heights. If its
// number would be too small and the panel is wide, the room moves beside the desk and both lines
// get lower, which leaves more height for the number.
func (p *layout) layOutStage(caption, desk float32, n constraints) {
	// fill gives the window the height that is left by the caption and by the lines below it.
	fill := func(below float32) {
		p.stage = p.calls
		p.window = min(p.calls.h-p.caption-below, p.calls.w*maxFrameAspect)
		p.stage.y += (p.stage.h - p.caption - p.window - below) / 2
	}

	p.caption = caption
	p.desk = desk
	fill(desk + (directionsGap+placeHeight)*p.unit)
	const minWidthForOneLine = 1300
	if p.numberTextSize(n.numberEms) < n.minNumberSize && p.calls.w > minWidthForOneLine*p.unit {
		const (
			lowCaptionHeight = 64
			lowDeskHeight    = 118
		)

		p.roomBesideDesk = true
		p.caption = lowCaptionHeight * p.unit
		p.desk = lowDeskHeight * p.unit
		fill(p.desk + directionsGap*p.unit)
	}
}

// layOutLightPanel divides the light panel from its heading down.
func (p *layout) layOutLightPanel(r rect, n constraints) {
	const (
		minHeightPerStatus = 4 // the problems take at most a quarter
		minClosedLines     = 3
		minListEms         = 11 // the list's width
		spareEms           = 1  // beside two columns
	)

	u := p.unit
	height := min(float32(n.problems)*statusHeight*u, r.h/minHeightPerStatus)
	r.h -= height
	p.status = rect{r.x, r.y + r.h, r.w, height}

	r = p.placeCallAgain(r, n)
	r = p.placeOrder(r, n)
	r = p.placePhone(r, n)
	p.head = rect{r.x, r.y, r.w, headHeight * u}
	p.list = rect{r.x, r.y + p.head.h, r.w, r.h - p.head.h}

	lines := float32(minListLines)
	if n.closed { // the dropped numbers have a title and an advice
		lines = minClosedLines
	}

	// The list must hold that many lines, and be wide enough.
	p.textSize = min(wordSize(n.minNumberSize, u), p.list.h/lines, p.list.w/minListEms)
	const minWideStrip = 1500
	if r.w > minWideStrip*u { // a low strip needs two queues abreast
		p.textSize = min(p.textSize, r.w/(2*minColumnWidth+spareEms))
	}
}

// callsOnlyLayout gives the calls the whole canvas except a strip with the time.
func callsOnlyLayout(a rect, n constraints) layout {
	// All in units.
	const (
		stripHeight        = 104
		largeCaptionHeight = 96
		largeDeskHeight    = 150
		roomyEdge          = 30
		roomyLogoHeight    = 60
		tightEdge          = 16
		tightLogoHeight    = 40
		greetingTop        = 60
		greetingEndMargins = 90 // above and below together
		clockTop           = 8
		clockHeight        = 88
		uprightStatusTop   = 96
	)

	u := min(a.w, a.h) / designSide
	p := layout{unit: u, showsDate: true}
	upright := a.h > a.w // clock and status are then stacked
	height := stripHeight * u
	problemsHeight := float32(n.problems) * statusHeight * u
	if upright {
		height += problemsHeight
	} else {
		problemsHeight = min(problemsHeight, height)
	}

	p.darkPanel = rect{a.x, a.y, a.w, a.h - height}
	p.lightPanel = rect{a.x, a.y + a.h - height, a.w, height}
	p.edge = rect{a.x, p.lightPanel.y, a.w, panelEdge * u}

	// fill puts the logo at the foot of the dark panel, and the call above it. If the number is
	// short of room, it runs again with smaller margins and a smaller logo.
	fill := func(edge, logoSize float32) {
		p.logo = rect{a.x + margin*u, p.lightPanel.y - logoSize - edge, a.w - 2*margin*u, logoSize}
		p.calls = rect{p.logo.x, a.y + edge, p.logo.w, p.logo.y - a.y - 2*edge}
		p.layOutStage(largeCaptionHeight*u, largeDeskHeight*u, n)
	}
	fill(roomyEdge*u, roomyLogoHeight*u)
	if p.roomBesideDesk {
		fill(tightEdge*u, tightLogoHeight*u)
	}
	p.greeting = rect{p.logo.x, a.y + greetingTop*u, p.logo.w, p.logo.y - a.y - greetingEndMargins*u}

	// Shares of the strip's width.
	const (
		statusShare    = 0.5
		clockLeftShare = 0.62
		clockShare     = 0.38
	)

	// In the strip, the problems are at the left and the clock is at the right. On an upright
	// canvas, the problems are below the clock.
	strip := rect{p.logo.x, p.lightPanel.y, p.logo.w, height}
	p.status = rect{strip.x, strip.y + (height-problemsHeight)/2, strip.w * statusShare, problemsHeight}
	p.clock = rect{strip.x + strip.w*clockLeftShare, strip.y + clockTop*u, strip.w * clockShare, clockHeight * u}
	if upright {
		p.clock.x = strip.x
		p.clock.w = strip.w
		p.status = rect{strip.x, strip.y + uprightStatusTop*u, strip.w, problemsHeight}
	}
	return p
}
