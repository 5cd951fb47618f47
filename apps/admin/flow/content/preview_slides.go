package content

import (
	"slices"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// The preview shows the slides that the office's rules would make of an item. They depend on the
// screen and on the moment. This file chooses both, also for an item that no screen shows now, and
// asks the rules.

// minute returns the beginning of the current minute.
func (ov *officeView) minute() queue.Moment { return queue.At(ov.now.Time().Truncate(time.Minute)) }

// previewTime returns a moment at which an item is shown: now, or its beginning, or, if it has
// ended, its last change.
func (ov *officeView) previewTime(item signage.Item) queue.Moment {
	if e := item.Edition(); ov.hasEnded(item, e) && item.Changed != 0 {
		return max(e.Schedule.From, item.Changed)
	}
	return max(ov.minute(), item.Edition().Schedule.From)
}

// screensFor returns the screens that show an item, or a default screen if none does.
func (ov *officeView) screensFor(item signage.Item) []signage.Screen {
	if screens := ov.screensOf(item.Edition().Audience); len(screens) > 0 {
		return screens
	}
	return []signage.Screen{defaultScreen(item.Unit)}
}

func defaultScreen(u plan.UnitID) signage.Screen {
	return signage.Screen{Panel: signage.UsualPanel, Settings: signage.Settings{Unit: u, Layout: signage.ContentAlone}}
}

func (ov *officeView) slidesOn(item signage.Item, screen signage.Screen) []signage.Slide {
	return ov.signage.Slides(ov.withMarks(item), ov.queryOn(screen, ov.previewTime(item)))
}

// withMarks returns an item with its cancellations. An item that is made of an [EditBuffer] has no
// revision, and gets the cancellations of the stored item.
func (ov *officeView) withMarks(item signage.Item) signage.Item {
	if item.Revision == 0 {
		stored, _ := ov.signage.Item(item.ID)
		item.Cancelled = stored.Cancelled
	}
	return item
}

func (ov *officeView) queryOn(screen signage.Screen, at queue.Moment) signage.Query {
	return signage.Query{Screen: screen, At: at, Zone: ov.zone, Holidays: ov.days.Holidays(), Days: ov.days, Pager: ov.templates.Pages}
}

// slideWithFile returns the index of the first slide that shows a file, or zero.
func slideWithFile(all []signage.Slide, f signage.File) int {
	return max(0, slices.IndexFunc(all, func(s signage.Slide) bool { return slices.Contains(s.Content.Files(), f) }))
}

// isEquallyLegible reports whether what is legible on one screen is legible on the other.
func isEquallyLegible(a, b signage.Screen) bool {
	return a.Panel == b.Panel && a.Settings.Layout == b.Settings.Layout && slices.Equal(a.Settings.Variants, b.Settings.Variants)
}
