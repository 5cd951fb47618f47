package slide

import "okienko/office/signage"

// A page can hold more words if its headline and its spaces shrink, but then a passer-by sees only
// even lines of text. So notices, outages and warnings are first divided into spacious pages, which
// all have a large headline and the date in a block of colour. Only a text that would take too many
// such pages on a screen is set tightly.

// spaciousStep returns the smallest step of a spacious page. On a screen that is read from near by,
// much smaller text would be legible, but a page full of it invites nobody to read.
func spaciousStep(on signage.Panel) float64 {
	const shareOfUsual, shareOfSide = 0.85, 1.0 / 24
	return max(shareOfUsual*on.UsualText(), shareOfSide*float64(min(on.Width, on.Height)))
}

// isSpacious reports whether the page is not one of a text that the pager has set tightly.
func (p *page) isSpacious() bool {
	return p.TypeSize == 0 || p.TypeSize >= roundingTolerance*spaciousStep(p.params.Screen.Panel)
}

// suitsOnePage reports whether a whole text, once its page is finished, has a headline that stands
// out, words of a good size and a block for its date. Two pages would then be half empty.
func (g pager) suitsOnePage() bool {
	const minTitle = 1.5 // usual text sizes

	s := g.cut(0, g.parts)
	if !textSpansPages(s.Content.Kind) && !isOneWarning(s.Content) {
		return false
	}

	g.maxParts += g.maxParts / 3 // a few more words than usual are better than a second page
	if !g.fits(0, g.parts) {
		return false
	}

	s.Page, s.Pages = 1, 1
	p := compose(s, g.params)
	goodSize := min(p.usualSize, spaciousStep(g.params.Screen.Panel))
	lacksDate := s.Content.Kind == signage.Notice && s.Content.At != 0 && p.dateBlock == noDateBlock
	return p.titleSize() >= minTitle*p.usualSize && p.smallest() >= roundingTolerance*goodSize && !lacksDate
}

// spaciousPaging divides a text into spacious pages. It returns false for other content, and if
// the pages would be too many or would hold only a few words each.
func (g pager) spaciousPaging() (paging, bool) {
	const maxPages = 6
	c := g.cut(0, 1).Content
	if !textSpansPages(c.Kind) && c.Kind != signage.Warnings {
		return paging{}, false
	}

	step := spaciousStep(g.params.Screen.Panel)
	g.targetStep = step
	if g.fits(0, g.parts) {
		return paging{ends: []int{g.parts}}, true
	}
	if g.parts > maxPages*g.maxParts || !g.fits(0, min(g.parts, g.minParts/2)) {
		return paging{}, false
	}

	ends := g.greedyEnds()
	if len(ends) > maxPages || g.targetStep < step { // greedyEnds lowers the step if it must
		return paging{}, false
	}
	return g.evenPaging(ends), true
}

// squeezesLongText reports whether a long text shares a page with its picture only if it is set tightly.
func (g pager) squeezesLongText() bool {
	p := g.layOut(0, g.parts, spaciousStep(g.params.Screen.Panel), true)
	return p.hasLongText() && p.step == 0
}
