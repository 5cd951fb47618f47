package slide

import (
	"image/color"
	"math"
	"slices"
)

// A message without a picture would be an even field of colour, full of even lines. So its page has
// two parts. The head, with the headline and the date, stands on a field of colour and is read in
// passing. The body stands on paper, and is read by whoever stops.
//
// Lengths in this layout are in steps, a unit that shrinks until the content fits the page.

// twoParts is a message in two parts, with their colours.
type twoParts struct {
	badge piece // a date's tile or a pictogram before the head; its block may be nil
	head  block
	body  block

	fieldColour, ringColour, paperColour color.RGBA // the field or the paper has the page's background
}

// headPlan is a division of the free area between a head and its body.
type headPlan struct {
	field, paper rect
	head         box     // laid out in its place
	bodyStep     float64 // in pixels
}

const (
	maxHeadScale = 1.8 // the largest step of a head, as a multiple of the usual text size
	badgeGap     = 0.6
)

// setLargeHead sets a message of one page with a headline that is much larger than its body: beside
// the body on a wide page, or else above it. It reports whether there was room for that.
func (p *page) setLargeHead(m twoParts) bool {
	const (
		maxScale     = 1.45 // of the usual text size
		shrinkFactor = 0.92
		goodRatio    = 2.1 // of the headline's size to the body's
		minRatio     = 1.7
		goodFill     = 0.86 // the share of the paper's height, within its margins, that the body takes

		minTitleBeside = 2.45 // usual text sizes
	)

	minStep := max(p.minText(), spaciousStep(p.params.Screen.Panel))
	standsOut := func(plan headPlan, minTitle float64) bool {
		return plan.head.titleSize() >= minTitle && plan.head.smallest() >= roundingTolerance*p.minText()
	}

	// The body shrinks until it has air around it and the headline stands out well. A long word
	// makes a headline small in the narrow field beside the body.
	for _, way := range []struct {
		divide   func(m twoParts, step, fill float64) headPlan
		minTitle float64
	}{{p.headBeside, minTitleBeside * p.usualSize}, {p.headAbove, 0}} {
		for step := maxScale * p.usualSize; step > shrinkFactor*minStep; step *= shrinkFactor {
			step := max(step, minStep)
			if plan := way.divide(m, step, goodFill); standsOut(plan, max(way.minTitle, goodRatio*step)) {
				p.setByPlan(m, plan)
				return true
			}
		}
	}

	// At the body's smallest step, less of both will do.
	plan := p.headAbove(m, minStep, 1 /* fill */)
	if !standsOut(plan, minRatio*minStep) {
		return false
	}
	p.setByPlan(m, plan)
	return true
}

// headBeside puts the head to the left of the body. It returns a zero plan if the page is not wide,
// or if the body at a step needs more than the share fill of its paper.
func (p *page) headBeside(m twoParts, step, fill float64) headPlan {
	const fieldShare = 0.45 // of the free width

	field, paper := p.free.splitLeft(math.Round(fieldShare * p.free.w))
	room := p.padding(paper)
	room.h *= fill
	if !p.isWide() || !p.fits(m.body, room, step) {
		return headPlan{}
	}

	area := field.inset(p.margin(), p.margin())
	laid, _ := fitBlock(m.headUnderBadge(), area, maxHeadScale*p.usualSize, p.minText())
	plan := headPlan{field: field, paper: paper, bodyStep: step}
	plan.head.put(laid, area.x, area.y+(area.h-laid.height)*optical)
	return plan
}

// headAbove puts the head above the body, in the height that is left if the body at a step takes
// the share fill of its paper. It returns a zero plan if that is too little.
func (p *page) headAbove(m twoParts, step, fill float64) headPlan {
	const (
		maxFieldShare = 0.55 // of the free height
		spareShare    = 0.5  // of the spare height, which goes to the field
	)

	area := p.padding(p.free)
	margins := p.free.h - area.h // above and below together, of each part
	besideCode := area.h - p.aboveCode(area).h
	paperHeight := m.body.layOut(area.w, sizes{step: step, legible: p.minText()}).height/fill + besideCode + margins
	maxFieldHeight := min(maxFieldShare*p.free.h, p.free.h-paperHeight)
	if maxFieldHeight < margins+p.usualSize {
		return headPlan{}
	}

	head := m.headUnderBadge()
	if m.badge.block != nil && !p.isTall() {
		head = beside(m.badge.block, m.badge.width, badgeGap, middle, m.head)
	}
	laid, _ := fitBlock(head, rect{w: area.w, h: maxFieldHeight - margins}, maxHeadScale*p.usualSize, p.minText())

	spare := p.free.h - paperHeight - laid.height - margins
	field, paper := p.free.splitTop(math.Floor(min(maxFieldHeight, laid.height+margins+spareShare*spare)))
	plan := headPlan{field: field, paper: paper, bodyStep: step}
	plan.head.put(laid, area.x, field.y+(field.h-laid.height)/2)
	return plan
}

