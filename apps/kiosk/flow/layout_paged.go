package flow

import (
	"slices"

	"okienko/internal/ui/screen"
)

// This file lays out a page whose facts (blocks of information) may need several screens, called
// parts, while its controls stay on every screen. A zero sidePanel means that the page has one
// column. An item with an empty ID is no button, and only reserves room. In low mode, for
// wheelchair users, controls should be below grid.reachY.

// paged lays out facts in r, and continues them on further screens if they do not fit. The controls
// appear on each of those screens: in sidePanel, or below the facts if sidePanel is zero.
//
// The paging button is one more control, so that the page's main button stays in sight. If back is
// empty, the first screen puts the paging button in the slot of Back instead. paged returns the
// button for that slot.
func (f *frame) paged(r, sidePanel screen.Rect, facts, controls []block, back screen.Item) screen.Item {
	if sidePanel.W == 0 {
		// Controls below the facts take their share of the spare height first, since the facts get what they leave.
		grown := f.grid.withWantedHeights(r, slices.Concat(facts, controls))
		controls = grown[len(facts):]
	}

	fullArea := f.grid.roomBeside(r, sidePanel, controls)
	parts := f.grid.parts(fullArea, facts)
	if len(parts) == 1 {
		f.add(f.grid.stack(fullArea, facts)...)
		f.controls(r, sidePanel, controls)
		return back
	}

	// The facts need several screens, so the paging button takes room too. It goes below the facts if the
	// side panel is full.
	more := []block{f.secondaryButton(screen.Item{})} // its item is set once the screens are counted
	moreBelowFacts := sidePanel.W > 0 && f.grid.overflow(below(sidePanel, f.grid.reachY), slices.Concat(more, controls)) > 0
	areaWithPager := f.grid.roomBeside(r, sidePanel, slices.Concat(more, controls))
	if moreBelowFacts {
		areaWithPager = f.grid.roomBeside(r, screen.Rect{}, more)
	}

	// Divide the facts again, for the smaller area. A page without a Back button has that slot free
	// on its first screen, while on later screens "previous" takes it.
	if back.ID == "" {
		// The first screen keeps its facts, since its paging button takes the slot of Back.
		rest := facts[len(parts[0]):]
		parts = append(parts[:1], f.grid.parts(areaWithPager, rest)...)
	} else {
		parts = f.grid.parts(areaWithPager, facts)
	}

	part := min(f.model.session.part, len(parts)-1)
	back, more[0].item = f.moreButton(part, len(parts), back)
	if back.ID == "" { // the slot of Back is still free, so the paging button moves there
		back = more[0].item
		more = nil
		areaWithPager = fullArea
	}

	f.add(f.grid.stack(areaWithPager, parts[part])...)
	if moreBelowFacts {
		f.controls(r, screen.Rect{}, more)
		more = nil
	}
	f.controls(r, sidePanel, slices.Concat(more, controls))
	return back
}

// controls adds controls at the foot of sidePanel, or of r if there is no side panel.
func (f *frame) controls(r, sidePanel screen.Rect, controls []block) {
	if len(controls) == 0 {
		return
	}
	if sidePanel.W == 0 {
		sidePanel = below(r, r.Y+f.grid.roomBeside(r, sidePanel, controls).H+f.grid.gap)
	}

	controls = slices.Clone(controls)
	controls[0].alignBottom = true

	// The controls start at reachY. If they would not fit below it, they start as much higher as
	// they need, since out of reach is better than cut off. The second term is the top of a stack
	// that ends at the panel's foot.
	top := min(f.grid.reachY, sidePanel.Y-f.grid.overflow(sidePanel, controls))
	items := f.grid.stack(below(sidePanel, top), controls)
	isPlaceholder := func(it screen.Item) bool { return it.ID == "" }
	f.add(slices.DeleteFunc(items, isPlaceholder)...)
}

// overflow returns by how much blocks are higher than r. It is negative if there is room to spare.
func (g grid) overflow(r screen.Rect, blocks []block) float32 {
	height, gaps := g.totalHeight(blocks)
	return height + gaps - r.H
}

// roomBeside returns the part of r that is left for facts. That is all of r if the controls go into
// a side panel.
func (g grid) roomBeside(r, sidePanel screen.Rect, controls []block) screen.Rect {
	if sidePanel.W == 0 && len(controls) > 0 {
		height, gaps := g.totalHeight(controls)
		r.H -= height + gaps + g.gap
	}
	return r
}

// moreButton is like pagingButtons, for a page that keeps its main button. The last part has no
// paging button, so the button that gives a ticket back may take its position.
func (f *frame) moreButton(part, parts int, back screen.Item) (left, more screen.Item) {
	left, more = pagingButtons(part, parts, back, screen.Item{})
	more.Role = screen.Button
	return left, f.model.orGiveBack(more)
}

// secondaryButton returns the block of a button that is not the page's main button. It is never
// lower than a finger needs.
func (f *frame) secondaryButton(it screen.Item) block {
	const (
		heightEms      = 2.2 // of small text
		largeHeightEms = 1.6 // of large text
	)

	height := max(minTargetMM*f.grid.mm, f.grid.byTextSize(f.grid.smallText()*heightEms, f.grid.text*largeHeightEms))
	return block{item: it, height: height, fixed: true}
}

// roomyButton is like secondaryButton, but the button grows well above the height of the strip's
// controls if its page has room.
func (f *frame) roomyButton(it screen.Item) block {
	const (
		heightEms      = 4.2
		largeHeightEms = 2.4
	)

	b := f.secondaryButton(it)
	b.wantedHeight = f.grid.byTextSize(heightEms, largeHeightEms) * f.grid.text
	return b
}

// heightBeside returns the height that each screen of a page has for facts, after its controls and
// the paging button. In landscape the controls are in the other column, and the offers of
// appointments are below the facts instead.
func (f *frame) heightBeside(controls []block) float32 {
	if f.grid.landscape {
		controls = f.offerBlocks()
	}
	withPager := append(slices.Clone(controls), f.secondaryButton(screen.Item{}))
	return f.grid.roomBeside(f.grid.body(withActionRow), screen.Rect{}, withPager).H
}
