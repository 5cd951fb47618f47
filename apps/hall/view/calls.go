package view

import (
	"math"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/apps/hall/flow"
	"okienko/internal/text/queuetext"
	"okienko/widgets"
)

// A call is awaited until its holder has come to the desk. Awaited calls get large rows, and the
// others smaller rows below them. In this file b is the board, p the layout, n its constraints, and
// u the size of a unit in pixels. An em is the size of the text in question. Bare factors are
// proportions of the design, and bare multiples of u are distances or text sizes in units.

// callList is the list of calls, as at an airport. Each row has the ticket's number, one large
// figure and a small remark. The figure is the room or desk to go to, and the remark gives further
// directions, such as the floor.
type callList struct {
	box     *fyne.Container
	palette widgets.Palette
	heads   [2]*callHead // one for each column
	rows    []*callRow
}

// callHead is the heading above one column of calls.
type callHead struct {
	box            *fyne.Container
	number, figure *label
}

type callRow struct {
	box                    *fyne.Container
	rule, frame, pane      *canvas.Rectangle // pane covers the middle of frame, which leaves an outline
	plate                  *canvas.Rectangle // behind the directions of the newest call
	number, figure, remark *label
	size                   float32 // of the number
}

func newCalls(palette widgets.Palette) *callList {
	c := &callList{box: group(), palette: palette}
	for i := range c.heads {
		h := &callHead{number: newLabel(), figure: newLabel()}
		h.box = group(h.number, h.figure)
		c.heads[i] = h
		c.box.Add(h.box)
	}
	return c
}

// row returns the row with index i, and creates it if necessary.
func (c *callList) row(i int) *callRow {
	for len(c.rows) <= i {
		r := &callRow{
			rule:   newRule(c.palette),
			frame:  canvas.NewRectangle(c.palette[widgets.Call]),
			pane:   canvas.NewRectangle(c.palette[widgets.Background]),
			plate:  canvas.NewRectangle(c.palette[widgets.Call]),
			number: newLabel(),
			figure: newLabel(),
			remark: newLabel(),
		}
		r.box = group(r.rule, r.frame, r.pane, r.plate, r.number, r.figure, r.remark)
		c.rows = append(c.rows, r)
		c.box.Add(r.box)
	}
	return c.rows[i]
}

// The proportions of a row. A window is the frame around a number. A unit (u) is a 1080th of the
// canvas.
const (
	rowHeightPerTextSize = 1.2  // an awaited row's height to the text size of its number
	maxWindowShare       = 0.7  // of the row's width
	textShareOfWidest    = 0.94 // of a window that wide
	textShareOfNarrower  = 0.92 // and of a narrower one
	minRemarkTextSize    = 48   // in units; a smaller remark is broken into more lines instead
	defaultNumberSize    = 144  // the text size in a shallow hall, in units
	pastRowHeight        = 150  // the height of a row that is not awaited, in units
	minDirectionsWidth   = 440  // for a remark beside its figure, in units
	maxFigureShare       = 0.42 // of the width beside the number
	minPastRowHeight     = 104  // in units
	callColumnGap        = 40   // between two columns of calls, in units
	cellGap              = 24   // between the number, the figure and the remark, in units
	windowMarginShare    = 0.06 // of a row's height, above and below its window
	windowHeightShare    = 0.88 // of a row's height
	windowRadiusShare    = 0.17 // of the window's height
)

// listedSize returns the largest text size of a number in a row of that width.
// widest is the width of the widest number, in ems.
func listedSize(width, widest float32) float32 {
	return width * maxWindowShare * textShareOfWidest / widest
}

// wantedSize returns the preferred text size of an awaited number.
func wantedSize(minSize, u float32) float32 { return max(minSize, defaultNumberSize*u) }

// figureSize returns the text size of the figure beside a number of the given size.
func figureSize(number, u float32) float32 {
	const share, maxSize = 0.84, 240
	return min(number*share, maxSize*u)
}

// widestFigure returns the width of the column of figures, in ems. It always allows for two digits,
// or three for a room, so that the column seldom moves.
func widestFigure(b flow.Board) float32 {
	widest := widthInEms("00")
	if b.ByRoom {
		widest = widthInEms("000")
	}
	for _, c := range b.Calls {
		widest = max(widest, widthInEms(c.SignNumber))
	}
	const slack = 1.02
	return widest * slack
}

