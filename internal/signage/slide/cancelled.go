package slide

import (
	"math"

	"okienko/office/signage"
)

// A cancelled item stays on the screens, so that people who saw it learn of the change. Its page
// gets a red band across the top; see stamp.go. A cancelled row in a list of events gets a tag.
//
// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in line, and spacing in tile.

var crossSign = pictogram{ring, {{8, 8}, {16, 16}}, {{16, 8}, {8, 16}}}

// isCancelled reports whether all that the page announces is cancelled: its item, or a programme's only event.
func (p *page) isCancelled() bool {
	if p.Cancelled {
		return true
	}
	hasOneEvent := p.Content.Kind == signage.Events && len(p.Whole.Events) == 1
	return hasOneEvent && p.Whole.Events[0].Cancelled
}

// cancelledStamp returns the stamp of what is cancelled, without a remark.
func (p *page) cancelledStamp() stamp {
	return p.newStamp(crossSign, "slide.cancelled", levelColours[signage.Red])
}

// cancellationRemark returns the sentence that goes with a cancelled page's band, or "".
func (p *page) cancellationRemark() string {
	if p.Cancelled {
		return p.Remark
	}
	return p.Whole.Events[0].Remark
}

// mutedIfCancelled returns c, or muted colours on a cancelled page, where a large field of colour
// would outshine the band.
func (p *page) mutedIfCancelled(c colourPair) colourPair {
	if p.isCancelled() {
		return colourPair{p.surface, p.foreground}
	}
	return c
}

// cancelledTag returns the small form of the band, for one row of a list.
func (p *page) cancelledTag() piece {
	const padding, edge = 0.3, 0.05 // steps
	c := p.cancelledStamp()
	word := c.line(0.9)
	return piece{
		tile(c.foreground, edge, edge, tile(c.background, padding, 0, word.block)),
		func(s sizes) float64 { return word.width(s) + 2*(padding+edge)*s.step },
	}
}

// struck draws a line through each line of a block's text, thin enough to leave it legible.
func struck(b block) block {
	const (
		drop      = 0.04 // ems below the middle of the text
		thickness = 0.05 // ems
	)

	return func(width float64, s sizes) box {
		laid := b.layOut(width, s)
		for _, e := range laid.elements {
			if e.text != "" {
				laid.add(filled(rect{e.x, e.y + e.h/2 + drop*e.size, e.w, math.Ceil(thickness * e.size)}, e.colour, 0))
			}
		}
		return laid
	}
}
