package slide

import (
	"math"

	"okienko/office/signage"
)

func (p *page) hang(m signage.Media, at rect) {
	p.add(element{rect: at, picture: &m, colour: black})
}

// hung returns the element of the page's picture, whose picture is nil if there is none.
func (p *page) hung() element {
	for _, e := range p.elements {
		if e.picture != nil {
			return e
		}
	}
	return element{}
}

// poster reports whether the content is one picture, page or film that has nothing to say beside it, and
// either has the zone's shape or is upright and leaves no room for a label. It then has the zone to itself.
func (p *page) poster() bool {
	c, m := p.Content, first(p.Content.Media)
	single := c.Kind == signage.Picture || c.Kind == signage.Film || c.Kind == signage.Document && p.Pages <= 1
	if !single || len(c.Media) == 0 || p.words()+m.Caption.In(p.Variant)+c.Link != "" {
		return false
	}
	at := p.whole.contain(m)
	share := at.w * at.h / (p.whole.w * p.whole.h)
	return share > 0.97 || m.Height > m.Width && at.y < 1 && share > 0.5
}

// hangUpright gives an upright picture the whole height of a wide page, and leaves the rest as the sheet.
func (p *page) hangUpright() {
	switch p.Content.Kind {
	case signage.Notice, signage.Countdown, signage.Picture, signage.Gallery, signage.Document, signage.Film:
		m := first(p.Content.Media)
		if at := p.whole.contain(m); m.Height > m.Width && p.whole.w-at.w > 0.9*p.whole.h {
			at.x, at.w = 0, math.Round(at.w)
			p.hang(m, at)
			p.sheet.x, p.sheet.w = at.w, p.whole.w-at.w
			p.free = p.sheet
		}
	}
}

// toHang returns the content's picture, unless it has none or that hangs already.
func (p *page) toHang() (signage.Media, bool) {
	return first(p.Content.Media), len(p.Content.Media) > 0 && p.hung().picture == nil
}

// mount sets a picture in the middle of an area, and fills the rest with its colours, since nothing is cropped.
func (p *page) mount(m signage.Media, area rect) {
	if !p.look.Screen.Settings.Contrast {
		p.add(element{rect: area, backdrop: true, colour: p.bar})
	}
	p.hang(m, area.contain(m))
}

// exhibit shows a picture whole, with a label like a museum's.
func (p *page) exhibit() {
	m := first(p.Content.Media)
	p.display(stack(0.45, bold(1.5, p.ink).text(p.title()), bold(1, p.accent).text(m.Caption.In(p.Variant)), p.prose(p.words())))
}

// display sets the content's picture as large as its label and link allow, and returns where.
func (p *page) display(label block) rect {
	m, found := p.toHang()
	if !found {
		p.announce(label)
		return rect{}
	}
	stage := p.free
	p.indent()
	// The label stands where the picture loses less by it, unless it is not legible there.
	under, side := *p, *p
	under.elements, side.elements = nil, nil
	under.labelBelow(m, stage, label)
	side.labelBeside(m, stage, label)
	aside := side.hung().w > under.hung().w
	if side.crowded() != under.crowded() {
		aside = under.crowded()
	}
	if aside {
		p.add(side.elements...)
	} else {
		p.add(under.elements...)
	}
	return p.hung().rect
}

func (p *page) labelBelow(m signage.Media, stage rect, label block) {
	if link := p.linkRow(p.Content.Link); p.wide() && link != nil {
		label = ending(label, 1, middle, link, func(sizes) float64 { return 0.42 * p.free.w })
	} else {
		label = stack(0.8, label, link)
	}
	laid := p.fit(label, rect{w: p.free.w, h: 0.6 * p.free.h}, 1)
	gap := 0.75 * p.margin()
	if spare := stage.h - stage.contain(m).h - 4*gap; spare > laid.height { // the picture cannot use it
		laid = p.fit(label, rect{w: p.free.w, h: spare}, 1.4)
	}
	room := stage.h - laid.height - 2*gap
	at := rect{0, 0, stage.w, room}.contain(m)
	if at.w < stage.w-1 { // it cannot reach from edge to edge, so it keeps the margins
		at = rect{p.free.x, gap, p.free.w, room - gap}.contain(m)
	} else if at.y < 2*gap {
		at.y = 0
	}
	p.hang(m, at)
	p.put(laid, p.free.x, at.bottom()+gap)
}

func (p *page) labelBeside(m signage.Media, stage rect, label block) {
	column := min(0.5*p.free.w, 9*p.unit)
	all := stack(0.8, label, p.linkColumn(p.Content.Link))
	for column < 0.5*p.free.w && p.fit(all, rect{w: column, h: math.MaxFloat64}, 0.9).height > 0.9*p.free.h {
		column += p.unit
	}
	room := p.free.right() - column - p.margin()
	at := rect{0, 0, room, stage.h}.contain(m)
	if at.x = 0; at.h < stage.h-1 {
		at = rect{p.free.x, p.free.y, room - p.free.x, p.free.h}.contain(m)
	}
	p.hang(m, at)
	left := at.right() + p.margin()
	p.free.x, p.free.w = left, p.free.right()-left
	if p.free.w > 15*p.unit {
		p.below(p.linkRow(p.Content.Link), 0.6, 1)
	} else {
		p.below(p.linkColumn(p.Content.Link), 0.7, 1)
	}
	p.set(label, p.free, min(1.5, p.free.w/p.unit/10), optical)
}
