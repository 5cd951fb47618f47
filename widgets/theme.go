package widgets

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"okienko/widgets/fonts"
)

var (
	regularFont  = fyne.NewStaticResource("IBMPlexSans-Regular.ttf", fonts.Regular)
	semiBoldFont = fyne.NewStaticResource("IBMPlexSans-SemiBold.ttf", fonts.SemiBold)
)

// Theme is a toolkit theme with a palette and the project's typeface. This package's widgets take
// their palette from the app's theme, so changing the theme recolours them. Use NewThemedArea to give
// part of a window its own colours.
type Theme struct {
	fyne.Theme
	palette Palette
	sizes   *map[fyne.ThemeSizeName]float32 // set by OverrideSizes; a pointer keeps Theme comparable
}

// NewTheme returns a theme with palette p.
func NewTheme(p Palette) *Theme {
	return &Theme{Theme: theme.DefaultTheme(), palette: p}
}

// Palette returns the theme's palette.
func (t *Theme) Palette() Palette { return t.palette }

// Recolour gives the app another palette; the caller must refresh its objects. It is for frequent
// changes: for each new theme the toolkit parses the fonts again, and keeps up to 32 old copies.
func Recolour(p Palette) {
	settings := fyne.CurrentApp().Settings()
	if t, ours := settings.Theme().(*Theme); ours {
		t.palette = p
	} else {
		settings.SetTheme(NewTheme(p))
	}
}

// paletteCarrier passes a whole palette through the toolkit, which wraps an override theme and forwards
// only colours, fonts, icons and sizes. It poses as the shadow colour, since no shadows are drawn.
type paletteCarrier struct {
	color.Color
	palette Palette
}

// Color returns the palette's colours for the toolkit's own widgets. The variant is ignored: the
// palette, not the system, decides whether a screen is dark.
func (t *Theme) Color(name fyne.ThemeColorName, variant fyne.ThemeVariant) color.Color {
	if role, ok := toolkitColours[name]; ok {
		return t.palette[role]
	}

	switch name {
	case theme.ColorNameShadow:
		return paletteCarrier{color.Transparent, t.palette}
	case theme.ColorNameHover, theme.ColorNameScrollBarBackground:
		return color.Transparent
	}
	return t.Theme.Color(name, variant)
}

// toolkitColours maps the toolkit's colour names to roles. It must list every ForegroundOn name,
// since a missing one would be drawn in the toolkit's white.
var toolkitColours = map[fyne.ThemeColorName]Colour{
	theme.ColorNameBackground:          Background,
	theme.ColorNameForeground:          Foreground,
	theme.ColorNamePlaceHolder:         Soft,
	theme.ColorNameDisabled:            Soft,
	theme.ColorNameButton:              Surface,
	theme.ColorNameDisabledButton:      Background,
	theme.ColorNamePrimary:             Action,
	theme.ColorNameForegroundOnPrimary: OnAction,
	theme.ColorNameError:               Alert,
	theme.ColorNameForegroundOnError:   OnAlert,
	theme.ColorNameSuccess:             Good,
	theme.ColorNameForegroundOnSuccess: Surface,
	theme.ColorNameWarning:             Notice,
	theme.ColorNameForegroundOnWarning: OnNotice,
	theme.ColorNameFocus:               Marked, // the toolkit puts it behind the text of a menu's item
	theme.ColorNameSelection:           Marked,
	theme.ColorNameHyperlink:           Action,
	theme.ColorNamePressed:             Highlight,
	theme.ColorNameInputBackground:     Surface,
	theme.ColorNameInputBorder:         Line,
	theme.ColorNameScrollBar:           Line,
	theme.ColorNameSeparator:           Line,
	theme.ColorNameMenuBackground:      Surface,
	theme.ColorNameOverlayBackground:   Surface,
	theme.ColorNameHeaderBackground:    Surface,
}

// Font returns the project's typeface for all text styles. There is no italic.
func (t *Theme) Font(style fyne.TextStyle) fyne.Resource {
	if style.Bold {
		return semiBoldFont
	}
	if style.Symbol {
		return t.Theme.Font(style)
	}
	return regularFont
}

// OverrideSizes replaces some of the theme's sizes; nil restores the defaults. The caller must
// refresh its objects. Like Recolour, it avoids the cost of making a new theme.
func (t *Theme) OverrideSizes(sizes map[fyne.ThemeSizeName]float32) { t.sizes = &sizes }

// Size returns sizes suited to touch input and easy reading.
func (t *Theme) Size(name fyne.ThemeSizeName) float32 {
	if t.sizes != nil {
		if size, ok := (*t.sizes)[name]; ok {
			return size
		}
	}
	if size, ok := toolkitSizes[name]; ok {
		return size
	}
	return t.Theme.Size(name)
}

// toolkitSizes holds the sizes, in pixels, that Theme gives the toolkit's own widgets.
var toolkitSizes = map[fyne.ThemeSizeName]float32{
	theme.SizeNameText:            18,
	theme.SizeNameCaptionText:     16,
	theme.SizeNameSubHeadingText:  22,
	theme.SizeNameHeadingText:     30,
	theme.SizeNameInlineIcon:      24,
	theme.SizeNamePadding:         6,
	theme.SizeNameInnerPadding:    12,
	theme.SizeNameScrollBar:       24,
	theme.SizeNameScrollBarSmall:  8,
	theme.SizeNameScrollBarRadius: 4,
	theme.SizeNameInputBorder:     2,
	theme.SizeNameInputRadius:     fieldRadius,
	theme.SizeNameSelectionRadius: 6,
}

// paletteOf returns the palette of a widget's ThemedArea, or else of its theme. It falls back to Day
// under any other theme: that is a bug, but the screen must stay readable.
func paletteOf(o drawable) Palette {
	if own := o.ownPalette(); own != nil {
		return *own
	}

	// Our theme hands its palette over as the shadow colour; see paletteCarrier.
	shadow := theme.CurrentForWidget(o).Color(theme.ColorNameShadow, theme.VariantLight)
	if carrier, ok := shadow.(paletteCarrier); ok {
		return carrier.palette
	}
	return Day
}
