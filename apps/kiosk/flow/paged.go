package flow

import (
	"slices"

	"okienko/internal/ui/screen"
)

// paged adds facts that continue on further screens if they must, and controls that are on each of those.
// The way on is one more control, so that the page's main button stays in sight. The controls stand
// aside, or below the facts if that is empty. It returns the button for the place of back.
func (f *frame) paged(r, aside screen.Rect, facts, controls []block, back screen.Item) screen.Item {
	parts := f.g.parts(f.g.roomBeside(r, aside, controls), facts)
	part := min(f.m.visit.part, len(parts)-1)
	if len(parts) > 1 {
		controls = slices.Insert(slices.Clone(controls), 0, f.quietButton(screen.Item{}))
		parts = f.g.parts(f.g.roomBeside(r, aside, controls), facts)
		part = min(f.m.visit.part, len(parts)-1)
		back, controls[0].item = f.moreButton(part, len(parts), back)
	}
	room := f.g.roomBeside(r, aside, controls)
	f.add(f.g.stack(room, parts[part])...)
	if len(controls) == 0 {
		return back
	}
	if aside.W == 0 {
		aside = below(r, room.Y+room.H+f.g.gap)
	}
	controls[0].sink = true
	f.add(slices.DeleteFunc(f.g.stack(below(aside, f.g.reach), controls), func(it screen.Item) bool { return it.ID == "" })...)
	return back
}

// roomBeside returns what controls leave of a rectangle.
func (g grid) roomBeside(r, aside screen.Rect, controls []block) screen.Rect {
	if aside.W == 0 && len(controls) > 0 {
		high, gaps := g.need(controls)
		r.H -= high + gaps + g.gap
	}
	return r
}

// moreButton is pagingButtons for a page that keeps its main button. The last part has no way on.
func (f *frame) moreButton(part, parts int, back screen.Item) (left, more screen.Item) {
	left, more = pagingButtons(part, parts, back, screen.Item{})
	more.Role = screen.Button
	return left, more
}

// quietButton returns the block of a button that is not the page's main one.
func (f *frame) quietButton(it screen.Item) block {
	high := max(leastTarget*f.g.mm, f.g.smallText()*2.2)
	return block{item: it, high: high, firm: true}
}