func (m twoParts) headUnderBadge() block {
	if m.badge.block == nil {
		return m.head
	}
	badge := func(width float64, s sizes) box {
		if m.badge.width(s) > width {
			return tooWide
		}
		return m.badge.block(m.badge.width(s), s)
	}
	return stack(badgeGap, badge, m.head)
}

func (p *page) setByPlan(m twoParts, plan headPlan) {
	p.setBackdrop(m, plan)
	p.add(plan.head.elements...)

	area := p.padding(plan.paper)
	laid := p.fit(p.clearOfCode(m.body, area), area, plan.bodyStep/p.usualSize)
	p.put(laid, area.x, area.y+max(0, p.aboveCode(area).h-laid.height)*optical)
}

// setSmallHead sets a head above its body, without the badge, in no more room than they would take
// on one background. It serves a long text, and the pages of a divided one.
func (p *page) setSmallHead(m twoParts) {
	const (
		outerPadding = 0.5 // margins, above the head and below the body
		innerPadding = 0.2 // margins, on each side of the paper's edge
		gap, maxGap  = 0.6, 1.6
		maxScale     = 1.2 // of the usual text size
	)

	edge := 0.0 // of the paper, below the top of the head, in the latest layout
	both := func(width float64, s sizes) box {
		out := m.head.layOut(width, s)
		space := 2*innerPadding*p.margin() + (gap+(maxGap-gap)*s.spread)*s.step
		if s.step <= spaciousStep(p.params.Screen.Panel) { // a full page, whose body must not move down to the QR code
			space -= innerPadding * p.margin()
		}
		edge = out.height + space/2
		out.put(m.body.layOut(width, s), 0, out.height+space)
		return out
	}

	area := p.free.inset(p.margin(), outerPadding*p.margin())
	var plan headPlan
	plan.head.put(p.fit(p.clearOfCode(both, area), area, maxScale), area.x, area.y)
	plan.field, plan.paper = p.free.splitTop(math.Round(min(p.free.h, area.y-p.free.y+edge)))
	p.setBackdrop(m, plan)
	p.add(plan.head.elements...)
}

// setBackdrop draws the field and the paper behind everything else. Paper below its field has
// round corners at the top.
func (p *page) setBackdrop(m twoParts, plan headPlan) {
	field, paper := plan.field, plan.paper
	corners := []corner{{point{field.right(), field.y}, 90}}
	radius := 0.0
	if paper.y > field.y {
		radius = math.Floor(min(0.7*p.margin(), paper.h/2))
		field.h += radius // it shows behind the corners
	} else {
		corners = append(corners, corner{point{field.right(), field.bottom()}, 180})
	}

	top, _ := paper.splitTop(2 * radius)
	_, lower := paper.splitTop(radius)

	// One of the two parts has the page's background already.
	area := filled(lower, m.paperColour, 0)
	if m.paperColour == p.background {
		area = filled(field, m.fieldColour, 0)
	}
	p.elements = slices.Concat([]element{area}, p.cornerRings(m, plan, corners), []element{filled(top, m.paperColour, radius)}, p.elements)
}

// corner is a corner of a field, and the angle in degrees at which the field's quarter begins.
type corner struct {
	point
	angle float64
}

// cornerRings returns quarter rings for the corner that a head leaves emptiest, or nil if no corner
// has room. No text stands on them, so their colours need no contrast.
func (p *page) cornerRings(m twoParts, plan headPlan, corners []corner) (rings []element) {
	const (
		minRadius, maxRadius = 2.8, 7 // usual text sizes
		clearance            = 0.5    // likewise, between the rings and the head
		ringWidth            = 0.28   // of the radius
	)

	var at corner
	radius := 0.0
	for _, c := range corners {
		room := min(maxRadius*p.usualSize, plan.field.w, plan.field.h)
		for _, e := range plan.head.elements {
			room = min(room, e.distanceTo(c.point)-clearance*p.usualSize)
		}
		if room > radius {
			at, radius = c, room
		}
	}
	if radius < minRadius*p.usualSize {
		return nil
	}

	for i, share := range []float64{0.14, 0.42, 1} { // of the rings' colour, from the outer ring inwards
		outline := append(arc(at.point, radius*(1-ringWidth*float64(i)), at.angle, at.angle+90), at.point)
		rings = append(rings, shape(mixed(m.fieldColour, m.ringColour, share), outline))
	}
	return rings
}
