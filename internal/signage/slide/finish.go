package slide

import "okienko/office/signage"

// The pager divides a text by its plain layout, which needs the least room. Each page is then laid
// out again with as much finish as it has room for. So a finish never costs a page or a word.

// finish is how much is done for the look of a page. Each finish includes those before it.
type finish int

const (
	plain         finish = iota
	withDesign           // a message has a head and a body, and a poster's text has a headline
	withBoldTimes        // days and hours are bold, and no line ends inside one or after a preposition
	withSentences        // each sentence begins a line
)

// takesFinish reports whether a kind's text is a message in running prose.
func takesFinish(k signage.Kind) bool {
	return textSpansPages(k) || k == signage.Countdown || k == signage.Picture || k == signage.Warnings
}

// finished returns a plain page laid out again with the highest finish that it has room for.
func (p *page) finished() *page {
	hasWords := p.text()+p.Content.Streets != "" || len(p.Content.Data.Warnings) > 0
	if !takesFinish(p.Content.Kind) || !hasWords || p.isCrowded() {
		return p
	}

	for f := withSentences; f > plain; f-- {
		other := laidOut(p.Slide, p.params, func(q *page) {
			q.finish = f
			q.codeGrowth = p.codeGrowth
			q.slide()
		}, p.maxLines)
		if other.mayReplace(p) {
			return other
		}
	}
	return p
}

// mayReplace reports whether a finished page gives up little enough of what the plain page has.
func (p *page) mayReplace(plain *page) bool {
	const (
		minStepShare    = 0.9 // of a step that is small already
		minPictureShare = 0.7 // of the picture's area
	)

	minStep := min(minStepShare*plain.step, spaciousStep(p.params.Screen.Panel))
	if p.isDivided() { // all pages of a text have the same size of type
		minStep = plain.step
	}

	keepsType := !p.isCrowded() && p.step >= roundingTolerance*minStep
	keepsWords := p.cutLines() <= plain.cutLines()
	keepsDate := p.dateBlock != noDateBlock || plain.dateBlock == noDateBlock
	keepsPicture := p.pictureElement().area() >= minPictureShare*plain.pictureElement().area()
	return keepsType && keepsWords && keepsDate && keepsPicture
}
