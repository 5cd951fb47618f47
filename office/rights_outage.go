package office

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/signage"
)

// An outage is a notice of something like a burst water main. It is urgent, so somebody entitled to
// announce outages may put its words on the screens of other units, such as the library, without
// their approval. Its pictures do need approval. Older releases made no such distinction, so it
// applies only once the office is upgraded to feature.OutagePictureApproval.

// toPublishPictures requires the right to publish in each unit where an outage would show a picture not yet approved
// there. It adds nothing for an edition that goes through approval anyway.
func (check permissionCheck) toPublishPictures(item signage.Item, e *signage.Edition) []requiredRight {
	if e == nil || !check.Queue.AtLevel(feature.OutagePictureApproval) || !check.skipsApproval(item.Unit, e) {
		return nil
	}

	isApproved := func(u plan.UnitID) bool { return check.Signage.HasApprovedPictures(&check.Queue.Plan, item, e, u) }
	unapproved := slices.DeleteFunc(check.Signage.UnitsOf(e.Audience), isApproved)
	return inUnits(plan.PublishContent, unapproved...)
}

// unitsToApproveUndo returns the units that must approve undoing an item's last change. These are the units whose screens
// it affects, except where all that comes back is an outage without unapproved pictures.
func (check permissionCheck) unitsToApproveUndo(item signage.Item) []plan.UnitID {
	reached := check.Signage.UndoReaches(&check.Queue.Plan, item)
	if !check.Queue.AtLevel(feature.OutagePictureApproval) {
		return reached
	}

	return slices.DeleteFunc(reached, func(u plan.UnitID) bool {
		needsApproval := func(e *signage.Edition) bool {
			return !check.skipsApproval(item.Unit, e) || !check.Signage.HasApprovedPictures(&check.Queue.Plan, item, e, u)
		}
		broughtBack := item.Before.Published() // the editions that the screens showed before the last change
		return !slices.ContainsFunc(broughtBack, needsApproval)
	})
}
