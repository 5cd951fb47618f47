package slide

import (
	"math"

	"okienko/office/signage"
)

// This file divides a page between a picture and its words, and keeps words clear of the QR code.
//
// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is spacing in stack, beside and padded. The last number passed to fit and setAroundCode is
// the largest step, as a multiple of the usual text size. A block returns tooWide if it does not
// fit, so that another layout or a smaller step is tried.

// pictureShare is how a picture and its words share a page.
type pictureShare struct {
	minShare, maxShare float64 // of the width or the height
	maxLoss            float64 // how much of its largest area it gives up for larger words
	align              float64 // of the words in their area
}

var (
	withMessage = pictureShare{minShare: 0.36, maxShare: 0.56, maxLoss: 0.18, align: optical} // the words matter most
	withLabel   = pictureShare{minShare: 0.4, maxShare: 0.92, maxLoss: 0.06, align: optical}  // the picture matters most

	besidePoster = pictureShare{minShare: 0.4, maxShare: 0.59, maxLoss: 0.06, align: belowMosaic} // the column of words must hold a whole date
)

// arrangement is a division of the free area.
type arrangement struct{ picture, words rect }

// illustrate sets a picture from edge to edge, above its words or beside them, wherever the picture
// is larger.
func (p *page) illustrate(m signage.Media, words block, share pictureShare) {
	const shrinkFactor = 0.87

	a, fits := p.arrange(m, words, share, p.minStep())
	// The smallest words leave the largest picture. Take the largest words that cost it no more than maxLoss of that area.
	enough := (1 - share.maxLoss) * a.picture.contain(m).area()
	for step := p.usualSize; fits && step > p.minStep(); step *= shrinkFactor {
		if roomier, ok := p.arrange(m, words, share, step); ok && roomier.picture.contain(m).area() >= enough {
			a = roomier
			break
		}
	}

	p.setPicture(m, a.picture)
	p.setAroundCode(words, a.words, 1.2, share.align)
}

// arrange returns the arrangement with the largest picture in which the words fit at a step. If
// there is none, it returns false and the arrangement with the most room for the words.
func (p *page) arrange(m signage.Media, words block, share pictureShare, step float64) (best arrangement, fits bool) {
	const (
		padBelowPicture   = 0.45 // margins, above and below words that are under the picture
		padBesidePicture  = 0.5  // margins, above and below words that are beside it
		maxSidePadding    = 0.08 // of the width that the picture leaves
		maxNewsStretch    = 1.5  // of the uncropped picture's height
		maxNewsShare      = 0.5  // of the stage's height
		allowedShareAbove = 0.68 // of the stage's height
		maxShareAside     = 0.78 // of the stage's width
		nearlySquare      = 0.9  // a ratio of width to height
		maxEmptyShare     = 0.3  // of the stage's height, below the picture
		takenShare        = 0.6  // of the words' height, when the picture moves down
	)

	stage := p.free

	// whole is the picture at the largest size that the free area allows. above and aside divide
	// that area, given the picture's height or width.
	whole := p.free.contain(m)
	above := func(height float64) arrangement {
		picture, rest := stage.splitTop(math.Round(height))
		return arrangement{picture, rest.inset(p.margin(), padBelowPicture*p.margin())}
	}
	aside := func(width float64) arrangement {
		picture, rest := stage.splitLeft(math.Round(width))
		return arrangement{picture, rest.inset(min(p.margin(), maxSidePadding*rest.w), padBesidePicture*p.margin())}
	}

	// try gives the picture the largest height or width beside which the words fit, and keeps the
	// result if it is the best so far.
	try := func(divide func(float64) arrangement, minExtent, maxExtent float64) {
		wordsFit := func(extent float64) bool { return p.fits(words, divide(extent).words, step) }
		minExtent = min(minExtent, maxExtent)
		if wordsFit(minExtent) {
			a := divide(largestFitting(maxExtent, minExtent, wordsFit))
			if !fits || a.picture.contain(m).w > best.picture.contain(m).w {
				best, fits = a, true
			}
		}
	}

	// If the words fit nowhere, the picture keeps its smallest share.
	best = above(min(whole.h, share.minShare*stage.h))
	if p.isWide() {
		best = aside(min(whole.w, share.minShare*stage.w))
	}
	if p.Content.Kind == signage.News && p.isTall() { // a story's photograph may be cropped, so it can fill a taller area
		whole.h = max(whole.h, min(maxNewsStretch*whole.h, maxNewsShare*stage.h))
	}

	// A picture may go above the words unless the page is wide and the words matter most; a panorama
	// always may. There it may take allowedShareAbove even if its maxShare is less.
	isPanorama := m.Width > 2*m.Height
	if !p.isWide() || share == withLabel || isPanorama {
		try(above, share.minShare*stage.h, min(whole.h, max(share.maxShare, allowedShareAbove)*stage.h))
	}

	const minColumn = 8 // the width of a column of words, in usual text sizes
	uprightHasRoom := m.Width <= m.Height && stage.w > nearlySquare*stage.h
	if p.isWide() || uprightHasRoom {
		maxExtent := min(share.maxShare*stage.w, maxShareAside*stage.w, stage.w-minColumn*p.usualSize)
		try(aside, share.minShare*stage.w, min(whole.w, maxExtent))
	}

	// A picture that leaves much of the page empty below it moves down towards the middle.
	isAboveLabel := share == withLabel && best.picture.w == stage.w
	if isAboveLabel && best.words.h > maxEmptyShare*stage.h {
		if a := above(best.picture.h + takenShare*best.words.h); p.fits(words, a.words, p.usualSize) {
			k := p.Content.Kind
			keepsLabelClose := k == signage.Gallery || k == signage.Picture || k == signage.Outage
			if keepsLabelClose && !p.Content.Cropped {
				a.picture = a.picture.contain(m)
				a.words.y = a.picture.bottom() + padBelowPicture*p.margin()
			}
			best = a
		}
	}
	return best, fits
}

