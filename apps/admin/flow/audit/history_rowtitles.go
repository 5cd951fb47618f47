package audit

import (
	"cmp"
	"encoding/json"
	"math"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// When the plan (the office's configuration) changes, the audit trail lists every changed value in
// alphabetical order. To give the row a useful title, this file separates what the person did from
// what only followed from it. It uses the same words as the review of changes that the manager saw
// before applying them.
//
// An act is all the entries that one command has left. An entry's About is a path, such as
// "plan/services/passport" for a whole item or "plan/services/passport/minutes" for a field. Its From
// is empty for something added, and its To for something removed. A tile is a button in the kiosk's
// menu. Pruning is the window's automatic removal of dates that are over a year old.

// itemKinds maps the lists of a plan to the review's name for their items: a catalogue key after
// "setup.thing.".
var itemKinds = map[string]string{
	"sites":         "site",
	"units":         "unit",
	"departments":   "department",
	"services":      "service",
	"series":        "series",
	"halls":         "hall",
	"kiosks":        "kiosk_place",
	"roles":         "role",
	"appointments":  "offer",
	"park_reasons":  "park_reason",
	"break_reasons": "break_reason",
}

// leadingLists are the lists of a plan whose items are referred to by other items. Each list comes
// before the lists that refer to it.
var leadingLists = []string{"sites", "units", "departments", "services", "halls", "desks", "roles"}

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

// placedTile returns the service whose tile an entry puts on a page, or "".
func placedTile(e queue.Traced) plan.ServiceID {
	var tile plan.MenuItem
	if !strings.HasPrefix(e.About, "plan/menu/") || json.Unmarshal([]byte(e.To), &tile) != nil {
		return ""
	}
	return tile.Service
}

// deed is a line of the review: a thing, and what became of it. A changed field has no outcome.
type deed struct {
	subject
	outcome string
}

// editOf returns the line of the review that describes an entry.
func (m Model) editOf(e queue.Traced) deed {
	about := m.subjectOf(e)
	path := planPath(e)
	tile := placedTile(e)
	if tile != "" {
		about = m.planSubject("services/" + string(tile))
	}

	var outcome phrase.Text
	isAboutResting := len(path) == 3 && path[0] == "services" && path[2] == "resting" // a resting service is not offered for now
	switch {
	case isWholeItem(e) && e.To == "":
		outcome = phrase.T("setup.change_removed")
	case isWholeItem(e):
		outcome = phrase.T("setup.change_added")
	case isAboutResting && e.To == "":
		outcome = phrase.T("offered.again")
	case isAboutResting:
		outcome = phrase.T("offered.resting")
	case tile != "" && len(path) == 2: // on the menu's first page
		outcome = phrase.T("setup.change_tile_first")
	case tile != "":
		// The path "menu/A/entries/B/entries/TILE" gives the place "A › B".
		groups := strings.Join(path[1:len(path)-2], "/")
		outcome = phrase.T("setup.change_tile", "Place", strings.ReplaceAll(groups, "/entries/", " › "))
	default:
		return deed{subject: about}
	}
	return deed{subject{thing: about.thing}, m.localize(outcome)}
}

// headline returns the two texts of an act's row: what happened, and to what. done must not be
// empty.
func (m Model) headline(done []queue.Traced) (what phrase.Text, about string) {
	var deeds []deed
	for rest := done; len(rest) > 0; {
		d, n := m.firstEdit(rest) // n is at least 1; a range of days takes several entries
		rest = rest[n:]
		if !slices.Contains(deeds, d) {
			deeds = append(deeds, d)
		}
	}

	// An outcome that all deeds share, such as "added", heads the row. Otherwise each thing has its own in brackets.
	what = actionText(done[0])
	shared := deeds[0].outcome
	if slices.ContainsFunc(deeds, func(d deed) bool { return d.outcome != shared }) {
		shared = ""
	} else if shared != "" {
		what = phrase.Literal(capitalised(shared))
	}

	subjects := make([]subject, len(deeds))
	for i, d := range deeds {
		subjects[i] = d.subject
		if d.outcome != shared {
			subjects[i].thing += " (" + d.outcome + ")"
		}
	}
	return what, summary(subjects)
}
