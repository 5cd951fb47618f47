package slide

import (
	"image"
	"image/color"
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/internal/brand"
	"okienko/internal/text/timescan"
	"okienko/office/plan"
	"okienko/office/signage"
)

// An upright poster covers two fifths of a wide screen, and its own lettering is small. Its text,
// which says what, when and where, fills the rest in large type and in the poster's own hue.

// belowMosaic is the vertical alignment of a poster's words.
const belowMosaic = 0.8

// isPosterWithText reports whether a content is an upright poster that has a text.
func isPosterWithText(s signage.Slide) bool {
	m := first(s.Content.Media)
	return s.Content.Kind == signage.Picture && m.Height > m.Width && s.Content.Text.In(s.Variant) != ""
}

// setPosterWithText sets a poster and its words. If the poster shows no title, the beginning of its
// text is the headline.
func (p *page) setPosterWithText(caption string) {
	headline, text := p.title(), p.text()
	if headline == "" {
		headline, text = cutHeadline(text)
	}
	label := func(headlineSteps, gap float64) block {
		name := p.headlineStyle(headlineSteps, p.foreground).text(headline)
		return looseStack(gap, 0.3, name, light(1, p.foreground).text(caption), p.prose(text), p.dateOfPicture())
	}

	switch m, isPending := p.pendingPicture(); {
	case !isPending: // it has the side of a wide page already
		p.setBelowMosaic(label(1.9, 0.4))
	case p.isTall():
		p.illustrate(m, label(1.35, 0.2), withLabel)
	default:
		p.illustrate(m, label(2.1, 0.5), besidePoster)
	}
	p.setMosaicBesidePoster()
}

// setBelowMosaic sets words low in the free area, and leaves its top to the mosaic if they fit.
func (p *page) setBelowMosaic(words block) {
	const maxScale = 1.75

	area := p.padding(p.free)
	if _, lower := area.splitTop(mosaicRoom * p.usualSize); p.fits(words, lower, p.usualSize) {
		area = lower
	}
	p.setAroundCode(words, area, maxScale, belowMosaic)
}

// setMosaicBesidePoster puts a mosaic in whatever room the words leave to the right of the poster.
func (p *page) setMosaicBesidePoster() {
	_, field := p.free.splitLeft(p.pictureElement().right() - p.free.x)
	if field.w < mosaicRoom*p.usualSize || !p.mayBeBright() || p.Content.Style == signage.Night { // the dark style also serves for condolences
		return
	}

	words := slices.DeleteFunc(slices.Clone(p.elements), func(e element) bool { return e.text == "" && e.outlines == nil && e.code == nil })
	p.elements = append(p.mosaic(field, p.background, p.accent, words), p.elements...)
}

// cutHeadline splits off the beginning of a poster's text: its first sentence, or the part of that
// sentence before the day. That part must end in a comma, unless the sentence is no headline itself.
// The headline is empty if it would be long, or the whole text.
func cutHeadline(text string) (headline, rest string) {
	const maxLetters = 60

	line, below, _ := strings.Cut(strings.TrimSpace(text), "\n")
	sentences := sentenceLines(line)
	headline = sentences[0]
	rest = strings.Join(sentences[1:], " ") + "\n" + below
	isUnfit := func() bool { return utf8.RuneCountInString(headline) > maxLetters || strings.TrimSpace(rest) == "" }

	if match := first(timescan.Scan(headline)); match.Parts != nil && tellsWhen(match, headline) {
		at := match.WithLead().From
		what, hasComma := strings.CutSuffix(headline[:at], ", ")
		isPhrase := strings.HasSuffix(what, " ") && len(wordsOf(what)) > 1
		if hasComma || isPhrase && isUnfit() {
			headline, rest = strings.TrimSpace(what), headline[at:]+" "+rest
		}
	}

	if isUnfit() {
		return "", text
	}
	return strings.TrimSuffix(headline, "."), rest
}

// posterPalette returns dark colours in a poster's hue, which have the same contrast as a unit's.
// It returns false if the poster has only greys.
func (l Params) posterPalette(poster image.Image) (palette, bool) {
	colour := brand.ColourOf(poster)
	if brand.ResemblesCallColour(color.RGBA(colour)) { // yellow has no dark shade
		return brightPalette(brightParams{colour, signage.Night, l.Screen.Settings.Layout != signage.ContentAlone}), true
	}
	return tinted(tint{palettes[plan.Colours()[0]], colour}), colour.IsSet()
}
