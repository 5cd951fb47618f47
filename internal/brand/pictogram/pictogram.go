// Package pictogram provides the drawings that stand for an office's services, such as a passport
// or a car, for windows and web pages alike.
//
// To add a pictogram:
//
//  1. Add its strokes to drawings.go. Nothing is filled; see [Grid] for the sizes.
//  2. Add its label to the three pictogram.*.toml files in internal/text/i18n/catalogue.
//  3. Add its name to the list in docs/reference/office-file.md.
//  4. Run "make pictures".
//
// It needs no new feature level, because a program that does not know it shows the letter instead.
package pictogram

import (
	"strings"

	"okienko/internal/text/phrase"
)

// Grid is the side of a drawing, in SVG units. Its stroke is 2 units wide, like an icon's, but it
// is shown larger and has room for more detail.
const Grid = 32

// glyphPrefix keeps the names of pictograms apart from icons and the letters of series.
const glyphPrefix = "pictogram:"

// Names returns the names of all pictograms, with related matters side by side.
func Names() []string {
	names := make([]string, len(drawings))
	for i, d := range drawings {
		names[i] = d.name
	}
	return names
}

// Path returns a pictogram's strokes as the data of an SVG path, or "" if there is none of that name.
func Path(name string) string {
	for _, d := range drawings {
		if d.name == name {
			return d.path
		}
	}
	return ""
}

// Label returns the text that names what a pictogram stands for. An unknown name is its own label.
func Label(name string) phrase.Text {
	switch {
	case name == "":
		return phrase.T("pictogram.none")
	case name == "other": // in the catalogue, this key is a plural form
		return phrase.T("pictogram.other_matters")
	case Path(name) == "":
		return phrase.Literal(name)
	}
	return phrase.T("pictogram." + strings.ReplaceAll(name, "-", "_"))
}

// Glyph returns what a screen uses in place of an icon's name to show a pictogram. It returns ""
// for an unknown name, such as one that a later release has set.
func Glyph(name string) string {
	if Path(name) == "" {
		return ""
	}
	return glyphPrefix + name
}

// IsGlyph reports whether a screen's glyph is a pictogram.
func IsGlyph(glyph string) bool { return strings.HasPrefix(glyph, glyphPrefix) }

// SVG returns a glyph's drawing in black, in the form of an icon's file.
func SVG(glyph string) []byte {
	return []byte(`<svg xmlns="http://www.w3.org/2000/svg" width="32" height="32" viewBox="0 0 32 32" fill="none" stroke="#000000" ` +
		`stroke-width="2" stroke-linecap="round" stroke-linejoin="round"><path d="` + Path(strings.TrimPrefix(glyph, glyphPrefix)) + `"/></svg>`)
}
