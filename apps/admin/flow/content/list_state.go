package content

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/cancelform"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The list shows the items that the user may see, and her unsaved drafts. This file holds its state:
// the filters, the selected row, and the forms of the pages that act on that row.

// itemList filters the list of items, and holds its selection with what the user is about to do to it.
type itemList struct {
	*listSelection

	office   *officeView
	approval *approval
	route    *route
	unsaved  *draftStore
	monitor  *monitor
}

// listSelection is the state of the list. An item is "chosen" whenever it is selected, which the
// list also does by itself. It is "picked" only if the user has selected it.
type listSelection struct {
	shownGroup   group
	unit         plan.UnitID // the list's filter: one unit, AllUnits, or AnyUnit for "my units"
	chosen       signage.ItemID
	chosenRow    chosenRow
	showsUnsaved bool           // the list shows the unsaved work on chosen, and not the office's item
	isPicked     bool           // the user has selected chosen
	returnNote   string         // for returning the chosen item
	filesToErase []signage.File // of the chosen item, ticked for erasing
	undo         undoable
	cancelForm   cancelform.Form
	webForm      webForm
}

// listItems returns the items that the user may see and that pass the filter by unit. Unsaved
// drafts come first. The rest is sorted by group, and within a group the newest comes first.
func (il *itemList) listItems() (all []listItem) {
	for _, w := range il.unsaved.drafts[il.office.owner] {
		all = append(all, listItem{Item: w.item(), groups: []group{draftsGroup}, isUnsaved: true})
	}
	unsaved := len(all)

	own := map[plan.UnitID]bool{} // so that the rights are looked up once for each unit
	worksFor := func(u plan.UnitID) bool {
		if _, known := own[u]; !known {
			own[u] = il.office.worksFor(u)
		}
		return own[u]
	}
	passesUnit := func(i signage.Item) bool {
		switch il.unit {
		case plan.AllUnits, i.Unit:
			return true
		case plan.AnyUnit:
			return worksFor(i.Unit) || il.approval.reachesUser(i)
		}
		return false
	}

	for _, stored := range il.office.signage.Items {
		if !passesUnit(stored) && stored.ID != il.chosen {
			continue
		}
		if i, isVisible := il.approval.visibleItem(stored); isVisible {
			all = append(all, listItem{Item: i, groups: il.monitor.groupsOf(i)})
		}
	}

	slices.SortStableFunc(all[unsaved:], func(a, b listItem) int {
		byGroup := slices.Index(groups, a.groups[0]) - slices.Index(groups, b.groups[0])
		return cmp.Or(byGroup, cmp.Compare(b.Changed, a.Changed))
	})
	return all
}

// choose selects an item, or its unsaved draft.
func (il *itemList) choose(id signage.ItemID, isUnsaved bool) {
	if id != il.chosen {
		il.returnNote = ""
	}
	il.chosen = id
	il.showsUnsaved = isUnsaved
	il.isPicked = false
	il.chosenRow = chosenRow{}
}

// selected returns the list's selected row.
func (il *itemList) selected() (listItem, bool) {
	if w, found := il.unsaved.unsavedBuffer(il.chosen); found && il.showsUnsaved {
		return listItem{Item: w.item(), isUnsaved: true}, true
	}
	item, found := il.chosenItem()
	return listItem{Item: item}, found
}

// chosenItem returns the chosen item as the user may see it, or false if it is gone or hidden from
// the user.
func (il *itemList) chosenItem() (signage.Item, bool) {
	stored, found := il.office.signage.Item(il.chosen)
	if !found {
		return signage.Item{}, false
	}
	return il.approval.visibleItem(stored)
}

// keepOneChosen selects the first row if the selected item is gone.
func (il *itemList) keepOneChosen() {
	// The office can confirm the saving of a new item before that item arrives in the state.
	last, _ := il.undo.action.(itemChange)
	isComing := last.item == signage.Ref{Item: il.chosen, Revision: 1}
	if _, found := il.selected(); found || isComing {
		return
	}

	for _, c := range il.listItems() {
		if c.isIn(il.shownGroup) {
			il.choose(c.ID, c.isUnsaved)
			return
		}
	}
}

// pick chooses an item that the user has asked for.
func (il *itemList) pick(id signage.ItemID, unsaved bool) {
	il.choose(id, unsaved)
	il.isPicked = true
}

// pickRow picks a programme, at one of its rows.
func (il *itemList) pickRow(key string) {
	il.pick(cancelform.ItemOf(key), false)
	il.chosenRow = chosenRow{key: key, isNew: true}
}

// item returns the chosen item.
func (il *itemList) item() signage.Item {
	item, _ := il.chosenItem()
	return item
}

// reset clears the filters and the selection when another person signs in.
func (il *itemList) reset() {
	il.unit = plan.AnyUnit
	il.shownGroup = allGroups
	il.returnNote = ""
	il.undo = undoable{}
	il.choose("", false)
	il.keepOneChosen()
}
