package slide

import (
	"image/color"
	"strings"

	"okienko/internal/typeset"
)

// style is a way to set text.
type style struct {
	face   *face
	steps  float64
	colour color.RGBA
	align  float64
	lines  int // if not 0, further lines give way to an ellipsis
}

func light(steps float64, c color.RGBA) style { return style{face: regular(), steps: steps, colour: c} }
func bold(steps float64, c color.RGBA) style  { return style{face: semiBold(), steps: steps, colour: c} }

func (t style) aligned(align float64) style { t.align = align; return t }
func (t style) atMost(lines int) style      { t.lines = lines; return t }

func (t style) heading() bool { return t.steps >= 1.5 }

// leading returns the height of a line, in ems.
func (t style) leading() float64 {
	if t.heading() {
		return 1.14
	}
	return 1.27
}

// widest measures the widest of some lines.
func (t style) widest(lines ...string) measure {
	most := 0.0
	for _, line := range lines {
		most = max(most, t.face.width(legibleSigns(line)))
	}
	return func(s sizes) float64 { return (most + 0.01) * s.of(t.steps) }
}

// at returns one line of text whose box begins at the left of r and has r's top.
func (t style) at(line string, r rect, size float64) element {
	w := t.face.width(line) * size
	return element{
		rect: rect{r.x + (r.w-w)*t.align, r.y, w, t.leading() * size},
		text: line, face: t.face, size: size, colour: t.colour, align: t.align,
	}
}

// line sets a text that is never broken, such as a number.
func (t style) line(text string) block {
	text = strings.ReplaceAll(legibleSigns(text), "\n", " ")
	return func(width float64, s sizes) box {
		e := t.at(text, rect{w: width}, s.of(t.steps))
		if e.w > width {
			return tooWide
		}
		return box{e.h, []element{e}}
	}
}

// text wraps a text. It shrinks for the sake of a long word, but breaks one that would not be legible whole.
func (t style) text(text string) block {
	if text = legibleSigns(text); text == "" {
		return nil
	}
	longest := t.longestWord(text)
	return func(width float64, s sizes) (out box) {
		size := max(min(s.of(t.steps), width/longest), s.of(0))
		if width < 2*size && width < longest*size*0.999 {
			return tooWide
		}
		blank := false
		for _, line := range t.wrap(text, width/size*1.0001, longest) {
			if line != "" {
				e := t.at(strings.TrimPrefix(line, "·\u00a0"), rect{0, out.height, width, 0}, size)
				out.add(e)
				out.height += e.h
			} else if !blank {
				out.height += size / 2
			}
			blank = line == ""
		}
		return out
	}
}

// longestWord returns the width, in ems, of the widest part of a text that should not be broken.
func (t style) longestWord(text string) (ems float64) {
	for _, word := range typeset.Words(text) {
		ems = max(ems, t.face.width(word))
	}
	return ems
}

// wrap breaks a text at a width in ems. The lines of a heading are evened out, and so are those
// that would leave a word alone on the last.
func (t style) wrap(text string, width, longestWord float64) []string {
	at := func(width float64) []string {
		return typeset.Wrap(text, func(line string) bool { return t.face.width(line) <= width })
	}
	lines := at(width)
	if t.lines > 0 && len(lines) > t.lines {
		return append(lines[:t.lines-1], t.face.shortened(lines[t.lines-1], width))
	}
	for len(lines) > 1 && (t.heading() || !strings.Contains(lines[len(lines)-1], " ")) && 0.92*width > longestWord {
		width *= 0.92
		narrower := at(width)
		if len(narrower) > len(lines) {
			break
		}
		lines = narrower
	}
	return lines
}

// joined puts a dot between those parts that are not empty.
func joined(parts ...string) string {
	var kept []string
	for _, part := range parts {
		if part = strings.TrimSpace(part); part != "" {
			kept = append(kept, part)
		}
	}
	return strings.Join(kept, " · ")
}

// longest sets one line: the whole text if that fits, or else the short one.
func (t style) longest(whole, short string) block {
	return func(width float64, s sizes) box {
		if laid := t.line(whole)(width, s); laid.height != tooWide.height {
			return laid
		}
		return t.atMost(1).text(short).in(width, s)
	}
}
