package slide

import (
	"math"
	"slices"
	"unicode/utf8"

	"okienko/office/signage"
)

// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold and light, and spacing in stack, looseStack and beside. The last
// number passed to setAroundCode is the largest step, as a multiple of the usual text size. A page
// is crowded if some text is illegible or has no room.

func (p *page) addPicture(m signage.Media, at rect) {
	p.add(element{rect: at, picture: &m, colour: black})
}

// pictureElement returns the element of the page's picture, whose picture is nil if there is none.
func (p *page) pictureElement() element {
	for _, e := range p.elements {
		if e.picture != nil {
			return e
		}
	}
	return element{}
}

// illustration returns the picture of the content or of its story.
func (p *page) illustration() (m signage.Media, found bool) {
	if p.Content.Kind == signage.News {
		m = first(p.Content.Data.News).Picture
		return m, m.Width > 0
	}
	return first(p.Content.Media), len(p.Content.Media) > 0
}

// pendingPicture returns the illustration, unless there is none or it is on the page already.
func (p *page) pendingPicture() (signage.Media, bool) {
	m, found := p.illustration()
	return m, found && p.pictureElement().picture == nil
}

// isPictureKind reports whether the picture is the main content of a kind.
func isPictureKind(k signage.Kind) bool {
	return k == signage.Picture || k == signage.Film || k.HasPages()
}

// isPoster reports whether a picture, page or film has the zone to itself, because there is no text
// to show beside it.
func (p *page) isPoster() bool {
	c := p.Content
	if !isPictureKind(c.Kind) || len(c.Media) == 0 {
		return false
	}
	words := p.title() + p.text() + c.Media[0].Caption.In(p.Variant) + c.Link
	return words == "" && p.dateOfPicture() == nil
}

// fillsZone reports whether a picture leaves no good room for a title on a screen.
func fillsZone(m signage.Media, on signage.Screen) bool {
	const (
		nearlyWhole     = 0.97 // of the zone's area
		maxUprightShare = 0.55
	)

	width, height := on.Zone()
	zone := rect{0, 0, float64(width), float64(height)}
	share := zone.contain(m).area() / zone.area()

	return share > nearlyWhole || m.Height > m.Width && share > maxUprightShare
}

// setUprightPicture gives an upright picture the whole height of a wide page, and leaves the rest as the sheet.
func (p *page) setUprightPicture() {
	const nearlySquare = 0.9 // a ratio of width to height

	kind := p.Content.Kind
	m := first(p.Content.Media)
	hasPictureBesideWords := isPictureKind(kind) || kind == signage.Notice || kind == signage.Outage || kind == signage.Countdown
	if !hasPictureBesideWords || p.isOnPhotograph() || p.title()+p.text() == "" {
		return
	}

	// The picture takes the side only if the rest of the page is still nearly square or wider.
	if at := p.whole.contain(m); m.Height > m.Width && p.whole.w-at.w > nearlySquare*p.whole.h {
		at, p.sheet = p.whole.splitLeft(math.Round(at.w))
		p.addPicture(m, at)
		p.free = p.sheet
	}
}

// setPicture sets a picture in an area, clear of the QR code. Any room that is left keeps the
// slide's background.
func (p *page) setPicture(m signage.Media, area rect) {
	at := area.contain(m)
	if at.overlaps(p.codeArea) { // it moves above the QR code or to its left, wherever it is larger
		left, _ := area.splitLeft(p.codeArea.x - area.x - p.smallPrintSize/2)
		at = p.aboveCode(area).contain(m)
		if left.contain(m).w > at.w {
			at = left.contain(m)
		}
	} else if at.area() > p.minKept(m)*area.area() && !area.overlaps(p.codeArea) {
		// Cropping loses little enough, so the picture fills the whole area.
		p.add(element{rect: area, picture: &m, colour: black, cropped: true})
		return
	}
	p.addPicture(m, at)
}

// minKept returns the share of a picture that cropping must leave, or infinity to forbid cropping.
// Only a story's photograph, or a picture whose editor allows it, loses more than a sliver. Any
// other may be a poster or somebody's artwork.
func (p *page) minKept(m signage.Media) float64 {
	const (
		ifCroppable  = 0.45
		ifWhole      = 0.995 // only allows for rounding
		allButSliver = 0.95
	)

	switch kind := p.Content.Kind; {
	case p.Content.Cropped, kind == signage.News && m.Width > m.Height:
		return ifCroppable
	case kind == signage.Film || kind == signage.Map || kind == signage.Document || p.isPoster():
		return math.Inf(1)
	case kind == signage.Outage, kind == signage.Picture && p.Page > 1: // it may be a map
		return math.Inf(1)
	case kind == signage.Notice: // its editor wants it whole, so this only allows for rounding
		return ifWhole
	}
	return allButSliver
}

