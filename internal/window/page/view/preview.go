package view

import (
	"image"
	"reflect"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"okienko/internal/devices/ticket"
	"okienko/internal/ui/page"
	"okienko/widgets"
)

// tiles builds a preview of a kiosk page, two tiles per row.
func (v *View) tiles(b page.Block) *piece {
	p := &piece{kind: b.Kind}
	var all []*widgets.Tile
	for _, it := range b.Items {
		t := v.pool.tile()
		view := widgets.TileView{Label: v.say(it.Label), Size: tileText, Off: it.Off}
		if len([]rune(it.Glyph)) <= 3 {
			view.Letter = it.Glyph
		} else {
			view.Icon = widgets.Icon(it.Glyph)
		}
		if len(it.Detail) > 0 {
			view.Detail = v.say(it.Detail[0])
		}
		t.Set(view)
		all = append(all, t)
		p.objects = append(p.objects, t)
	}
	p.height = func(width float32) float32 { return layTiles(all, 0, 0, width, false) }
	p.place = func(x, y, width, _ float32) { layTiles(all, x, y, width, true) }
	return p
}

// Dimensions of preview tiles.
const (
	tileText = 18
	tileHigh = 84
	tileGap  = 12
)

// layTiles returns the height of the tiles and, if put is set, places them.
func layTiles(all []*widgets.Tile, x, y, width float32, put bool) float32 {
	each, perLine := width, 1
	if len(all) > 1 {
		each, perLine = (width-tileGap)/2, 2
	}
	for i, t := range all {
		if put {
			place(t, x+float32(i%perLine)*(each+tileGap), y+float32(i/perLine)*(tileHigh+tileGap), each, tileHigh)
		}
	}
	lines := (len(all) + perLine - 1) / perLine
	return float32(lines)*(tileHigh+tileGap) - tileGap
}

// paper previews the top of a printed ticket.
type paper struct {
	content ticket.Content
	image   *canvas.Image
	sheet   *image.Gray
	pixels  image.Point // for which the image was made
}

func newPaper() *paper {
	p := &paper{image: canvas.NewImageFromImage(nil)}
	p.image.ScaleMode = canvas.ImageScaleFastest // crop scales it
	p.image.FillMode = canvas.ImageFillStretch
	return p
}

// set redraws the ticket if its content changed.
func (p *paper) set(f ticket.Content) {
	if p.sheet != nil && reflect.DeepEqual(p.content, f) {
		return
	}
	p.content, p.sheet, p.image.Image = f, ticket.Preview(f, ticket.Head80), nil
}

// crop shows as much of the ticket as fits the image's size, at a canvas's scale.
func (p *paper) crop(scale float32) {
	size, b := p.image.Size(), p.sheet.Bounds()
	pixels := image.Pt(int(round(size.Width*scale)), int(round(size.Height*scale)))
	if pixels.X < 1 || p.image.Image != nil && pixels == p.pixels {
		return
	}
	b.Max.Y = b.Min.Y + min(b.Dy(), int(float32(b.Dx())*size.Height/size.Width))
	p.pixels, p.image.Image = pixels, shrink(p.sheet.SubImage(b).(*image.Gray), pixels.X, pixels.Y)
	p.image.Refresh()
}

// The size of a ticket preview, tall enough for the number, service and directions.
const (
	paperHigh = 184
	paperWide = 188
)

func (v *View) paper(b page.Block) *piece {
	t := v.pool.paper()
	t.set(ticket.Content(b.Ticket))
	return &piece{
		kind: b.Kind, objects: []fyne.CanvasObject{t.image},
		height: func(float32) float32 { return paperHigh },
		place: func(x, y, width, _ float32) {
			width = min(width, paperWide)
			place(t.image, x, y, width, paperHigh)
			t.crop(v.scale())
		},
	}
}

// scale returns the pixels per unit of the view's canvas.
func (v *View) scale() float32 {
	if v.canvas == nil {
		return 1
	}
	return v.canvas.Scale()
}

