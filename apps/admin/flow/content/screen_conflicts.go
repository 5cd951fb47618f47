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

// findRivals updates mo.rivals for an item, unless its settings and the office are unchanged.
func (mo *monitor) findRivals(item signage.Item) {
	// The content is left out, so that the item counts even while it is empty, and typing changes nothing.
	edition := *item.Edition()
	edition.Content = signage.Content{Kind: signage.Notice}
	if item.Edition().MayWarn() {
		edition.Content.Kind = signage.Outage // which nothing hides
	}

	subject := string(item.ID) + string(encoded(&edition))
	if subject == mo.rivals.subject && mo.office.version == mo.rivals.version {
		return
	}

	item.Version = signage.Version{Phase: signage.Published, Live: &edition}
	mo.rivals = mo.office.rivalsOf(item)
	mo.rivals.subject = subject
	mo.rivals.version = mo.office.version
}

// rivalsOf compares the screens' timelines with and without a published item.
func (ov *officeView) rivalsOf(item signage.Item) (r rivals) {
	without := ov.signage
	without.Alerts = nil
	without.Items = ov.possibleRivals(item)
	if len(without.Items) == 0 || item.Live.Class == signage.Fallback {
		return r
	}
	with := without
	with.Items = append(slices.Clip(without.Items), item)

	// The item alone tells when it is due, and only those times are compared.
	alone := signage.State{Items: []signage.Item{item}}
	for _, screen := range distinctScreens(ov.screensOf(item.Live.Audience), without.Items) {
		q := ov.queryOn(screen, max(ov.now, item.Live.Schedule.From))
		for _, due := range alone.Timeline(q, q.At.Add(rivalsDuration)) {
			q.At = due.From
			if len(due.Items) > 0 {
				r.compare(item.ID, with.Timeline(q, due.Until), without.Timeline(q, due.Until))
			}
		}
	}

	// Warnings are never hidden, so they are still shown while the item is hidden, and compare has
	// listed them in above. An ordinary item without a higher priority cannot be what hides the item.
	r.above = slices.DeleteFunc(r.above, func(id signage.ItemID) bool {
		other, _ := without.Item(id)
		return other.Live.Class == signage.Ordinary && other.Live.Priority <= item.Live.Priority
	})
	return r
}

// possibleRivals returns the other published items that could hide an item or be hidden by it. Items
// of the same rank share the screen, and a fallback gives way to everything, so neither is a rival.
func (ov *officeView) possibleRivals(item signage.Item) (all []signage.Item) {
	for _, other := range ov.signage.Items {
		if other.ID == item.ID || other.Live == nil || ov.hasEnded(other, other.Live) {
			continue
		}
		hasSameRank := other.Live.Class == item.Live.Class && other.Live.Priority == item.Live.Priority
		if !hasSameRank && other.Live.Class != signage.Fallback {
			all = append(all, other)
		}
	}
	return all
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
