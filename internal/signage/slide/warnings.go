package slide

import (
	"image/color"

	"okienko/office/queue"
	"okienko/office/signage"
)

// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold and light, and spacing in stack, looseStack and beside. The last
// number passed to set, setAtTop and setUnderBand is the largest step, as a multiple of the usual
// text size. The number before it in setAtTop is the largest share of the free height.

var levelNames = [...]string{"slide.level_advice", "slide.level_yellow", "slide.level_orange", "slide.level_red"}

func (p *page) levelName(l signage.Level) string {
	return p.translate(levelNames[max(signage.Advice, min(l, signage.Red))])
}

// warnings is the template of an official warning, or of the message that there are none.
func (p *page) warnings() {
	p.addMargins()
	if len(p.Content.Data.Warnings) == 0 {
		p.noWarnings()
		return
	}

	w := p.Content.Data.Warnings[0]
	if p.Credit.Name == "" {
		p.Credit.Name = w.Issuer
	}
	p.setCredit(p.lastAnswerText())

	c := levelColoursOf(w.Level)
	if w.Level == signage.Advice { // it must not look calm, nor have the colour of a level
		c = colourPair{white, levelColours[signage.Red].background}
	}
	level := p.levelName(w.Level)
	if w.Drill {
		level = joinWithDots(p.translate("slide.drill"), level)
	}
	names := stack(0.1, bold(1, c.foreground).text(level), p.headlineStyle(2, c.foreground).text(w.Title.In(p.Variant)))
	body := looseStack(0.4, 0.4, clockSign.labelled(bold(1, p.accent), p.validity(w)), p.prose(w.Text.In(p.Variant)), p.remark())
	p.setUnderBand(c, warningSign, names, body, 1.8)
	if !p.isTrial {
		p.setTape(c.foreground)
	}
}

// setTape draws the slanted stripes of a barrier tape along the top of the page, in the padding of
// a warning's band.
func (p *page) setTape(c color.RGBA) {
	const heightInSteps, widthShare = 0.36, 1.0 / 41

	h, w := heightInSteps*p.step, widthShare*p.whole.w
	var stripes [][]point
	for x := 0.0; x+w+h < p.whole.w; x += 2 * w {
		stripes = append(stripes, []point{{x + h, 0}, {x + h + w, 0}, {x + w, h}, {x, h}})
	}
	if len(stripes) > 0 {
		p.add(shape(c, stripes...))
	}
}

// validity says from when and until when a warning applies.
func (p *page) validity(w signage.Warning) string {
	switch begun := w.From <= queue.At(p.now); {
	case w.Until == 0 && begun:
		return p.translate("slide.in_force")
	case w.Until == 0:
		return p.translate("slide.from", "When", p.moment(w.From))
	case begun:
		return p.translate("slide.valid_until", "When", p.moment(w.Until))
	}
	return p.translate("slide.from_until", "From", p.moment(w.From), "Until", p.moment(w.Until))
}

// lastAnswerText says when the source last responded, or since when it has not.
func (p *page) lastAnswerText() string {
	switch c := p.Credit; {
	case c.Silent != 0:
		return p.translate("slide.could_not_ask", "When", p.moment(c.Silent))
	case c.Answered != 0:
		return p.translate("slide.asked", "When", p.moment(c.Answered))
	}
	return ""
}

// noWarnings sets the page for an empty list. It says that there are no warnings only if the source
// is responding, and otherwise that this is unknown.
func (p *page) noWarnings() {
	sign, colour := checkSign, p.accent
	words := p.translate("slide.no_warnings")
	if p.Credit.Silent != 0 || p.Credit.Answered == 0 {
		sign, colour = unknownSign, p.foreground
		words = p.translate("slide.warnings_unknown")
	}

	asked := p.lastAnswerText()
	p.Credit.Silent = 0 // said below, in large letters
	p.setCredit("")
	p.setAtTop(p.heading(), 0.4, 1.15)
	p.set(p.withLargeSign(sign.in(colour), stack(0.3, bold(2, p.foreground).text(words), light(1, p.foreground).text(asked))), p.free, 1.4, optical)
}

// withLargeSign sets a large pictogram before words, or above them on an upright page.
func (p *page) withLargeSign(sign, words block) block {
	if p.isWide() {
		return beside(sign, steps(4.5), 1.1, middle, words)
	}
	return stack(0.7, beside(sign, steps(4.5), 0, start, nil), words)
}
