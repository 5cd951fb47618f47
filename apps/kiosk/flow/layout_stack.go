package flow

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/typeset"
	"okienko/internal/ui/screen"
)

// Most pages are a column of blocks. This file measures the blocks and stacks them. It measures
// text with the same font and margins as the view's widgets, so the two must change together.
//
// A fact is a block with a caption and details, such as "Go to" and "Room 3". A notice is a
// highlighted sentence.

// block is an item with the height that it needs.
type block struct {
	item         screen.Item
	beside       screen.Item // if set, it takes the right half
	height       float32
	wantedHeight float32 // reached before any block grows to its maxHeight
	maxHeight    float32 // zero if the block does not grow
	minHeight    float32
	fixed        bool // never shrinks
	alignBottom  bool // this block and later blocks align to the bottom, near the hand
}

// stack lays out blocks vertically. Spare space first grows the blocks, then goes above the first
// one with alignBottom set. If they do not fit, they shrink and the view uses smaller text.
func (g grid) stack(r screen.Rect, blocks []block) []screen.Item {
	blocks = g.withWantedHeights(r, blocks)
	room := r.H - g.gap*float32(len(blocks)-1)
	naturalHeight := float32(0)
	fixedHeight := float32(0)
	possibleGrowth := float32(0)
	for _, b := range blocks {
		naturalHeight += b.height
		if b.fixed {
			fixedHeight += b.height
		}
		possibleGrowth += max(0, b.maxHeight-b.height)
	}

	shrink := float32(1) // the factor for the blocks that are not fixed
	grown := float32(0)  // the share of its possible growth that each block gets
	spare := room - naturalHeight
	switch {
	case spare < 0:
		shrink = (room - fixedHeight) / (naturalHeight - fixedHeight)
		spare = 0
	case possibleGrowth > 0:
		grown = min(1, spare/possibleGrowth)
		spare -= grown * possibleGrowth
	}

	// A block that would get too low is fixed at its least height, and the others share the room anew.
	getsTooLow := func(b block) bool { return !b.fixed && b.height*shrink < b.minHeight }
	if i := slices.IndexFunc(blocks, getsTooLow); i >= 0 {
		blocks = slices.Clone(blocks)
		blocks[i].height = blocks[i].minHeight
		blocks[i].fixed = true
		return g.stack(r, blocks)
	}

	items := make([]screen.Item, 0, len(blocks))
	y := r.Y
	for _, b := range blocks {
		if b.alignBottom {
			y += spare
			spare = 0
		}
		height := b.height + max(0, b.maxHeight-b.height)*grown
		if !b.fixed {
			height -= b.height * (1 - shrink)
		}

		b.item.Rect = screen.Rect{X: r.X, Y: y, W: r.W, H: height}
		if b.beside.ID == "" {
			items = append(items, b.item)
		} else {
			halves := columns(b.item.Rect, g.gap, 1, 1)
			b.item.Rect = halves[0]
			b.beside.Rect = halves[1]
			items = append(items, b.item, b.beside)
		}
		y += height + g.gap
	}
	return items
}

// withWantedHeights shares a rectangle's spare height among the blocks that want more.
func (g grid) withWantedHeights(r screen.Rect, blocks []block) []block {
	spare := -g.overflow(r, blocks)
	var lack float32
	for _, b := range blocks {
		lack += max(0, b.wantedHeight-b.height)
	}
	if spare <= 0 || lack == 0 {
		return blocks
	}

	blocks = slices.Clone(blocks)
	for i, b := range blocks {
		blocks[i].height += max(0, b.wantedHeight-b.height) * min(1, spare/lack)
	}
	return blocks
}

// minShrink is the smallest factor that blocks may shrink to.
const minShrink = 0.9

// isCrowded reports whether two columns (stacked in portrait) would shrink beyond minShrink.
func (g grid) isCrowded(r screen.Rect, left, right []block) bool {
	if g.landscape {
		return g.isTooTight(r, left) || g.isTooTight(r, right)
	}
	return g.isTooTight(r, append(slices.Clone(left), right...))
}

