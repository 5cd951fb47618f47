package view

import (
	"reflect"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// Theme returns the application theme for a hall display.
func Theme(contrast bool) *widgets.Theme { return widgets.NewTheme(darkPalette(contrast)) }

func darkPalette(contrast bool) widgets.Palette {
	if contrast {
		return widgets.Contrast
	}
	return widgets.Board
}

func lightPalette(contrast bool) widgets.Palette {
	if contrast {
		return widgets.Contrast
	}
	return widgets.Day
}

// View draws a [flow.Board]. Use it only on Fyne's thread.
type View struct {
	board    flow.Board // the board that was last shown
	drawn    bool       // Show has been called
	contrast bool

	root            *fyne.Container
	darkBackground  *canvas.Rectangle
	lightBackground *canvas.Rectangle
	edge            *canvas.Rectangle // divider, for when both are black

	band     *staleBand
	message  *message
	stage    *stage
	calls    *callList
	recent   *recentList
	greeting *greeting
	logo     *widgets.Logo
	clock    *clock
	queues   *queues
	notes    *notes
	upcoming *upcomingList
	week     *week
	dropped  *dropped
	status   *problemList
	phone    *phone
}

// New returns a view in the default or the high-contrast colours.
func New(contrast bool) *View {
	v := &View{contrast: contrast}
	v.root = container.New(&fixedLayout{v.arrange})
	v.build("")
	return v
}

// build creates all the objects anew in the office's brand colour, which seldom changes.
func (v *View) build(colour string) {
	appPalette := darkPalette(v.contrast)
	dark := appPalette.Branded(colour)
	light := lightPalette(v.contrast).Branded(colour)
	*v = View{
		contrast:        v.contrast,
		root:            v.root,
		darkBackground:  canvas.NewRectangle(dark[widgets.Background]),
		lightBackground: canvas.NewRectangle(light[widgets.Background]),
		edge:            canvas.NewRectangle(dark[widgets.Line]),
		band:            newStaleBand(dark),
		message:         newMessage(dark),
		stage:           newStage(),
		calls:           newCalls(dark),
		greeting:        newGreeting(),
		recent:          newRecentList(dark),
		logo:            widgets.NewLogo(widgets.LogoView{}),
		clock:           newClock(),
		queues:          newQueues(light),
		upcoming:        newUpcomingList(light),
		week:            newWeek(light),
		dropped:         newDropped(),
		status:          newProblemList(),
		phone:           newPhone(),
		notes:           newNotes(light),
	}
	if !v.contrast {
		v.edge.Hide()
	}

	in := func(p widgets.Palette, objects ...fyne.CanvasObject) fyne.CanvasObject {
		all := container.New(&fixedLayout{}, objects...)
		if p == appPalette {
			return all
		}
		return widgets.NewThemedArea(p, all)
	}
	v.root.Objects = []fyne.CanvasObject{
		v.darkBackground, v.lightBackground, v.edge,
		in(dark, v.stage.box, v.calls.box, v.greeting.box, v.logo),
		in(dimmed(dark), v.recent.box),
		in(light, v.clock.box, v.queues.box, v.notes.box, v.upcoming.box, v.week.box, v.dropped.box, v.status.box, v.phone.box),
		in(dark, v.band.box, v.message.box),
	}
}

// Content returns the window's root object.
func (v *View) Content() fyne.CanvasObject { return v.root }

// NumberSize returns the text size, in pixels, of the first number. All awaited ones have that size.
func (v *View) NumberSize() float32 {
	if v.calls.box.Visible() {
		return v.calls.rows[0].size
	}
	return v.stage.window.NumberSize()
}

// Show draws a board, unless it would look the same.
func (v *View) Show(b flow.Board) {
	if v.queues.pages <= 1 { // with a single page, a new turn changes nothing
		v.board.Turn = b.Turn
	}
	if v.drawn && reflect.DeepEqual(b, v.board) {
		return
	}

	if b.Brand.Colour != v.board.Brand.Colour {
		v.build(b.Brand.Colour)
		defer canvas.Refresh(v.root) // the toolkit does not know the new objects yet
	}

	v.board = b
	v.drawn = true
	v.band.set(b)
	v.greeting.set(b)
	v.logo.Set(widgets.LogoView{Name: b.Office, Office: b.Hall, Crest: b.Brand.Crest})
	v.week.set(b)
	v.arrange(v.root.Size())
	canvas.Refresh(v.darkBackground) // showing an unchanged part again triggers no redraw
}

// arrange puts everything in its place on a canvas.
func (v *View) arrange(size fyne.Size) {
	if !v.drawn || size.Width < 1 || size.Height < 1 {
		return
	}

	b := v.board
	top := v.band.arrange(size, b.Stale.IsOn())
	n := constraints{
		top:       top,
		numberEms: widestNumber(b),
		figureEms: widestFigure(b),
		// Scale down by the band's height, so that the familiar layout is kept.
		minNumberSize: b.LegibleSize * (size.Height - top) / size.Height,
		alone:         b.Layout.ShowsSingleNumber() && len(b.Greeting.Dropped) == 0,
		zoned:         b.Zoned,
		closed:        b.Scene == flow.Closed,
		problems:      len(b.Problems),
		recent:        len(b.Recent) > 0,
		phone:         b.PhoneAddress != "",
		shorterSide:   shorterSide(size, b.Zoned),
		notes:         noteTextsOf(b),
	}
	for _, c := range b.Calls {
		if c.Awaited {
			n.awaited++
		}
	}

	p := v.message.arrange(b, size, n)
	position(v.darkBackground, p.darkPanel)
	position(v.lightBackground, p.lightPanel)
	position(v.edge, p.edge)

	// The recent calls normally get only the room that the live calls leave. Beside slides (Zoned)
	// there is seldom any, so a line is then freed for them.
	recent := v.arrangeCalls(p, n)
	if recent.shown == 0 && b.Zoned && len(b.Calls) > 0 && len(b.Recent) > 0 {
		b.Recent, recent = v.makeRoomForRecent(p, n)
	}
	v.recent.arrange(b, recent, p.unit)
	p.greeting.h -= recent.area.h
	v.greeting.arrange(p)
	setVisible(v.logo, b.Office != "" && p.logo.h > 0)
	position(v.logo, p.logo)

	v.clock.arrange(b, p)
	v.queues.arrange(b, p)
	v.notes.arrange(p, n)
	v.upcoming.arrange(b, p)
	v.week.arrange(p)
	v.dropped.arrange(b, p, n)
	v.status.arrange(b, p)
	v.phone.arrange(b, p)
}

// awaitedSize returns the text size that the awaited (unanswered) numbers can have in the layout p.
// A single one may be shown alone or in the list, whichever is larger. If there are none, it
// returns the legible size, so that any layout will do.
func awaitedSize(p layout, n constraints) float32 {
	switch n.awaited {
	case 0:
		return n.minNumberSize
	case 1:
		return max(gridFor(p, n, 1).textSize, p.numberTextSize(n.numberEms))
	}
	return gridFor(p, n, n.awaited).textSize
}

// arrangeCalls draws the calls as a list. One call fills the panel instead if it is the only call,
// or is legible only in that way. It returns the room that is left for the recent calls.
func (v *View) arrangeCalls(p layout, n constraints) recentGrid {
	b := v.board
	g := gridFor(p, n, len(b.Calls))

	// g.all is how many calls the list has rows for. The first call is shown alone, on the stage,
	// if the layout shows single numbers. It also is if it would be no smaller there, and the list
	// has only one row or cannot make the one awaited number legible.
	isLargerAlone := p.numberTextSize(n.numberEms) >= g.textSize
	needsPanel := g.all == 1 || n.awaited == 1 && g.textSize < n.minNumberSize
	single := len(b.Calls) == 1 && n.alone || isLargerAlone && needsPanel
	calling := len(b.Calls) > 0
	setVisible(v.stage.box, calling && single)
	setVisible(v.calls.box, calling && !single)

	switch {
	case !calling:
		return recentGridFor(p, n, len(b.Recent), p.greeting.h*maxRecentShare)
	case single && len(b.Calls) > 1: // other live calls are left out, so recent calls are too
		v.stage.arrange(b, p)
		return recentGrid{}
	case single:
		recent := recentGridFor(p, n, len(b.Recent), p.spareStageHeight(n))
		v.stage.arrange(b, p.withStageShortened(recent.area.h))
		return recent
	}

	v.calls.arrange(b, g, p.unit)

	// Recent calls get the height below the last row, but only if every call has a row in one
	// column.
	if g.all < len(b.Calls) || g.columns > 1 {
		return recentGrid{}
	}
	last := g.rowAt(g.all - 1)
	return recentGridFor(p, n, len(b.Recent), p.calls.y+p.calls.h-last.y-last.h)
}