// fits reports whether a block fits an area at a step, with all its words whole and legible.
func (p *page) fits(b block, area rect, step float64) bool {
	laid := p.clearOfCode(b, area)(area.w, sizes{step: step, legible: p.minText()})
	return laid.height <= area.h && laid.smallest() >= roundingTolerance*p.minText()
}

// clearOfCode lets a block at the top of an area reach down beside the QR code, if its last lines are short.
func (p *page) clearOfCode(b block, area rect) block {
	const (
		sideGapsPerEm = 2 // the size of small print, divided by the gap beside the code
		topGapsPerEm  = 3 // likewise, by the gap above the code
	)

	code := p.codeArea.inset(-p.smallPrintSize/sideGapsPerEm, -p.smallPrintSize/topGapsPerEm)
	// A block's elements are placed relative to its own corner, so the code must be too.
	code.x, code.y = code.x-area.x, code.y-area.y
	return func(width float64, s sizes) box {
		laid := b.layOut(width, s)
		for _, e := range laid.elements {
			if p.codeArea.w > 0 && e.overlaps(code) {
				return tooWide
			}
		}
		return laid
	}
}

// setAroundCode is like set, for an area into which the QR code may reach. It returns the top of the block.
func (p *page) setAroundCode(b block, area rect, maxScale, align float64) (top float64) {
	const (
		shortestLine   = 12   // steps
		maxFill        = 0.86 // the share of the height beyond which large words look cramped
		minNarrowScale = 0.8  // of the usual text size
		minAiryScale   = 0.85 // of the usual text size
	)

	// In a narrow area, limit the scale so that a line is still shortestLine steps long, but not
	// below minNarrowScale.
	maxScale = min(maxScale, max(minNarrowScale, area.w/shortestLine/p.usualSize))
	room := area
	if airier, _ := area.splitTop(maxFill * area.h); align == optical && p.fits(b, airier, minAiryScale*p.usualSize) {
		room = airier
	}

	laid := p.fit(p.clearOfCode(b, area), room, maxScale)
	top = area.y + max(0, p.aboveCode(area).h-laid.height)*align
	p.put(laid, area.x, top)
	return top
}

// aboveCode returns area, shortened to end above the QR code if the two overlap.
func (p *page) aboveCode(area rect) rect {
	if area.overlaps(p.codeArea) {
		area.h = p.codeArea.y - area.y - p.smallPrintSize/2
	}
	return area
}

// setUnderBand sets a pictogram and words on a band of colour from edge to edge, and a body below
// the band, within the margins.
func (p *page) setUnderBand(c colourPair, sign pictogram, words, body block, maxScale float64) {
	area := rect{p.free.x, 0, p.free.w, p.free.bottom()}
	head := padded(0, 0.7, beside(sign.in(c.foreground), steps(3.2), 0.7, middle, words))
	drop := 0.0 // the share of the spare height that goes to the band, so that few words leave no half of the page empty
	largeHead := padded(0, 1.2, p.withLargeSign(sign.in(c.foreground), words))
	if p.isTall() && p.Pages <= 1 && p.fits(stack(0.7, largeHead, body), area, p.usualSize) {
		head, drop = largeHead, 0.5
	}

	laid := p.fit(stack(0.7, head, body), area, maxScale)
	if p.isTrial {
		return
	}

	// The head is laid out again, alone, to learn how tall its band must be.
	band := head(area.w, sizes{step: p.step, legible: p.minText()})
	top := drop * (area.h - laid.height)
	p.add(filled(rect{0, 0, p.whole.w, min(top+band.height, area.h)}, c.background, 0))
	p.put(laid, area.x, top)
}
