package typeset

import (
	"sync"

	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"

	"okienko/widgets/fonts"
)

// Lines returns how many lines a text takes at a font size and width, both in pixels.
func Lines(text string, size, width float32) int {
	return len(Wrap(text, func(line string) bool { return Width(line, size) <= width }))
}

// Width returns the width of one line in semi-bold without kerning. The drawn text is as wide or
// slightly narrower.
func Width(line string, size float32) (width float32) {
	table := advances()
	for _, r := range line {
		if int(r) < len(table) {
			width += table[r]
		} else {
			width++ // a full em
		}
	}
	return width * size
}

// tabled covers Latin, Cyrillic and punctuation.
const tabled = 0x2100

// advances returns the widths of characters in ems.
var advances = sync.OnceValue(func() []float32 {
	face, err := sfnt.Parse(fonts.SemiBold)
	if err != nil {
		panic(err) // the font is compiled in
	}
	var buf sfnt.Buffer
	table, em := make([]float32, tabled), fixed.I(1000)
	for r := range table {
		glyph, _ := face.GlyphIndex(&buf, rune(r)) // 0 is the replacement glyph
		advance, _ := face.GlyphAdvance(&buf, glyph, em, font.HintingNone)
		table[r] = float32(advance) / float32(em)
	}
	return table
})
