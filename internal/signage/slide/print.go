package slide

import (
	"image"
	"image/color"
	"math"

	"okienko/office/signage"
)

// hasTinyPrint reports whether a page has many lines of print that are not legible, or mostly such lines.
// A poster has a few among larger things.
// A document's page that cannot be seen is taken for a letter.
func (p *page) hasTinyPrint(e element) bool {
	const many, strips = 6, 4 // columns of print need not be level with each other
	picture, err := p.look.load(e.picture.File)
	if err != nil {
		return p.Content.Kind == signage.Document
	}
	b := picture.Bounds()
	legible := 0.6 * p.legible * float64(b.Dy()) / e.h // a line's ink is lower than its font size
	var allLow, allHigh int
	for i := range strips {
		strip := image.Rect(b.Min.X+i*b.Dx()/strips, b.Min.Y, b.Min.X+(i+1)*b.Dx()/strips, b.Max.Y)
		low, high := countLines(legible, picture, strip)
		if low >= many {
			return true
		}
		allLow, allHigh = allLow+low, allHigh+high
	}
	return allLow > 0 && allLow >= allHigh
}

// countLines counts low runs of rows in which light and dark alternate, between rows in which
// nothing changes. Print has those, and a photograph has not. It also counts the runs that reach the height.
func countLines(height float64, picture image.Image, r image.Rectangle) (low, high int) {
	const sharp, faint, minEdges, minRows = 80, 24, 6, 4
	above := make([]int, r.Dx())
	run, printed := 0, false
	for y := r.Min.Y; y < r.Max.Y; y++ {
		edges, changed := 0, false
		for x := 0; x < len(above); x += 2 {
			grey := int(color.GrayModel.Convert(picture.At(r.Min.X+x, y)).(color.Gray).Y)
			changed = changed || distance(grey, above[x]) > faint
			above[x] = grey
			if x > 0 && distance(grey, above[x-2]) > sharp {
				edges++
			}
		}
		if changed || edges >= minEdges {
			run, printed = run+1, printed || edges >= minEdges
			if run == int(math.Ceil(height)) {
				high++
			}
			continue
		}
		if printed && run >= minRows && float64(run) < height {
			low++
		}
		run, printed = 0, false
	}
	return low, high
}

func distance(a, b int) int { return max(a-b, b-a) }