// pictureSlide is the template of pictures, galleries, documents and films. It shows the picture
// with a label, as a museum does.
func (p *page) pictureSlide() {
	const short = 40 // letters
	caption := first(p.Content.Media).Caption.In(p.Variant)

	if p.finish >= withDesign && isPosterWithText(p.Slide) {
		p.setPosterWithText(caption)
		return
	}

	// A page is a value, so this copy can undo an attempt.
	before := *p

	if p.Content.Kind == signage.Gallery && oneLine(caption) != "" { // only the caption is new on each page
		large := bold(2.1, p.foreground)
		if utf8.RuneCountInString(caption) > short {
			large = light(1.3, p.foreground)
		}
		label := p.pictureLabel(light(1, p.accent), large.asHeadline(), caption)
		// Try the large caption, first without a narrow column. An attempt that crowds the page is undone.
		for _, label := range []block{p.inNoNarrowColumn(label), label} {
			p.setLabelledPicture(label)
			if !p.isCrowded() {
				return
			}
			*p = before
		}
	}

	p.setLabelledPicture(p.pictureLabel(bold(1.5, p.accent).asHeadline(), light(1, p.foreground), caption))
}

// pictureLabel sets the title and the words of a caption, in one line if they fit, and the text below them.
func (p *page) pictureLabel(title, caption style, words string) block {
	const wideLabelShare = 0.6 // of the page's width

	name := title.text(p.title())
	about := caption.text(words)
	titleWidth := title.widest(p.title())
	oneLineWidth := sum(titleWidth, caption.widest(words))

	label := looseStack(0.2, 0.4, name, about)
	stacked := label
	if name != nil && about != nil {
		// Later pages only remind of a long title, which the first had whole.
		withSmallTitle := stack(0.1, p.smallPrint(light(1, p.soft), p.title()), bold(1.2, p.foreground).asHeadline().text(words))
		label = func(width float64, s sizes) box {
			if oneLineWidth(s)+s.step <= width {
				return beside(name, titleWidth, 1, 0.7, about)(width, s)
			}
			isLaterInGallery := p.Content.Kind == signage.Gallery && p.Page > 1
			titleWraps := titleWidth(sizes{step: p.minStep(), legible: s.legible}) > width
			isWideLabel := width > wideLabelShare*p.whole.w
			if isLaterInGallery && titleWraps && isWideLabel {
				return withSmallTitle(width, s)
			}
			return stacked(width, s)
		}
	}

	return stack(0.3, label, p.prose(p.text()), p.dateOfPicture())
}

// setLabelledPicture sets the content's picture as large as its label allows, and returns where.
func (p *page) setLabelledPicture(label block) rect {
	switch m, found := p.pendingPicture(); {
	case !found:
		p.setMessage(label)
	case label == nil:
		p.setPicture(m, p.free)
	default:
		p.illustrate(m, label, withLabel)
	}
	return p.pictureElement().rect
}

// isOnPhotograph reports whether the words stand on the picture.
func (p *page) isOnPhotograph() bool {
	_, found := p.illustration()
	return found && photographic(p.Content) && !p.params.Screen.Settings.Contrast
}

// photographic reports whether a content has the style Photographic and suits it.
func photographic(c signage.Content) bool {
	return c.Style == signage.Photographic && slices.Contains(StylesFor(c), c.Style)
}

// overPhotograph fills the page with a picture, and darkens as little of it as the message needs.
func (p *page) overPhotograph(m signage.Media, message block) {
	const (
		usableMargin  = 0.35 // the share of the margin into which the message may reach
		maxClearShare = 0.5  // of the height
		shareStep     = 0.1
		minScale      = 0.7 // of the usual text size
	)

	p.free.h += usableMargin * p.margin() // the footer has no edge to keep away from
	area := p.padding(p.free)
	if p.isWide() && p.codeArea.w > 0 {
		area.w = p.codeArea.x - area.x - p.usualSize
	}

	// The message gets the lower half, or as much more as it needs. share is the upper part that
	// stays free of words.
	for share := maxClearShare; share > 0; share -= shareStep {
		if _, lower := area.splitTop(share * area.h); p.fits(message, lower, minScale*p.usualSize) {
			area = lower
			break
		}
	}

	top := p.setAroundCode(message, area, 1.2, end)
	_, dark := p.whole.splitTop(max(0, top))

	tint := p.params.palette(p.Edition.Unit, signage.Coloured)
	if tint.isLight() {
		tint = nightDesign
	}

	p.elements = append([]element{
		{rect: p.whole, picture: &m, colour: black, cropped: true, isBackground: true},
		{rect: dark, veil: true, colour: tint.background, isBackground: true},
	}, p.elements...)
}
