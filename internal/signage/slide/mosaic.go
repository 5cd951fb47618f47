package slide

import (
	"image/color"
	"math"
	"slices"
)

// A message without a picture gets a mosaic of discs and quarter discs in the room that its head
// leaves empty. The mosaic depicts nothing, so it suits any subject. No text stands on it, so its
// colours need no contrast.

// mosaicTile is the design of one square. Its shades are shares of the mosaic's colour, mixed into
// the colour of the field.
type mosaicTile struct {
	ground, figure float64
	corner         int // around which a quarter disc lies, clockwise from the top left, or wholeDisc
}

const wholeDisc = -1

// mosaicTiles lists the rows of the mosaic from the top, each from the right. It fades with the
// distance from its corner.
var mosaicTiles = [][]mosaicTile{
	{{0.3, 1, 1}, {0.12, 0.55, wholeDisc}, {0.55, 0, 2}, {0.12, 0.3, 0}, {0, 0.12, 1}},
	{{0.55, 0.12, 3}, {0, 1, 2}, {0.12, 0.3, 3}, {0, 0.55, wholeDisc}},
	{{0.12, 1, wholeDisc}, {0.3, 0.12, 0}, {0, 0.12, 1}},
	{{0, 0.3, 1}, {0, 0.12, wholeDisc}},
}

// mosaic returns the tiles that fit in the top right corner of a field, clear of some other elements.
func (p *page) mosaic(field rect, ground, colour color.RGBA, others []element) (tiles []element) {
	const (
		usualSide = 2.9 // usual text sizes
		clearance = 0.7 // likewise
	)

	// Whole tiles span the field's shorter side.
	shorter := min(field.w, field.h)
	side := math.Floor(shorter / max(2, math.Round(shorter/(usualSide*p.usualSize))))
	isTaken := func(square rect) bool {
		around := square.inset(-clearance*p.usualSize, -clearance*p.usualSize)
		isOutside := square.x < field.x || square.bottom() > field.bottom()
		return isOutside || slices.ContainsFunc(others, func(e element) bool { return e.overlaps(around) })
	}

	turns := len(p.title()) // so that slides differ, but not the pages of one

	// No row is longer than the row above it, so the mosaic stays in one piece.
	length := len(mosaicTiles[0])
	for y, row := range mosaicTiles {
		for x, t := range row[:min(length, len(row))] {
			square := rect{field.right() - float64(x+1)*side, field.y + float64(y)*side, side, side}
			if isTaken(square) {
				length = x
				break
			}
			tiles = append(tiles, filled(square, mixed(ground, colour, t.ground), 0), t.figureIn(square, turns, mixed(ground, colour, t.figure)))
		}
	}

	if len(tiles) <= 2 { // one tile, with its figure, would look like a mistake
		return nil
	}
	return tiles
}

// figureIn returns the figure of a tile, after some quarter turns.
func (t mosaicTile) figureIn(square rect, turns int, c color.RGBA) element {
	const discShare = 0.34 // of the side, for the radius

	if t.corner == wholeDisc {
		centre := point{square.x + square.w/2, square.y + square.h/2}
		return shape(c, arc(centre, discShare*square.w, 0, 360))
	}

	corners := [...]point{{square.x, square.y}, {square.right(), square.y}, {square.right(), square.bottom()}, {square.x, square.bottom()}}
	corner := (t.corner + turns) % len(corners)
	centre, angle := corners[corner], 90*float64(corner)
	return shape(c, append(arc(centre, square.w, angle, angle+90), centre))
}
