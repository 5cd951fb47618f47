package widgets

import (
	"image/color"

	"okienko/internal/brand"
)

// Branded returns the palette tinted with a town's colour, such as "#00843d". Every [Pair] keeps
// its contrast, and the colours of calls, warnings and the focus do not change. If p is [Contrast]
// or colour is empty, Branded returns p.
func (p Palette) Branded(colour string) Palette {
	c := brand.ParseColour(colour)
	if !c.IsSet() || p == Contrast {
		return p
	}
	return branded(branding{p, c})
}

// branding is the key under which a tinted palette is cached.
type branding struct {
	palette Palette
	colour  brand.Colour
}

// maxCachedBrandings is the number of tinted palettes that branded remembers.
const maxCachedBrandings = 8

// branded computes the result of [Palette.Branded]. Shade, Muted and Strong each map a colour of the
// palette to a variant of the town's colour, and tint applies one of them to some roles.
var branded = brand.Memoize(maxCachedBrandings, func(b branding) Palette {
	p := b.palette
	tint := func(shade func(color.RGBA) color.RGBA, roles ...Colour) {
		for _, role := range roles {
			p[role] = color.NRGBA(shade(color.RGBA(p[role])))
		}
	}

	tint(b.colour.Shade, Highlight, Line)
	tint(b.colour.Muted, Foreground, Soft, OnAction, OnCall, OnAlert, OnNotice, OnPlate)

	// A dark palette shows the town's colour in its backgrounds. A light palette keeps its
	// backgrounds, and shows the colour on the main button and the letter plates.
	isDark := Luminance(p[Background]) < Luminance(p[Foreground])
	if isDark {
		tint(b.colour.Shade, Background, Surface)
	} else {
		tint(b.colour.Strong, Action, Pressed)
		p[Plate] = p[Action]
	}
	return p
})
