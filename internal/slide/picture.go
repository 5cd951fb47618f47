package slide

import (
	"math"
	"strconv"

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

// poster reports whether the content is one picture or film that was made for such a screen, and
// has nothing to say beside it. It then fills the zone.
func (p *page) poster() bool {
	c, m := p.Content, first(p.Content.Media)
	at := p.whole.contain(m)
	return (c.Kind == signage.Picture || c.Kind == signage.Film) && len(c.Media) > 0 &&
		p.words()+m.Caption.In(p.Variant)+c.Link == "" && at.w*at.h > 0.97*p.whole.w*p.whole.h
}

// exhibit shows a picture whole, with a label like a museum's.
func (p *page) exhibit() {
	m := first(p.Content.Media)
	p.display(stack(0.45, bold(1.5, p.ink).text(p.title()), bold(1, p.accent).text(m.Caption.In(p.Variant)), p.prose(p.words())))
}

// display sets the content's picture as large as its label and link allow, and returns where.
func (p *page) display(label block) rect {
	if len(p.Content.Media) == 0 {
		p.announce(label)
		return rect{}
	}
	m, stage := p.Content.Media[0], p.free
	p.indent()
	// The label stands where the picture loses less by it, unless it is not legible there.
	under, side := *p, *p
	under.elements, side.elements = nil, nil
	under.labelBelow(m, stage, label)
	side.labelBeside(m, stage, label)
	best := under
	if side.crowded() == under.crowded() && side.hung().w > under.hung().w || side.crowded() != under.crowded() && under.crowded() {
		best = side
	}
	p.add(best.elements...)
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
	room := stage.h - laid.height - 2*gap
	at := rect{0, 0, stage.w, room}.contain(m)
	if at.w < stage.w-1 { // it cannot reach from edge to edge, so it keeps the margins
		at = rect{p.free.x, gap, p.free.w, room - gap}.contain(m)
	}
	p.hang(m, at)
	p.put(laid, p.free.x, at.bottom()+gap)
}

func (p *page) labelBeside(m signage.Media, stage rect, label block) {
	column := min(0.5*p.free.w, 9*p.unit)
	for column < 0.5*p.free.w && p.fit(stack(0.8, label, p.linkColumn(p.Content.Link)), rect{w: column, h: math.Inf(1)}, 0.9).height > 0.9*p.free.h {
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

// floorPlan shows a map with numbered marks and their legend.
func (p *page) floorPlan() {
	var marks, here []signage.Mark
	var legend []block
	for _, m := range p.Content.Marks {
		switch m.Screen {
		case "":
			marks = append(marks, m)
			number := numbered(len(marks), signal{p.accent, p.bar})
			legend = append(legend, beside(number, func(s sizes) float64 { return 1.45 * s.of(1) }, 0.45, middle, light(1, p.ink).text(m.Label.In(p.Variant))))
		case p.look.Screen.ID:
			here = append(here, m)
		}
	}
	at := p.display(stack(0.6, stack(0.25, bold(1.5, p.ink).text(p.title()), light(1, p.soft).text(p.words())), inColumns(legend)))
	if at.w == 0 {
		return
	}
	spot := func(m signage.Mark) point { return point{at.x + at.w*float64(m.X)/1000, at.y + at.h*float64(m.Y)/1000} }
	var taken []rect
	if len(here) > 0 {
		taken = p.youAreHere(spot(here[0]), at)
	}
	side := min(1.6*p.unit, at.w, at.h, math.Sqrt(at.w*at.h/float64(4*len(marks)+1)))
	for i, m := range marks {
		if r, found := nearestFree(spot(m), side, at, taken); found {
			taken = append(taken, r)
			p.add(filled(r, p.bar, side))
			p.set(numbered(i+1, signal{p.accent, p.bar}), r.inset(0.06*side, 0.06*side-0.01), min(1, side/1.6/p.unit), middle)
		}
	}
}

// inColumns sets a list in as many columns as its width allows.
func inColumns(rows []block) block {
	if rows = present(rows); len(rows) == 0 {
		return nil
	}
	return func(width float64, s sizes) box {
		n := max(1, min(len(rows), int(width/(10*s.of(1)))))
		each := (len(rows) + n - 1) / n
		var blocks []block
		var widths []float64
		for from := 0; from < len(rows); from += each {
			blocks = append(blocks, stack(0.3, rows[from:min(from+each, len(rows))]...))
			widths = append(widths, (width+s.step)/float64(n)-s.step)
		}
		return columns(s, widths, s.step, start, blocks...)
	}
}

// numbered is a disc with a number, as wide as its block.
func numbered(n int, c signal) block {
	return func(width float64, s sizes) (out box) {
		t := bold(1, c.ink).aligned(middle)
		number := t.at(strconv.Itoa(n), rect{w: width}, min(s.of(1), width/1.4))
		number.y = (width - number.h) / 2
		return box{width, []element{filled(rect{0, 0, width, width}, c.ground, width), number}}
	}
}

// youAreHere marks a spot on a map, and returns what that covers.
func (p *page) youAreHere(spot point, on rect) []rect {
	c, t, words := levels[signage.Red], bold(1, white).aligned(middle), p.say("slide.you_are_here")
	size := min(p.unit, on.w/(t.face.width(words)+1), on.h/7)
	dot := rect{spot.x - 0.7*size, spot.y - 0.7*size, 1.4 * size, 1.4 * size}
	w := (t.face.width(words) + 0.9) * size
	flag := rect{spot.x - w/2, dot.y - 1.8*size, w, 1.7 * size}
	if flag.y < on.y {
		flag.y = dot.bottom() + 0.1*size
	}
	dot, flag = dot.within(p.whole), flag.within(on)
	centre := point{dot.x + dot.w/2, dot.y + dot.h/2}
	p.add(disc(centre, 0.7*size, c.ground), disc(centre, 0.5*size, white), disc(centre, 0.32*size, c.ground))
	p.add(filled(flag, c.ground, 0.3*size), t.at(words, flag.inset(0, 0.2*size), size))
	return []rect{dot, flag}
}

// nearestFree returns a square on the map, near a spot, that covers nothing that is taken.
func nearestFree(spot point, side float64, on rect, taken []rect) (rect, bool) {
	for reach := 0.0; reach < on.w+on.h; reach += max(1, side/4) {
	around:
		for _, at := range arc(spot, reach, 0, 360) {
			r := rect{at.x - side/2, at.y - side/2, side, side}.within(on)
			for _, t := range taken {
				if r.overlaps(t) {
					continue around
				}
			}
			return r, true
		}
	}
	return rect{}, false
}
