package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// A button, and the notice of its success, must say how far its command reaches: all screens, only
// the screens of the units in the command's For field, or only an outage's text. This file chooses
// their IDs. approval.go explains the terms, and builds the commands.

// isForOwnScreens reports whether a command applies only to the screens of the user's units.
func isForOwnScreens(c signage.Command) bool {
	switch c := c.(type) {
	case signage.SaveItem:
		return c.For != nil
	case signage.ApproveItem:
		return c.For != nil
	case signage.WithdrawItem:
		return c.For != nil
	}
	return false
}

// buttonID returns the ID of a command's button, which also names its notice of success. The result
// is defaultID unless the command is limited to the text or to the user's own screens.
func buttonID(c signage.Command, defaultID string) string {
	if isWordsFirst(c) {
		return "publish_words"
	}
	if !isForOwnScreens(c) {
		return defaultID
	}

	switch defaultID {
	case "withdraw":
		return "withdraw_here"
	case "approve":
		return "approve_here"
	}
	return "publish_here"
}

// saveID is like buttonID for a command that saves an item. An approval for units that do not show
// the edition publishes nothing yet, so it keeps defaultID.
func (ov *officeView) saveID(c signage.SaveItem, defaultID string) string {
	if c.Phase == signage.Published && ov.isShownNowhere(&c.Edition) {
		return nowhereID
	}
	if !c.WordsFirst && !ov.isShownInUnits(&c.Edition, c.For.All()) {
		return defaultID
	}
	return buttonID(c, defaultID)
}

// nowhereID names the notice of success for an edition that nobody will see.
const nowhereID = "nowhere"

func (ov *officeView) isShownNowhere(e *signage.Edition) bool {
	return len(e.Audience.Web) == 0 && len(ov.screensOf(e.Audience)) == 0
}

// isShownInUnits reports whether an edition goes to the web page or to a screen of any of the units.
func (ov *officeView) isShownInUnits(e *signage.Edition, units []plan.UnitID) bool {
	isOnTheirWeb := slices.ContainsFunc(e.Audience.Web, func(u plan.UnitID) bool { return slices.Contains(units, u) })
	isOnTheirScreen := slices.ContainsFunc(ov.screensOf(e.Audience), func(screen signage.Screen) bool {
		return slices.Contains(units, screen.Settings.Unit)
	})
	return isOnTheirWeb || isOnTheirScreen
}

// onlyPassesOn reports whether a command approves an item only for units that do not show it, so
// that the item still waits for other units.
func (ov *officeView) onlyPassesOn(c signage.Command, i signage.Item) bool {
	a, approves := c.(signage.ApproveItem)
	approvesForSome := approves && a.For != nil && !a.WordsFirst
	if !approvesForSome || ov.isShownInUnits(i.Edition(), a.For.All()) {
		return false
	}
	return slices.ContainsFunc(ov.signage.Awaited(ov.plan, i), func(u plan.UnitID) bool { return !slices.Contains(a.For.All(), u) })
}

// leavesWeb reports whether a withdrawal takes an item off the web.
func leavesWeb(c signage.WithdrawItem, item signage.Item) bool {
	return item.WebEdition() != nil && (c.For == nil || slices.Contains(c.For.All(), item.Unit))
}

// commandDoneText returns the notice of success for a command about a stored item. id is the ID of
// the command's button. The notice mentions the web where the usual text mentions only screens.
func (ov *officeView) commandDoneText(id string, c signage.Command, item signage.Item) phrase.Text {
	e := item.Edition()
	onScreens := ov.doneText(id, e)
	withWeb := phrase.T("onweb.done."+id, "Title", ov.localize(titleOf(e)))

	switch c := c.(type) {
	case signage.WithdrawItem:
		if leavesWeb(c, item) {
			return ov.withPredecessorsEnd(withWeb, item)
		}
		return ov.withPredecessorsEnd(onScreens, item)
	case signage.DeleteItem:
		return ov.withPredecessorsEnd(onScreens, item)
	}

	publishesWhole := id == "approve" || id == "hang_again"
	if publishesWhole && ov.isShownNowhere(e) {
		return ov.doneText(nowhereID, e)
	}
	if id == "hang_again" && len(e.Audience.Web) > 0 {
		return withWeb
	}
	return onScreens
}
