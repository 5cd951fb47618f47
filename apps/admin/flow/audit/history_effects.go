package audit

import (
	"cmp"
	"encoding/json"
	"math"
	"slices"
	"strings"

	"okienko/office/plan"
	"okienko/office/queue"
)

// When the plan (the office's configuration) changes, the audit trail lists every changed value in
// alphabetical order. To give the row a useful title, this file separates what the person did from
// what only followed from it.
//
// An act is all the entries that one command has left. An entry's About is a path, such as
// "plan/services/passport" for a whole item or "plan/services/passport/minutes" for a field. Its From
// is empty for something added, and its To for something removed. A tile is a button in the kiosk's
// menu. Pruning is the window's automatic removal of dates that are over a year old.

// splitEffects divides the entries of an act into what was done and what followed from it.
// For example, the manager removes a service. That its tile goes, and that two desks no longer offer it, only follows.
func splitEffects(entries []queue.Traced) (done, effects []queue.Traced) {
	entries = slices.SortedStableFunc(slices.Values(entries), func(a, b queue.Traced) int {
		return cmp.Compare(precedence(a), precedence(b))
	})

	var causes []queue.Traced
	placesTile := slices.ContainsFunc(entries, func(e queue.Traced) bool { return placedTile(e) != "" })
	for _, e := range entries {
		// When a tile is placed, the menu's other changes only make room for it. Pruning sorts
		// last, and counts as done only if nothing else was.
		makesRoom := placesTile && strings.HasPrefix(e.About, "plan/menu") && placedTile(e) == ""
		isTidying := isPruning(e) && len(done) > 0
		hasCause := slices.ContainsFunc(causes, func(cause queue.Traced) bool { return followsFrom(e, cause) })

		if makesRoom || isTidying || hasCause {
			effects = append(effects, e)
		} else {
			done = append(done, e)
		}
		if precedence(e) < 0 {
			causes = append(causes, e)
		}
	}
	return done, effects
}

// leadingLists are the lists of a plan whose items are referred to by other items. Each list comes
// before the lists that refer to it.
var leadingLists = []string{"sites", "units", "departments", "services", "halls", "desks", "roles"}

// precedence orders the entries of an act: whole items, then fields, then tiles, then pruned dates.
// It is negative only for the items of leadingLists, which can be the cause of other entries.
func precedence(e queue.Traced) int {
	switch path := planPath(e); {
	case isPruning(e):
		return math.MaxInt
	case isWholeItem(e) && len(path) == 2 && slices.Contains(leadingLists, path[0]):
		return slices.Index(leadingLists, path[0]) - len(leadingLists) // below zero, in the order of leadingLists
	case isWholeItem(e):
		return 0
	case path == nil || path[0] != "menu":
		return 1
	default:
		return 1 + len(path) // a tile; the deeper it lies in the menu, the later it comes
	}
}

// followsFrom reports whether an entry gains or loses a reference to the item that cause adds or
// removes. cause must have a negative precedence, so that its path is a list and an ID.
func followsFrom(e, cause queue.Traced) bool {
	causePath := planPath(cause)
	path := planPath(e)
	list := causePath[0]
	id := causePath[1]
	quoted := `"` + id + `"` // as it appears in a value, which is JSON

	if isOfCalendar(e) {
		isRemoval := cause.To == ""
		return strings.Contains(e.From, quoted) && isRemoval
	}

	if path == nil || path[0] == list {
		return false
	}
	if list == "services" && path[0] == "menu" { // any change of tiles is attributed to the service that is added or removed
		return true
	}

	referredBefore, refersNow := strings.Contains(e.From, quoted), strings.Contains(e.To, quoted)
	return referredBefore != refersNow
}

// planPath returns the path in the plan that an entry is about, or nil.
func planPath(e queue.Traced) []string {
	if path, is := strings.CutPrefix(e.About, "plan/"); is {
		return strings.Split(path, "/")
	}
	return nil
}

// isWholeItem reports whether an entry adds an item to a list of the plan, or removes one.
func isWholeItem(e queue.Traced) bool {
	if isOfCalendar(e) {
		return e.From == "" || e.To == ""
	}

	path := planPath(e)
	if item, isDated := datedItemAt(path); isDated {
		return item.field == ""
	}

	isListItem := len(path) == 2 && path[0] != "menu" && listOfField[path[0]] != ""
	return isListItem && (e.From == "" || e.To == "")
}

// placedTile returns the service whose tile an entry puts on a page, or "".
func placedTile(e queue.Traced) plan.ServiceID {
	var tile plan.MenuItem
	if !strings.HasPrefix(e.About, "plan/menu/") || json.Unmarshal([]byte(e.To), &tile) != nil {
		return ""
	}
	return tile.Service
}
