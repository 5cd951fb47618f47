package content

import (
	"slices"

	"okienko/office/signage"
)

// Every computer stores the items of all units, but a signed-in person is shown only what another
// unit has published, or has submitted to that person. A list of clients that was published by
// mistake thus cannot be opened in other units once it has been taken down.
//
// An item's Live is its published edition. Its Draft is the newest edition if that is not published,
// which includes an edition that was taken down. So the Draft is what may have to be hidden.

// visibleItem returns a stored item as the user may see it, or false if the user may not see it at
// all. Another unit's published item may be returned without its draft.
func (ap *approval) visibleItem(i signage.Item) (_ signage.Item, isVisible bool) {
	if i.Draft == nil || ap.office.worksFor(i.Unit) || ap.isSubmittedToUser(i) {
		return i, true
	}

	// The user still sees a draft that she has just returned or taken down, so that she can undo
	// that. This does not extend to a correction that its author has not submitted.
	isUnsentCorrection := i.Live != nil && i.Phase == signage.Draft
	switch {
	case ap.canUndoDecision(i) && !isUnsentCorrection:
		return i, true
	case i.Live == nil:
		return signage.Item{}, false
	}

	// Only the published editions are left, as if the draft did not exist.
	i.Version = signage.Version{Phase: signage.Published, Live: i.Live, Earlier: i.Earlier, Cancelled: i.Cancelled}
	return i, true
}

// isSubmittedToUser reports whether an item's draft awaits approval, and concerns the screens of a
// unit for which the user publishes.
func (ap *approval) isSubmittedToUser(i signage.Item) bool {
	if i.Phase != signage.Submitted {
		return false
	}
	concerned := ap.office.signage.UnitsShowing(ap.office.plan, append(i.Published(), i.Draft)...)
	return slices.ContainsFunc(concerned, ap.office.mayPublish)
}

// canUndoDecision reports whether the item's last change was a decision for some units' screens,
// such as returning it or taking it down, that the user may undo.
func (ap *approval) canUndoDecision(i signage.Item) bool {
	return i.ChangedFor != nil && ap.office.env.Forbids(signage.UndoItem{Ref: i.Ref()}) == nil
}
