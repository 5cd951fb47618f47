package content

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/signage"
)

// An item is one piece of content, such as a notice. It belongs to one unit, such as a library, but
// may be meant for the screens of several. Each of those units approves it for its own screens.
//
// An edition is one saved state of an item. Draft is the edition that is not yet published
// everywhere, and Live is the newest published edition. Published returns Live and the older editions
// that are still published, since a unit shows the earlier edition until it approves the new one.
//
// The rules decide who may do what. env.Forbids returns their refusal of a command, or nil. So the
// functions here try the widest command first. If it is refused, they narrow it by listing the user's
// units in its For field. What a nil For means depends on the command:
//   - ApproveItem and WithdrawItem apply to all screens, and ReturnItem acts for the item's own unit.
//   - SaveItem, and an ApproveItem with WordsFirst, name no unit for which the user approves.
//
// A user who has no unit to list gets a nil For too. That widens nothing: the command is then the
// widest one again, which has just been refused. Callers check the result with env.Forbids, and the
// office checks it again.
//
// An outage may go "words first": its text is published on all its screens at once, and only its
// pictures wait for the other units. That is chosen for a user who may publish the text everywhere,
// but not the whole. See approval_textfirst.go.

// approval works out what the user may approve, and who else has to approve.
type approval struct {
	office *officeView
}

// publishableUnits returns the given units in which the user may publish. It returns nil if there
// are none. It modifies the slice.
func (ap *approval) publishableUnits(units []plan.UnitID) *signage.List[plan.UnitID] {
	return signage.ListOf(slices.DeleteFunc(units, func(u plan.UnitID) bool { return !ap.office.may(plan.PublishContent, u) })...)
}

// approvableUnits returns the units for which the user can approve an item now, or nil if there are
// none. Some items, such as those that need a consent, must first be approved by their own unit.
// Until then, only somebody who publishes for that unit can approve at all.
func (ap *approval) approvableUnits(i signage.Item) *signage.List[plan.UnitID] {
	if i.AwaitsOwner() && !ap.office.may(plan.PublishContent, i.Unit) {
		return nil
	}
	return ap.publishableUnits(ap.office.signage.Awaited(ap.office.plan, i))
}

// approveCommand returns the widest approval that the user can give. Like returnCommand and
// withdrawCommand, it may still be forbidden.
func (ap *approval) approveCommand(i signage.Item) signage.ApproveItem {
	c := signage.ApproveItem{Ref: i.Ref()}
	if ap.office.env.Forbids(c) != nil {
		// The user may not approve for all screens, so the command is limited to the user's units.
		c.For = ap.approvableUnits(i)

		// This user may not publish the whole, so an outage goes words first if the user has that
		// right. Unlike in withOwnApproval, the draft may have approvals already, and the words go
		// first only if the item's own unit is not among them.
		first := signage.ApproveItem{Ref: c.Ref, For: c.For, WordsFirst: true}
		ownerHasApproved := slices.Contains(i.Approved.All(), i.Unit)
		if mayGoWordsFirst(i.Edition()) && !ownerHasApproved && ap.office.env.Forbids(first) == nil {
			return first
		}
	}
	return c
}

// isUpForDecision reports whether an item gets the buttons for approving and returning it. An
// item that is shown already, and waits only for other people, gets the buttons of a published item.
func (ap *approval) isUpForDecision(i signage.Item) bool {
	return i.Phase == signage.Submitted && (!ap.office.isStillLive(i) || ap.awaitsUser(i))
}

// returnCommand returns the command that sends an item back to its author: for the item's own unit
// if the user may do that, or else for the units that await the user's approval.
func (ap *approval) returnCommand(i signage.Item) signage.ReturnItem {
	c := signage.ReturnItem{Ref: i.Ref()}
	if ap.office.env.Forbids(c) != nil {
		c.For = ap.approvableUnits(i)
	}
	return c
}

// withdrawCommand returns the command that takes an item off all screens if the user may do that,
// or else off the screens of the user's units.
func (ap *approval) withdrawCommand(i signage.Item) signage.WithdrawItem {
	c := signage.WithdrawItem{Ref: i.Ref()}
	if ap.office.env.Forbids(c) != nil {
		c.For = ap.publishableUnits(ap.office.signage.UnitsShowing(ap.office.plan, i.Published()...))
	}
	return c
}

// withOwnApproval adds the user's approval to a command that submits an item, for the units in
// which the user may publish. Other commands are returned unchanged.
func (ap *approval) withOwnApproval(c signage.SaveItem) signage.SaveItem {
	if c.Phase != signage.Submitted {
		return c
	}
	c.For = ap.approvableUnits(ap.asSubmitted(c))
	if !mayGoWordsFirst(&c.Edition) {
		return c
	}

	// The words go first only for somebody who may send them everywhere, but may not publish the
	// whole. The draft is new, so no unit has approved it yet.
	wordsFirst := c
	wordsFirst.WordsFirst = true
	whole := signage.SaveItem{Ref: c.Ref, Unit: c.Unit, Edition: c.Edition, Phase: signage.Published}
	if ap.office.env.Forbids(wordsFirst) == nil && ap.office.env.Forbids(whole) != nil {
		return wordsFirst
	}
	return c
}

// orSubmitted returns c if it publishes an item and the user may do that. Otherwise it returns the
// command that submits the item, with the user's own approval.
func (ap *approval) orSubmitted(c signage.SaveItem) signage.SaveItem {
	if ap.office.env.Forbids(c) != nil {
		c.Phase = signage.Submitted
	}
	return ap.withOwnApproval(c)
}

// asSubmitted returns the item as c would leave it, with a new draft that nobody has approved.
func (ap *approval) asSubmitted(c signage.SaveItem) signage.Item {
	i, known := ap.office.signage.Item(c.Item)
	if !known {
		i.Unit = c.Unit
	}
	i.Phase = c.Phase
	i.Draft = &c.Edition
	i.Approved = nil
	return i
}

// awaitsUser reports whether the user can approve an item now.
func (ap *approval) awaitsUser(i signage.Item) bool {
	return i.Phase == signage.Submitted && ap.office.env.Forbids(ap.approveCommand(i)) == nil
}

// reachesUser reports whether an item is shown on screens for which the user publishes, or awaits
// the user's approval.
func (ap *approval) reachesUser(i signage.Item) bool {
	if ap.awaitsUser(i) {
		return true
	}
	if !ap.office.isStillLive(i) {
		return false
	}

	showing := ap.office.signage.UnitsShowing(ap.office.plan, i.Published()...)
	return ap.publishableUnits(showing) != nil
}

// editionToReplace returns an edition that the draft has yet to replace, or nil.
func (ap *approval) editionToReplace(i signage.Item) *signage.Edition {
	if i.Draft == nil {
		return nil
	}

	waits := func(u plan.UnitID) bool { return !slices.Contains(i.Approved.All(), u) }
	for _, e := range i.Published() {
		if i.Approved == nil || slices.ContainsFunc(ap.office.signage.UnitsShowing(ap.office.plan, e), waits) {
			return e
		}
	}
	return nil
}
