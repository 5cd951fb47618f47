package signage

import (
	"reflect"
	"slices"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An item can also be published on the web and at the kiosk, where its text can be read aloud. "The
// web" below means both. It is treated like a screen of the item's own unit (an institution with
// screens of its own). It is part of an edition's Audience, so approving, withdrawing and undoing
// need no rules of their own.
//
// An [Edition] is one saved state of an [Item]. The item embeds a [Version], which holds the
// newest published edition (Live), the edition that is not published yet (Draft), and the Phase of
// the newest edition, such as Submitted or Withdrawn. Item.Before is the version that undo returns
// to. Three methods list editions, each including those of the one before:
//   - Published: the published editions, Live first. There are several while some units have not
//     approved the newest.
//   - editions: the published editions and the draft.
//   - allEditions: the editions of both the present version and Before.

// HasWeb reports whether a unit has turned the web and the kiosk on.
func (s *State) HasWeb(unit plan.UnitID) bool { return slices.Contains(s.WebUnits, unit) }

// SuitsWeb reports whether an edition may be published on the web. Contacts and editions that need
// a consent may not, since they are about people. Nor may data from a source, since no editor has
// read them.
func (e *Edition) SuitsWeb() bool {
	return e.Content.Kind != Contacts && e.Content.Source == "" && e.Consent.Until == 0
}

// WebEdition returns the edition that the item's own unit has published for the web, or nil.
func (i Item) WebEdition() *Edition {
	for _, e := range i.Published() {
		if slices.Contains(e.Audience.Web, i.Unit) {
			return e
		}
	}
	return nil
}

// EditionForWeb returns the edition that AddToWeb would publish there, or nil if the item cannot be added.
func (s *State) EditionForWeb(i Item) *Edition {
	if i.Live == nil || i.WebEdition() != nil || i.hasEditionUnderConsent() {
		return nil
	}

	// Prefer the edition that the item's own unit shows. If there is none (own is -1), take the
	// newest.
	published := i.Published()
	own := slices.IndexFunc(published, func(e *Edition) bool { return s.reachesUnit(e.Audience, i.Unit) })
	edition := published[max(0, own)]
	if !edition.SuitsWeb() {
		return nil
	}
	return edition
}

func (i Item) hasEditionUnderConsent() bool {
	return slices.ContainsFunc(i.editions(), func(e *Edition) bool { return e.Consent.Until != 0 })
}

// mayNameWeb reports whether e.Audience.Web is valid for an item of unit. It must be empty, or name
// only that unit. In that case the unit must have turned the web on, and e must suit it.
func (s *State) mayNameWeb(e *Edition, unit plan.UnitID) bool {
	if len(e.Audience.Web) == 0 {
		return true
	}
	return slices.Equal(e.Audience.Web, []plan.UnitID{unit}) && s.HasWeb(unit) && e.SuitsWeb()
}

// withWeb returns a copy of e whose Audience.Web is replaced with units. So withWeb() without an
// argument returns a copy that is not on the web.
func (e *Edition) withWeb(units ...plan.UnitID) *Edition {
	changed := *e
	changed.Audience.Web = units
	return &changed
}

func (e *Edition) differsOnlyInAudience(other *Edition) bool {
	moved := *e
	moved.Audience = other.Audience
	return reflect.DeepEqual(moved, *other)
}

// SetWeb turns the web and the kiosk on or off for a unit. Turning them on publishes no existing
// item. Turning them off removes the web from the audience of all editions, so that nothing returns
// there by surprise.
type SetWeb struct {
	Unit plan.UnitID `json:"unit,omitempty"`
	On   bool        `json:"on,omitempty"`
}

// Kind names the command in the log.
func (SetWeb) Kind() string { return "set_web" }

// FeatureLevel returns the level that the command needs.
func (SetWeb) FeatureLevel() int { return feature.ItemsOnWeb }

func (c SetWeb) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	switch {
	case !queueState.Plan.HasUnit(c.Unit):
		return refuse(queue.WrongRequest, "field", "unit")
	case !c.On:
		s.turnWebOff(c.Unit, now)
	case !s.HasWeb(c.Unit):
		s.WebUnits = append(slices.Clip(s.WebUnits), c.Unit)
	}
	return nil
}