// grid is the geometry of the list.
type grid struct {
	area          rect // of the first column, below its heading
	columns       int
	columnStep    float32 // from column to column
	textSize      float32 // of an awaited number
	windowWidth   float32 // of the frame around an awaited number
	figureEms     float32 // see widestFigure
	pastRowHeight float32 // the height of the other rows
	awaited, all  int     // how many rows there are
}

// gridFor returns the geometry for a list of all calls. Each awaited call gets a row, at the
// legible size or else as large as they all fit. The other calls get the height that is left, so
// some of them may have no row.
func gridFor(p layout, n constraints, all int) grid {
	u := p.unit
	r := p.calls
	r.y = r.y + headHeight*u
	r.h = r.h - headHeight*u

	inColumns := func(columns int) grid {
		g := grid{area: r, columns: columns, figureEms: n.figureEms, awaited: n.awaited, all: n.awaited}
		g.area.w = (r.w - float32(columns-1)*callColumnGap*u) / float32(columns)
		g.columnStep = g.area.w + callColumnGap*u

		// The text size is the least of the wanted size, what the width allows and what the height
		// allows. Calls that have the whole display want twice the size.
		wanted := wantedSize(n.minNumberSize, u)
		if n.alone {
			wanted *= 2
		}
		byWidth := listedSize(g.area.w, n.numberEms)
		byHeight := r.h / float32(max(1, g.rowsPerColumn())) / rowHeightPerTextSize
		g.textSize = min(wanted, byWidth, byHeight)
		g.windowWidth = min(g.textSize*n.numberEms/textShareOfNarrower, g.area.w*maxWindowShare)
		return g
	}

	g := inColumns(1)
	// Two columns hold only awaited calls, and are used only if they make the numbers over a fifth larger.
	const minGain = 1.2
	if two := inColumns(2); two.textSize > g.textSize*minGain {
		return two
	}

	const (
		narrowRowFactor = 1.3 // a narrow row has its figure above the remark
		pastRowShare    = 0.7 // of an awaited number's text size
		heightRounding  = 0.5
		rowRounding     = 0.01
	)

	// The other calls share the height that the awaited rows leave. Each gets an equal share, but
	// at least minHeight and at most wantedHeight, and calls that then do not fit get no row. The
	// two roundings keep floating-point error from costing a row.
	spareHeight := r.h - float32(n.awaited)*g.textSize*rowHeightPerTextSize + heightRounding
	minHeight := minPastRowHeight * u
	if _, _, _, narrow := g.cells(g.area, u); narrow {
		minHeight *= narrowRowFactor
	}
	wantedHeight := max(pastRowHeight*u, g.textSize*pastRowShare)
	equalShare := spareHeight / float32(max(1, all-n.awaited))
	g.pastRowHeight = min(wantedHeight, max(minHeight, equalShare))
	g.all = min(all, n.awaited+int(spareHeight/g.pastRowHeight+rowRounding))
	return g
}

// rowsPerColumn returns how many awaited rows a column has.
func (g grid) rowsPerColumn() int { return (g.awaited + g.columns - 1) / g.columns }

// rowAt returns the rectangle of row i. The awaited rows come first.
func (g grid) rowAt(i int) rect {
	r := g.area
	pitch := g.textSize * rowHeightPerTextSize
	if i < g.awaited {
		column := i / g.rowsPerColumn()
		row := i % g.rowsPerColumn()
		return rect{r.x + float32(column)*g.columnStep, r.y + float32(row)*pitch, r.w, pitch}
	}
	return rect{r.x, r.y + float32(g.awaited)*pitch + float32(i-g.awaited)*g.pastRowHeight, r.w, g.pastRowHeight}
}

// besideNumber returns the part of row r to the right of the number.
func (g grid) besideNumber(r rect, u float32) rect {
	return rect{r.x + g.windowWidth + cellGap*u, r.y, r.w - g.windowWidth - cellGap*u, r.h}
}

