// Package inconsistency finds settings that contradict each other in an office's configuration, its plan.
//
// Some things are configured in two places: a department and its desks each have a room, and offers of
// appointments and displays have hours beside the opening hours. When only one of the two is changed,
// they may disagree by mistake or on purpose. So the user is warned, but nothing is refused.
package inconsistency

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/plan"
)

// Inconsistency is a pair of settings that disagree.
type Inconsistency struct {
	Text phrase.Text  // a sentence that gives the two values
	Open section.Open // the page where it is fixed; zero if only the review shows it
}

// Finder finds the inconsistencies that Plan has, and Before does not. If Before is an empty plan, it
// finds them all.
type Finder struct {
	Plan, Before *plan.Plan
	Office       live.Office
	Lang         string
}

// Introduced returns the inconsistencies that a review of Plan warns of.
func (f Finder) Introduced() []Inconsistency {
	return slices.Concat(f.oldPhones(), f.Rooms(), f.hoursWhileClosed(), f.DarkDisplays())
}

// Rooms returns the departments whose stated location differs from the location of their desks.
func (f Finder) Rooms() (all []Inconsistency) {
	for _, d := range f.Plan.Departments {
		old, _ := f.Before.Department(d.ID)
		if f.Plan.ApartFromDesks(d) && !f.Before.ApartFromDesks(old) {
			all = append(all, f.twoRooms(d))
		}
	}
	return all
}

// twoRooms describes a department that is not where its desks are, and leads to its first desk.
func (f Finder) twoRooms(d plan.Department) Inconsistency {
	var locations []string
	var firstDesk plan.DeskID
	for _, desk := range f.Plan.Desks {
		if desk.Department == d.ID {
			at := f.Plan.DeskLocation(desk)
			firstDesk = cmp.Or(firstDesk, desk.ID)
			locations = append(locations, i18n.Localize(f.Lang, queuetext.Location(at.Room, at.Floor, f.Lang)))
		}
	}

	text := phrase.T("facts.two_rooms",
		"Name", d.Brief().In(f.Lang),
		"Department", i18n.Localize(f.Lang, queuetext.Location(d.Room, d.Floor, f.Lang)),
		"Desks", strings.Join(slices.Compact(locations), "; "))
	return Inconsistency{text, section.Open{NavItem: section.Departments, Item: "desks/" + string(firstDesk)}}
}
