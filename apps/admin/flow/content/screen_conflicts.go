package content

import (
	"reflect"
	"slices"
	"time"

	"okienko/office/signage"
)

// An item that is "shown alone" hides the less important items on its screens. The preview warns
// about that in both directions. An item's rank is its Priority and its Class. A fallback is the
// lowest class, which is shown only when there is nothing else.

// rivals are the published items that would hide an item, and those that it would hide.
type rivals struct {
	subject string // the item's ID and settings, for which they were found
	version int
	above   []signage.ItemID // these would hide it
	below   []signage.ItemID // it would hide these
}

// rivalsDuration limits the search for rivals, counted from an item's beginning.
const rivalsDuration = 31 * 24 * time.Hour

// findRivals updates mo.rivals by comparing the screens' timelines with and without an item.
func (mo *monitor) findRivals(item signage.Item) {
	edition := *item.Edition()
	edition.Content = signage.Content{Kind: signage.Notice} // so that it is shown even while it is empty, and typing changes nothing
	if item.Edition().MayWarn() {
		edition.Content.Kind = signage.Outage // which nothing hides
	}

	subject := string(item.ID) + string(encoded(&edition))
	if subject == mo.rivals.subject && mo.office.version == mo.rivals.version {
		return
	}
	mo.rivals = rivals{subject: subject, version: mo.office.version}

	// others keeps the published items that could hide this item or be hidden by it. Items of the
	// same rank share the screen, and a fallback gives way to everything, so neither is a rival.
	others := mo.office.signage
	others.Alerts = nil
	others.Items = slices.DeleteFunc(slices.Clone(others.Items), func(i signage.Item) bool {
		if i.ID == item.ID || i.Live == nil || mo.office.hasEnded(i, i.Live) {
			return true
		}
		hasSameRank := i.Live.Class == edition.Class && i.Live.Priority == edition.Priority
		return hasSameRank || i.Live.Class == signage.Fallback
	})
	if len(others.Items) == 0 || edition.Class == signage.Fallback {
		return
	}

	item.Version = signage.Version{Phase: signage.Published, Live: &edition}
	// The item alone tells when it is due. For those times, the others are compared with and
	// without it.
	only := signage.State{Items: []signage.Item{item}}
	both := others
	both.Items = append(slices.Clip(others.Items), item)
	for _, screen := range distinctScreens(mo.office.screensOf(edition.Audience), others.Items) {
		q := mo.office.queryOn(screen, max(mo.office.now, edition.Schedule.From))
		for _, on := range only.Timeline(q, q.At.Add(rivalsDuration)) {
			q.At = on.From
			if len(on.Items) > 0 {
				mo.rivals.compare(item.ID, both.Timeline(q, on.Until), others.Timeline(q, on.Until))
			}
		}
	}

	// Warnings are never hidden, so they are still shown while the item is hidden, and compare has
	// listed them in above. An ordinary item without a higher priority cannot be what hides the item,
	// so it is taken out again.
	mo.rivals.above = slices.DeleteFunc(mo.rivals.above, func(id signage.ItemID) bool {
		other, _ := others.Item(id)
		return other.Live.Class == signage.Ordinary && other.Live.Priority <= edition.Priority
	})
}

// distinctScreens returns one screen of each group of screens that have the same settings, such as
// the hours when they are on, and get the same items.
func distinctScreens(screens []signage.Screen, items []signage.Item) (all []signage.Screen) {
	for _, screen := range screens {
		twin := func(other signage.Screen) bool {
			differs := func(i signage.Item) bool { return i.Live.Audience.Includes(screen) != i.Live.Audience.Includes(other) }
			return !slices.ContainsFunc(items, differs) && reflect.DeepEqual(screen.Settings, other.Settings)
		}
		if !slices.ContainsFunc(all, twin) {
			all = append(all, screen)
		}
	}
	return all
}

// compare records the rivals during a time when an item is due, given a screen's timelines with and
// without it. Where the item is missing, whatever is shown hides it. Where it is shown, it hides
// the items that appear only without it.
func (r *rivals) compare(id signage.ItemID, with, without []signage.Period) {
	for _, p := range with {
		if !slices.Contains(p.Items, id) {
			r.above = union(r.above, p.Items)
			continue
		}
		for _, was := range without {
			if was.From < p.Until && p.From < was.Until {
				hidden := slices.DeleteFunc(slices.Clone(was.Items), func(i signage.ItemID) bool { return slices.Contains(p.Items, i) })
				r.below = union(r.below, hidden)
			}
		}
	}
}

func union(all, more []signage.ItemID) []signage.ItemID {
	for _, id := range more {
		if !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	return all
}
