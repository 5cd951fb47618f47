package slide

import (
	"image/color"
	"slices"
)

// piece is a block, mostly of text, and the width in which it needs only one line.
type piece struct {
	block
	width measure
}

func (t style) piece(text string) piece { return piece{t.text(text), t.widest(text)} }

// atEnds puts two pieces at the ends of one line. It is tooWide if they do not fit.
func atEnds(left, right piece) block {
	const gap = 0.6
	row := trailing(left.block, gap, middle, right.block, right.width)
	return func(width float64, s sizes) box {
		if left.width(s)+gap*s.step+right.width(s) > width {
			return tooWide
		}
		return row(width, s)
	}
}

// flowing puts pieces one after another like words, starting a new line when the next does not fit.
func flowing(gap float64, pieces ...piece) block {
	pieces = slices.DeleteFunc(slices.Clone(pieces), func(v piece) bool { return v.block == nil })
	if len(pieces) == 0 {
		return nil
	}

	return func(width float64, s sizes) (out box) {
		var widths []float64
		var line []block
		taken := 0.0
		for i, v := range pieces {
			widths = append(widths, min(v.width(s), width))
			line = append(line, v.block)
			taken = taken + v.width(s) + gap*s.fontSize(1)
			if i == len(pieces)-1 || taken+pieces[i+1].width(s) > width {
				const baseline = 0.78 // of a line's height
				out.put(columns(s, widths, gap*s.fontSize(1), baseline, line...), 0, out.height)
				widths, line, taken = nil, nil, 0
			}
		}
		return out
	}
}

// firstThatFits sets the first block that is not too wide.
func firstThatFits(blocks ...block) block {
	return func(width float64, s sizes) box {
		for _, b := range blocks {
			if laid := b.layOut(width, s); laid.height != tooWide.height {
				return laid
			}
		}
		return tooWide
	}
}

// lastResort allows a block only once the type has shrunk to its usual size. Until then, smaller
// type may make room for a better layout.
func (p *page) lastResort(b block) block {
	return func(width float64, s sizes) box {
		if s.step > p.usualSizes().step {
			return tooWide
		}
		return b.layOut(width, s)
	}
}

// usualSizes returns the scale at which a template chooses its layout, so that all its pages choose
// alike.
func (p *page) usualSizes() sizes {
	const scale = 0.85 // of the usual text size
	return sizes{step: scale * p.usualSize, legible: min(p.legible, p.usualSize)}
}

// striped puts a row on a background that reaches into the margins, so that its text stays in line
// with the title.
func (p *page) striped(background color.RGBA, row block) block {
	const (
		minPadding    = 0.08 // steps
		paddingGrowth = 0.7  // steps for each unit of spread
		overhang      = 0.35 // of the margin
		radius        = 0.2  // steps
	)

	return func(width float64, s sizes) (out box) {
		inner := padded(0, minPadding+paddingGrowth*s.spread, row)(width, s)
		if background != p.background {
			out.add(filled(rect{0, 0, width, inner.height}.inset(-overhang*p.margin(), 0), background, radius*s.step))
		}
		out.put(inner, 0, 0)
		return out
	}
}
