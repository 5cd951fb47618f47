package signage

import (
	"slices"

	"okienko/office/plan"
)

// An outage, such as a burst water main, is urgent. Its text may therefore reach the screens of
// other units without their approval, but its new pictures may not. See [ApproveItem.WordsFirst].
//
// A unit is an institution with screens of its own. To give units different pictures, the item's
// unpublished edition (Draft) is published as several copies, each with its [Audience]
// narrowed to some units. Published returns the published editions; approval.go describes them.

// HasApprovedPictures reports whether a unit, or plan.AllUnits, already shows all the pictures that a new edition of
// an outage would put on its screens.
func (s *State) HasApprovedPictures(p *plan.Plan, i Item, next *Edition, unit plan.UnitID) bool {
	there := []*Edition{next}
	if unit != plan.AllUnits {
		there = s.onlyIn(p, []plan.UnitID{unit}, next)
	}
	return len(there) == 0 || len(s.approvedPictures(i, there[0])) == len(next.Content.Media)
}

// approvedPictures returns the pictures of an edition that the item shows, as an outage, to the edition's whole audience.
func (s *State) approvedPictures(i Item, next *Edition) []Media {
	// A picture is kept if some published edition shows it wherever the new edition would.
	return without(next.Content.Media, func(m Media) bool {
		return !slices.ContainsFunc(i.Published(), func(old *Edition) bool {
			return old.Content.Kind == Outage && old.hasFile(m.File) && s.isWithin(next.Audience, old.Audience)
		})
	})
}

// isWithin reports whether outer includes every screen of inner, including any screen that is
// installed later.
func (s *State) isWithin(inner, outer Audience) bool {
	switch {
	case slices.ContainsFunc(s.Reached(inner), func(v Screen) bool { return !outer.Includes(v) }):
		return false
	case slices.ContainsFunc(outer.Tags, func(tag string) bool { return !slices.Contains(inner.Tags, tag) }):
		return false
	}
	return outer.Everywhere || !inner.Everywhere && len(except(inner.Units, outer.Units)) == 0
}

// onlyIn returns a copy of an edition for the screens of some units, or nothing if it is for none of them.
func (s *State) onlyIn(p *plan.Plan, units []plan.UnitID, edition *Edition) []*Edition {
	return s.excludingUnits(p, except(p.UnitIDs(), units), edition)
}

// withWordsFirst returns an outage's version after its own unit and some more have approved its draft. Every other unit
// gets the draft at once, but with only the pictures that it shows already, and is asked about the rest.
//
// For example, the waterworks announce a burst pipe with a map. The school's screen shows the words at once, and the map
// when the school has approved it.
func (s *State) withWordsFirst(p *plan.Plan, item Item, units []plan.UnitID) (v Version, allowed bool) {
	if item.Draft.Content.Kind != Outage {
		return v, false
	}

	var approved []plan.UnitID
	var meanwhile []*Edition // the copies with fewer pictures, for units that have yet to approve
	showing := s.UnitsShowing(p, item.Draft)
	for _, unit := range p.UnitIDs() {
		if unit == item.Unit || slices.Contains(units, unit) || slices.Contains(item.Approved.All(), unit) {
			approved = append(approved, unit)
			continue
		}
		if !slices.Contains(showing, unit) { // no screen there shows it; a copy that named the unit would make it awaited
			continue
		}
		for _, forUnit := range s.onlyIn(p, []plan.UnitID{unit}, item.Draft) { // at most one: the draft for this unit
			if kept := s.approvedPictures(item, forUnit); len(kept) < len(forUnit.Content.Media) {
				forUnit.Content = forUnit.Content.withOnlyPictures(kept)
				meanwhile = append(meanwhile, forUnit)
			} else {
				approved = append(approved, unit)
			}
		}
	}

	whole := s.onlyIn(p, approved, item.Draft)
	item.Version = Version{Phase: Submitted, Draft: item.Draft, Approved: ListOf(approved...)}
	item.Version = item.withPublished(append(whole, meanwhile...))
	if len(s.undecidedUnits(p, item)) > 0 {
		return item.Version, true
	}
	return Version{Phase: Published}.withPublished(whole), len(whole) > 0
}
