package widgets

import (
	"image/color"
	"sort"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/internal/text/typeset"
)

// TextStyle says how a text is drawn and wrapped. Layouts also use it to measure a text, and to
// find the size at which the text fits.
type TextStyle struct {
	Size     float32 // in pixels
	Bold     bool    // use the semi-bold font
	Colour   Colour
	Align    fyne.TextAlign
	Lines    int  // the maximum number of lines; 0 means unlimited
	Ellipsis bool // end truncated text with "…"
	Middle   bool // centre vertically
}

// The distance between lines and the font's own line height, both relative to the text size.
const (
	lineSpacing    = 1.25
	fontLineHeight = 1.3
)

// probeSize is the text size at which widths are measured for comparing or scaling.
const probeSize = 100

// newTextLine returns an empty single-line text object.
func newTextLine() *canvas.Text { return canvas.NewText("", color.Transparent) }

// setText gives a line its text and the size, alignment and font of style, but not the colour.
func setText(line *canvas.Text, text string, style TextStyle) {
	line.Text = text
	line.TextSize = style.Size
	line.Alignment = style.Align
	line.FontSource = fontFor(style.Bold)
}

// centreCaps centres a line vertically in a rectangle by its capitals and digits, rather than by
// the font's box, which includes descenders.
func centreCaps(line *canvas.Text, x, y, w, h float32) {
	const capsBelowMiddle = 0.026 // of the size, from the metrics of the typeface
	box := fontLineHeight * line.TextSize
	place(line, x, y+(h-box)/2-capsBelowMiddle*line.TextSize, w, box)
}

func fontFor(bold bool) fyne.Resource {
	if bold {
		return semiBoldFont
	}
	return regularFont
}

// fittingTextSize returns the largest size, up to maxSize, at which text on one line is no wider than width.
func fittingTextSize(text string, bold bool, width, maxSize float32) float32 {
	probeWidth := measure(text, probeSize, bold)
	if probeWidth == 0 || width <= 0 {
		return maxSize
	}

	// Glyphs are rounded to pixels, so the proportional estimate may still be a little too wide.
	const step = 0.99
	size := min(maxSize, probeSize*width/probeWidth)
	for measure(text, size, bold) > width && size > 1 {
		size *= step
	}
	return size
}

// shrunkToWidth returns t reduced so that text fits width on one line.
func shrunkToWidth(t TextStyle, text string, width float32) TextStyle {
	t.Size = fittingTextSize(text, t.Bold, width, t.Size)
	return t
}

// minTextSize returns the lower limit for shrinking text: least, or half of size if least is unset.
// The limit is above zero, so that the search for a size ends even if nothing fits.
func minTextSize(least, size float32) float32 {
	if least > 0 {
		return min(least, size)
	}
	return size / 2
}

// wrappedHeight returns the height of text wrapped at width.
func (t TextStyle) wrappedHeight(text string, width float32) float32 {
	return t.height(len(t.wrap(text, width)))
}

// height returns the height of the given number of lines: one whole line of the font, plus
// lineSpacing for each further line.
func (t TextStyle) height(lines int) float32 {
	if lines == 0 {
		return 0
	}
	return (float32(lines-1)*lineSpacing + fontLineHeight) * t.Size
}

// shrunkToFit returns t shrunk until text fits the rectangle and the line limit without breaking a
// word. It stops at half size: such a text is too long, and the screen's test must catch that.
func (t TextStyle) shrunkToFit(text string, width, height float32) TextStyle {
	const step = 0.96
	minimum := t.Size / 2
	for t.Size > minimum && !t.fits(text, width, height) {
		t.Size *= step
	}
	return t
}

// fits reports whether all of text fits the rectangle and the line limit without breaking a word.
func (t TextStyle) fits(text string, width, height float32) bool {
	if measure(longestWord(text), t.Size, t.Bold) > width {
		return false
	}

	unlimited := t
	unlimited.Lines = 0
	lines := len(unlimited.wrap(text, width))
	return (t.Lines == 0 || lines <= t.Lines) && unlimited.height(lines) <= height
}

// wrap breaks text into lines and drops those beyond t.Lines, adding an ellipsis if t.Ellipsis is
// set.
func (t TextStyle) wrap(text string, width float32) []string {
	lines := typeset.Wrap(text, func(line string) bool { return measure(line, t.Size, t.Bold) <= width })
	if t.Lines == 0 || len(lines) <= t.Lines {
		return lines
	}

	if t.Ellipsis {
		lines[t.Lines-1] = t.shorten(strings.Join(lines[t.Lines-1:], " "), width)
	}
	return lines[:t.Lines]
}

// shorten truncates a line so that it fits width with a trailing ellipsis.
func (t TextStyle) shorten(line string, width float32) string {
	runes := []rune(line)

	// Find the first rune that no longer fits with the ellipsis. Its index is the number of runes
	// that do fit.
	fitting := sort.Search(len(runes), func(i int) bool {
		return measure(string(runes[:i+1])+"…", t.Size, t.Bold) > width
	})
	return strings.TrimRight(string(runes[:fitting]), " \u00a0") + "…"
}

// longestWord returns the widest word of a text.
func longestWord(text string) string {
	longest, width := "", float32(0)
	for word := range strings.FieldsSeq(text) {
		if w := measure(word, probeSize, true); w > width {
			longest, width = word, w
		}
	}
	return longest
}
