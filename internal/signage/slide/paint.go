package slide

import (
	"image"
	"image/color"
	"image/draw"
	"math"
	"slices"

	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
	"golang.org/x/image/vector"

	"okienko/internal/brand"
	"okienko/internal/text/timescan"
	"okienko/internal/text/typeset"
	"okienko/widgets/fonts"
)

const (
	fontUnits        = 64 // in a pixel; font coordinates are fixed-point numbers
	quartersPerPixel = 4  // the horizontal positions that a letter can take
)

// painter turns the elements of one page into pixels.
type painter struct {
	to      *image.RGBA
	raster  vector.Rasterizer
	buf     sfnt.Buffer
	letters map[letter]*image.Alpha
}

// letter identifies a rasterised glyph.
type letter struct {
	face    face
	index   sfnt.GlyphIndex
	size    float64
	quarter int // the offset to the right, in quarters of a pixel
}

// paint draws the page. picture is the image for its only picture element, or nil to leave that
// area black.
func (p *page) paint(picture image.Image) *image.RGBA {
	t := painter{to: image.NewRGBA(p.whole.pixels()), letters: map[letter]*image.Alpha{}}
	t.fill(t.to.Rect, p.background)

	for _, e := range p.elements {
		switch {
		case e.face.Face != nil:
			t.text(e)
		case e.outlines != nil:
			t.shape(e)
		case e.code != nil:
			t.code(e)
		case e.picture != nil && picture != nil:
			t.picture(e, picture, p)
		case e.veil:
			t.veil(e.pixels(), e.colour)
		case e.crest != nil:
			brand.Paint(t.to, e.pixels(), e.crest)
		default:
			t.rectangle(e)
		}
	}
	return t.to
}

func (t *painter) fill(r image.Rectangle, c color.RGBA) {
	draw.Draw(t.to, r, image.NewUniform(c), image.Point{}, draw.Src)
}

// rectangle paints a rounded rectangle as two crossing rectangles and a disc in each corner.
func (t *painter) rectangle(e element) {
	r := e.pixels()
	radius := int(e.radius)
	t.fill(image.Rect(r.Min.X+radius, r.Min.Y, r.Max.X-radius, r.Max.Y), e.colour)
	if radius == 0 {
		return
	}
	t.fill(image.Rect(r.Min.X, r.Min.Y+radius, r.Max.X, r.Max.Y-radius), e.colour)
	for _, x := range []int{r.Min.X + radius, r.Max.X - radius} {
		for _, y := range []int{r.Min.Y + radius, r.Max.Y - radius} {
			t.shape(shape(e.colour, arc(point{float64(x), float64(y)}, float64(radius), 0, 360)))
		}
	}
}

func (t *painter) shape(e element) {
	left, top := math.Floor(e.x), math.Floor(e.y)
	r := image.Rect(int(left), int(top), int(e.right())+1, int(e.bottom())+1)
	t.raster.Reset(r.Dx(), r.Dy())
	for _, outline := range e.outlines {
		to := t.raster.MoveTo
		for _, p := range outline {
			to(float32(e.zoom*p.x+e.x-left), float32(e.zoom*p.y+e.y-top))
			to = t.raster.LineTo
		}
		t.raster.ClosePath()
	}
	t.drawMask(t.mask(r), image.Point{}, e.colour)
}

// mask returns what has been rasterised as a mask with the bounds r.
func (t *painter) mask(r image.Rectangle) *image.Alpha {
	m := image.NewAlpha(r.Sub(r.Min))
	t.raster.DrawOp = draw.Src
	t.raster.Draw(m, m.Rect, image.Opaque, image.Point{})
	m.Rect = r
	return m
}

// drawMask paints an opaque colour through a mask. Unlike draw.DrawMask, it blends only the pixels
// on an edge, which saves about a tenth of the time of a slide with large type and shapes.
func (t *painter) drawMask(m *image.Alpha, at image.Point, c color.RGBA) {
	r := m.Rect.Add(at).Intersect(t.to.Rect)
	for y := r.Min.Y; y < r.Max.Y; y++ {
		row := t.to.Pix[t.to.PixOffset(r.Min.X, y):]
		for x, alpha := range m.Pix[m.PixOffset(r.Min.X-at.X, y-at.Y):][:r.Dx()] {
			if alpha == 0 {
				continue
			}
			pixel, ink := row[4*x:4*x+3], c
			if alpha < math.MaxUint8 {
				ink = mixed(color.RGBA{R: pixel[0], G: pixel[1], B: pixel[2]}, c, float64(alpha)/math.MaxUint8)
			}
			pixel[0], pixel[1], pixel[2] = ink.R, ink.G, ink.B
		}
	}
}

