package framed

import (
	"image"
	"strconv"

	"fyne.io/fyne/v2"
	qrcode "github.com/skip2/go-qrcode"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
	"okienko/widgets"
)

// qrCode lays out a Picture block, which is a QR code of its Value. The code is blank if the value
// cannot be encoded; the adjacent text has the same content.
func (w *Window) qrCode(b page.Block, width float32) piece {
	const maxSide = 220
	side := min(maxSide, width)
	return fixed(side, func(r rect) {
		w.AddNode(area(r.X, r.Y, side, side), target{Role: a11y.Image, Label: w.localize(b.Text)})
		w.AddObject(area(r.X, r.Y, side, side), w.Surface.Retain("code "+b.Value, func() *widgets.QRCode {
			c := widgets.NewQRCode("")
			if code, err := qrcode.New(b.Value, qrcode.Medium); err == nil {
				c.Set(code.Bitmap(), w.localize(b.Text))
			}
			return c
		}))
	})
}

// photo lays out a Photo or PointPicker block. The image keeps its proportions, and may shrink to
// fit the page's height.
func (w *Window) photo(b page.Block, width float32) piece {
	if b.Image == nil || b.Image.Bounds().Empty() {
		return stack(0)
	}

	size := b.Image.Bounds().Size()
	aspect := float32(size.Y) / float32(size.X)
	p := piece{wantedHeight: float32(int(width * aspect)), draw: func(r rect) {
		r = r.Centre(min(r.W, r.H/aspect), r.H)
		r.H = r.W * aspect
		w.picture(r, b.ID, b.Image)
		if b.Kind == page.PointPicker {
			w.pointPicker(r, b)
		} else {
			w.AddNode(r, target{Role: a11y.Image, Label: w.localize(b.Text)})
		}
	}}

	const minHeight = 160
	p.minHeight = min(p.wantedHeight, minHeight)
	if b.FullHeight {
		return fixed(min(p.wantedHeight, width), p.draw)
	}
	return p
}

// point is the state of a PointPicker block: where the user has put the point, in thousandths of
// the picture's width and height. The page may not show that position yet.
type point struct {
	image.Point
	version    int
	isDragging bool
}

// pointPicker lets the user place a point on the picture in r, with the mouse or the arrow keys. It
// also draws that point and the block's other Points.
func (w *Window) pointPicker(r rect, b page.Block) {
	const perMille, keyStep = 1000, 10
	current := w.stateOf[point]("spot " + b.ID)
	if current.version != w.version {
		*current = point{b.Point, w.version, current.isDragging}
	}

	move := func(to image.Point) {
		current.Point = image.Pt(max(0, min(to.X, perMille)), max(0, min(to.Y, perMille)))
		w.send(page.Pointed{ID: b.ID, Point: current.Point, Dragged: current.isDragging})
	}

	var name string
	if w.IsDescribing() {
		x := strconv.Itoa(100 * current.X / perMille)
		y := strconv.Itoa(100 * current.Y / perMille)
		name = join(", ", w.nameOf(b), w.localize(phrase.T("page.point", "X", x, "Y", y)))
	}

	w.focusRing(r, w.Target(r, target{
		Key:     b.ID,
		Role:    a11y.Image,
		Label:   name,
		TabStop: true,
		Point: func(p fyne.Position) {
			move(image.Pt(int((p.X-r.X)/r.W*perMille+0.5), int((p.Y-r.Y)/r.H*perMille+0.5)))
			current.isDragging = true
		},
		Drop:  func() { current.isDragging = false },
		Press: func() { w.Focus(idsOf(w.page.Blocks(), page.Field)...) }, // to name the place
		Keys: func(key string) bool {
			by, moves := map[string]image.Point{surface.Left: {X: -1}, surface.Right: {X: 1}, surface.Up: {Y: -1}, surface.Down: {Y: 1}}[key]
			if moves {
				move(current.Add(by.Mul(keyStep)))
			}
			if !moves && key == surface.Enter {
				return w.pressDefault()
			}
			return moves
		},
	}))

	// The dots have fixed colours, since they must show on any picture.
	const otherRadius, haloRadius, dotRadius = 7, 12, 9
	for _, p := range b.Points {
		dot := area(r.X+r.W*float32(p.X)/perMille, r.Y+r.H*float32(p.Y)/perMille, 0, 0)
		w.Box(dot.Inset(-otherRadius, -otherRadius), widgets.Day[widgets.Foreground], widgets.Day[widgets.Surface], otherRadius)
	}
	dot := area(r.X+r.W*float32(current.X)/perMille, r.Y+r.H*float32(current.Y)/perMille, 0, 0)
	w.Fill(dot.Inset(-haloRadius, -haloRadius), widgets.Day[widgets.Surface], haloRadius)
	w.Fill(dot.Inset(-dotRadius, -dotRadius), widgets.Day[widgets.Alert], dotRadius)
}
