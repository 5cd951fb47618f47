// Package fonts embeds the two weights of IBM Plex Sans used on every screen and on the paper
// ticket. A single typeface for kiosk, desk, hall and paper is central to the visual language
// (docs/developers/visual-language.md).
//
// Plex Sans was chosen because capital I, small l and 1 are distinct, its digits have equal width,
// and it fully covers Polish and Ukrainian, including the dots of "і" and "ї". The files are the
// unmodified originals under the SIL Open Font License (OFL.txt). The package imports no toolkit,
// so printing code can use it too.
package fonts

import _ "embed"

// Regular is the TrueType font for body text.
//
//go:embed IBMPlexSans-Regular.ttf
var Regular []byte

// SemiBold is the TrueType font for numbers, headings and labels.
//
//go:embed IBMPlexSans-SemiBold.ttf
var SemiBold []byte

// CapHeight is the height of a capital letter as a share of the font size, read
// from the OS/2 table (698 of 1000 units). Sizes that must be seen from a
// distance are computed from it (EN 301 549, 5.1.4).
const CapHeight = 0.698
