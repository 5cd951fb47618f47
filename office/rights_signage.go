package office

import (
	"reflect"
	"slices"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The functions below return the rights needed for commands about information screens. These rights
// are granted by unit, such as a library, and not by department. As a rule, a command needs the
// right in every unit whose screens it changes. See package signage for the terms.

// The rights that the commands on items, and those on sources, may require.
var (
	contentRights = []plan.Right{plan.WriteContent, plan.PublishContent}
	sourceRights  = []plan.Right{plan.PublishContent, plan.RaiseAlerts}
)

// inUnits requires a right in each of the given units.
func inUnits(r plan.Right, units ...plan.UnitID) []requiredRight {
	var needs []requiredRight
	for _, u := range units {
		needs = append(needs, requiredRight{right: r, unit: &u})
	}
	return needs
}

// inAudience requires a right in every unit whose screens an audience reaches.
func (check permissionCheck) inAudience(r plan.Right, audience signage.Audience) []requiredRight {
	return inUnits(r, check.Signage.UnitsOf(audience)...)
}

// forAlert returns the rights to raise or end an alert. One that names buildings also needs the right in the office's
// own unit, "", to which the buildings belong.
func (check permissionCheck) forAlert(audience signage.Audience, sites []plan.SiteID) []requiredRight {
	needs := check.inAudience(plan.RaiseAlerts, audience)
	if len(sites) > 0 {
		needs = append(needs, inUnits(plan.RaiseAlerts, "")...)
	}
	return needs
}

// rightsInDecidingUnits requires PublishContent in each unit that the command's For field names. It returns nil if the
// command names none.
func rightsInDecidingUnits(c Command) []requiredRight {
	var units []plan.UnitID
	switch c := c.(type) {
	case signage.SaveItem:
		units = c.For.All()
	case signage.ApproveItem:
		units = c.For.All()
	case signage.ReturnItem:
		units = c.For.All()
	case signage.WithdrawItem:
		units = c.For.All()
	case signage.CancelItems:
		units = c.For
	case signage.DecideRemarks:
		units = c.For
	}
	return inUnits(plan.PublishContent, units...)
}

// toPublish returns the rights to put an edition of an item on its screens.
func (check permissionCheck) toPublish(item signage.Item, e *signage.Edition) []requiredRight {
	return append(check.toPublishWords(item.Unit, e), check.toPublishPictures(item, e)...)
}

// toPublishWords is like toPublish, but leaves out an outage's pictures.
func (check permissionCheck) toPublishWords(unit plan.UnitID, e *signage.Edition) []requiredRight {
	needs := inUnits(plan.PublishContent, unit)
	if e != nil && !check.skipsApproval(unit, e) {
		needs = append(needs, check.inAudience(plan.PublishContent, e.Audience)...)
	}
	return needs
}

// skipsApproval reports whether an edition is an outage that the person may put on any screen. An
// outage that would hide the items of other units still needs their approval.
func (check permissionCheck) skipsApproval(unit plan.UnitID, e *signage.Edition) bool {
	return e.Content.Kind == signage.Outage && !e.HidesOthers() && check.Queue.Plan.AnnouncesOutages(check.by, unit)
}

// item returns the item that a command is about. The rules refuse an unknown one.
func (check permissionCheck) item(c Command) (signage.Item, bool) {
	return check.Signage.Item(c.(interface{ Target() signage.ItemID }).Target())
}

// rightsToDecideOnItem requires PublishContent in the units that the command's For field names, or
// else in the unit of its item.
func rightsToDecideOnItem(check permissionCheck, c Command) []requiredRight {
	if needs := rightsInDecidingUnits(c); needs != nil {
		return needs
	}
	if item, known := check.item(c); known {
		return inUnits(plan.PublishContent, item.Unit)
	}
	return nil
}

// rightsToWithdrawItem lets an item's author take it off all screens, as long as they write for its unit.
func rightsToWithdrawItem(check permissionCheck, c Command) []requiredRight {
	item, _ := check.item(c)
	isOwn := item.Author != "" && item.Author == string(check.by)
	if isOwn && rightsInDecidingUnits(c) == nil && check.Queue.Plan.MayInUnit(check.by, plan.WriteContent, item.Unit) {
		return inUnits(plan.WriteContent, item.Unit)
	}
	return rightsToDecideOnItem(check, c)
}

// rightsToCancelItems requires PublishContent in the unit of each item. It requires it in other
// units only if the command approves remarks for them, since a cancellation alone puts no words of
// the sender on their screens.
func rightsToCancelItems(check permissionCheck, c Command) []requiredRight {
	needs := rightsInDecidingUnits(c)
	for _, one := range c.(signage.CancelItems).Items {
		if item, known := check.Signage.Item(one.Item); known {
			needs = append(needs, inUnits(plan.PublishContent, item.Unit)...)
		}
	}
	return needs
}

func rightsToSetWeb(_ permissionCheck, c Command) []requiredRight {
	return inUnits(plan.PublishContent, c.(signage.SetWeb).Unit)
}

func rightsToAddToWeb(check permissionCheck, c Command) (needs []requiredRight) {
	for _, ref := range c.(signage.AddToWeb).Items {
		if item, known := check.Signage.Item(ref.Item); known {
			needs = append(needs, inUnits(plan.PublishContent, item.Unit)...)
		}
	}
	return needs
}

// rightsToSetScreen requires EditDisplays both in the screen's present unit and in its new one.
func rightsToSetScreen(check permissionCheck, c Command) []requiredRight {
	set := c.(signage.SetScreen)
	screen, _ := check.Signage.Screen(set.Screen)
	return inUnits(plan.EditDisplays, screen.Settings.Unit, set.Settings.Unit)
}

func rightsToSaveItem(check permissionCheck, c Command) []requiredRight {
	save := c.(signage.SaveItem)
	item, known := check.item(c)
	if !known {
		item.Unit = save.Unit
	}

	needs := append(inUnits(plan.WriteContent, item.Unit), rightsInDecidingUnits(c)...)
	if save.Phase == signage.Published {
		needs = append(needs, check.toPublish(item, &save.Edition)...)
	} else if save.WordsFirst { // an outage's words are published at once, while its pictures await approval
		needs = append(needs, check.toPublishWords(item.Unit, &save.Edition)...)
	}
	return needs
}

func rightsToApproveItem(check permissionCheck, c Command) []requiredRight {
	item, known := check.item(c)
	inDecidingUnits := rightsInDecidingUnits(c)
	switch {
	case known && c.(signage.ApproveItem).WordsFirst:
		return append(inDecidingUnits, check.toPublishWords(item.Unit, item.Edition())...)
	case inDecidingUnits != nil:
		return inDecidingUnits
	case known:
		return check.toPublish(item, item.Edition())
	}
	return nil
}

func rightsToDeleteItem(check permissionCheck, c Command) []requiredRight {
	item, known := check.item(c)
	switch {
	case !known:
		return nil
	case item.Live != nil: // it is published
		return inUnits(plan.PublishContent, item.Unit)
	}
	return inUnits(plan.WriteContent, item.Unit)
}

// rightsToUndoItem requires PublishContent if the screens would change. Otherwise PublishContent or
// WriteContent is enough.
func rightsToUndoItem(check permissionCheck, c Command) []requiredRight {
	item, known := check.item(c)
	switch {
	case !known:
		return nil
	case item.ChangedFor != nil: // some units made the last change, for their own screens only
		return inUnits(plan.PublishContent, check.Signage.UndoneBy(&check.Queue.Plan, item)...)
	case item.Divided() && !reflect.DeepEqual(item.Published(), item.Before.Published()):
		// Units differ about the item, and the undo changes the editions on their screens.
		return inUnits(plan.PublishContent, append(check.unitsToApproveUndo(item), item.Unit)...)
	case !reflect.DeepEqual(item.Live, item.Before.Live):
		return check.toPublish(item, item.Before.Live)
	case item.DiffersOnlyInMarks(*item.Before): // the last change only cancelled or restored something
		return inUnits(plan.PublishContent, item.Unit)
	case check.Queue.Plan.MayInUnit(check.by, plan.PublishContent, item.Unit): // either right will do, and she has this one
		return inUnits(plan.PublishContent, item.Unit)
	}
	return inUnits(plan.WriteContent, item.Unit)
}

// rightsToChangeSource returns the rights to change a source. If it raises alerts, RaiseAlerts is needed in all units,
// because they reach every screen. AlertFrom is Advice for a source that raises none.
func rightsToChangeSource(origin signage.Origin) []requiredRight {
	needs := inUnits(plan.PublishContent, origin.Unit)
	if origin.AlertFrom != signage.Advice {
		needs = append(needs, inUnits(plan.RaiseAlerts, plan.AllUnits)...)
	}
	return needs
}

// toChangeAddress returns the rights to give a source another address. That changes what is shown, so it requires
// PublishContent for the audience of every published edition that uses the source.
func (check permissionCheck) toChangeAddress(c signage.SetSource) (needs []requiredRight) {
	source, known := check.Signage.Source(c.Origin.ID)
	// A sealed link is encrypted and cannot be compared, so it counts as another address.
	keepsAddress := source.Address == c.Origin.Address && !c.Link.Sealed()
	if !known || keepsAddress || !check.Queue.AtLevel(feature.SourceAddressRights) {
		return nil
	}

	for _, item := range check.Signage.Items {
		for _, e := range item.Published() {
			if e.Content.Source == source.ID {
				needs = append(needs, check.inAudience(plan.PublishContent, e.Audience)...)
			}
		}
	}
	return needs
}

// forKnownSource returns the rights to change a source as it is stored, or nil if there is no such
// source.
func (check permissionCheck) forKnownSource(id signage.SourceID) []requiredRight {
	if source, known := check.Signage.Source(id); known {
		return rightsToChangeSource(source.Origin)
	}
	return nil
}

func rightsToOrderRound(check permissionCheck, c Command) []requiredRight {
	screen, _ := check.Signage.Screen(c.(signage.OrderRound).Screen)
	return inUnits(plan.PublishContent, screen.Settings.Unit)
}

func rightsToSetSource(check permissionCheck, c Command) []requiredRight {
	set := c.(signage.SetSource)
	return slices.Concat(rightsToChangeSource(set.Origin), check.forKnownSource(set.Origin.ID), check.toChangeAddress(set))
}

func rightsToRemoveSource(check permissionCheck, c Command) []requiredRight {
	return check.forKnownSource(c.(signage.RemoveSource).Source)
}

func rightsToRaiseAlert(check permissionCheck, c Command) []requiredRight {
	raise := c.(signage.RaiseAlert)
	return check.forAlert(raise.Audience, raise.Sites)
}

func rightsToEndAlert(check permissionCheck, c Command) []requiredRight {
	alert, _ := check.Signage.Alert(c.(signage.EndAlert).Alert)
	return check.forAlert(alert.Audience, alert.Sites)
}