const (
	figureIndentEms = 0.22 // of the number's text size
	maxFigureIndent = 48   // in units
)

// figureIndent returns the extra distance between a number and its figure. Without it, "J001 110"
// would read as one.
func (g grid) figureIndent(u float32) float32 {
	return min(g.textSize*figureIndentEms, maxFigureIndent*u)
}

// cells divides row r. In a narrow row, figure and remark are the same rectangle, and the caller
// stacks them.
func (g grid) cells(r rect, u float32) (number, figure, remark rect, narrow bool) {
	number = rect{r.x, r.y, g.windowWidth, r.h}
	rest := g.besideNumber(r, u)
	if rest.w < minDirectionsWidth*u {
		return number, rest, rest, true
	}
	const minFigureWidth = 200 // in units
	indent := g.figureIndent(u)
	rest.x = rest.x + indent
	rest.w = rest.w - indent
	wanted := max(minFigureWidth*u, figureSize(g.textSize, u)*g.figureEms) - indent
	width := min(wanted, rest.w*maxFigureShare)
	gutter := cellGap * u
	figure = rect{rest.x, r.y, width, r.h}
	remark = rect{rest.x + width + gutter, r.y, rest.w - width - gutter, r.h}
	return number, figure, remark, false
}

func (c *callList) arrange(b flow.Board, g grid, u float32) {
	for i, h := range c.heads {
		setVisible(h.box, i < g.columns)
		if i < g.columns {
			h.arrange(b, g, rect{g.area.x + float32(i)*g.columnStep, g.area.y - headHeight*u, g.area.w, headHeight * u}, u)
		}
	}

	for i := range max(g.all, len(c.rows)) {
		row := c.row(i)
		setVisible(row.box, i < g.all)
		if i < g.all {
			position(row.rule, ruleAbove(g.rowAt(i), u))
			row.arrangeNumber(b, b.Calls[i], g, g.rowAt(i), u, c.palette)
			isNewest := i == 0 && b.Calls[i].New && !b.Stale.IsOn()
			room := row.arrangePlate(isNewest, g, g.rowAt(i), u)
			row.arrangeDirections(b, b.Calls[i], g, room, u)
		}
	}
}

// arrange writes the headings. On a stale board, the time of the last update replaces the heading
// of the numbers.
func (h *callHead) arrange(b flow.Board, g grid, r rect, u float32) {
	number, figure, _, narrow := g.cells(r, u)

	const minOverhang = 16 // in units

	// The figures' heading may be wider than their column, by this much on each side.
	overhang := minOverhang * u
	if !narrow {
		overhang += g.figureIndent(u)
	}
	style := headStyle(u)
	style.Align = fyne.TextAlignCenter
	setVisible(h.figure, slices.ContainsFunc(b.Calls[:g.all], func(c flow.Call) bool { return c.SignNumber != "" }))
	fitText(h.figure, localize(b, queuetext.Heading(b.ByRoom)), style, rect{figure.x - overhang, figure.y, figure.w + 2*overhang, figure.h})

	title := localizeKey(b, "hall.head_number")
	if !b.Stale.AsOf.Empty() {
		title = localize(b, b.Stale.AsOf)
		style.Colour = widgets.Foreground
		style.Bold = true
	}
	fitText(h.number, title, style, number)
}

