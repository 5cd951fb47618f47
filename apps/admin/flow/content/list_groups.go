package content

import (
	"fmt"
	"slices"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The list of items can be filtered by group, such as "awaiting approval" or "on the screens". An
// item may have a published edition (Live) and a newer draft at once, so it can be in several groups.
// Its first group decides its place in the list.

// group is a group of items in the list, by their status.
type group string

// The groups.
const (
	allGroups      group = "all"
	awaitingGroup  group = "awaiting"
	returnedGroup  group = "returned"
	overdueGroup   group = "overdue"
	liveGroup      group = "hanging"
	scheduledGroup group = "coming"
	draftsGroup    group = "drafts"
	endedGroup     group = "ended"
)

// groups are in the order of the list, which begins with what waits for somebody.
var groups = []group{allGroups, awaitingGroup, returnedGroup, overdueGroup, liveGroup, scheduledGroup, draftsGroup, endedGroup}

var groupOfPhase = map[signage.Phase]group{signage.Submitted: awaitingGroup, signage.Returned: returnedGroup, signage.Draft: draftsGroup}

// listItem is an item as the list shows it, or unsaved work.
type listItem struct {
	signage.Item
	groups    []group
	isUnsaved bool
}

func (c listItem) isIn(s group) bool { return s == allGroups || slices.Contains(c.groups, s) }

// groupsOf returns the list's groups that an item is in, the most urgent first. For example, a
// published item with a new draft is in two.
func (mo *monitor) groupsOf(i signage.Item) (on []group) {
	if i.Phase != signage.Submitted && mo.office.remarkAwaitsUser(i) {
		on = append(on, awaitingGroup)
	}
	if s, found := groupOfPhase[i.Phase]; found {
		on = append(on, s)
	}
	if mo.stale.reasons[i.ID] != notStale {
		on = append(on, overdueGroup)
	}

	switch {
	case i.Live == nil && len(on) > 0:
		return on
	case i.Live == nil || mo.isOver(i):
		return append(on, endedGroup)
	case i.Live.Schedule.From > mo.office.now:
		return append(on, scheduledGroup)
	}
	return append(on, liveGroup)
}

// isOver reports whether a published item has reached its end, or has no typed warning left.
func (mo *monitor) isOver(i signage.Item) bool {
	c := &i.Live.Content
	hasNoWarningLeft := c.Kind == signage.Warnings && c.Source == "" && len(c.Data.Warnings) == 0
	return mo.office.hasEnded(i, i.Live) || hasNoWarningLeft
}

// filters adds the drop-downs that filter the list by status and by unit.
func (pb *listPages) filters(items []listItem) {
	counts := map[group]int{allGroups: len(items)}
	for _, c := range items {
		for _, one := range c.groups {
			counts[one]++
		}
	}

	// The group of overdue items is offered only while it has some, or is the one shown.
	offered := slices.DeleteFunc(slices.Clone(groups), func(g group) bool { return g == overdueGroup && counts[g] == 0 && g != pb.list.shownGroup })
	showGroup := func(one group) {
		pb.list.shownGroup = one
		pb.list.chosen = ""
	}
	groupName := func(one group) phrase.Text {
		return phrase.Literal(fmt.Sprintf("%s (%d)", pb.office.localize(phrase.T("editor.shelf."+string(one))), counts[one]))
	}
	pb.Select("shelves", "editor.fact.status", builder.OneOf(pb.list.shownGroup, showGroup, groupName, offered...)).HalfWidth = true

	if len(pb.office.plan.Units) > 0 {
		name := func(u plan.UnitID) phrase.Text { return phrase.Literal(pb.office.unitName(u)) }
		showUnit := func(u plan.UnitID) {
			pb.list.unit = u
			pb.list.chosen = ""
		}
		units := append([]plan.UnitID{plan.AnyUnit, plan.AllUnits}, screenform.Units(pb.office.plan)...)
		options := builder.OneOf(pb.list.unit, showUnit, name, units...)
		options[0].Label = phrase.T("editor.my_units")
		options[1].Label = phrase.T("editor.all_units")
		pb.dropDown("unit", options).HalfWidth = true
	}
}
