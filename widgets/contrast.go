package widgets

import (
	"fmt"
	"image/color"

	"okienko/internal/brand"
)

// This file lets tests check that a [Palette] is readable. It lists the colours that the widgets
// draw on one another, and the contrast that the accessibility guidelines (WCAG) require of them.

// Pair is a foreground and background colour that are used together.
type Pair struct {
	Front, Back Colour
	Text        bool // needs text contrast rather than shape contrast
}

// The minimum contrast ratios: 7:1 for text (WCAG 1.4.6), 10:1 for text in high-contrast mode, and
// 3:1 for borders, icons and the focus ring (WCAG 1.4.11).
const (
	TextContrast     = 7.0
	HighTextContrast = 10.0
	ShapeContrast    = 3.0
)

// Pairs lists every colour pair that the widgets draw. Add each new combination here, so that the
// test checks its contrast.
func Pairs() []Pair {
	return []Pair{
		{Foreground, Background, true}, {Foreground, Surface, true}, {Foreground, Highlight, true},
		{Soft, Background, true}, {Soft, Surface, true}, {Soft, Highlight, true},
		{Action, Background, true}, {Action, Surface, true}, {Action, Highlight, true},
		{Good, Background, true}, {Good, Surface, true}, {Good, Highlight, true},
		{Alert, Background, true}, {Alert, Surface, true}, {Alert, Highlight, true},
		{OnAction, Action, true}, {OnAction, Pressed, true},
		{OnCall, Call, true}, {OnAlert, Alert, true},
		{OnNotice, Notice, true}, {OnPlate, Plate, true},
		{Line, Background, false}, {Line, Surface, false}, {Line, Highlight, false},
		{Plate, Background, false}, {Plate, Surface, false}, {Plate, Highlight, false},
		{Focus, Background, false}, {Focus, Surface, false}, {Focus, Highlight, false},
	}
}

// Faults returns a description of each of the [Pairs] whose contrast in p is too low, or nil if
// there is none. text and shape are the minimum ratios, such as [TextContrast] and [ShapeContrast].
func Faults(p Palette, text, shape float64) []string {
	var faults []string
	for _, pair := range Pairs() {
		minimum := shape
		if pair.Text {
			minimum = text
		}

		if got := ContrastRatio(p[pair.Front], p[pair.Back]); got < minimum {
			faults = append(faults, fmt.Sprintf("colour %d on %d: %.2f:1, needs %.0f:1", pair.Front, pair.Back, got, minimum))
		}
	}
	return faults
}

// ContrastRatio returns the WCAG contrast ratio of two colours, from 1 to 21.
func ContrastRatio(a, b color.NRGBA) float64 { return brand.Contrast(color.RGBA(a), color.RGBA(b)) }

// Luminance returns the WCAG relative luminance of an opaque colour, from 0 for black to 1 for
// white.
func Luminance(c color.NRGBA) float64 { return brand.Luminance(color.RGBA(c)) }