// photo shows a picture at the top left of its room, with a frame: a light screen has no edge of its own.
func (v *View) photo(b page.Block) *piece {
	const frame = 6
	card, shown := v.pool.card(), v.pool.photo()
	if shown.Image != b.Image {
		shown.Image = b.Image
		shown.Refresh()
	}
	size := b.Image.Bounds().Size()
	p := &piece{
		kind: b.Kind, objects: []fyne.CanvasObject{card, shown},
		place: func(x, y, width, height float32) {
			scale := min((width-2*frame)/float32(size.X), (height-2*frame)/float32(size.Y))
			width, height = scale*float32(size.X), scale*float32(size.Y)
			place(card, x, y, width+2*frame, height+2*frame)
			place(shown, x+frame, y+frame, width, height)
		},
	}
	if b.Whole {
		p.height = func(width float32) float32 {
			return min(wholePhoto*width, (width-2*frame)*float32(size.Y)/float32(size.X)+2*frame)
		}
	}
	return p
}

// wholePhoto is the greatest height of a photo with Whole set, as a share of its column's width.
const wholePhoto = 0.62

// board previews part of the hall display, in that display's colours.
type board struct {
	ground *canvas.Rectangle
	newest *widgets.CallPanel
	calls  []*widgets.CallRow
	queues []*widgets.WaitRow
	inner  *fyne.Container
	part   *widgets.ThemedArea
}

func newBoard() *board {
	b := &board{ground: canvas.NewRectangle(widgets.Board[widgets.Ground]), newest: widgets.NewCallPanel(widgets.CallView{})}
	b.ground.CornerRadius = 12
	b.inner = container.NewWithoutLayout()
	b.part = widgets.NewThemedArea(widgets.Board, b.inner)
	return b
}

// Dimensions of the board preview.
const (
	boardPad  = 12
	panelHigh = 120
	lineHigh  = 54
	lineGap   = 8
)

func (v *View) board(b page.Block) *piece {
	d := v.pool.board()
	if b.Kind == page.Calls {
		d.setCalls(v, b.Rows)
	} else {
		d.setQueues(v, b.Rows)
	}
	return &piece{
		kind: b.Kind, objects: []fyne.CanvasObject{d.ground, d.part},
		height: func(float32) float32 { return d.lay(0, false) },
		place: func(x, y, width, height float32) {
			place(d.ground, x, y, width, height)
			place(d.part, x, y, width, height)
			d.lay(width, true)
		},
	}
}

// setCalls shows the newest call in its panel and the others below.
func (d *board) setCalls(v *View, rows []page.Row) {
	d.inner.Objects = nil
	for i, r := range rows {
		view := widgets.CallView{Number: v.say(r.End), Desk: v.say(r.Text), Detail: v.say(r.Detail)}
		if i == 0 {
			view.Lit = true
			d.newest.Set(view)
			d.inner.Objects = append(d.inner.Objects, d.newest)
			continue
		}
		for len(d.calls) < i {
			d.calls = append(d.calls, widgets.NewCallRow(widgets.CallView{}))
		}
		d.calls[i-1].Set(view)
		d.inner.Objects = append(d.inner.Objects, d.calls[i-1])
	}
}

// setQueues shows one row for each queue.
func (d *board) setQueues(v *View, rows []page.Row) {
	d.inner.Objects = nil
	for i, r := range rows {
		for len(d.queues) <= i {
			d.queues = append(d.queues, widgets.NewWaitRow(widgets.WaitView{}))
		}
		d.queues[i].Set(widgets.WaitView{Letter: r.Letter, Name: v.say(r.Text), Waiting: v.say(r.End), Expected: v.say(r.Detail)})
		d.inner.Objects = append(d.inner.Objects, d.queues[i])
	}
}

// lay returns the height of the board and, if put is set, places its rows.
func (d *board) lay(width float32, put bool) float32 {
	y := float32(boardPad)
	for i, o := range d.inner.Objects {
		high := float32(lineHigh)
		if o == fyne.CanvasObject(d.newest) {
			high = panelHigh
		}
		if i > 0 {
			y += lineGap
		}
		if put {
			place(o, boardPad, y, width-2*boardPad, high)
		}
		y += high
	}
	return y + boardPad
}
