package slide

import (
	"image"
	"image/color"
	"math"

	"okienko/internal/text/timescan"
	"okienko/office/signage"
)

type point struct{ x, y float64 }

// rect is an area in pixels.
type rect struct{ x, y, w, h float64 }

func (r rect) right() float64  { return r.x + r.w }
func (r rect) bottom() float64 { return r.y + r.h }

func (r rect) area() float64 { return r.w * r.h }

func (r rect) splitLeft(w float64) (left, rest rect) {
	return rect{r.x, r.y, w, r.h}, rect{r.x + w, r.y, r.w - w, r.h}
}

func (r rect) splitTop(h float64) (top, rest rect) {
	return rect{r.x, r.y, r.w, h}, rect{r.x, r.y + h, r.w, r.h - h}
}

func (r rect) inset(dx, dy float64) rect { return rect{r.x + dx, r.y + dy, r.w - 2*dx, r.h - 2*dy} }

func (r rect) overlaps(o rect) bool {
	return r.x < o.right() && o.x < r.right() && r.y < o.bottom() && o.y < r.bottom()
}

// within returns r moved by as little as brings it into o.
func (r rect) within(o rect) rect {
	r.x = max(o.x, min(r.x, o.right()-r.w))
	r.y = max(o.y, min(r.y, o.bottom()-r.h))
	return r
}

func (r rect) pixels() image.Rectangle {
	round := func(v float64) int { return int(math.Round(v)) }
	return image.Rect(round(r.x), round(r.y), round(r.right()), round(r.bottom()))
}

// contain returns the largest area with a picture's proportions that fits in r, centred.
func (r rect) contain(m signage.Media) rect {
	w, h := float64(max(1, m.Width)), float64(max(1, m.Height))
	k := max(0, min(r.w/w, r.h/h))
	return r.inset((r.w-k*w)/2, (r.h-k*h)/2)
}

// element is one thing to paint: a line of text, a shape, a picture, a QR code, or else a filled
// rectangle. Templates produce only elements, so a slide can be judged without painting it.
type element struct {
	rect
	colour color.RGBA
	radius float64 // of a rectangle's corners

	text  string
	face  face
	size  float64
	align float64

	bold       []timescan.Span // the parts of a regular text that are bold
	boldColour color.RGBA
	boldGround color.RGBA // if set, the colour of a patch behind each bold part

	headline bool
	small    bool // small print, which need not be legible from the farthest seat
	broken   bool // the line ends inside a word

	omits []string // what the line's ellipsis stands for; see omission.go

	outlines     [][]point // relative to the corner; all clockwise
	zoom         float64   // by which the outlines are multiplied
	picture      *signage.Media
	crest        *image.RGBA
	cropped      bool     // the picture covers the area
	isBackground bool     // text may overlap it
	veil         bool     // darkens the page from its top down
	code         [][]bool // with its quiet zone
}

// Alignments. Each is the share of the spare room that goes before the thing aligned.
const (
	start  = 0.0
	middle = 0.5
	end    = 1.0
)

// filled returns a rectangle with rounded corners.
func filled(r rect, c color.RGBA, radius float64) element {
	return element{rect: r, colour: c, radius: min(radius, r.w/2, r.h/2)}
}

func disc(at point, radius float64, c color.RGBA) element {
	return filled(rect{at.x - radius, at.y - radius, 2 * radius, 2 * radius}, c, radius)
}

// shape returns the union of outlines. It keeps the outlines, and moves their points in place.
func shape(c color.RGBA, outlines ...[]point) element {
	topLeft, bottomRight := outlines[0][0], outlines[0][0]
	for _, outline := range outlines {
		for _, p := range outline {
			topLeft = point{min(topLeft.x, p.x), min(topLeft.y, p.y)}
			bottomRight = point{max(bottomRight.x, p.x), max(bottomRight.y, p.y)}
		}
	}

	for _, outline := range outlines {
		for i, p := range outline {
			outline[i] = point{p.x - topLeft.x, p.y - topLeft.y}
		}
	}
	return element{rect: rect{topLeft.x, topLeft.y, bottomRight.x - topLeft.x, bottomRight.y - topLeft.y}, colour: c, outlines: outlines, zoom: 1}
}

// stroke returns lines through points, with round ends and corners.
func stroke(c color.RGBA, width float64, lines ...[]point) element {
	var outlines [][]point
	for _, line := range lines {
		for i, to := range line {
			from := line[max(0, i-1)]
			across := math.Atan2(to.y-from.y, to.x-from.x)*180/math.Pi - 90
			outlines = append(outlines, append(arc(to, width/2, across, across+180), arc(from, width/2, across+180, across+360)...))
		}
	}
	return shape(c, outlines...)
}

// arc returns points of a circle, clockwise between two angles in degrees; 0 is to the right.
func arc(centre point, radius, from, to float64) []point {
	steps := int((to-from)/8*math.Sqrt(max(1, radius/60))) + 1
	points := make([]point, steps+1)
	for i := range points {
		sin, cos := math.Sincos((from + (to-from)*float64(i)/float64(steps)) * math.Pi / 180)
		points[i] = point{centre.x + radius*cos, centre.y + radius*sin}
	}
	return points
}
