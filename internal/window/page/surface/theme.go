package surface

import (
	"image/color"
	"math"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"okienko/widgets"
)

// Colour is a colour. The zero value draws nothing.
type Colour = color.NRGBA

// Colours holds the colours by purpose: those of the palette, and the quieter ones that a dense
// window needs. OnX is for text on colour X.
type Colours struct {
	Background, Card, Highlight, Foreground, SecondaryText, Border Colour // Highlight lies behind a selection
	Action, OnAction, Pressed                                      Colour
	Alert, Good, Plate, OnPlate                                    Colour // Plate is the square behind the letter of a series

	Hover, Rule, DisabledText, Pale, AlertHighlight, FocusRing               Colour // Rule is a thin line, and Pale a chart's second series
	Caution, CautionHighlight                                                Colour // of a warning; only what is broken or does harm is Alert
	Sidebar, SidebarHover, OnSidebar, SidebarSecondaryText, SidebarFocusRing Colour
}

// Mix returns the opaque colour that is the given share (0 to 1) of the way from a to b.
func Mix(a, b Colour, share float32) Colour {
	part := int(share * 256)
	mix := func(a, b uint8) uint8 { return uint8((int(a)*(256-part) + int(b)*part) / 256) }
	return Colour{R: mix(a.R, b.R), G: mix(a.G, b.G), B: mix(a.B, b.B), A: math.MaxUint8}
}

// rgb converts 0xRRGGBB to a colour.
func rgb(v uint32) Colour {
	return Colour{R: uint8(v >> 16), G: uint8(v >> 8), B: uint8(v), A: math.MaxUint8}
}

func coloursOf(p widgets.Palette) Colours {
	c := Colours{
		Background:           p[widgets.Background],
		Card:                 p[widgets.Surface],
		Highlight:            p[widgets.Highlight],
		Foreground:           p[widgets.Foreground],
		SecondaryText:        p[widgets.Soft],
		Border:               p[widgets.Line],
		Action:               p[widgets.Action],
		OnAction:             p[widgets.OnAction],
		Pressed:              p[widgets.Pressed],
		Alert:                p[widgets.Alert],
		Good:                 p[widgets.Good],
		Plate:                p[widgets.Plate],
		OnPlate:              p[widgets.OnPlate],
		Hover:                rgb(0xF1F5F8),
		Rule:                 rgb(0xE2DDD1),
		DisabledText:         rgb(0x616D84),
		Pale:                 rgb(0xC5D5E3),
		AlertHighlight:       rgb(0xFCEEEC),
		FocusRing:            widgets.Staff[widgets.Focus],
		Caution:              rgb(0x7A4B00),
		CautionHighlight:     p[widgets.Notice],
		Sidebar:              p[widgets.Foreground],
		SidebarHover:         rgb(0x213A5E),
		OnSidebar:            rgb(0xFFFFFF),
		SidebarSecondaryText: rgb(0xC3CFE0),
		SidebarFocusRing:     rgb(0x7DB4FF),
	}

	if p == widgets.Contrast {
		c.Hover = c.Highlight
		c.Rule = rgb(0x8C8C8C)
		c.DisabledText = rgb(0xA6A6A6)
		c.Pale = rgb(0x6E6E6E)
		c.AlertHighlight = c.Card
		c.Caution = c.Foreground
		c.CautionHighlight = c.Card
		c.FocusRing = p[widgets.Focus]
		c.Sidebar = c.Background
		c.SidebarHover = c.Highlight
		c.SidebarSecondaryText = c.Foreground
		c.SidebarFocusRing = c.FocusRing
	}
	return c
}

// Theme gives Fyne's entries and dialogs the sizes of a surface.
type Theme struct {
	*widgets.Theme
	zoom float32
}

// sizes holds the sizes that a surface overrides in Fyne's theme, at a zoom of 100 %.
var sizes = map[fyne.ThemeSizeName]float32{
	theme.SizeNameText:           14,
	theme.SizeNameCaptionText:    12,
	theme.SizeNameSubHeadingText: 16,
	theme.SizeNameHeadingText:    22,
	theme.SizeNameInlineIcon:     18,
	theme.SizeNamePadding:        4,
	theme.SizeNameInnerPadding:   7,
	theme.SizeNameLineSpacing:    4,
	theme.SizeNameScrollBar:      10,
	theme.SizeNameScrollBarSmall: 4,
	theme.SizeNameInputBorder:    1,
	theme.SizeNameInputRadius:    6,
}

// Size implements fyne.Theme.
func (t *Theme) Size(name fyne.ThemeSizeName) float32 {
	if size, ok := sizes[name]; ok {
		return float32(math.Round(float64(size * t.zoom)))
	}
	return t.Theme.Size(name)
}

// Color implements fyne.Theme.
func (t *Theme) Color(name fyne.ThemeColorName, variant fyne.ThemeVariant) color.Color {
	if name == theme.ColorNameSelection && t.Palette() == widgets.Day {
		return rgb(0xB7D5F7)
	}
	return t.Theme.Color(name, variant)
}

// SetTheme sets the colours and the zoom, in percent, for the next drawing. It also changes the
// app's theme to match.
func (s *Surface) SetTheme(contrast bool, percent int) {
	palette := widgets.Day
	zoom := float32(percent) / 100
	if contrast {
		palette = widgets.Contrast
	}

	settings := fyne.CurrentApp().Settings()
	if t, ours := settings.Theme().(*Theme); !ours || t.zoom != zoom || t.Palette() != palette {
		settings.SetTheme(&Theme{widgets.NewTheme(palette), zoom})
	}
	s.setAppearance(palette, zoom)
}

func (s *Surface) setAppearance(palette widgets.Palette, zoom float32) {
	if colours := coloursOf(palette); colours != s.Colours || zoom != s.zoom {
		s.Colours = colours
		s.zoom = zoom
		s.focus.needsScroll = true
		clear(s.wrapped)
		s.root.Refresh()
	}
}