// turnWebOff takes a unit and its items off the web. now is zero if the caller does not know it.
func (s *State) turnWebOff(unit plan.UnitID, now queue.Moment) {
	s.WebUnits = without(s.WebUnits, func(u plan.UnitID) bool { return u == unit })
	namesWeb := func(e *Edition) bool { return slices.Contains(e.Audience.Web, unit) }
	s.Items = slices.Clone(s.Items)
	for n, i := range s.Items {
		if !slices.ContainsFunc(i.allEditions(), namesWeb) {
			continue
		}

		next := i.Version.withoutWeb()
		before := i.Before.withoutWeb()

		// An item that was published only on the web is now withdrawn. A withdrawn item is kept for
		// some time after its last change (see [Item.removalTime]), so this must count as a change.
		if i.Live != nil && next.Live == nil {
			i.Changed = max(i.Changed, now)
			if i.FirstPublished != 0 { // the office is at feature.PublicationTimes
				i.TakenDown = now
			}
		}

		i.Version = next
		i.Before = &before
		i.Revision++
		s.Items[n] = i
	}
}

// withoutWeb returns a version none of whose editions names the web. An item that was published
// only there, and has no draft, is withdrawn.
func (v Version) withoutWeb() Version {
	var published []*Edition
	for _, e := range v.Published() {
		if rest := e.withWeb(); !rest.Audience.isEmpty() { // rest is e without the web
			published = append(published, rest)
		}
	}

	if published == nil && v.Draft == nil {
		v.Phase = Withdrawn
		v.Draft = v.Live
	}
	if v.Draft != nil {
		v.Draft = v.Draft.withWeb() // takes the draft off the web too
	}
	return v.withPublished(published)
}

// AddToWeb adds the published editions of some items to the web. It changes all of the items or
// none. It changes no screen, so no other unit has to approve.
type AddToWeb struct {
	Items []Ref `json:"items"`
}

// Kind names the command in the log.
func (AddToWeb) Kind() string { return "add_to_web" }

// FeatureLevel returns the level that the command needs.
func (AddToWeb) FeatureLevel() int { return feature.ItemsOnWeb }

func (c AddToWeb) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	var check checker
	check.between("item", len(c.Items), 1, maxList)
	if r := check.refusal(); r != nil {
		return r
	}

	// Work on a copy, so that a refusal halfway leaves the state as it was. A shallow copy is enough:
	// [State.store] replaces Items with a new slice before addToWeb writes to any element.
	changed := *s
	for _, ref := range c.Items {
		if r := changed.addToWeb(ref, queueState, now); r != nil {
			return r
		}
	}
	s.Items = changed.Items
	return nil
}

// addToWeb adds one item to the web, or returns a refusal and changes nothing.
func (s *State) addToWeb(ref Ref, queueState *queue.State, now queue.Moment) *queue.Refusal {
	item, refusal := s.itemAt(ref)
	if refusal != nil {
		return refusal
	}

	edition := s.EditionForWeb(item)
	if edition == nil || !s.HasWeb(item.Unit) {
		return refuse(WrongPhase)
	}

	// Published returns a new slice, so replacing an element leaves the stored item as it is. The editions
	// are shared and must not be modified, which is why withWeb copies.
	published := item.Published()
	published[slices.Index(published, edition)] = edition.withWeb(item.Unit)
	next := item.withPublished(published)
	if next.Draft != nil && next.Draft.SuitsWeb() { // otherwise approving the draft would take the item off the web again
		next.Draft = next.Draft.withWeb(item.Unit)
	}

	// The item's own unit may have approved a draft with other content when that concerned only
	// screens. That approval is taken back, so that the draft cannot reach the web by the approval
	// of other units alone.
	if next.Draft != nil && !next.Draft.differsOnlyInAudience(edition) {
		next.Approved = ListOf(except(next.Approved.All(), []plan.UnitID{item.Unit})...)
	}

	s.store(item, next, queueState, now)
	s.noteChangedFor([]plan.UnitID{item.Unit}, item.ID, &queueState.Plan)

	// store has set Switched, the time at which the published editions last changed. That would
	// restart and reorder the screens' playlists, although nothing changes there, so the old value is
	// put back.
	s.Items[index(s.Items, item.ID)].Switched = item.Switched
	return nil
}
