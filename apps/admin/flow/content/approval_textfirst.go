package content

import (
	"okienko/office/plan"
	"okienko/office/signage"
)

// An outage is urgent, so it may go "words first": its text is published on all its screens at once,
// while its new pictures wait until each other unit has approved them. This file recognises such
// items. approval.go explains the terms, and builds the commands.

// mayGoWordsFirst reports whether an edition's text could reach other units before its pictures, given
// the right. That applies only to an outage: "no water tomorrow" is shown at once, while its map
// waits for approval.
func mayGoWordsFirst(e *signage.Edition) bool {
	return e != nil && e.Content.Kind == signage.Outage && len(e.Content.Media) > 0
}

// isWordsFirst reports whether a command publishes an outage whose pictures wait for other units.
func isWordsFirst(c signage.Command) bool {
	save, _ := c.(signage.SaveItem)
	approve, _ := c.(signage.ApproveItem)
	return save.WordsFirst || approve.WordsFirst
}

// waitingPictures returns the pictures that each unit has yet to approve. It returns nil unless the
// item is an outage whose text is already published on all its screens.
func (ov *officeView) waitingPictures(item signage.Item) map[plan.UnitID][]signage.File {
	if item.Phase != signage.Submitted || !mayGoWordsFirst(item.Draft) || !ov.isStillLive(item) {
		return nil
	}

	waiting := map[plan.UnitID][]signage.File{}
	for _, screen := range ov.screensOf(item.Draft.Audience) {
		shown := item.On(screen).Live
		if !item.PublishedOn(screen) || !lacksOnlyPictures(shown, item.Draft) {
			return nil
		}
		for _, m := range withoutFiles(item.Draft.Content.Media, shown.Content.Files()) {
			waiting[screen.Settings.Unit] = append(waiting[screen.Settings.Unit], m.File)
		}
	}
	return waiting
}

func (ov *officeView) onlyPicturesWait(i signage.Item) bool { return len(ov.waitingPictures(i)) > 0 }

// picturesAwaitingUser returns the waiting pictures of the units for which the user publishes.
func (ov *officeView) picturesAwaitingUser(i signage.Item) (all []signage.File) {
	for unit, files := range ov.waitingPictures(i) {
		if ov.may(plan.PublishContent, unit) {
			all = append(all, files...)
		}
	}
	return all
}