// parts divides blocks among as many screens as they need.
func (g grid) parts(r screen.Rect, blocks []block) [][]block {
	var parts [][]block
	first := 0
	for i := range blocks {
		if i > first && g.isTooTight(r, blocks[first:i+1]) {
			parts = append(parts, blocks[first:i])
			first = i
		}
	}
	return append(parts, blocks[first:])
}

// isTooTight reports whether blocks would have to shrink beyond minShrink to fit r.
func (g grid) isTooTight(r screen.Rect, blocks []block) bool {
	height, gaps := g.totalHeight(blocks)
	return height*minShrink+gaps > r.H
}

// totalHeight returns the sum of the blocks' natural heights, and the sum of the gaps between them.
func (g grid) totalHeight(blocks []block) (height, gaps float32) {
	for _, b := range blocks {
		height += b.height
	}
	return height, g.gap * float32(len(blocks)-1)
}

// reachableBody returns the body area for two columns (stacked in portrait), moved within reach in low
// mode. It is moved no further than lets the blocks keep their wanted heights.
func (f *frame) reachableBody(left, right []block) screen.Rect {
	left, right = atWantedHeights(left), atWantedHeights(right)
	height, gaps := f.grid.totalHeight(append(slices.Clone(left), right...))
	if f.grid.landscape {
		leftHeight, leftGaps := f.grid.totalHeight(left)
		rightHeight, rightGaps := f.grid.totalHeight(right)
		height = max(leftHeight+leftGaps, rightHeight+rightGaps)
		gaps = 0 // height includes them
	}
	f.grid.lowerIntoReach(height + gaps)
	return f.grid.body(withActionRow)
}

// atWantedHeights returns a copy of blocks in which each is at least as high as it wants to be.
func atWantedHeights(blocks []block) []block {
	blocks = slices.Clone(blocks)
	for i, b := range blocks {
		blocks[i].height = max(b.height, b.wantedHeight)
	}
	return blocks
}

// growing lets a block grow by a factor.
func (b block) growing(factor float32) block {
	b.maxHeight = b.height * factor
	return b
}

// FactLines and FactFrame are the height of one line of a fact and of the rest of it, as multiples
// of the text size. The view derives a fact's text size from its height.
const (
	FactLines = 1.44
	FactFrame = 2.3
)

// Leading is the value of the fact that answers its page's question, and of the button that takes the ticket.
const Leading = "leading"

// PlainFactSizes returns the text sizes of a Leading or minor fact and of its caption, without
// large text. The caption follows the width, but is never smaller than the body text.
func PlainFactSizes(it screen.Item, text, width float32) (size, caption float32) {
	const (
		lineEms         = 28   // the width, in ems of the caption
		maxCaptionScale = 1.25 // of the body text
		leadingScale    = 2    // of the caption
	)

	caption = min(max(text, width/lineEms), maxCaptionScale*text)
	if it.Minor {
		return caption, caption
	}
	return leadingScale * caption, caption
}

// modest is the value of a fact that grows less than others with large text.
const modest = "modest"

// LargeFactSizes returns the sizes of a fact and its caption with large text. A Prominent or Leading one grows most, as
// far as its width allows.
func LargeFactSizes(it screen.Item, text, minSize, width float32) (size, caption float32) {
	// The width must hold about this many ems of a grown fact.
	const minLineEms = 11
	const captionScale = 0.66

	// Multiples of the body text, for each kind of fact.
	const (
		ordinaryScale  = 1.31
		prominentScale = 1.8
		leadingScale   = 2.1
		modestScale    = 1.1
	)

	size = ordinaryScale * text
	switch {
	case it.Minor:
		size = text
	case it.Value == Prominent:
		size = max(size, min(prominentScale*text, width/minLineEms))
	case it.Value == Leading:
		size = max(size, min(leadingScale*text, width/minLineEms))
	case it.Value == modest:
		size = modestScale * text
	}
	return size, max(minSize, size*captionScale)
}

const factPaddingEms = 0.5 // for a fact without an icon

