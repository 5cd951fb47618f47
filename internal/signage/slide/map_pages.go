package slide

import (
	"slices"

	"okienko/office/signage"
)

// legendDivision has a map's places as its parts. Every page says where the reader stands.
func legendDivision(whole signage.Slide) division {
	places, here := placesOf(whole.Content.Marks)
	return division{parts: len(places), minParts: 3, cut: func(from, to int) signage.Slide {
		s := whole
		s.FirstRow, s.Content.Marks = from, slices.Concat(places[from:to], here)
		return s
	}}
}

// legendEnds spreads a legend over the fewest pages on which it is legible and leaves the map large.
func (g pager) legendEnds(m signage.Media) []int {
	const large = 0.3  // of the zone
	const maxPages = 3 // a small map is better than more pages
	for pages := 1; ; pages++ {
		ends := make([]int, pages)
		from, good := 0, true
		for i := range ends {
			ends[i] = (i + 1) * g.parts / pages
			if good {
				p := g.layOut(from, ends[i], 0, false)
				good = !p.isCrowded() && (pages >= maxPages || p.pictureElement().area() >= min(large*p.whole.area(), p.whole.contain(m).area()/2))
			}
			from = ends[i]
		}
		if good || pages*g.minParts >= g.parts {
			return ends
		}
	}
}
