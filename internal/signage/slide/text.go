package slide

import (
	"image/color"
	"strings"
	"unicode"
	"unicode/utf8"
)

// style is a way to set text.
type style struct {
	face   face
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
		most = max(most, t.face.width(oneLine(line)))
	}
	return func(s sizes) float64 { return (most + 0.01) * s.of(t.steps) }
}

// at returns one line of text whose box begins at the left of r and has r's top.
func (t style) at(line string, r rect, size float64) element {
	w := t.face.width(line) * size
	return element{
		rect: rect{r.x + (r.w-w)*t.align, r.y, w, t.leading() * size},
		text: strings.ReplaceAll(line, glue, " "), face: t.face, size: size, colour: t.colour, align: t.align,
	}
}

func oneLine(text string) string { return strings.Join(strings.Fields(legibleSigns(text)), " ") }

// line sets a text that is never broken, such as a number.
func (t style) line(text string) block {
	text = oneLine(text)
	return func(width float64, s sizes) box {
		e := t.at(text, rect{w: width}, s.of(t.steps))
		if e.w > width {
			return tooWide
		}
		return box{e.h, []element{e}}
	}
}

// text wraps a text. Words that belong together stay so, where the width allows.
func (t style) text(text string) block {
	if text = legibleSigns(text); text == "" {
		return nil
	}
	apart, tied := t.wrapped(text), glued(text)
	if tied == text {
		return apart
	}
	whole, longest := t.wrapped(tied), t.longestWord(tied)
	return func(width float64, s sizes) box {
		if longest*s.of(t.steps) > width {
			return apart(width, s)
		}
		return whole(width, s)
	}
}

// wrapped shrinks for the sake of a long word, but breaks one that would not be legible whole.
func (t style) wrapped(text string) block {
	longest, phrases := t.longestWord(text), phrasesOf(text)
	return func(width float64, s sizes) (out box) {
		size := max(min(s.of(t.steps), width/longest), s.of(0))
		if width < 2*size && width < longest*size*0.999 {
			return tooWide
		}
		blank := false
		for _, line := range t.wrap(text, phrases, width/size*1.0001, longest) {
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

func capital(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if size == 0 {
		return ""
	}
	return string(unicode.ToUpper(first)) + text[size:]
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
