package signage

import (
	"slices"

	"okienko/office/plan"
)

// HasApprovedPictures reports whether a unit, or plan.AllUnits, already shows all the pictures that a new edition of
// an outage would put on its screens.
func (s *State) HasApprovedPictures(p *plan.Plan, i Item, next *Post, unit plan.UnitID) bool {
	there := []*Post{next}
	if unit != plan.AllUnits {
		there = s.onlyIn(p, []plan.UnitID{unit}, next)
	}
	return len(there) == 0 || len(s.approvedPictures(i, there[0])) == len(next.Content.Media)
}

// approvedPictures returns the pictures of a post that the item shows, as an outage, to the post's whole audience.
func (s *State) approvedPictures(i Item, next *Post) []Media {
	// A picture is kept if some edition that hangs shows it wherever the new one would.
	return without(next.Content.Media, func(m Media) bool {
		return !slices.ContainsFunc(i.Hanging(), func(old *Post) bool {
			return old.Content.Kind == Outage && old.hasFile(m.File) && s.isWithin(next.Audience, old.Audience)
		})
	})
}

// isWithin reports whether an audience reaches no screen beyond another, not even one that is installed later.
func (s *State) isWithin(inner, outer Audience) bool {
	switch {
	case slices.ContainsFunc(s.Reached(inner), func(v Screen) bool { return !outer.Includes(v) }):
		return false
	case slices.ContainsFunc(outer.Tags, func(tag string) bool { return !slices.Contains(inner.Tags, tag) }):
		return false
	}
	return outer.Everywhere || !inner.Everywhere && len(except(inner.Units, outer.Units)) == 0
}

// onlyIn returns a copy of a post for the screens of some units, or nothing if it is for none of them.
func (s *State) onlyIn(p *plan.Plan, units []plan.UnitID, post *Post) []*Post {
	return s.excludingUnits(p, except(p.UnitIDs(), units), post)
}

// withWordsFirst returns an outage's version after its own unit and some more have approved its draft. Every other unit
// gets the draft at once, but with only the pictures that it shows already, and is asked about the rest.
//
// For example, the waterworks announce a burst pipe with a map. The school's screen shows the words at once, and the map
// when the school has approved it.
func (s *State) withWordsFirst(p *plan.Plan, i Item, units []plan.UnitID) (v Version, allowed bool) {
	if i.Draft.Content.Kind != Outage {
		return v, false
	}
	var approved []plan.UnitID
	var meanwhile []*Post // the copies with fewer pictures, for units that have yet to approve
	showing := s.UnitsShowing(p, i.Draft)
	for _, unit := range p.UnitIDs() {
		if unit == i.Unit || slices.Contains(units, unit) || slices.Contains(i.Approved.All(), unit) {
			approved = append(approved, unit)
			continue
		}
		if !slices.Contains(showing, unit) { // no screen there shows it; a copy that named the unit would make it awaited
			continue
		}
		for _, there := range s.onlyIn(p, []plan.UnitID{unit}, i.Draft) { // at most one: the draft for this unit
			if kept := s.approvedPictures(i, there); len(kept) < len(there.Content.Media) {
				there.Content = there.Content.withOnlyPictures(kept)
				meanwhile = append(meanwhile, there)
			} else {
				approved = append(approved, unit)
			}
		}
	}
	whole := s.onlyIn(p, approved, i.Draft)
	i.Version = Version{Phase: Submitted, Draft: i.Draft, Approved: ListOf(approved...)}
	i.Version = i.withPublished(append(whole, meanwhile...))
	if len(s.undecidedUnits(p, i)) > 0 {
		return i.Version, true
	}
	return Version{Phase: Published}.withPublished(whole), len(whole) > 0
}
