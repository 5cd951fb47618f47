package brand

import "image"

// ProposedColour returns the crest's dominant colour, as a proposal for the town's colour. It
// returns the zero Colour if there is no crest or the crest has only greys.
func (id Identity) ProposedColour() Colour {
	if c := decodeCrest(id.Crest); c != nil {
		return c.dominant()
	}
	return Colour{}
}

// ColourOf returns the dominant colour of a picture, such as a poster, judging by a grid of its
// pixels. It returns the zero Colour if the picture has only greys.
func ColourOf(picture image.Image) Colour {
	const side = 24 // of the grid

	b := picture.Bounds()
	grid := image.NewRGBA(image.Rect(0, 0, side, side))
	for y := range side {
		for x := range side {
			grid.Set(x, y, picture.At(b.Min.X+(2*x+1)*b.Dx()/(2*side), b.Min.Y+(2*y+1)*b.Dy()/(2*side)))
		}
	}
	return dominantColour(grid)
}

// dominantColour returns the commonest colour of the commonest hue. Gold counts for little, because
// in a crest it is usually an ornament, and on a screen it would look like a call.
func dominantColour(picture *image.RGBA) (best Colour) {
	const (
		sectorDegrees = 30   // hues are counted in sectors of this width
		minChroma     = 0.05 // less is grey
		nonGoldWeight = 5    // how many times more a pixel counts if it is not gold
	)
	var hues [360 / sectorDegrees]struct {
		first  Colour // the commonest colour in the sector
		weight int
	}

	colours, counts := byFrequency(picture)
	pixels := len(picture.Pix) / 4
	bestWeight := pixels / 50 // a hue with less weight is only a speck
	for _, c := range colours {
		t := toneOf(c)
		if c.A < 0xFF || t.chroma < minChroma {
			continue
		}
		weight := nonGoldWeight * counts[c]
		if ResemblesCallColour(c) {
			weight = counts[c]
		}

		// Adding half a sector centres the first sector on 0 degrees. The colours come commonest
		// first, so the first colour that a sector gets is its commonest.
		hue := &hues[int(t.hue+sectorDegrees/2)/sectorDegrees%len(hues)]
		if !hue.first.IsSet() {
			hue.first = Colour(c)
		}
		hue.weight += weight
		if hue.weight > bestWeight {
			best, bestWeight = hue.first, hue.weight
		}
	}
	return best
}
