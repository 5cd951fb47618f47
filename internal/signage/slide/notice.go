package slide

import (
	"image/color"
	"time"
	"unicode/utf8"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
)

// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold and light, and spacing in stack and looseStack. The last number
// passed to setAroundCode is the largest step, as a multiple of the usual text size.

// optical is the vertical alignment at which a short text seems to be in the middle.
const optical = 0.4

// notice is the template of a notice, and of any kind of content that has no template of its own.
func (p *page) notice() {
	const titleSteps = 2.1
	if p.hasPaper() && !p.isDivided() && p.setWithLargeHeadline(titleSteps) {
		return
	}

	headline := p.headline(titleSteps, p.foreground)
	p.setDate(headline) // may take a part of the free area

	// A later page of a divided text has only a short reminder of the title. In the final layout,
	// as opposed to the pager's trials, the whole title replaces the reminder if it fits.
	if p.hasReminder(titleSteps) && p.TypeSize > 0 && !p.isTrial { // with room to spare, it has the whole title
		whole := bold(1.2, p.foreground).asHeadline().text(p.title())
		if p.fits(p.noticeUnder(whole), p.padding(p.free), p.TypeSize) {
			headline = whole
		}
	}

	if p.hasPaper() {
		p.setSmallHead(p.noticeParts(headline))
	} else {
		p.setMessage(p.noticeUnder(headline))
	}
}

// noticeUnder returns a notice's words under a headline. A passer-by does not reach the end of a
// long text, so there the date and the place come first.
func (p *page) noticeUnder(headline block) block {
	// FirstRow is above 0 on the later pages of a divided text, which do not repeat the date and
	// the place.
	if p.FirstRow > 0 {
		return looseStack(0.6, 0.25, headline, p.prose(p.text()))
	}
	opening, text := p.cutOpening()
	head := stack(0.1, light(0.8, p.soft).text(opening), headline)
	if p.hasLongText() {
		return looseStack(0.6, 0.25, stack(0.3, head, p.whenAndWhere()), p.prose(text))
	}
	return looseStack(0.6, 0.25, head, p.prose(text), p.whenAndWhere())
}

func (p *page) hasLongText() bool {
	const long = 240 // letters
	return p.isDivided() || utf8.RuneCountInString(p.text()) > long
}

// isDivided reports whether the page has a part of a text that the pager has divided. Only then
// does the pager set TypeSize, the step that all those pages share.
func (p *page) isDivided() bool { return p.Pages > 1 && p.TypeSize > 0 }

// headline returns the title or, on some later pages, a reminder of it that is smaller and has at
// most two lines.
func (p *page) headline(steps float64, c color.RGBA) block {
	if p.hasReminder(steps) {
		return bold(1.2, c).asHeadline().atMost(2).text(p.title())
	}
	return p.wholeHeadline(steps, c)
}

// wholeHeadline returns the title in full. It is smaller if it is long, or would leave little room
// for a divided text.
func (p *page) wholeHeadline(steps float64, c color.RGBA) block {
	const (
		long            = 60 // letters
		maxReducedSteps = 1.6
	)

	headline := p.headlineStyle(steps, c).text(p.title())
	if utf8.RuneCountInString(p.title()) > long || p.isDivided() && p.isTooTallToRepeat(headline) {
		return p.headlineStyle(min(steps, maxReducedSteps), c).text(p.title())
	}
	return headline
}

// headlineStyle returns the style of a message's headline.
func (p *page) headlineStyle(steps float64, c color.RGBA) style {
	t := bold(steps, c).asHeadline()
	t.tiesPhrases = p.finish >= withBoldTimes
	return t
}

// hasReminder reports whether a later page of a text has only a reminder of its headline.
func (p *page) hasReminder(steps float64) bool {
	return p.FirstRow > 0 && (!p.isSpacious() || p.isTooTallToRepeat(p.wholeHeadline(steps, p.foreground)))
}

// isTooTallToRepeat reports whether a headline would take too much of every spacious page, which is
// a page with large type and spaces (see pager_spacious.go).
func (p *page) isTooTallToRepeat(headline block) bool {
	const (
		maxShare  = 0.28 // of the sheet's height
		leafShare = 0.2  // of the sheet's width, for a leaf or a pictogram
	)

	width := p.sheet.w - 2*p.margin()
	if p.isWide() {
		width -= leafShare * p.sheet.w
	}
	laid := headline.layOut(width, sizes{step: spaciousStep(p.params.Screen.Panel), legible: p.minText()})
	return laid.height > maxShare*p.sheet.h
}

