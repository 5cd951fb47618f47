package slide

import (
	"image/color"
	"math"
	"slices"
	"unicode/utf8"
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

	fieldColour, mosaicColour, paperColour color.RGBA // the field or the paper has the page's background
}

// headPlan is a division of the free area between a head and its body.
type headPlan struct {
	field, paper rect
	head         box     // laid out in its place
	bodyStep     float64 // in pixels
}

const (
	maxHeadScale = 1.6 // the largest step of a head, as a multiple of the usual text size
	badgeGap     = 0.7
	mosaicRoom   = 3.2 // usual text sizes that a head without a badge leaves to the mosaic
)

// setLargeHead sets a message of one page with a headline that is much larger than its body: beside
// the body on a wide page, or else above it. It reports whether there was room for that.
func (p *page) setLargeHead(m twoParts) bool {
	const (
		usualScale, shortScale = 1.4, 1.65 // the largest body, in usual text sizes
		short                  = 120       // letters
		shrinkFactor           = 0.93
		goodRatio              = 1.8 // of the headline's size to the body's
		minRatio               = 1.55
		minGainAbove           = 1.15 // in the body's size, for which a head stands above it on a wide page
	)

	minStep, maxStep := p.minBodyStep(), usualScale*p.usualSize
	if utf8.RuneCountInString(p.text()+p.Content.Streets) < short {
		maxStep = shortScale * p.usualSize
	}
	standsOut := func(plan headPlan, ratio float64) bool {
		isLegible := plan.bodyStep >= minStep && plan.head.smallest() >= roundingTolerance*p.minText()
		return isLegible && plan.head.titleSize() >= ratio*plan.bodyStep
	}

	best := p.headBeside(m, maxStep, minRatio)
	if !standsOut(best, roundingTolerance*minRatio) {
		best = headPlan{}
	}

	// The body shrinks until the headline above it stands out well.
	for step := maxStep; step > max(minStep, minGainAbove*best.bodyStep); step *= shrinkFactor {
		if plan := p.headAbove(m, step, true /* isAiry */); standsOut(plan, goodRatio) {
			best = plan
			break
		}
	}

	// At the body's smallest step, less air and a smaller headline will do.
	if best.bodyStep == 0 {
		best = p.headAbove(m, minStep, false /* isAiry */)
		if !standsOut(best, minRatio) {
			return false
		}
	}
	p.setByPlan(m, best)
	return true
}

// minBodyStep returns the smallest step of a body below a large head.
func (p *page) minBodyStep() float64 { return max(p.minText(), spaciousStep(p.params.Screen.Panel)) }

// airyFill is the share of the paper's height, within its margins, that a body with air around it takes.
const airyFill = 0.92

// headBeside puts the head to the left of the body, at the foot of its field. The body gets the
// largest step, up to maxStep, that leaves the headline larger by a ratio. It returns a zero plan if
// the page is not wide, or if the headline would be small or have many lines.
func (p *page) headBeside(m twoParts, maxStep, ratio float64) headPlan {
	const (
		fieldShare = 0.43 // of the free width
		minTitle   = 2    // usual text sizes
		maxLines   = 4    // of the headline
	)

	if !p.isWide() {
		return headPlan{}
	}

	field, paper := p.free.splitLeft(math.Round(fieldShare * p.free.w))
	area := field.inset(p.margin(), p.margin())
	if m.badge.block == nil {
		_, area = area.splitTop(mosaicRoom * p.usualSize)
	}
	laid, _ := fitBlock(m.headUnderBadge(), area, maxHeadScale*p.usualSize, p.minText())
	lines := slices.DeleteFunc(slices.Clone(laid.elements), func(e element) bool { return !e.headline })
	if laid.titleSize() < minTitle*p.usualSize || len(lines) > maxLines {
		return headPlan{}
	}

	room := p.padding(paper)
	room.h *= airyFill
	plan := headPlan{field: field, paper: paper}
	plan.bodyStep = largestFitting(min(maxStep, laid.titleSize()/ratio), p.minText(), func(step float64) bool { return p.fits(m.body, room, step) })
	plan.head.put(laid, area.x, area.bottom()-laid.height)
	return plan
}

