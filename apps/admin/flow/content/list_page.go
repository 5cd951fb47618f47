package content

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"slices"

	"okienko/apps/admin/flow/cancelform"
	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// listPages builds the section's first page: the list of items, with the selected item's details on
// the right.
type listPages struct {
	*pageBuilder

	office   *officeView
	out      *outbox
	route    *route
	monitor  *monitor
	list     *itemList
	editor   *editor
	importer *importer
	saver    *saver
	playlist *playlistPlayer
	thumbs   *thumbnailer
	files    *fileControls
	items    *itemPages
}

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

// listPage builds the list. It keeps the selected row even when that no longer passes the filters,
// so that a key pressed twice cannot approve the next item.
func (pb *listPages) listPage() {
	const listShare = 0.6 // of the page's width
	pb.Page.LeftShare = listShare
	pb.Page.Focus = "items"
	pb.closureButtons()

	items := pb.list.listItems()
	if len(items)+len(pb.office.signage.Items) > 0 {
		pb.filters(items)
	}

	chosen, found := pb.list.selected()
	isChosen := func(c listItem) bool { return c.ID == chosen.ID && c.isUnsaved == chosen.isUnsaved }
	items = slices.DeleteFunc(items, func(c listItem) bool { return !c.isIn(pb.list.shownGroup) && !isChosen(c) })

	var rows []page.Row
	var picks []func() // what picking each row does
	for _, c := range items {
		row := pb.row(c, isChosen(c) && pb.list.chosenRow.key == "")
		rows = append(rows, row)
		picks = append(picks, func() { pb.list.choose(c.ID, c.isUnsaved) })
		if c.isUnsaved {
			continue
		}

		for _, a := range pb.office.announced.Rows(c.Item) {
			status := row.Cells[0]
			eventRow := pb.list.chosenRow.listRow(pb.office.announced, a, status)
			rows = append(rows, pb.thumbs.withPicture(eventRow, row.Picture))
			picks = append(picks, func() {
				pb.editor.goHome()
				pb.list.pickRow(cancelform.Key(a))
			})
		}
	}

	table := pb.Table("items", rows, func(i int) {
		picks[i]()
		pb.list.isPicked = true
	}, "editor.field.title", "editor.fact.status", "editor.fact.until", "editor.fact.kind")
	table.Filter = true
	table.Empty = phrase.T("editor.empty")
	// A narrow list leaves out the kind and then the end, so that the titles have room beside their pictures.
	const untilColumn, kindColumn = 2, 3
	table.Columns[untilColumn].Extra = true
	table.Columns[kindColumn].Extra = true
	pb.PressOnOpen("items", "edit")

	pb.UseRightColumn()
	if found {
		pb.Page.Menu = pb.items.details(chosen)
		table.Items = slices.Concat(pb.Page.Buttons, pb.Page.Menu)
	} else if len(pb.office.writableUnits()) > 0 {
		table.Empty = pb.office.sentences(table.Empty, phrase.T("editor.empty_hint"))
	}
	if pb.list.isPicked {
		pb.OnEscape(func() { pb.list.isPicked = false })
	}
	pb.listButtons()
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

// unsavedRow begins the row ID of an unsaved draft, which may be listed beside its stored item.
const unsavedRow = "unsaved:"

func (pb *listPages) row(c listItem, on bool) page.Row {
	e := c.Edition()
	until := actualSchedule(c.Item).Until
	row := page.Row{ID: string(c.ID), Glyph: kindGlyphs[e.Content.Kind], Text: titleOf(e), On: on, Cells: []page.Cell{
		pb.monitor.status(c),
		{Text: phrase.Literal(pb.office.typedMoment(until, dayEnd)), Order: cmp.Or(int64(until), math.MaxInt64)}, // no end sorts last
		{Text: kindName(e.Content.Kind)},
	}}

	row.Keywords = pb.office.findableWords(&e.Content)
	isSaidByStatus := row.Cells[0].Text.Key == "onweb.status"
	if c.WebEdition() != nil && !isSaidByStatus {
		row.Detail = phrase.T("onweb.status")
	}
	if typed := e.Content.Data.Warnings; len(typed) > 0 && typed[0].Title != e.Content.Title {
		row.Detail = phrase.Literal(typed[0].Title.In(e.Content.Main()))
	}

	if c.isUnsaved {
		row.ID = unsavedRow + row.ID
		return pb.thumbs.withPicture(row, unsavedPicture+string(c.ID))
	}
	return pb.thumbs.withPicture(row, itemPicture+row.ID)
}

// listButtons adds "Undo" and the buttons that do not depend on the selected item.
func (pb *listPages) listButtons() {
	if do := pb.saver.undoLast(); do != nil {
		undo := pb.button("undo", do)
		line := pb.route.nav.StatusLine()
		// "Undo" appears in the action's notice. Once that has gone, discarded work can be restored
		// from the menu.
		if reflect.DeepEqual(line.Text, pb.list.undo.notice) {
			pb.Page.Line = page.StatusLine{Text: line.Text, Action: undo}
		} else if pb.list.undo.discarded != nil { // a saved item has "revert" there already
			undo.Label = phrase.T("editor.do.restore")
			pb.Page.Menu = append(pb.Page.Menu, undo)
		}
	}

	if pb.office.offersWebPage() {
		pb.Page.Menu = append(pb.Page.Menu, pb.Button("web_page", phrase.T(webLabel), func() { pb.list.openWeb(pb.list.unit) }))
	}
	pb.HeaderButton(pb.button("round", pb.playlist.openPlaylist), otherKey)
	if len(pb.office.writableUnits()) == 0 {
		return
	}

	if pb.office.canClose(pb.office.homeUnit(pb.list.unit)) {
		pb.HeaderButton(pb.button("closed_today", pb.editor.beginClosure), "")
	}
	pb.HeaderButton(pb.files.orStop(pb.button("from_file", func() { pb.importer.browse(anyFile) })), "")
	write := pb.button("new", func() { pb.editor.beginItem(signage.Notice) })
	write.Primary = len(pb.Page.Right) == 0 // no item's details are shown
	pb.HeaderButton(write, keyIf(!pb.list.isPicked, newKey))
	pb.Page.Keys = append(pb.Page.Keys, pb.files.pasteButton())
}

// undoLast returns the function that reverts the user's last action, or nil.
func (sv *saver) undoLast() func() {
	if e := sv.list.undo.entry; e != nil {
		return sv.undoClosure(*e)
	}
	if done := sv.list.undo.cancellation; done != nil {
		if c, ok := sv.office.announced.UndoCommand(*done); ok {
			prompt := undoPrompt{command: c, done: phrase.T("calloff.undone")}
			for _, target := range c.Items {
				prompt.changed = append(prompt.changed, target.Ref)
			}
			return func() { sv.sender.undoOrAsk(prompt) }
		}
		return nil
	}
	if w := sv.list.undo.discarded; w != nil {
		return func() {
			sv.list.undo = undoable{}
			sv.editor.openEditor(*w)
			sv.editor.markChanged()
		}
	}

	item, known := sv.office.signage.Item(sv.list.undo.item.Item)
	c := signage.UndoItem{Ref: sv.list.undo.item}
	isUnchanged := known && item.Ref() == c.Ref
	if copied := sv.list.undo.copied; isUnchanged && copied.Item != "" {
		return sv.undoCopy(c, copied)
	}
	if !isUnchanged || !canRevert(item) || sv.office.env.Forbids(c) != nil {
		return nil
	}
	return func() { sv.sender.revert(item) }
}

// canRevert reports whether undo would change an item. It would not change a new draft, or an item
// that was only confirmed.
func canRevert(i signage.Item) bool {
	return i.Before != nil && !reflect.DeepEqual(*i.Before, i.Version)
}

var kindGlyphs = map[signage.Kind]string{
	signage.Notice: "message", signage.Outage: "warning", signage.Picture: "star", signage.Gallery: "tiles",
	signage.Document: "document", signage.Film: "screen",
	signage.Table: "tiles", signage.Chart: "sliders", signage.Events: "calendar", signage.Contacts: "phone", signage.Hours: "clock",
	signage.Map: "building", signage.Countdown: "repeat", signage.News: "globe", signage.Warnings: "warning", signage.Weather: "circle", signage.Air: "info",
}