// arrangeNumber draws the number: in a lit window while its call is new, in an outlined window
// until the call is answered, and small and bare after that.
func (row *callRow) arrangeNumber(b flow.Board, c flow.Call, g grid, r rect, u float32, palette widgets.Palette) {
	r, _, _, _ = g.cells(r, u)
	style := widgets.TextStyle{
		Size:   g.textSize,
		Bold:   true,
		Colour: widgets.Call,
		Lines:  1,
		Middle: true,
		Align:  fyne.TextAlignCenter,
	}

	// The text of a past number is smaller than that of an awaited number, and stays within its
	// row.
	const (
		pastScale    = 0.78
		maxPastShare = 0.68 // of the row's height
	)

	frame := palette[widgets.Call]
	filled := c.Lit && c.New
	switch {
	case !c.Awaited:
		style.Size = min(g.textSize*pastScale, r.h*maxPastShare)
		style.Colour = widgets.Soft
	case b.Stale.IsOn():
		style.Colour = widgets.Foreground
		frame = palette[widgets.Foreground]
	case filled:
		style.Colour = widgets.OnCall
	}

	setVisible(row.frame, c.Awaited)
	setVisible(row.pane, c.Awaited && !filled)
	if c.Awaited {
		// In whole pixels, or rounding takes a stroke from one side.
		window := rect{round(r.x), round(r.y + r.h*windowMarginShare), round(r.w), round(r.h * windowHeightShare)}
		const strokeShare, minStroke = 0.035, 2 // of the height, and in pixels
		stroke := max(minStroke, round(window.h*strokeShare))
		radius := window.h * windowRadiusShare
		if row.frame.FillColor != frame {
			row.frame.FillColor = frame
			row.frame.Refresh()
		}
		putWindow(row.frame, window, radius)
		putWindow(row.pane, window.inset(stroke), radius-stroke)
	}

	row.size = fitText(row.number, c.Number, style, capitalsIn(r, style.Size))
}

// capitalsIn returns the line whose capitals are centred in r. A line also has room for accents and
// tails, so it is lifted by liftEms.
func capitalsIn(r rect, size float32) rect {
	const lineEms, liftEms = 1.3, 0.026
	height := size*lineEms + 1
	return rect{r.x, r.y + (r.h-height)/2 - size*liftEms, r.w, height}
}

func round(v float32) float32 { return float32(math.Round(float64(v))) }

// putWindow places the shape of a counter's window, which is round at the top.
func putWindow(o *canvas.Rectangle, r rect, radius float32) {
	const topToBottomRadius = 6
	o.TopLeftCornerRadius = radius
	o.TopRightCornerRadius = radius
	o.BottomLeftCornerRadius = radius / topToBottomRadius
	o.BottomRightCornerRadius = radius / topToBottomRadius
	position(o, r)
}

// arrangePlate lights the rest of the newest call's row, and returns the room for its directions. The plate does not
// blink, and reaches into the margin so that the words keep their width.
func (row *callRow) arrangePlate(isNewest bool, g grid, r rect, u float32) rect {
	setVisible(row.plate, isNewest)
	if !isNewest {
		return r
	}

	const gap, overhang = 10, 14
	left := g.windowWidth + gap*u
	plate := rect{round(r.x + left), round(r.y + r.h*windowMarginShare), round(r.w - left + overhang*u), round(r.h * windowHeightShare)}
	putWindow(row.plate, plate, plate.h*windowRadiusShare)
	return rect{r.x, plate.y, r.w, plate.h}
}

