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

// mayBeBright reports whether a page may have light areas. High contrast allows none, and on a
// cancelled page nothing may outshine the stamp.
func (p *page) mayBeBright() bool { return !p.params.Screen.Settings.Contrast && !p.isCancelled() }

// mayHaveTwoParts reports whether a message may be set as a head and a body.
func (p *page) mayHaveTwoParts() bool {
	return p.finish >= withDesign && p.title() != "" && p.mayBeBright()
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

	mosaic := p.highlight().background
	switch {
	case p.dateBlock == dateOnStrip: // the mosaic would merge with it
		mosaic = p.surface
	case p.isLight(): // a dark accent, mixed with a bright colour, looks muddy
		mosaic = white
	}

	onPaper := *p
	onPaper.palette = p.params.palette(p.Edition.Unit, signage.Light)
	return twoParts{
		head:         head,
		body:         onPaper.prose(text),
		fieldColour:  p.background,
		mosaicColour: mosaic,
		paperColour:  onPaper.background,
	}
}

// setWithLargeHeadline sets a whole notice on one page, with its day on a tile. It reports whether
// there was room for that.
func (p *page) setWithLargeHeadline(titleSteps float64) bool {
	badge := p.dateTile()
	if badge.block != nil {
		p.dateBlock = dateOnTile
	}
	m := p.noticeParts(p.headlineStyle(titleSteps, p.foreground).text(p.title()))
	m.badge = badge
	if !p.setLargeHead(m) {
		p.dateBlock = noDateBlock
		return false
	}
	if badge.block == nil && p.period(p.Content) != "" {
		p.dateBlock = dateInHead
	}
	return true
}

// dateTile returns a page of a tear-off calendar with the day of a notice, or with its days if they
// share a month. Otherwise it returns a zero piece.
func (p *page) dateTile() piece {
	const padding, overlap, frame = 0.5, 0.25, 0.1

	days := periodtext.PartsOf(p.Content, p.params.Zone)
	weekday, _, isSimple := p.besidesDays()
	number, month := p.dayAndMonth(days.First)
	numberSteps := 2.1
	switch {
	case !isSimple:
		return piece{}
	case days.IsOneDay():
	case days.First.Year() == days.Last.Year() && days.First.Month() == days.Last.Month():
		number += "–" + strconv.Itoa(days.Last.Day())
		numberSteps = 1.6
	default:
		return piece{}
	}

	c := p.leafColours()
	paper := p.params.palette(p.Edition.Unit, signage.Light)
	top := bold(0.7, c.foreground).aligned(middle)
	large, small := bold(numberSteps, paper.accent).aligned(middle), bold(0.7, paper.accent).aligned(middle)
	sheet := tile(paper.background, 0, 2*frame, stack(-overlap, large.line(number), small.line(month)))
	numberWidth, wordWidth := large.widest("00", number), small.widest(month, capitalize(weekday))
	if weekday != "" {
		sheet = stack(frame, top.line(capitalize(weekday)), sheet)
	}
	return piece{
		tile(c.background, frame, frame, sheet),
		func(s sizes) float64 { return max(numberWidth(s), wordWidth(s)) + 2*padding*s.step },
	}
}
