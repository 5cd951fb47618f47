package office

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/signage"
)

// toPublishPictures returns the further rights that an outage needs for its pictures: only its words skip approval.
// For example, the waterworks announce a burst main on the library's screens at once. A new map with it needs the
// right to publish in the library.
func (check permissionCheck) toPublishPictures(item signage.Item, p *signage.Post) []requiredRight {
	if p == nil || !check.Queue.AtLevel(signage.PicturesLevel) || !check.skipsApproval(item.Unit, p) {
		return nil
	}
	isApproved := func(u plan.UnitID) bool { return check.Signage.HasApprovedPictures(&check.Queue.Plan, item, p, u) }
	unapproved := slices.DeleteFunc(check.Signage.UnitsOf(p.Audience), isApproved)
	return inUnits(plan.PublishContent, unapproved...)
}

// unitsToApproveUndo returns the units that an undo reaches, less those in which it brings back only an outage's words.
func (check permissionCheck) unitsToApproveUndo(item signage.Item) []plan.UnitID {
	reached := check.Signage.UndoReaches(&check.Queue.Plan, item)
	if !check.Queue.AtLevel(signage.PicturesLevel) {
		return reached
	}
	return slices.DeleteFunc(reached, func(u plan.UnitID) bool {
		needsApproval := func(p *signage.Post) bool {
			return !check.skipsApproval(item.Unit, p) || !check.Signage.HasApprovedPictures(&check.Queue.Plan, item, p, u)
		}
		broughtBack := item.Before.Hanging() // the editions that the screens showed before the last change
		return !slices.ContainsFunc(broughtBack, needsApproval)
	})
}
