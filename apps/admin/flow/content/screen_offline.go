package content

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// A screen that has lost contact goes on showing what it has, so an item that was taken down may
// linger on it. This file finds such screens and tells the user.

const (
	// contactMargin is how long after its cable was pulled a screen may still have been counted as
	// running.
	contactMargin = time.Minute
	// maxLingerTime is how long an item is suspected on a screen whose last contact is not known.
	maxLingerTime = 24 * time.Hour
)

// lingersOn returns the screens that lost contact before an item was taken off them.
func (mo *monitor) lingersOn(item signage.Item) (screens []signage.Screen) {
	wasEverPublished := item.Switched != 0
	if !wasEverPublished || mo.office.hasEnded(item, item.Edition()) { // a screen drops an ended item by itself
		return nil
	}
	for _, screen := range mo.office.screensOf(signage.Audience{Everywhere: true}) {
		if mo.hasMissedChange(screen.ID, item) && wasTakenOff(item, screen) {
			screens = append(screens, screen)
		}
	}
	return screens
}

// hasMissedChange reports whether a screen has been silent since before an item was last published
// or taken down.
func (mo *monitor) hasMissedChange(id signage.ScreenID, item signage.Item) bool {
	d := mo.office.displays[id]
	switch {
	case !d.IsDead:
		return false
	case d.LastSeen == 0:
		return mo.office.now.Since(item.Switched) < maxLingerTime
	}
	return d.LastSeen < item.Switched.Add(contactMargin)
}

// wasTakenOff reports whether an item that was once published has left a screen.
func wasTakenOff(item signage.Item, screen signage.Screen) bool {
	switch {
	case item.PublishedOn(screen):
		return false
	case item.Before != nil && item.Before.PublishedOn(screen):
		return true
	}
	// It has been changed again since, perhaps deleted.
	return item.Live == nil && item.Edition().Audience.Includes(screen)
}

// lingeringText returns the catalogue's text for key, with the screens that may still show an item.
// It is empty if there are none.
func (mo *monitor) lingeringText(key string, item signage.Item) phrase.Text {
	screens := mo.lingersOn(item)
	if len(screens) == 0 {
		return phrase.Text{}
	}
	names := mo.office.joinFew(builder.Map(screens, mo.office.screenName))
	return phrase.T(key, "Title", mo.office.localize(titleOf(item.Edition())), "Names", names)
}

// lingersOnScreen reports whether one screen may still show an item that was taken off it.
func (mo *monitor) lingersOnScreen(id signage.ScreenID, item signage.Item) bool {
	return slices.ContainsFunc(mo.lingersOn(item), func(v signage.Screen) bool { return v.ID == id })
}

// lingeringNote says which screens may still show an item, and what to do about it.
func (pb *itemPages) lingeringNote(item signage.Item) {
	if text := pb.monitor.lingeringText("editor.lingers", item); !text.Empty() {
		pb.Warning(text)
	}
}

// correctWithdrawalLine replaces the notice that an item is off the screens, while some may still
// show it. Screens report only when a page is built, so the notice could not say that at first.
func (pb *itemPages) correctWithdrawalLine() {
	last, _ := pb.list.undo.action.(itemChange)
	if !last.isWithdrawal || !pb.route.showsNotice(pb.list.undo.notice) {
		return
	}
	item, known := pb.office.signage.Item(last.item.Item)
	if !known {
		return
	}
	if text := pb.monitor.lingeringText("editor.done.withdraw_partly", item); !text.Empty() {
		pb.Page.Line.Text = pb.office.withPredecessorsEnd(text, item)
	}
}
