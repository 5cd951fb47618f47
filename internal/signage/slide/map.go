package slide

import (
	"math"
	"slices"
	"strconv"

	"okienko/office/signage"
)

// floorPlan shows a map with numbered marks and their legend.
func (p *page) floorPlan() {
	var marks, here []signage.Mark
	var legend []listEntry
	for _, m := range p.Content.Marks {
		switch m.Screen {
		case "":
			marks = append(marks, m)
			t, label := light(1, p.ink), m.Label.In(p.Variant)
			number := numbered(p.FirstRow+len(marks), signal{p.accent, p.bar})
			legend = append(legend, listEntry{beside(number, smalls(1.3), 0.35, start, t.text(label)), sum(smalls(1.65), t.widest(label))})
		case p.look.Screen.ID:
			here = append(here, m)
		}
	}
	title := p.headline(1.5, p.ink)
	if p.Pages > 1 {
		title = bold(1.2, p.ink).asHeadline().text(p.title())
	}
	at := p.display(stack(0.35, title, light(1, p.soft).text(p.words()), columned(0.2, legend)))
	if at.w > 0 {
		p.pin(marks, here, at)
	}
}

// pin sets marks on a map. One that would cover another moves aside.
func (p *page) pin(marks, here []signage.Mark, at rect) {
	spot := func(m signage.Mark) point { return point{at.x + at.w*float64(m.X)/1000, at.y + at.h*float64(m.Y)/1000} }
	var taken []rect
	if len(here) > 0 {
		var others []rect
		for _, m := range marks {
			others = append(others, disc(spot(m), 0.8*p.unit, black).rect)
		}
		taken = p.youAreHere(spot(here[0]), at, others)
	}
	side := min(1.6*p.unit, at.w, at.h, math.Sqrt(at.w*at.h/float64(4*len(marks)+1)))
	for i, m := range marks {
		if r, found := nearestFree(spot(m), side, at, taken); found {
			taken = append(taken, r)
			p.add(filled(r, p.bar, side))
			p.set(numbered(p.FirstRow+i+1, signal{p.accent, p.bar}), r.inset(0.06*side, 0.06*side-0.01), min(1, side/1.6/p.unit), middle)
		}
	}
}

// numbered is a disc with a number, as wide as its block.
func numbered(n int, c signal) block {
	return func(width float64, s sizes) box {
		t := bold(1, c.ink).aligned(middle)
		number := t.at(strconv.Itoa(n), rect{w: width}, min(s.of(1), width/1.3))
		number.y = (width - number.h) / 2
		return box{width, []element{filled(rect{0, 0, width, width}, c.ground, width), number}}
	}
}

// youAreHere marks a spot on a map, and returns what that covers. Its flag avoids the other marks.
func (p *page) youAreHere(spot point, on rect, others []rect) []rect {
	c, t, words := levels[signage.Red], bold(1, white).aligned(middle), p.say("slide.you_are_here")
	size := min(p.unit, on.w/(t.face.width(words)+1), on.h/7)
	dot := rect{spot.x - 0.7*size, spot.y - 0.7*size, 1.4 * size, 1.4 * size}
	w := (t.face.width(words) + 0.9) * size
	flag := rect{spot.x - w/2, dot.y - 1.8*size, w, 1.7 * size}
	level := spot.y - flag.h/2
	for _, at := range []point{{flag.x, flag.y}, {flag.x, dot.bottom() + 0.1*size}, {dot.right() + 0.1*size, level}, {dot.x - 0.1*size - w, level}} {
		if r := (rect{at.x, at.y, w, flag.h}).within(on); !r.overlaps(dot) {
			if flag = r; !slices.ContainsFunc(others, r.overlaps) {
				break
			}
		}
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
		for _, at := range arc(point{}, 1, 0, 360) {
			r := rect{spot.x + reach*at.x - side/2, spot.y + reach*at.y - side/2, side, side}.within(on)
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
