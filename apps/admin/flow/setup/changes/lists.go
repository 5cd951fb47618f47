package changes

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// A list is all the items of one kind, such as the desks, and a part is the tab that shows it. This
// file finds the items that were added, removed or reordered. fields.go compares the items that stay.

// inList returns the changes in one list of a part.
func (c comparison) inList(part forms.Part, l forms.List) (all []Change) {
	if isSameList(l, c.old, c.new) {
		return nil
	}
	if l.Key == nil {
		return c.inListWithoutKeys(part, l)
	}

	oldKeys := forms.IndexByKey(l, c.old)
	for j := range l.Size(c.new) {
		if i, exists := oldKeys[l.Key(c.new, j)]; exists {
			all = append(all, c.inItem(l, i, j)...)
		} else if !l.IsDerived {
			all = append(all, c.added(l, j))
		}
	}

	// The items of a derived list come and go with those of another list, as each unit has a brand.
	// The other list reports what was added, removed or reordered.
	if l.IsDerived {
		return all
	}

	newKeys := forms.IndexByKey(l, c.new)
	for i := range l.Size(c.old) {
		if _, stays := newKeys[l.Key(c.old, i)]; !stays {
			all = append(all, c.removed(l, i))
		}
	}
	if !slices.Equal(sharedKeys(l, c.old, newKeys), sharedKeys(l, c.new, oldKeys)) {
		all = append(all, Change{Path: l.Path, Item: part.Name(), Detail: phrase.T("setup.change_order")})
	}
	return all
}

// inListWithoutKeys returns one change for a list that differs. The kiosk's menu gets a change for
// each service's tile instead, if any has moved.
func (c comparison) inListWithoutKeys(part forms.Part, l forms.List) []Change {
	if digest(l, c.old) == digest(l, c.new) {
		return nil
	}
	if l.Kind == forms.TileKind {
		if moved := c.movedTiles(); len(moved) > 0 {
			return moved
		}
	}

	change := Change{Path: l.Path, Item: part.Name(), Detail: phrase.T("setup.change_changed")}
	if oldSize, newSize := l.Size(c.old), l.Size(c.new); oldSize != newSize {
		change.Before = strconv.Itoa(oldSize)
		change.After = strconv.Itoa(newSize)
	}
	return []Change{change}
}

// added describes item j of the new plan.
func (c comparison) added(l forms.List, j int) Change {
	return Change{
		Kind:   Added,
		Path:   l.Item(j),
		Item:   l.FullName(c.new, j, c.lang),
		Detail: phrase.T("setup.change_added"),
		Fields: func() []Change { return c.mainFields(l, j) },
	}
}

// removed describes item i of the old plan.
func (c comparison) removed(l forms.List, i int) Change {
	change := Change{Kind: Removed, Path: l.Path, Item: l.FullName(c.old, i, c.lang), Detail: phrase.T("setup.change_removed")}
	if l.Kind == forms.SeriesKind { // a letter with which tickets are numbered
		change.Detail = phrase.T("setup.change_removed_series")
	}

	// Tickets or a clerk can turn up after the item was removed from the draft.
	if l.InUse != nil {
		if why := l.InUse(c.old, c.activity, i); !why.Empty() {
			change.Kind = RemovedInUse
			change.Detail = why
		}
	}
	return change
}

// isSameList reports whether a list is known to be identical in both plans.
func isSameList(l forms.List, old, new *plan.Plan) bool {
	n := l.Size(new)
	if l.Equal == nil || l.Size(old) != n {
		return false
	}
	for i := range n {
		if !l.Equal(old, new, i, i) {
			return false
		}
	}
	return true
}

// sharedKeys returns the keys of a list that are also in other, in list order.
func sharedKeys(l forms.List, p *plan.Plan, other map[string]int) (keys []string) {
	for i := range l.Size(p) {
		if _, there := other[l.Key(p, i)]; there {
			keys = append(keys, l.Key(p, i))
		}
	}
	return keys
}
