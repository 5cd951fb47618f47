package slide

import (
	"image/color"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/timescan"
	"okienko/internal/text/typeset"
)

// minHeadlineScale is the least ratio of a headline's size to the size of ordinary text.
const minHeadlineScale = 1.12

// widthSlack is added to the measured width of a text, in ems, so that rounding breaks no line.
const widthSlack = 0.01

// style describes how to set a text. A template starts from light or bold, as in bold(1.2,
// c).aligned(middle).text(s).
type style struct {
	face     face
	steps    float64 // the font size
	colour   color.RGBA
	align    float64
	maxLines int // if not 0, further lines give way to an ellipsis

	headline bool
	maxSize  float64 // if not 0, the pixels beyond which a headline grows only to stay larger than the rest

	paragraphGap measure    // if not nil, the least space between paragraphs
	ruleColour   color.RGBA // if set, paragraphs in large type stand further apart, with a thin line between them
	minRuledStep float64    // at this step and below, the room for those lines is saved

	timeColour      color.RGBA // if set, days and hours are bold and in this colour
	timeGround      color.RGBA // if set, they stand on a patch of this colour
	tiesPhrases     bool       // see readsTogether; a timeColour implies it
	breaksSentences bool       // each sentence begins a paragraph
}

func light(steps float64, c color.RGBA) style { return style{face: regular(), steps: steps, colour: c} }
func bold(steps float64, c color.RGBA) style  { return style{face: semiBold(), steps: steps, colour: c} }

func (t style) aligned(align float64) style { t.align = align; return t }
func (t style) atMost(lines int) style      { t.maxLines = lines; return t }

// asHeadline makes a text the page's title, which stays larger than the rest however tight the page is.
func (t style) asHeadline() style { t.headline = true; return t }

func (t style) isHeading() bool {
	const minHeadingSteps = 1.5
	return t.steps >= minHeadingSteps || t.headline
}

// size returns the font size in pixels at a scale.
func (t style) size(s sizes) float64 {
	size := s.fontSize(t.steps)
	if t.maxSize > 0 {
		size = max(min(size, t.maxSize), s.fontSize(minTitle))
	}
	if t.headline {
		return max(size, minHeadlineScale*s.fontSize(1))
	}
	return size
}

// leading returns the height of a line, in ems.
func (t style) leading() float64 {
	const (
		headingLeading = 1.14
		bodyLeading    = 1.27
	)

	if t.isHeading() {
		return headingLeading
	}
	return bodyLeading
}

// widest measures the widest of some lines.
func (t style) widest(lines ...string) measure {
	width := 0.0
	for _, line := range lines {
		width = max(width, t.face.width(oneLine(line)))
	}
	return func(s sizes) float64 { return (width + widthSlack) * t.size(s) }
}

// at returns one line of text at a font size, aligned within the width of r and at its top.
func (t style) at(line string, r rect, size float64) element {
	w := t.face.width(line) * size
	return element{
		rect:     rect{r.x + (r.w-w)*t.align, r.y, w, t.leading() * size},
		text:     line,
		face:     t.face,
		size:     size,
		colour:   t.colour,
		align:    t.align,
		headline: t.headline,
	}
}

// oneLine returns text without missing glyphs, and with single spaces in place of all white space.
func oneLine(text string) string { return strings.Join(strings.Fields(dropMissingGlyphs(text)), " ") }

// line returns a block with a text that is never wrapped, such as a number.
func (t style) line(text string) block {
	text = oneLine(text)
	return func(width float64, s sizes) box {
		e := t.at(text, rect{w: width}, t.size(s))
		if e.w > width {
			return tooWide
		}
		return box{e.h, []element{e}}
	}
}

// text returns a block that wraps a text, or nil if the text is empty. It shrinks to keep a long
// word whole, even below the legible size. It breaks only a string of letters that no reader would
// take for a word.
func (t style) text(text string) block {
	const (
		distinctScale = 1.1   // of ordinary text; a smaller headline does not stand out
		justAbove     = 1.001 // allows for rounding
		narrowEms     = 2
	)

	text = dropMissingGlyphs(text)
	if text == "" {
		return nil
	}

	var paragraphs [][]run

	// A run is a piece of text that stays on one line. The granularities divide runs ever more
	// finely: tied words such as "ul. Polna", single words, parts of words, and letters (see
	// text_wrap.go). oneLetter is the last, so as a length it covers the other three.
	var widest [oneLetter]float64 // in ems, the widest run at each of them
	for _, line := range t.typedLines(text) {
		runs := t.runsOf(line)
		// Several empty lines count as one. The text is trimmed, so its first line is never empty.
		if len(runs) > 0 || len(paragraphs[len(paragraphs)-1]) > 0 {
			paragraphs = append(paragraphs, runs)
		}
		for g := range oneLetter {
			widest[g] = max(widest[g], t.face.widestRun(runs, g))
		}
	}

	return func(width float64, s sizes) box {
		size := t.sizeFor(widest, width, s)
		// A headline that has shrunk to the size of the other text asks for a smaller step, while there is a legible one.
		outgrown := t.headline && size < distinctScale*s.fontSize(1) && s.fontSize(1) > justAbove*s.legible

		// The width is very small, and would break a word's part.
		isTooNarrow := width < narrowEms*size && width < roundingTolerance*widest[wordPart]*size
		if outgrown || isTooNarrow {
			return tooWide
		}
		return t.paragraphs(paragraphs, width, size, s)
	}
}