// text paints a line of text, with kerning, at quarter-pixel positions.
func (t *painter) text(e element) {
	const patchOverhang, patchGap, patchRadius = 0.1, 0.03, 0.18 // ems

	type placed struct {
		face   face
		colour color.RGBA
		index  sfnt.GlyphIndex
		x      float64
	}

	var line []placed
	patches := make([]struct{ from, to float64 }, len(e.bold))
	width := 0.0
	for at, r := range e.text {
		f, colour := e.face, e.colour
		part := slices.IndexFunc(e.bold, func(s timescan.Span) bool { return s.From <= at && at < s.To })
		if part >= 0 {
			f, colour = semiBold(), e.boldColour
		}

		index, advance := f.Glyph(r)
		if len(line) > 0 && line[len(line)-1].face == f {
			kern, _ := f.Font.Kern(&t.buf, line[len(line)-1].index, index, fixed.I(typeset.Em), font.HintingNone)
			width += min(0, float64(kern)/fontUnits/typeset.Em) * e.size // never wider than it was measured
		}
		line = append(line, placed{f, colour, index, width})
		if part >= 0 && at == e.bold[part].From {
			patches[part].from = width
		}
		width += advance * e.size
		if part >= 0 {
			patches[part].to = width
		}
	}

	left := e.x + (e.w-width)*e.align
	if e.boldGround.A != 0 {
		for _, patch := range patches {
			area := rect{left + patch.from, e.y, patch.to - patch.from, e.h}
			t.rectangle(filled(area.inset(-patchOverhang*e.size, patchGap*e.size), e.boldGround, patchRadius*e.size))
		}
	}

	baseline := int(math.Round(e.y + (e.h+fonts.CapHeight*e.size)/2))
	for _, g := range line {
		quarters := int((left + g.x) * quartersPerPixel)
		t.drawMask(t.letter(letter{g.face, g.index, e.size, quarters % quartersPerPixel}), image.Pt(quarters/quartersPerPixel, baseline), g.colour)
	}
}

// letter returns the mask of a glyph, which it caches.
func (t *painter) letter(l letter) *image.Alpha {
	if m, known := t.letters[l]; known {
		return m
	}

	segments, _ := l.face.Font.LoadGlyph(&t.buf, l.index, fixed.Int26_6(l.size*fontUnits), nil) // none for a space
	bounds := segments.Bounds()
	r := image.Rect(bounds.Min.X.Floor(), bounds.Min.Y.Floor(), bounds.Max.X.Ceil()+1, bounds.Max.Y.Ceil()+1)
	t.raster.Reset(r.Dx(), r.Dy())

	for _, s := range segments {
		var x, y [3]float32
		for i, p := range s.Args {
			x[i] = float32(p.X)/fontUnits - float32(r.Min.X) + float32(l.quarter)/quartersPerPixel
			y[i] = float32(p.Y)/fontUnits - float32(r.Min.Y)
		}
		switch s.Op {
		case sfnt.SegmentOpMoveTo:
			t.raster.MoveTo(x[0], y[0])
		case sfnt.SegmentOpLineTo:
			t.raster.LineTo(x[0], y[0])
		default: // TrueType has no cubic curves
			t.raster.QuadTo(x[0], y[0], x[1], y[1])
		}
	}

	t.letters[l] = t.mask(r)
	return t.letters[l]
}

// code paints a QR code with modules of whole pixels, black on white in every style.
func (t *painter) code(e element) {
	const sidePerRadius = 30

	t.rectangle(filled(e.rect, white, e.w/sidePerRadius))
	r := e.pixels()
	module := r.Dx() / len(e.code)
	spare := (r.Dx() - module*len(e.code)) / 2

	for y, row := range e.code {
		for x, dark := range row {
			if dark {
				t.fill(image.Rect(0, 0, module, module).Add(r.Min).Add(image.Pt(spare+x*module, spare+y*module)), black)
			}
		}
	}
}