// fact returns a block with an icon, a caption and details. With large text it has no icon.
func (f *frame) fact(it screen.Item, width float32) block {
	// How many times its height the block may become if the page has room.
	const (
		maxGrowth      = 1.8
		maxLargeGrowth = 1.2
	)

	it.Role = screen.Body
	g := f.grid
	if g.large {
		size, caption := LargeFactSizes(it, g.text, g.minText, width)
		height := g.text*factPaddingEms + f.detailHeight(it, size, caption, width)
		if !it.Label.Empty() {
			height += f.textHeight(it.Label, caption, width)
		}
		if it.Minor { // its text cannot shrink, so the block must hold it even at minShrink
			height /= minShrink
		}
		return block{item: it, height: height}.growing(maxLargeGrowth)
	}

	if it.Minor || it.Value == Leading {
		return f.plainFact(it, width)
	}

	const iconEms, detailScale = 4.6, 1.15
	room := width - g.text*iconEms
	b := block{item: it, height: g.text * FactFrame}
	for _, t := range it.Detail {
		b.height += g.text * FactLines * float32(f.lineCount(t, g.text*detailScale, room))
	}
	return b.growing(maxGrowth)
}

// plainFact returns a fact without an icon: a Leading one, which takes the spare room of its page, or a minor one.
func (f *frame) plainFact(it screen.Item, width float32) block {
	const (
		labelGapEms    = 0.35 // below a minor fact's label
		maxMinorGrowth = 1.4
		maxLeadingEms  = 30 // so high that it gets most of the spare room
	)

	it.Glyph = ""
	size, caption := PlainFactSizes(it, f.grid.text, width)
	b := block{item: it, height: f.grid.text * factPaddingEms}
	if !it.Label.Empty() {
		b.height += f.textHeight(it.Label, caption, width)
	}
	b.height += f.detailHeight(it, size, caption, width)
	if it.Minor {
		b.height += size * labelGapEms
		return b.growing(maxMinorGrowth)
	}
	b.maxHeight = f.grid.text * maxLeadingEms
	return b
}

// detailHeight returns the height of a fact's details.
func (f *frame) detailHeight(it screen.Item, size, caption, width float32) (height float32) {
	if w, ok := EmphasizeWait(it, f.model.session.lang, size, width); ok {
		return f.textHeight(phrase.Literal(w.Lead), caption, width) + f.textHeight(phrase.Literal(w.Time), w.Size, width)
	}
	for _, t := range it.Detail {
		height += f.textHeight(t, size, width)
	}
	return height
}

// textHeight returns the height of a wrapped text.
func (f *frame) textHeight(t phrase.Text, size, width float32) float32 {
	return textLineEms * size * float32(f.lineCount(t, size, width))
}

// lineCount returns how many lines a text takes in the language of the session.
func (f *frame) lineCount(t phrase.Text, size, width float32) int {
	return max(1, typeset.Lines(i18n.Localize(f.model.session.lang, t), size, width))
}

// The room that a notice needs beside its text (for the icon and margins), and above and below it.
// The smaller values apply to a notice at its least height.
const (
	noticeSideEms       = 4.4
	noticePaddingEms    = 1.1
	noticeMinSideEms    = 4.1
	noticeMinPaddingEms = 0.8
)

// notice returns a block for a highlighted sentence.
func (f *frame) notice(it screen.Item, width float32) block {
	const (
		textScale = 0.95 // of regular body text
		maxGrowth = 1.15
	)

	it.Role = screen.Notice
	g := f.grid
	lines := f.lineCount(it.Label, g.text*g.byTextSize(textScale, 1), width-g.text*noticeSideEms)
	b := block{item: it, height: g.text * (labelLineEms*float32(lines) + noticePaddingEms)}

	smallLines := f.lineCount(it.Label, g.minText, width-g.minText*noticeMinSideEms)
	b.minHeight = g.minText * (labelLineEms*float32(smallLines) + noticeMinPaddingEms)
	return b.growing(maxGrowth)
}
