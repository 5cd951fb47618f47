package slide

import (
	"strconv"

	"okienko/internal/text/periodtext"
	"okienko/office/signage"
)

// A notice without a picture has its headline on the unit's colour, and its text on light paper;
// see layout_head.go.
//
// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold, and spacing in stack.

// mayHaveTwoParts reports whether a message may be set as a head and a body. High contrast allows
// no light areas, and on a cancelled page nothing may outshine the stamp.
func (p *page) mayHaveTwoParts() bool {
	return p.finish >= withDesign && p.title() != "" && !p.params.Screen.Settings.Contrast && !p.isCancelled()
}

// hasPaper reports whether a notice's text stands on paper. The other styles are chosen for their
// one colour, as the dark style is for condolences.
func (p *page) hasPaper() bool {
	return p.mayHaveTwoParts() && p.Content.Style == signage.Coloured && len(p.Content.Media) == 0
}

// noticeParts returns the head and the body of a notice's page.
func (p *page) noticeParts(headline block) twoParts {
	head, text := headline, p.text()
	if p.FirstRow == 0 { // later pages do not repeat the date and the place
		var opening string
		opening, text = p.cutOpening()
		head = stack(0.3, stack(0.1, bold(0.8, p.accent).text(opening), headline), p.whenAndWhere())
	}

	rings := p.highlight().background
	switch {
	case p.hasDateStrip: // the rings would merge with it
		rings = p.surface
	case p.isLight(): // a dark accent, mixed with a bright colour, looks muddy
		rings = white
	}

	onPaper := *p
	onPaper.palette = p.params.palette(p.Edition.Unit, signage.Light)
	return twoParts{
		head:        head,
		body:        onPaper.prose(text),
		fieldColour: p.background,
		ringColour:  rings,
		paperColour: onPaper.background,
	}
}

// setWithLargeHeadline sets a whole notice on one page, with its day on a tile. It reports whether
// there was room for that.
func (p *page) setWithLargeHeadline(titleSteps float64) bool {
	m := p.noticeParts(bold(titleSteps, p.foreground).asHeadline().text(p.title()))
	m.badge = p.dateTile()
	if !p.setLargeHead(m) {
		return false
	}
	p.hasDateBlock = p.period(p.Content) != "" // it stands in the head
	return true
}

// dateTile returns a tile with the day of a notice, or with its days if they share a month.
// Otherwise it returns a zero piece.
func (p *page) dateTile() piece {
	const padding, overlap = 0.45, 0.3

	days := periodtext.PartsOf(p.Content, p.params.Zone)
	number, month := p.dayAndMonth(days.First)
	isWithinMonth := !days.First.IsZero() && days.First.Year() == days.Last.Year() && days.First.Month() == days.Last.Month()
	switch {
	case days.IsOneDay():
	case isWithinMonth:
		number += "–" + strconv.Itoa(days.Last.Day())
	default:
		return piece{}
	}

	c := p.leafColours()
	large, small := bold(2.1, c.foreground).aligned(middle), bold(0.8, c.foreground).aligned(middle)
	numberWidth, monthWidth := large.widest("00", number), small.widest(month)
	return piece{
		tile(c.background, 0, padding/2, stack(-overlap, large.line(number), small.line(month))),
		func(s sizes) float64 { return max(numberWidth(s), monthWidth(s)) + 2*padding*s.step },
	}
}