// arrangeDirections writes where to go, or what happens instead. There are three forms: a bare
// figure with a remark, a sign in words, and a note.
func (row *callRow) arrangeDirections(b flow.Board, c flow.Call, g grid, r rect, u float32) {
	_, figure, remark, narrow := g.cells(r, u)
	colour := widgets.Soft
	where := localize(b, c.Directions)
	if row.plate.Visible() {
		colour = widgets.OnCall
	} else if c.Awaited {
		colour = widgets.Foreground
	}

	const (
		maxEqualSize     = 100  // in units; up to this size, the figure is as large as the number
		remarkScale      = 0.44 // of the figure's size
		roomyRemarkSize  = 58   // in units, if the row's height allows
		roomyRemarkShare = 0.5  // of the row's height
	)

	// The large style is for the figure, and follows the number's size. The small style is for the
	// remark.
	size := max(figureSize(row.size, u), min(row.size, maxEqualSize*u))
	large := widgets.TextStyle{
		Size:   size,
		Bold:   true,
		Colour: colour,
		Lines:  1,
		Middle: true,
	}
	small := widgets.TextStyle{
		Size:   max(size*remarkScale, min(roomyRemarkSize*u, r.h*roomyRemarkShare)),
		Colour: colour,
		Lines:  2,
		Middle: true,
	}
	both := g.besideNumber(r, u)

	switch {
	case c.SignNumber != "": // a bare figure; the heading says whether it is a room or a desk
		const (
			bareRemarkScale   = 0.33 // of the figure's size
			allowedRemarkSize = 50   // in units, however small the figure is
			narrowTextShare   = 0.56 // of the row's height
		)

		large.Size = min(size, figure.w/g.figureEms)
		large.Align = fyne.TextAlignCenter
		small.Size = min(small.Size, max(allowedRemarkSize*u, size*bareRemarkScale))
		if narrow {
			large.Size = min(large.Size, r.h*narrowTextShare)
			small.Align = fyne.TextAlignCenter

			// A centred figure that is wide would come too near the number, so it is indented.
			if indent := g.figureIndent(u); large.Size*widthInEms(c.SignNumber) > figure.w-2*indent {
				figure.x = figure.x + indent
				figure.w = figure.w - indent
			}
		}

		// In a narrow row the figure takes the upper part, and the remark the lower. They overlap
		// slightly, since the figure's line has empty room below its capitals.
		if narrow && where != "" {
			const (
				figureHeightShare = 0.6
				remarkTopShare    = 0.53
				remarkHeightShare = 0.46
			)

			figure.h = r.h * figureHeightShare
			remark.y = r.y + r.h*remarkTopShare
			remark.h = r.h * remarkHeightShare
		}
		fitText(row.figure, c.SignNumber, large, capitalsIn(figure, large.Size))
		where, small = fitRemark(where, small, remark, u)
		fitText(row.remark, where, small, remark)
	case !c.Sign.Empty(): // with its noun and smaller, so that nobody takes it for a bare figure
		const (
			signScale       = 0.6 // of a bare figure's size
			minSignEms      = 6   // that the width must hold
			signHeightShare = 0.6
		)

		large.Size = max(small.Size, min(size*signScale, both.w/minSignEms))
		row.arrangeWords(localize(b, c.Sign), where, large, small, both, signHeightShare)
	default: // a note, such as that the call was withdrawn
		large.Size = small.Size
		if c.Withdrawn {
			large.Colour = widgets.Alert
		}
		if !c.Awaited {
			where = "" // the advice is for a call that stands alone
		}
		const noteHeightShare = 0.5
		row.arrangeWords(localize(b, c.Note), where, large, small, both, noteHeightShare)
	}
}

// arrangeWords writes a sign or a note. If there is a second text below it, the first gets the
// given share of the height.
func (row *callRow) arrangeWords(text, below string, large, small widgets.TextStyle, r rect, share float32) {
	top := rect{r.x, r.y + r.h*windowMarginShare, r.w, r.h * windowHeightShare}
	if below != "" {
		top.y = r.y
		top.h = r.h * share
	}
	large.Lines = 2
	fitted := fitText(row.figure, text, preferOneLine(text, large, top), top)
	small.Size = min(small.Size, fitted)

	const (
		overlapShare     = 0.07 // of the height
		bothHeightsShare = 1.02 // the two texts together, with their overlap counted twice
	)

	// The second text begins slightly above the first text's end, and stops short of the bottom.
	bottom := rect{r.x, r.y + r.h*(share-overlapShare), r.w, r.h * (bothHeightsShare - share)}
	fitText(row.remark, below, preferOneLine(below, small, bottom), bottom)
}

// fitRemark returns the text and style in which a remark is largest. It breaks "pokój 14, parter"
// into lines at the comma, unless one line allows larger letters.
func fitRemark(where string, style widgets.TextStyle, r rect, u float32) (string, widgets.TextStyle) {
	first, _, _ := strings.Cut(where, ", ")
	broken := strings.Replace(where, ", ", "\n", 1)
	within := func(text string, lines int) widgets.TextStyle {
		s := style
		s.Lines = lines
		return shrinkToFit(text, s, r)
	}

	line := within(where, 1)

	// A short first part with a digit, such as "pokój 14", must stay on one line, so the size is
	// limited to what fits it. Three lines are used only if two would make the letters too small.
	if len(strings.Fields(first)) <= 2 && strings.ContainsAny(first, "0123456789") {
		style.Size = within(first, 1).Size
	}
	best := within(broken, 2)
	if three := within(broken, 3); best.Size < minRemarkTextSize*u && three.Size > best.Size {
		best = three
	}
	if line.Size > best.Size {
		return where, line
	}
	return broken, best
}
