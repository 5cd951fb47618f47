package slide

import (
	"strings"
	"unicode"

	"golang.org/x/image/font/sfnt"
	"golang.org/x/text/unicode/norm"

	"okienko/internal/text/typeset"
)

// face is one weight of the typeface, in which glue is as wide as a space.
type face struct{ *typeset.Face }

func regular() face  { return face{typeset.Regular()} }
func semiBold() face { return face{typeset.SemiBold()} }

func (f face) glyph(r rune) (index sfnt.GlyphIndex, advance float64) {
	index, advance = f.Glyph(r)
	if r == rune(glue[0]) {
		_, advance = f.Glyph(' ')
	}
	return index, advance
}

// width returns the width of a line in ems, without kerning.
func (f face) width(line string) (width float64) {
	for _, r := range line {
		_, advance := f.glyph(r)
		width += advance
	}
	return width
}

// shortened returns a line that ends in an ellipsis and is at most width ems wide.
func (f face) shortened(line string, width float64) string {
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
