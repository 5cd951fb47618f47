package slide

import (
	"image/color"

	"okienko/office/plan"
	"okienko/office/signage"
)

// palette holds the colours of a slide. Grounds are dark, like the hall's board: a large bright panel
// dazzles. None has the amber of a call.
type palette struct {
	ground  color.RGBA
	bar     color.RGBA // the footer
	surface color.RGBA // rules and tiles
	ink     color.RGBA
	soft    color.RGBA // secondary text
	accent  color.RGBA // what is looked for first; text on it has the colour bar
}

var black, white = rgb(0x000000), rgb(0xFFFFFF)

func rgb(v uint32) color.RGBA { return color.RGBA{uint8(v >> 16), uint8(v >> 8), uint8(v), 0xFF} }

func shades(ground, bar, surface, soft, accent uint32) palette {
	return palette{rgb(ground), rgb(bar), rgb(surface), white, rgb(soft), rgb(accent)}
}

var palettes = map[plan.Colour]palette{
	"blue":   shades(0x123A73, 0x0A2550, 0x27508C, 0xDCE7F7, 0x9FD4FF),
	"green":  shades(0x14472F, 0x0B2F1E, 0x275C42, 0xDCEEE2, 0xB5E88F),
	"teal":   shades(0x07464F, 0x042E35, 0x1A5B65, 0xD8EEF0, 0x8AE8DC),
	"purple": shades(0x43266F, 0x2B164D, 0x5A3C88, 0xE9E1F6, 0xE2C2FF),
	"claret": shades(0x661A38, 0x450F25, 0x7F3050, 0xF7E1E8, 0xFFBFCB),
	"brown":  shades(0x50331F, 0x352012, 0x684933, 0xF3E7DC, 0xF6CFA6),
}

var contrast = shades(0x000000, 0x000000, 0x454545, 0xFFFFFF, 0xFFE100)

func paletteOf(c plan.Colour, s signage.Settings) palette {
	if s.Contrast {
		return contrast
	}
	if p, known := palettes[c]; known {
		return p
	}
	return palettes[plan.Colours()[0]]
}

// series returns the colour of a chart's nth series. The series is always named beside it too.
func (p palette) series(n int) color.RGBA {
	return []color.RGBA{p.accent, white, rgb(0xFF9E7A), rgb(0x5FD0A0), rgb(0xB7A6FF)}[n%(signage.MaxColumns-1)]
}

// signal is a colour that means something, and the colour of text on it.
type signal struct{ ground, ink color.RGBA }

var (
	levels = [...]signal{
		signage.Advice: {rgb(0xDCEBFF), black},
		signage.Yellow: {rgb(0xFFE11A), black},
		signage.Orange: {rgb(0xFF9633), black},
		signage.Red:    {rgb(0xB00D14), white},
	}
	// airIndex follows the colours of GIOŚ.
	airIndex = [signage.WorstAir + 1]signal{
		{rgb(0x66C21A), black}, {rgb(0xB0DD10), black}, {rgb(0xFFD911), black},
		{rgb(0xF59622), black}, {rgb(0xD41616), white}, {rgb(0x990000), white},
	}
	good  = signal{rgb(0x9CF5C0), black}
	plain = signal{white, black}
)

func levelSignal(l signage.Level) signal { return levels[max(signage.Advice, min(l, signage.Red))] }
