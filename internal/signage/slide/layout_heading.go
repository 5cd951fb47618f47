package slide

import (
	"strings"
	"unicode/utf8"

	"okienko/office/signage"
)

// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold and light, and spacing in stack. The last number passed to set and
// setAtTop is the largest step, as a multiple of the usual text size. The number before it in
// setAtTop is the largest share of the free height. s.spread grows from 0 when there is height to
// spare. A page is crowded if some text is illegible or has no room.

const (
	minTitle        = 1.2  // steps; the names of rows have up to 1.15
	maxTitleShare   = 0.26 // of the page's height, above rows
	maxCaptionShare = 0.3  // likewise, of the text that a table's pages repeat
	maxRunningText  = 80   // letters that are repeated on every page, such as a unit or a date
)

// heading returns the title and text above a table, a list or a chart. It gives way before the rows
// do: a long title is set smaller. A list's later pages repeat one line of the title, and the text
// only if it is short or a footnote. Each page of a table or a chart has both, since they say what
// its numbers mean.
func (p *page) heading() block {
	const usualScale = 1.15 // of the usual text size

	title := bold(1.8, p.foreground).asHeadline()
	words := p.text()
	text := light(0.9, p.soft)
	tabular := len(p.Content.Data.Table.Rows) > 0
	if tabular {
		text.maxLines = p.maxCaptionLines(text)
	}

	switch {
	case p.Rows() == 0: // there are no rows to make room for, so the title keeps its size
	case p.Page > 1 && !tabular:
		title.maxLines = 1
		title.maxSize = p.free.w / (title.face.width(oneLine(p.title())) + widthSlack)
		if utf8.RuneCountInString(words) > maxRunningText && !strings.Contains(words, "*") {
			words = ""
		}
	default:
		whole := title.text(p.title())
		room := maxTitleShare * p.whole.h

		// fewest is the number of lines that the title takes at its smallest. On a slide of several
		// pages the title shrinks until it takes no more lines than that.
		fewest := len(whole.layOut(p.free.w, sizes{step: minHeadlineScale * p.minText() / title.steps}).elements)
		fits := func(step float64) bool {
			laid := whole.layOut(p.free.w, sizes{step: step})
			return laid.height <= room && (p.Pages <= 1 || len(laid.elements) <= fewest)
		}
		if usual := usualScale * p.usualSize; !fits(usual) {
			title.maxSize = title.steps * largestFitting(usual, p.minStep(), fits)
		}
	}

	return stack(0.25, title.text(p.title()), text.text(words))
}

// maxCaptionLines returns how many lines of text leave room for a table's rows, or 0 for no limit.
// A text that an editor has typed is whole on the first page, and on every page if it contains a
// footnote.
func (p *page) maxCaptionLines(text style) int {
	switch typed := p.Whole.Table.Caption == ""; {
	case typed && (p.Page <= 1 || strings.Contains(p.text(), "*")):
		return 0
	case p.Pages <= 1:
		return p.maxLines
	}
	return max(2, int(maxCaptionShare*p.whole.h/(text.leading()*p.minText())))
}

// setWithHeading fills the free area with the heading, a body and its footnote. Headings are the
// same size from slide to slide, unless the body needs the room.
func (p *page) setWithHeading(heading, body block, maxScale float64) {
	const (
		bodyGap      = 0.3 // usual text sizes above the body
		minBodyScale = 0.8 // of the usual text size
		usableMargin = 0.4 // the share of the margin into which the rows may reach
	)

	body = stack(0.45, body, p.footnote())
	before := *p

	// Try the heading at its usual size, with a body that stays smaller than the title. A TypeSize
	// other than 0 is a step that the pager has fixed for all pages of the slide, and rules this
	// out.
	if p.TypeSize == 0 {
		scale := 1.15
		if p.Pages > 1 && p.Content.Kind == signage.Table { // it goes on by columns, each time under its whole title
			scale = 1
		}
		p.setAtTop(heading, 0.5, scale)
		if size := p.titleSize(); size > 0 {
			maxScale = min(maxScale, size/minTitle/p.usualSize)
		}
		p.set(body, rect{p.free.x, p.free.y + bodyGap*p.usualSize, p.free.w, p.free.h - bodyGap*p.usualSize}, maxScale, start)
		if !p.isCrowded() && p.step >= minBodyScale*p.usualSize {
			return
		}
		*p = before
	}

	// Otherwise the heading and the body shrink together.
	area := p.free
	maxScale = 1.15
	if p.Pages > 1 {
		body = spread(body)
		maxScale = 1
		if area.bottom() >= p.padding(p.unpadded).bottom() { // no credit or code stands below
			area.h += usableMargin * p.margin()
		}
	}
	p.set(stack(0.7, heading, body), area, maxScale, start)
}

// titleSize returns the size of the title that has been set, or 0.
func (b box) titleSize() float64 {
	for _, e := range b.elements {
		if e.headline {
			return e.size
		}
	}
	return 0
}

// spread lets rows move further apart than usual. The pages of a slide share the type of the fullest,
// so the others have height left over.
func spread(rows block) block {
	const spreadFactor = 2.5
	return func(width float64, s sizes) box {
		s.spread *= spreadFactor
		return rows.layOut(width, s)
	}
}
