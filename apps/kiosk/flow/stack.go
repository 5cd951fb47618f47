package flow

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/typeset"
	"okienko/internal/ui/screen"
)

// block is an item with the height it needs.
type block struct {
	item  screen.Item
	high  float32
	most  float32 // the height it may grow to
	least float32 // the height it may shrink to
	firm  bool    // never shrinks
	sink  bool    // it and later blocks align to the bottom, near the hand
}

// stack lays out blocks vertically. Spare space first grows the blocks, then goes above the first
// one with sink set. If they do not fit, they shrink and the view uses smaller text.
func (g grid) stack(r screen.Rect, blocks []block) []screen.Item {
	room := r.H - g.gap*float32(len(blocks)-1)
	want, firm, growth := float32(0), float32(0), float32(0)
	for _, b := range blocks {
		want += b.high
		if b.firm {
			firm += b.high
		}
		growth += max(0, b.most-b.high)
	}
	pressed, grown, spare := float32(1), float32(0), room-want
	switch {
	case spare < 0:
		pressed, spare = (room-firm)/(want-firm), 0
	case growth > 0:
		grown = min(1, spare/growth)
		spare -= grown * growth
	}
	if i := slices.IndexFunc(blocks, func(b block) bool { return !b.firm && b.high*pressed < b.least }); i >= 0 {
		blocks = slices.Clone(blocks)
		blocks[i].high, blocks[i].firm = blocks[i].least, true
		return g.stack(r, blocks)
	}
	items := make([]screen.Item, 0, len(blocks))
	y := r.Y
	for _, b := range blocks {
		if b.sink {
			y, spare = y+spare, 0
		}
		high := b.high + max(0, b.most-b.high)*grown
		if !b.firm {
			high -= b.high * (1 - pressed)
		}
		b.item.Rect = screen.Rect{X: r.X, Y: y, W: r.W, H: high}
		items = append(items, b.item)
		y += high + g.gap
	}
	return items
}

// minShrink is the smallest factor that blocks may shrink to.
const minShrink = 0.9

// crowded reports whether two columns (stacked in portrait) would shrink beyond minShrink.
func (g grid) crowded(r screen.Rect, left, right []block) bool {
	if g.wide {
		return g.tight(r, left) || g.tight(r, right)
	}
	return g.tight(r, append(slices.Clone(left), right...))
}

// parts divides blocks among as many screens as they need.
func (g grid) parts(r screen.Rect, blocks []block) [][]block {
	var parts [][]block
	first := 0
	for i := range blocks {
		if i > first && g.tight(r, blocks[first:i+1]) {
			parts, first = append(parts, blocks[first:i]), i
		}
	}
	return append(parts, blocks[first:])
}

func (g grid) tight(r screen.Rect, blocks []block) bool {
	high, gaps := g.need(blocks)
	return high*minShrink+gaps > r.H
}

// need returns the total natural height of blocks and that of the gaps between them.
func (g grid) need(blocks []block) (high, gaps float32) {
	for _, b := range blocks {
		high += b.high
	}
	return high, g.gap * float32(len(blocks)-1)
}

// lowered returns the body area for two columns (stacked in portrait), moved within reach in low
// mode.
func (f *frame) lowered(left, right []block) screen.Rect {
	high, gaps := f.g.need(append(slices.Clone(left), right...))
	if f.g.wide {
		one, between := f.g.need(left)
		other, among := f.g.need(right)
		high, gaps = max(one+between, other+among), 0
	}
	f.g.lower(high + gaps)
	return f.g.body(true)
}

// growing lets a block grow by a factor.
func (b block) growing(factor float32) block {
	b.most = b.high * factor
	return b
}

// FactLines and FactFrame are the height of one line of a fact and of the rest of it, as multiples
// of the text size. The view derives a fact's text size from its height.
const (
	FactLines = 1.44
	FactFrame = 2.3
)

// modest is the value of a fact that grows least with large text.
const modest = "modest"

// LargeFact returns the sizes of a fact and its caption with large text. A Prominent one grows most, as
// far as its width allows.
func LargeFact(it screen.Item, text, least, width float32) (size, caption float32) {
	if size = 1.31 * text; it.Value == Prominent {
		size = max(size, min(1.8*text, width/11))
	} else if it.Value == modest {
		size = 1.1 * text
	}
	return size, max(least, size*0.66)
}

// fact returns a block with an icon, a caption and details. Large text takes the place of the icon.
func (f *frame) fact(it screen.Item, width float32) block {
	it.Role = screen.Body
	g := f.g
	if g.large {
		size, caption := LargeFact(it, g.text, g.least, width)
		high := g.text * 0.5
		for _, t := range it.Detail {
			high += f.takes(t, size, width)
		}
		if !it.Label.Empty() {
			high += f.takes(it.Label, caption, width)
		}
		return block{item: it, high: high}.growing(1.2)
	}
	room := width - g.text*4.6
	b := block{item: it, high: g.text * FactFrame}
	for _, t := range it.Detail {
		b.high += g.text * FactLines * float32(f.lines(t, g.text*1.15, room))
	}
	return b.growing(1.8)
}

// takes returns the height of a wrapped text.
func (f *frame) takes(t phrase.Text, size, width float32) float32 {
	return 1.3 * size * float32(f.lines(t, size, width))
}

// lines returns how many lines a text takes in the language of the visit.
func (f *frame) lines(t phrase.Text, size, width float32) int {
	return max(1, typeset.Lines(i18n.Say(f.m.visit.lang, t), size, width))
}

// notice returns a block for a highlighted sentence.
func (f *frame) notice(it screen.Item, width float32) block {
	it.Role = screen.Notice
	g := f.g
	n := f.lines(it.Label, g.text*g.pick(0.95, 1), width-g.text*4.4)
	b := block{item: it, high: g.text * (1.25*float32(n) + 1.1)}
	// The lines at the smallest size, and margins that keep them off the edges.
	b.least = g.least * (1.25*float32(f.lines(it.Label, g.least, width-g.least*4.1)) + 0.8)
	return b.growing(1.15)
}
