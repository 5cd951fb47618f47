package slide

import (
	"slices"

	"okienko/internal/brand"
	"okienko/office/plan"
	"okienko/office/signage"
)

// StylesFor returns the styles that suit a content, the most fitting first.
func StylesFor(c signage.Content) []signage.Style {
	const coloured, light, night, photo = signage.Coloured, signage.Light, signage.Night, signage.Photographic
	switch c.Kind {
	case signage.Notice, signage.Countdown:
		if m := first(c.Media); m.Width > m.Height { // an upright one is mostly a poster, with words of its own
			return []signage.Style{coloured, light, night, photo}
		}
	case signage.News:
		return []signage.Style{light, coloured, night, photo}
	case signage.Picture, signage.Gallery, signage.Document, signage.Film, signage.Warnings:
		return []signage.Style{night, coloured, light}
	case signage.Outage, signage.Map, signage.Table, signage.Chart, signage.Contacts:
		return []signage.Style{light, night, coloured}
	}
	return []signage.Style{coloured, light, night}
}

// DefaultStyle returns the style for new content, given those of the items that are shown already: of the two
// most fitting, the rarer. It is never the photographic one, which crops and so needs an editor's eye.
// A town with a bright colour gets the light style in place of the dark one. Figures are always light, as on paper.
func DefaultStyle(c signage.Content, colour plan.Colour, inUse []signage.Style) signage.Style {
	if c.Kind == signage.Table || c.Kind == signage.Chart {
		return signage.Light
	}
	used := map[signage.Style]int{}
	for _, s := range inUse {
		used[s]++
	}
	fitting := StylesFor(c)[:2]
	if i := slices.Index(fitting, signage.Night); i >= 0 && brand.ParseColour(colour).Bright() {
		fitting[i] = signage.Light
	}
	return slices.MinFunc(fitting, func(a, b signage.Style) int { return used[a] - used[b] })
}