// headAbove puts the head above the body, in the height that the body leaves at a step. It returns
// a zero plan if that is too little. An airy plan has room around the body, and for the mosaic.
func (p *page) headAbove(m twoParts, step float64, isAiry bool) headPlan {
	const (
		maxFieldShare = 0.55 // of the free height
		spareShare    = 0.6  // of the spare height, which goes to the field
	)

	area := p.padding(p.free)
	margins := p.free.h - area.h // above and below together, of each part
	besideCode := area.h - p.aboveCode(area).h
	bodyHeight := m.body.layOut(area.w, sizes{step: step, legible: p.minText()}).height
	if isAiry {
		bodyHeight /= airyFill
	}
	paperHeight := bodyHeight + besideCode + margins
	maxFieldHeight := min(maxFieldShare*p.free.h, p.free.h-paperHeight)

	head := m.headUnderBadge()
	above := 0.0 // the mosaic's room above the head
	switch hasBadge := m.badge.block != nil; {
	case hasBadge && !p.isTall():
		head = beside(m.badge.block, m.badge.width, badgeGap, middle, m.head)
	case !hasBadge && isAiry && p.isTall():
		above = mosaicRoom * p.usualSize
	case !hasBadge && isAiry:
		area.w -= mosaicRoom * p.usualSize
	}
	if maxFieldHeight < above+margins+p.usualSize {
		return headPlan{}
	}
	laid, _ := fitBlock(head, rect{w: area.w, h: maxFieldHeight - margins - above}, maxHeadScale*p.usualSize, p.minText())

	needed := above + laid.height + margins
	field, paper := p.free.splitTop(math.Floor(min(maxFieldHeight, needed+spareShare*(p.free.h-paperHeight-needed))))
	top := (field.h - laid.height) / 2
	if p.isTall() {
		top = field.h - laid.height - margins/2
	}

	plan := headPlan{field: field, paper: paper, bodyStep: step}
	plan.head.put(laid, area.x, field.y+top)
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
	p.put(laid, area.x, area.y+max(0, p.aboveCode(area).h-laid.height)*middle)
}

// setSmallHead sets a head above its body, without the badge, in no more room than they would take
// on one background. It serves a long text, and the pages of a divided one.
func (p *page) setSmallHead(m twoParts) {
	const (
		outerPadding = 0.5 // margins, above the head and below the body
		innerPadding = 0.2 // margins, on each side of the paper's edge
		gap, maxGap  = 0.6, 1.6
		airPerGrowth = 3   // pixels of space for each pixel by which the step exceeds the smallest
		maxScale     = 1.4 // of the usual text size
	)

	edge := 0.0 // of the paper, below the top of the head, in the latest layout
	both := func(width float64, s sizes) box {
		out := m.head.layOut(width, s)
		space := 2*innerPadding*p.margin() + (gap+(maxGap-gap)*s.spread)*s.step
		if s.step <= spaciousStep(p.params.Screen.Panel) { // a full page, whose body must not move down to the QR code
			space -= innerPadding * p.margin()
		}
		space += airPerGrowth * max(0, s.step-p.minBodyStep())
		edge = out.height + space/2
		out.put(m.body.layOut(width, s), 0, out.height+space)
		return out
	}

	area := p.free.inset(p.margin(), outerPadding*p.margin())
	laid := p.fit(p.clearOfCode(both, area), area, maxScale)
	var plan headPlan
	plan.head.put(laid, area.x, area.y)
	plan.field, plan.paper = p.free.splitTop(math.Round(min(p.free.h, area.y-p.free.y+edge)))
	p.setBackdrop(m, plan)

	// A short body moves down towards the middle of its paper.
	drop := max(0, p.aboveCode(area).h-laid.height) * optical
	for _, e := range plan.head.elements {
		if e.y >= plan.paper.y {
			e.y += drop
		}
		p.add(e)
	}
}

// setBackdrop draws the field, its mosaic and the paper behind everything else.
func (p *page) setBackdrop(m twoParts, plan headPlan) {
	// One of the two parts has the page's background already.
	area := filled(plan.paper, m.paperColour, 0)
	if m.paperColour == p.background {
		area = filled(plan.field, m.fieldColour, 0)
	}
	p.elements = slices.Concat([]element{area}, p.mosaic(plan.field, m.fieldColour, m.mosaicColour, plan.head.elements), p.elements)
}
