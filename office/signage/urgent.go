package signage

import (
	"cmp"
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// An editor can mark any edition as urgent, such as a ban on drinking tap water. Screens then give it
// a red band, repeat it and never hide it behind another item, and the first pages of the website and
// the kiosk list its title. The mark is part of the edition, so it is approved together with the
// words.
//
// An [Edition] is one saved state of an item. Each unit (an institution with screens of its
// own) approves the editions that its screens show, and the office itself is one of the units.

// officeItself is the unit for which the first pages speak.
const officeItself plan.UnitID = ""

// ReachesOffice reports whether an edition is meant for the screens of the office itself.
func (s *State) ReachesOffice(e *Edition) bool {
	return e.Audience.Everywhere || s.reachesUnit(e.Audience, officeItself)
}

// MayAppearOnFirstPage reports whether an item's published, urgent edition may be listed on the first
// pages. Those pages speak for the whole office, so the office must have published or approved it.
//
// Another unit's edition normally reaches the office's screens only with that approval. An outage
// can get there without it (see [plan.Plan.AnnouncesOutages]), so its title must be the approved one.
func (s *State) MayAppearOnFirstPage(item Item, e *Edition) bool {
	switch {
	case item.Unit == officeItself:
		return true
	case !s.ReachesOffice(e):
		return false
	case e.Content.Kind == Outage:
		return item.OfficeTitle != nil && *item.OfficeTitle == e.Content.Title
	}
	return true
}

// publishing describes a command that publishes an edition, or approves it for some units.
type publishing struct {
	edition  *Edition
	forAll   bool          // the edition's words go to all its screens at once
	forUnits []plan.UnitID // the units for which the sender approves it
}

// titleApprovedForOffice returns the title of an urgent outage if the command's sender publishes or
// approves it on behalf of the office itself. Otherwise it returns nil.
func (s *State) titleApprovedForOffice(queueState *queue.State, c publishing) *Text {
	if !c.edition.Urgent || c.edition.Content.Kind != Outage || !s.ReachesOffice(c.edition) {
		return nil
	}

	sender := plan.PersonID(queueState.By.Person)
	publishesForOffice := c.forAll && queueState.Plan.MayInUnit(sender, plan.PublishContent, officeItself)
	if !publishesForOffice && !slices.Contains(c.forUnits, officeItself) {
		return nil
	}

	title := c.edition.Content.Title
	return &title
}

// officeTitleAfterEdit returns the next version's OfficeTitle. An approval lasts until the office
// gives another, or the item leaves the office's screens.
func (s *State) officeTitleAfterEdit(previous, next Version) *Text {
	title := cmp.Or(next.OfficeTitle, previous.OfficeTitle)
	if title == nil || !slices.ContainsFunc(next.Published(), s.ReachesOffice) {
		return nil
	}
	return title
}
