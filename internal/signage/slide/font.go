package slide

import (
	"strings"
	"sync"
	"unicode"

	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
	"golang.org/x/text/unicode/norm"

	"okienko/widgets/fonts"
)

// face is one weight of the typeface. It holds nothing that depends on a size, so it never grows.
type face struct {
	font     *sfnt.Font
	glyphs   [tabled]sfnt.GlyphIndex // 0 is the sign for a missing letter
	advances [tabled]float64         // in ems
}

const (
	tabled = 0x2800 // Latin, Greek, Cyrillic, punctuation, arrows and check marks
	em     = 1000   // the font's units
)

var regular, semiBold = parsed(fonts.Regular), parsed(fonts.SemiBold)

func parsed(data []byte) func() *face {
	return sync.OnceValue(func() *face {
		parsed, err := sfnt.Parse(data)
		if err != nil {
			panic(err) // the font is compiled in
		}
		f := &face{font: parsed}
		var buf sfnt.Buffer
		for r := range tabled {
			f.glyphs[r], _ = parsed.GlyphIndex(&buf, rune(r))
			advance, _ := parsed.GlyphAdvance(&buf, f.glyphs[r], fixed.I(em), font.HintingNone)
			f.advances[r] = float64(advance) / 64 / em
		}
		f.advances[glue[0]] = f.advances[' ']
		return f
	})
}

func (f *face) glyph(r rune) (index sfnt.GlyphIndex, advance float64) {
	if r >= tabled {
		r = tabled - 1 // which the font lacks too
	}
	return f.glyphs[r], f.advances[r]
}

// width returns the width of a line in ems, without kerning.
func (f *face) width(line string) (width float64) {
	for _, r := range line {
		_, advance := f.glyph(r)
		width += advance
	}
	return width
}

// shortened returns a line that ends in an ellipsis and is at most width ems wide.
func (f *face) shortened(line string, width float64) string {
	letters := []rune(line)
	for len(letters) > 0 && f.width(string(letters)+"…") > width {
		letters = letters[:len(letters)-1]
	}
	return strings.TrimRight(string(letters), " ,.;:·"+glue) + "…"
}

func lacking(r rune) bool {
	index, _ := regular().glyph(r)
	return index == 0 && !unicode.IsSpace(r)
}

// legibleSigns drops emoji and other ornaments that the font lacks. A missing letter stays, as a
// box, so that the reader sees that something is missing.
func legibleSigns(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Cf, r) || lacking(r) && !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return r
	}, norm.NFC.String(text)))
}
