package audit

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// A row of the history stands for all the entries that one command has left. This file gives the row its
// title, in the same words as the review of changes that the manager saw before applying them.
//
// An entry's About is a path, such as "plan/services/passport". Its From is empty for something added, and
// its To for something removed. A tile is a button in the kiosk's menu.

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
