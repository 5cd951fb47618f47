package slide

import (
	"cmp"
	"image/color"
	"math"
	"slices"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// roundingTolerance multiplies a limit, so that a size that misses it only by rounding passes.
const roundingTolerance = 0.999

// hairlinesPerEm is the ratio of the font size to the thickness of a thin line.
const hairlinesPerEm = 16

// page is a picture that is being laid out. A template takes areas from free, and fills them with
// blocks (see layout_block.go), whose elements collect in box. Sizes of text and spaces are given
// in steps. A block is fitted to its area by choosing the step, in pixels.
type page struct {
	signage.Slide
	palette
	box
	params Params
	lang   string
	now    time.Time

	whole         rect
	sheet         rect    // the whole, less an upright picture at its side
	unpadded      rect    // the free area before margins were added
	codeArea      rect    // of the QR code, which reaches above the footer
	subtitleStrip rect    // below a film, for its subtitles
	free          rect    // what is not yet taken
	legible       float64 // the smallest font size that can be read from the farthest seat
	usualSize     float64 // the usual size of small text, and the measure of margins
	maxLines      int     // if not 0, how many lines or rows to keep of content that no editor can shorten

	smallPrintSize float64     // the font size of the footer and of credits
	step           float64     // the smallest step at which a block has been fitted
	tableCache     *tableCache // nil outside a pager
	isTrial        bool        // the pager only asks whether all fits at TypeSize; if not, step is 0

	finish finish // see finish.go

	dateBlock dateBlock // where a notice's date stands out

	codeGrowth float64 // pixels added to each module of the QR code

	columnPages [][]column // for the pager: how a table that is too wide could go on over pages
}

// newPage returns an empty page for a slide, with a size in pixels.
func newPage(s signage.Slide, params Params, width, height int) *page {
	const (
		smallPrintScale = 0.62 // of the usual text size
		maxEmsPerSide   = 33   // of small print, along the page's shorter side
	)

	if params.Plan == nil {
		params.Plan = &plan.Plan{}
	}
	if s.Content.Kind == "" { // an alert or the idle page, which are the office's own
		s.Content.Language = signage.Variant(params.Plan.Language)
	}
	if params.Zone == nil {
		params.Zone = time.UTC
	}

	colours := params.palette(s.Edition.Unit, s.Content.Style)
	showsLevels := s.Content.Kind == signage.Warnings || s.Content.Kind == signage.Air
	if showsLevels && colours.isLight() { // a bright town's background would read as the colour of a warning's level
		colours = params.palette(s.Edition.Unit, signage.Light)
	}

	if params.poster != nil {
		colours = *params.poster
	}

	whole := rect{0, 0, float64(width), float64(height)}
	return &page{
		Slide:          s,
		palette:        colours,
		params:         params,
		lang:           s.Lang(),
		now:            params.Now.Time().Truncate(time.Minute).In(params.Zone),
		whole:          whole,
		sheet:          whole,
		free:           whole,
		legible:        params.Screen.Panel.SmallestText(),
		usualSize:      params.Screen.Panel.UsualText(),
		step:           math.Inf(1),
		smallPrintSize: max(smallPrintScale*params.Screen.Panel.UsualText(), min(whole.w, whole.h)/maxEmsPerSide),
	}
}

// isWide reports whether there is room for two columns.
func (p *page) isWide() bool { return p.sheet.w > signage.WideZone*p.sheet.h }

func (p *page) isTall() bool { return p.sheet.h > signage.WideZone*p.sheet.w }

// margin returns the page's side margin in pixels, which is smaller on a small page.
func (p *page) margin() float64 {
	const (
		usualMargin    = 1.7 // usual text sizes
		maxWidthShare  = 0.055
		maxHeightShare = 0.075
	)

	return min(usualMargin*p.usualSize, maxWidthShare*p.whole.w, maxHeightShare*p.whole.h)
}

// padding returns r without the page's margins.
func (p *page) padding(r rect) rect {
	const verticalShare = 0.7 // of the side margin
	return r.inset(p.margin(), verticalShare*p.margin())
}

// minText returns the font size below which a page is crowded.
func (p *page) minText() float64 { return min(p.legible, p.usualSize) }

// minStep returns the step at which the pager fills a page.
func (p *page) minStep() float64 { return minLegibleStep * p.usualSize }

// addMargins leaves margins around the free area, and keeps it clear of the QR code.
func (p *page) addMargins() {
	p.unpadded = p.free
	p.free = p.aboveCode(p.padding(p.free))
}

// fit lays out a block for an area, with a step of at most maxScale times the usual size. The
// slide's TypeSize, if it is not 0, also limits the step; the pager sets it so that all pages of a
// slide match.
//
// As a side effect, fit keeps the page's smallest step in p.step, which isCrowded reads. A trial
// tries only the largest step, and records 0 if that does not fit.
func (p *page) fit(b block, area rect, maxScale float64) box {
	maxStep := min(maxScale*p.usualSize, cmp.Or(p.TypeSize, math.Inf(1)))
	if p.isTrial {
		if laid := b.layOut(area.w, sizes{step: maxStep, legible: p.minText()}); laid.height <= area.h {
			return laid
		}
		p.step = 0
		return box{}
	}

	laid, step := fitBlock(b, area, maxStep, p.minText())
	p.step = min(p.step, step)
	return laid
}

// set fills an area with a block; see fit for maxScale. align is the share of the spare height that
// goes above the block: 0 puts it at the top, and 1 at the bottom.
func (p *page) set(b block, area rect, maxScale, align float64) {
	laid := p.fit(b, area, maxScale)
	p.put(laid, area.x, area.y+(area.h-laid.height)*align)
}

// setAtTop sets a block at the top of the free area, in at most a share of it.
func (p *page) setAtTop(b block, share, maxScale float64) {
	const gap = 0.7 // usual text sizes
	if b != nil {
		laid := p.fit(b, rect{w: p.free.w, h: share * p.free.h}, maxScale)
		p.put(laid, p.free.x, p.free.y)
		taken := laid.height + gap*p.usualSize
		p.free.y = p.free.y + taken
		p.free.h = p.free.h - taken
	}
}

// setAtBottom is like setAtTop, for the bottom of the free area.
func (p *page) setAtBottom(b block, share, maxScale float64) {
	const gap = 0.3 // usual text sizes
	if b != nil {
		laid := p.fit(b, rect{w: p.free.w, h: share * p.free.h}, maxScale)
		p.put(laid, p.free.x, p.free.bottom()-laid.height)
		p.free.h -= laid.height + gap*p.usualSize
	}
}

// takeRightColumn takes a column from the right of the free area.
func (p *page) takeRightColumn(width float64) rect {
	column := rect{p.free.right() - width, p.free.y, width, p.free.h}
	p.free.w -= width + p.margin()
	return column
}

// setAlertFooter sets an alert's bar, with some words on the left and the clock on the right. A
// count, if it is not empty, goes before the clock.
func (p *page) setAlertFooter(ground, ink color.RGBA, words, count string) {
	const (
		maxTextHeight = 2.6 // usual text sizes, like the padding
		totalPadding  = 0.8
		topPadding    = 0.4
	)

	clock := bold(1, ink).aligned(end)
	left := bold(1, ink).atMost(2).text(words)
	if count != "" {
		left = trailing(left, 0.8, middle, light(1, ink).line(count), light(1, ink).widest(count))
	}
	row := left
	if p.params.Now != 0 {
		row = trailing(left, 0.8, middle, clock.line(phrase.Clock(p.now)), clock.widest("00:00"))
	}

	area := p.free.inset(p.margin(), 0)
	laid := p.fit(row, rect{w: area.w, h: maxTextHeight * p.usualSize}, 1)
	height := math.Round(laid.height + totalPadding*p.usualSize)
	p.free.h -= height
	p.add(filled(rect{p.sheet.x, p.free.bottom(), p.sheet.w, height}, ground, 0))
	if ground == p.background { // the bar would not show, so a line sets it off
		p.add(filled(rect{area.x, p.free.bottom(), area.w, math.Ceil(p.usualSize / hairlinesPerEm)}, ink, 0))
	}
	p.put(laid, area.x, p.free.bottom()+topPadding*p.usualSize)
}

// translate returns a text from the catalogue in the page's language.
func (p *page) translate(key string, pairs ...string) string {
	return i18n.Localize(p.lang, phrase.T(key, pairs...))
}

func (p *page) title() string {
	if p.Content.Untitled {
		return ""
	}
	return p.Content.Title.In(p.Variant)
}

func (p *page) text() string { return p.Content.Text.In(p.Variant) }

// isCrowded reports whether some text had to be made too small, broken or left out.
func (p *page) isCrowded() bool {
	isTooSmall := p.smallest() < roundingTolerance*p.minText()
	foundNoRoom := p.step < 1 // some block did not fit even at a step of one pixel, or failed its trial
	return isTooSmall || foundNoRoom || slices.ContainsFunc(p.elements, func(e element) bool { return e.broken })
}