// whenAndWhere returns the place, and as much of the date as its block does not show.
func (p *page) whenAndWhere() block {
	t := bold(1, p.accent)
	sign, when := calendarSign, p.period(p.Content)
	switch weekday, hours, isSimple := p.besidesDays(); {
	case p.dateBlock == dateOnStrip:
		when = ""
	case p.dateBlock == dateOnTile:
		sign, when = clockSign, hours
	case p.dateBlock == dateOnLeaf && isSimple:
		when = periodtext.Join(", ", weekday, hours)
	}
	return stack(0.25, sign.labelled(t, capitalize(when)), placeSign.labelled(t, p.Content.Place))
}

// setMessage sets a message with the content's picture, if it has one.
func (p *page) setMessage(message block) {
	m, found := p.pendingPicture()
	switch {
	case p.isOnPhotograph():
		p.overPhotograph(m, message)
	case found:
		p.illustrate(m, message, withMessage)
	case p.isDivided(): // the text begins at the top of each page
		p.ornament()
		if p.FirstRow == 0 {
			message = p.accented(message)
		}
		p.setAroundCode(message, p.padding(p.free), 1.75, start)
	default:
		p.ornament()
		p.setAroundCode(p.accented(message), p.padding(p.free), 1.75, optical)
	}
}

// accented puts a dash in the accent colour above a message, unless the page is tight or has a date
// strip.
func (p *page) accented(message block) block {
	const (
		tightScale = 0.85 // of the usual text size
		dashWidth  = 2.4  // steps
		dashHeight = 0.18 // steps
		dashRoom   = 0.7  // steps from the top of the dash to the message
	)

	return func(width float64, s sizes) (out box) {
		if message != nil && s.step > tightScale*p.usualSize && p.dateBlock != dateOnStrip {
			dash := filled(rect{0, 0, min(width, dashWidth*s.step), dashHeight * s.step}, p.highlight().background, s.step)
			out = box{height: dashRoom * s.step, elements: []element{dash}}
		}
		out.put(message.layOut(width, s), 0, out.height)
		return out
	}
}

// ornament draws two quarter circles, which give a bare background some depth. Their shades lie
// between the background and the bar, on both of which all text is legible.
func (p *page) ornament() {
	const reachShare = 0.8 // of the free area's shorter side

	corner := point{p.free.right(), p.free.y}
	reach := reachShare * min(p.free.w, p.free.h)
	var rings []element
	for _, share := range []float64{0.25, 0.5} {
		// The radii are 1 and 0.6 times reach.
		e := shape(mixed(p.background, p.bar, share), append(arc(corner, reach*(1.4-1.6*share), 90, 180), corner))
		e.isBackground = true
		rings = append(rings, e)
	}
	p.elements = append(rings, p.elements...) // first, to lie behind all else
}

// countdown is the template of a notice that shows the time left until its event.
func (p *page) countdown() {
	t := bold(3.6, p.accent)
	words := i18n.Localize(p.lang, p.timeLeft())
	left := func(width float64, s sizes) box { // it shrinks to the width by itself, so other text keeps its size
		e := t.at(words, rect{}, min(s.fontSize(t.steps), width/t.face.width(words)))
		return box{height: e.h, elements: []element{e}}
	}
	p.setMessage(stack(0.6, stack(0.1, p.headline(1.6, p.foreground), left), p.prose(p.text()), p.whenAndWhere()))
}

// timeLeft counts days as a calendar does, and on the last day hours and then minutes.
func (p *page) timeLeft() phrase.Text {
	at := p.local(p.Content.At)
	left := at.Sub(p.now)
	days := p.daysTo(at)
	switch {
	case left < time.Minute:
		return phrase.T("slide.now")
	case left < 2*time.Hour:
		return phrase.Plural("slide.in_minutes", int(left/time.Minute))
	case days == 0:
		return phrase.Plural("slide.in_hours", int(left/time.Hour))
	case days == 1:
		return phrase.T("slide.tomorrow")
	}
	return phrase.Plural("slide.in_days", days)
}

// first returns the first element of a list, or the zero value if it is empty.
func first[T any](list []T) (v T) {
	if len(list) > 0 {
		return list[0]
	}
	return v
}