// typedLines returns the parts of a text that each begin a new line.
func (t style) typedLines(text string) (lines []string) {
	for line := range strings.Lines(text) {
		if t.breaksSentences {
			lines = append(lines, sentenceLines(line)...)
		} else {
			lines = append(lines, line)
		}
	}
	return lines
}

func (t style) runsOf(line string) []run {
	if t.timeColour.A != 0 {
		return t.face.paragraphWithTimes(line)
	}
	if t.tiesPhrases {
		return t.face.runs(typeset.TiedWords(line, readsTogether), tiedWords, false /* areBold */)
	}
	return t.face.paragraph(line)
}

// sizeFor returns the size of a text in a width, given its widest run at each granularity.
func (t style) sizeFor(widest [oneLetter]float64, width float64, s sizes) float64 {
	const (
		minPartScale = 0.55   // of the smallest text
		justBelow    = 0.9999 // allows for rounding
	)

	floor := s.fontSize(0) // the size of the smallest text at this step
	// Shrink as far as the floor to keep tied words together, or else whole words. Go below it only to keep a word's part whole.
	minSizes := [oneLetter]float64{tiedWords: floor, oneWord: floor, wordPart: minPartScale * floor}
	for g, minSize := range minSizes {
		if size := min(t.size(s), width/widest[g]); size >= justBelow*minSize {
			return size
		}
	}
	return floor
}

// paragraphs lays out paragraphs at a font size, and cuts them off after t.maxLines.
func (t style) paragraphs(all [][]run, width, size float64, s sizes) (out box) {
	const justAbove = 1.0001 // so that rounding breaks no line that just fits

	ems := justAbove * width / size
	var lines [][]run
	var spaced []int // the lines that begin a paragraph without an empty line before them
	for i, runs := range all {
		if t.paragraphGap != nil && i > 0 && endsParagraph(all[i-1], runs) {
			spaced = append(spaced, len(lines))
		}
		lines = append(lines, t.wrap(runs, ems)...)
	}

	for i, line := range lines {
		if len(line) == 0 {
			out.height += size / 2
			continue
		}
		if slices.Contains(spaced, i) {
			out.put(t.betweenParagraphs(width, s), 0, out.height)
		}

		text := lineText(line)
		more := i+1 < len(lines)
		isCutHere := more && len(out.elements)+1 == t.maxLines
		if isCutHere {
			text = t.face.elided(line, ems)
		}
		e := t.at(text, rect{0, out.height, width, 0}, size)
		if isCutHere {
			e.omits = []string{lineText(slices.Concat(all...))}
		} else {
			t.embolden(&e, line)
		}

		// A word is broken if the next line begins with a single letter from its middle.
		e.broken = more && first(lines[i+1]).granularity == oneLetter && !lines[i+1][0].spaced
		out.add(e)
		out.height += e.h
		if isCutHere {
			break
		}
	}
	return out
}

// betweenParagraphs returns the space between two paragraphs, with its line if it has one.
func (t style) betweenParagraphs(width float64, s sizes) box {
	const ruledGaps, thickness = 1.8, 0.04 // usual gaps, and ems

	gap := t.paragraphGap(s)
	if t.ruleColour.A == 0 || s.step <= t.minRuledStep {
		return box{height: gap}
	}
	line := rect{0, ruledGaps * gap / 2, width, math.Round(thickness * t.size(s))}
	return box{ruledGaps * gap, []element{filled(line, t.ruleColour, 0)}}
}

// embolden marks the bold runs of a line in its element, which is aligned at the start, and widens
// the element for them.
func (t style) embolden(e *element, line []run) {
	// Offsets count from the end, since lineText may drop a dot at the start.
	to := len(e.text)
	for _, r := range slices.Backward(line) {
		from := max(0, to-len(r.text))
		if r.isBold {
			if last := len(e.bold) - 1; last >= 0 && e.bold[last].From <= to+1 { // neighbours share a patch
				e.bold[last].From = from
			} else {
				e.bold = append(e.bold, timescan.Span{From: from, To: to})
			}
			e.boldColour, e.boldGround = t.timeColour, t.timeGround
			e.w += (r.width - t.face.width(r.text)) * e.size
		}
		to = from
		if r.spaced {
			to--
		}
	}
}

func capitalize(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if size == 0 {
		return ""
	}
	return string(unicode.ToUpper(first)) + text[size:]
}

// joinWithDots puts a dot between those parts that are not empty.
func joinWithDots(parts ...string) string {
	var kept []string
	for _, part := range parts {
		part = strings.TrimSpace(part)
		if part != "" {
			kept = append(kept, part)
		}
	}
	return strings.Join(kept, " · ")
}

// wholeOrShort sets one line: the whole text if that fits, or else the short one.
func (t style) wholeOrShort(whole, short string) block {
	return func(width float64, s sizes) box {
		if laid := t.line(whole)(width, s); laid.height != tooWide.height {
			return laid
		}
		return t.atMost(1).text(short).layOut(width, s)
	}
}
