package signage

import (
	"reflect"
	"slices"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An item can be meant for the screens of several units, and each unit approves for its own
// screens. Until all have approved a draft, the units show different editions.
//
// For example, the school corrects a notice that the library shows too. Once the school has
// approved the draft, Live is a copy of the draft whose audience is narrowed to the school, and
// Earlier contains the old edition, narrowed to the library. When the library approves too, only
// Live is left.
//
// A unit is an institution with screens of its own, and an edition is one saved state of an
// item. Live is the newest published edition, and Draft the edition that is not published yet.
// The helper without(list, f) drops the elements for which f is true.

// Published returns the published editions, the newest first, or nil if there are none. The caller
// may modify the slice, but not the editions.
func (v Version) Published() []*Edition {
	if v.Live == nil {
		return nil
	}
	return append([]*Edition{v.Live}, v.Earlier.All()...)
}

// On returns a copy of the item in which Live is the edition that is published for screen. If no
// edition is published for that screen, Live is unchanged.
func (i Item) On(screen Screen) Item {
	reachesScreen := func(e *Edition) bool { return e.Audience.Includes(screen) }
	if n := slices.IndexFunc(i.Earlier.All(), reachesScreen); n >= 0 && !reachesScreen(i.Live) {
		i.Live = i.Earlier.All()[n]
	}
	return i
}

// PublishedOn reports whether an edition is published for a screen.
func (v Version) PublishedOn(screen Screen) bool {
	reachesScreen := func(e *Edition) bool { return e != nil && e.Audience.Includes(screen) }
	return reachesScreen(v.Live) || slices.ContainsFunc(v.Earlier.All(), reachesScreen)
}

// UnitsShowing returns the units that the audiences of editions name, or in which they include a
// screen with room for content.
func (s *State) UnitsShowing(p *plan.Plan, editions ...*Edition) []plan.UnitID {
	return without(p.UnitIDs(), func(u plan.UnitID) bool {
		return !slices.ContainsFunc(editions, func(edition *Edition) bool { return s.reachesUnit(edition.Audience, u) })
	})
}

// reachesUnit reports whether an audience names a unit, one of its screens or its web, or includes a screen that has room for content.
func (s *State) reachesUnit(a Audience, u plan.UnitID) bool {
	if slices.Contains(a.Units, u) || slices.Contains(a.Web, u) {
		return true
	}
	return slices.ContainsFunc(s.Screens, func(v Screen) bool {
		if v.Settings.Unit != u {
			return false
		}
		hasRoom := v.Settings.Layout != QueueAlone
		return slices.Contains(a.Screens, v.ID) || hasRoom && a.Includes(v)
	})
}

// Awaited returns the units that have yet to approve an item's draft, because it would change their
// screens. It returns nil if the item has no draft.
func (s *State) Awaited(p *plan.Plan, i Item) []plan.UnitID {
	if i.Draft == nil {
		return nil
	}

	units := s.undecidedUnits(p, i)
	// Somebody must always approve: if no unit's screens are left to decide for, the item's own unit does.
	if (len(units) == 0 || i.AwaitsOwner()) && !slices.Contains(units, i.Unit) {
		units = append(units, i.Unit)
	}
	return units
}

// undecidedUnits returns the units that show the item, or would show its draft, and have not approved the draft.
func (s *State) undecidedUnits(p *plan.Plan, i Item) []plan.UnitID {
	return except(s.UnitsShowing(p, append(i.Published(), i.Draft)...), i.Approved.All())
}

// AwaitsOwner reports whether the item's own unit must approve before any other can. It must if the item is withdrawn,
// needs a consent, closes or reopens that unit, or was cancelled and is to take place after all.
func (i Item) AwaitsOwner() bool {
	switch {
	case slices.Contains(i.Approved.All(), i.Unit):
		return false
	case i.Phase == Withdrawn, i.consentEnds() != 0:
		return true
	case i.Draft == nil:
		return false
	}

	closesOrReopens := i.Draft.Content.Closes || i.Live != nil && i.Live.Content.Closes
	wasCancelled := i.Cancelled.At != 0 && (i.Live == nil || i.IsCancelled(i.Live))
	reinstates := wasCancelled && !i.IsCancelled(i.Draft)
	return closesOrReopens || reinstates
}

// approvedFor returns the item's version after some more units have approved its draft. Their
// screens get the draft, and the other units keep the edition that they have. With retracts, the
// item's own unit takes those older editions down as well. It returns false if a unit's approval is
// not awaited, or if the item's own unit must approve first.
func (s *State) approvedFor(queueState *queue.State, i Item, units []plan.UnitID, retracts bool) (v Version, allowed bool) {
	p := &queueState.Plan
	areAwaited := len(except(units, s.Awaited(p, i))) == 0
	skipsOwner := i.AwaitsOwner() && !slices.Contains(units, i.Unit)
	if !areAwaited || skipsOwner {
		return v, false
	}

	// others are the units that have still not approved.
	others := except(p.UnitIDs(), slices.Concat(i.Approved.All(), units))
	i.Approved = ListOf(except(p.UnitIDs(), others)...) // the earlier and the new ones, each once and in plan order
	approved := s.excludingUnits(p, others, i.Draft)    // the draft for their screens alone: one edition, or none

	// Once the item's own unit approves, the older editions end no later than the draft, or at once
	// if it retracts them.
	if queueState.AtLevel(feature.Retraction) && slices.Contains(units, i.Unit) {
		i.Version = i.withPublished(afterCorrection(i.Published(), i.Draft, retracts))
	}

	switch {
	case len(s.undecidedUnits(p, i)) > 0: // some units have yet to approve, so the draft stays submitted
		v = Version{Phase: Submitted, Draft: i.Draft, Approved: i.Approved}
		keptByOthers := s.excludingUnits(p, i.Approved.All(), i.Published()...)
		return v.withPublished(append(approved, keptByOthers...)), true
	case len(approved) == 0: // all screens that the draft names have been removed
		return v, false
	}
	return Version{Phase: Published, Live: approved[0]}, true
}

// withdrawnFrom returns the item's version after it is taken off the screens of some units. It
// returns false unless all of these units show the item.
func (s *State) withdrawnFrom(p *plan.Plan, i Item, units []plan.UnitID) (v Version, allowed bool) {
	v = i.withPublished(s.excludingUnits(p, units, i.Published()...))
	v.Approved = ListOf(except(v.Approved.All(), units)...)
	if v.Edition() == nil { // it is published nowhere now, and has no draft
		v = Version{Phase: Withdrawn, Draft: i.Live}
	}

	showing := s.UnitsShowing(p, i.Published()...)
	return v, len(except(units, showing)) == 0
}

// withPublished returns v with editions, the newest first, as its published editions.
func (v Version) withPublished(editions []*Edition) Version {
	v.Live = nil
	v.Earlier = nil
	if len(editions) > 0 {
		v.Live = editions[0]
		v.Earlier = ListOf(editions[1:]...)
	}
	return v
}

// excludingUnits returns copies of editions whose audiences leave out these units. An edition whose audience becomes empty is
// dropped.
func (s *State) excludingUnits(p *plan.Plan, units []plan.UnitID, editions ...*Edition) (rest []*Edition) {
	for _, edition := range editions {
		narrowed := *edition
		audience := &narrowed.Audience

		// "Everywhere" cannot leave a unit out, so it is first replaced by the list of all units.
		if audience.Everywhere && len(units) > 0 {
			audience.Everywhere = false
			audience.Units = p.UnitIDs()
		}

		audience.Units = without(audience.Units, func(u plan.UnitID) bool { return !p.HasUnit(u) || slices.Contains(units, u) })
		audience.Web = without(audience.Web, func(u plan.UnitID) bool { return slices.Contains(units, u) })
		audience.Screens = without(audience.Screens, func(id ScreenID) bool {
			screen, known := s.Screen(id)
			return !known || slices.Contains(units, screen.Settings.Unit)
		})

		if !audience.isEmpty() {
			rest = append(rest, &narrowed)
		}
	}
	return rest
}

// except returns the elements of units that are not in these.
func except(units, these []plan.UnitID) []plan.UnitID {
	return without(units, func(u plan.UnitID) bool { return slices.Contains(these, u) })
}

// UndoReaches returns the units in which undoing the last change would publish an edition other than the present one.
func (s *State) UndoReaches(p *plan.Plan, i Item) []plan.UnitID {
	return without(p.UnitIDs(), func(u plan.UnitID) bool {
		// Narrow both versions to the unit u, and compare what it would show. A unit that would
		// only lose the item does not count.
		others := except(p.UnitIDs(), []plan.UnitID{u})
		before := s.excludingUnits(p, others, i.Before.Published()...)
		getsNothingNew := len(before) == 0 || reflect.DeepEqual(before, s.excludingUnits(p, others, i.Published()...))
		return getsNothingNew
	})
}

// UndoneBy returns the units that must agree to undo a change that some units made for their own screens: the units
// that made it, and any that has since got a screen on which the undo would publish.
func (s *State) UndoneBy(p *plan.Plan, i Item) []plan.UnitID {
	reached := s.UndoReaches(p, i)
	showing := s.UnitsShowing(p, i.Before.Published()...)
	others := without(except(reached, i.ChangedFor.All()), func(u plan.UnitID) bool { return !slices.Contains(showing, u) })
	return slices.Concat(i.ChangedFor.All(), others)
}

// Divided reports whether only some units have approved the item's draft, or units show different
// editions. It also returns true if that was so before the last change.
func (i Item) Divided() bool {
	return i.Approved != nil || i.Earlier != nil || i.Before.Approved != nil || i.Before.Earlier != nil
}
