package slide

import (
	"image"
	"slices"

	"okienko/internal/brand"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold and light, and spacing in stack. The last number passed to set is
// the largest step, as a multiple of the usual text size.

// Idle draws what the zone shows when there is no content: the unit's name, and its opening hours
// if it has any.
func Idle(params Params) *image.RGBA { return composeIdle(params).paint(nil) }

func composeIdle(params Params) *page {
	// The page is in the office's language if the screen shows that, and otherwise in the screen's first.
	s := signage.Slide{Edition: signage.EditionID{Unit: params.Screen.Settings.Unit}, Variant: first(params.Screen.Settings.Variants)}
	if params.Plan != nil && slices.Contains(params.Screen.Settings.Variants, signage.Variant(params.Plan.Language)) {
		s.Variant = signage.Variant(params.Plan.Language)
	}

	return shortenedToFit(s, params, func(p *page) {
		p.Content.Title.PL = p.unitName()
		if params.Now == 0 || !p.keepsHours(0) {
			p.nameplate()
			return
		}
		p.setFooterWith(capitalize(i18n.ShortDate(p.lang, p.now)))
		p.openingHours()
	})
}

// nameplate sets the unit's crest and name, and the time if it is known.
func (p *page) nameplate() {
	const (
		maxCrestWidth  = 12 // steps
		maxCrestHeight = 4  // steps
	)

	var crest, clock block
	if picture := p.params.crest(p.Edition.Unit, p.background); picture != nil {
		crest = func(width float64, s sizes) box {
			w, h := brand.Fit(picture, min(width, maxCrestWidth*s.step), maxCrestHeight*s.step)
			return box{h, []element{{rect: rect{(width - w) / 2, 0, w, h}, crest: picture}}}
		}
	}

	if p.params.Now != 0 {
		date := light(1, p.soft).aligned(middle).text(capitalize(i18n.ShortDate(p.lang, p.now)))
		clock = stack(0, bold(2, p.accent).aligned(middle).line(phrase.Clock(p.now)), date)
	}

	p.ornament()
	p.set(stack(0.7, crest, bold(2, p.foreground).asHeadline().aligned(middle).text(p.title()), clock), p.padding(p.free), 1.1, optical)
}
