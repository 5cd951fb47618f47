package slide

import (
	"math"

	"okienko/office/signage"
)

// A stamp tells a passer-by at a glance that an item is cancelled, is urgent or has a new date. It
// is drawn as a band across the top of each of the item's pages, whatever their template.
type stamp struct {
	colourPair
	sign   pictogram
	word   string
	remark string // a sentence below the word, or ""
}

// newStamp returns a stamp with a word of the catalogue. Its colours are the same in every town and
// style, except on a screen that is set to high contrast.
func (p *page) newStamp(sign pictogram, key string, colours colourPair) stamp {
	if p.params.Screen.Settings.Contrast {
		colours = plainColours
	}
	return stamp{colourPair: colours, sign: sign, word: p.translate(key)}
}

// stamp returns the page's stamp, or false if it has none. An official warning never has one, since
// its own band shows its level.
func (p *page) stamp() (st stamp, isStamped bool) {
	switch {
	case p.isCancelled():
		st = p.cancelledStamp()
		st.remark = p.cancellationRemark()
	case p.Content.Kind == signage.Warnings:
		return st, false
	case p.Urgent:
		st = p.newStamp(warningSign, "slide.urgent", levelColours[signage.Red])
		if p.NewDate {
			st.remark = p.translate("slide.new_date")
		}
	case p.NewDate:
		st = p.newStamp(calendarSign, "slide.new_date", levelColours[signage.Advice])
	default:
		return st, false
	}
	return st, true
}

// stampKey lists what decides the stamps of a slide and of each of its events. The pager's cache
// key needs it, because the content's JSON omits it.
func stampKey(s signage.Slide) []any {
	all := []any{s.Cancelled, s.Remark, s.Urgent, s.NewDate}
	for _, e := range s.Content.Data.Events {
		all = append(all, e.Cancelled, e.Remark)
	}
	return all
}

// line returns the stamp's sign and word in one line, at a size in steps.
func (st stamp) line(size float64) piece {
	const gap = 0.3 // of the size
	t := bold(size, st.foreground)
	return piece{
		beside(st.sign.in(t.colour), steps(size), gap*size, middle, t.line(st.word)),
		func(s sizes) float64 { return (1+gap)*t.size(s) + t.widest(st.word)(s) },
	}
}

// setTemplate lays the page out. A stamped page is laid out as if for a shorter zone and then
// moved below its band, so that the band covers nothing, not even the lettering of a poster.
func (p *page) setTemplate(template func(*page)) {
	st, isStamped := p.stamp()
	if !isStamped {
		template(p)
		return
	}

	if p.isCancelled() {
		p.Content.Link = "" // it may lead to tickets
		if p.Content.Kind == signage.Countdown {
			p.Content.Kind = signage.Notice
		}
	}

	whole := p.whole
	band := p.stampBand(st)
	p.whole.h -= band.height
	p.sheet, p.free = p.whole, p.whole
	template(p)

	// Take everything that the template has set off the page, and put it back lower down.
	below := p.box
	p.whole = whole
	p.box = box{}
	p.put(below, 0, band.height)
	p.put(band, 0, 0) // last, since a photograph's veil fades upwards
}

// stampBand returns the band of a stamp, as wide as the page. Its lower edge separates it from a
// background or a poster of the same colour.
func (p *page) stampBand(st stamp) (band box) {
	const (
		leading, share = 1.5, 0.17 // its height in ems, and as a share of the page's shorter side
		minWordScale   = 1.2       // of the smallest text
		maxWidthShare  = 0.9       // of the page
		maxHeightShare = 0.3       // of the page
		edgeHeight     = 0.07      // steps
	)

	word := st.line(1)

	size := max(share*min(p.whole.w, p.whole.h)/leading, minWordScale*p.minText())
	maxByWidth := maxWidthShare * p.whole.w / word.width(sizes{step: 1})
	maxByHeight := maxHeightShare * p.whole.h / leading
	s := sizes{step: min(size, maxByWidth, maxByHeight)}

	area := rect{0, 0, p.whole.w, math.Round(leading * s.step)}
	wordHeight := area.h
	remark := p.layOutRemark(st, s.step)
	area.h += math.Round(remark.height)
	edge := rect{0, area.h, area.w, math.Round(edgeHeight * s.step)}

	band.add(filled(area, st.background, 0), filled(edge, st.foreground, 0))
	laid := word.layOut(word.width(s), s)
	band.put(laid, (area.w-word.width(s))/2, (wordHeight-laid.height)/2)
	band.put(remark, 0, wordHeight)
	band.height = edge.bottom()
	return band
}

// layOutRemark lays out the part of the band below its word. A long remark shrinks, but stays legible.
func (p *page) layOutRemark(st stamp, wordSize float64) (part box) {
	const (
		side, maxShare = 0.04, 0.16 // of the page's width, and of its height
		remarkScale    = 0.48       // of the word's size
		shrinkFactor   = 0.93
		bottomPadding  = 0.4 // steps
	)

	if st.remark == "" {
		return part
	}

	words := bold(1, st.foreground).aligned(middle).text(st.remark)
	width := (1 - 2*side) * p.whole.w
	s := sizes{step: max(remarkScale*wordSize, p.minText()), legible: p.minText()}
	laid := words.layOut(width, s)
	for laid.height > maxShare*p.whole.h && s.step > p.minText() {
		s.step = max(shrinkFactor*s.step, p.minText())
		laid = words.layOut(width, s)
	}

	part.put(laid, side*p.whole.w, 0)
	part.height = laid.height + bottomPadding*s.step
	return part
}
