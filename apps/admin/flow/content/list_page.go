package content

import (
	"cmp"
	"math"
	"slices"

	"okienko/apps/admin/flow/cancelform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// The section opens with a list of items. An item is one piece of content for the screens, and belongs
// to a unit such as a library. Work that the user has not saved is listed too, beside its stored item.
// One row is always selected ("chosen"). It counts as "picked" only if the user has selected it.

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
	rows, picks := pb.listRows(items, chosen)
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
	pb.listButtons()
}

// listRows returns the rows of the items in the shown group, and what picking each row does. The
// events of a programme follow it, as rows that appear only when they are cancelled or searched for.
func (pb *listPages) listRows(items []listItem, chosen listItem) (rows []page.Row, picks []func()) {
	for _, c := range items {
		isChosen := c.ID == chosen.ID && c.isUnsaved == chosen.isUnsaved
		if !c.isIn(pb.list.shownGroup) && !isChosen {
			continue
		}

		row := pb.row(c, isChosen && pb.list.chosenRow.key == "")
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
				pb.route.open(pageList) // clears the notice and the remarks
				pb.list.pickRow(cancelform.Key(a))
			})
		}
	}
	return rows, picks
}

// unsavedRow begins the row ID of an unsaved draft, which may be listed beside its stored item.
const unsavedRow = "unsaved:"

// row returns an item's row. on says whether it is selected.
func (pb *listPages) row(c listItem, on bool) page.Row {
	screens := pb.monitor.countScreens(c.Item)
	status := pb.monitor.statusOf(c, screens)
	isCancelled := pb.monitor.isShownCancelled(c.Item)
	first := statusCell(status, c, screens)
	if isCancelled {
		first = pb.office.withCancellation(first, c.Item)
	}

	e := c.Edition()
	until := actualSchedule(c.Item).Until
	row := page.Row{ID: string(c.ID), Glyph: kindGlyphs[e.Content.Kind], Text: titleOf(e), On: on, Cells: []page.Cell{
		first,
		{Text: phrase.Literal(pb.office.typedMoment(until, dayEnd)), Order: cmp.Or(int64(until), math.MaxInt64)}, // no end sorts last
		{Text: kindName(e.Content.Kind)},
	}}
	row.Keywords = pb.office.findableWords(&e.Content)

	statusNamesWeb := status == statusOnlyOnWeb && !isCancelled
	if c.WebEdition() != nil && !statusNamesWeb {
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

var kindGlyphs = map[signage.Kind]string{
	signage.Notice: "message", signage.Outage: "warning", signage.Picture: "star", signage.Gallery: "tiles",
	signage.Document: "document", signage.Film: "screen",
	signage.Table: "tiles", signage.Chart: "sliders", signage.Events: "calendar", signage.Contacts: "phone", signage.Hours: "clock",
	signage.Map: "building", signage.Countdown: "repeat", signage.News: "globe", signage.Warnings: "warning", signage.Weather: "circle", signage.Air: "info",
}

// listButtons adds "Undo" and the buttons that do not depend on the selected item.
func (pb *listPages) listButtons() {
	pb.saver.undoInNotice(pb.pageBuilder)
	pb.Page.Menu = append(pb.Page.Menu, pb.saver.restoreItem(pb.pageBuilder)...)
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
	pb.HeaderButton(write, newKey)
	pb.Page.Keys = append(pb.Page.Keys, pb.files.pasteButton())
}
