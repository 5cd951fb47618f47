package content

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Beside the list, the selected item has its details: first whatever needs attention, then its preview
// and its properties. This file puts those parts in order. The methods whose names end in Note add
// their remark only if it applies.
//
// A programme is an item that lists events. The list can select one of its rows, which then gets
// details of its own.

// itemPages builds the details of the item that is selected in the list, and the pages of its
// actions.
type itemPages struct {
	*pageBuilder

	office   *officeView
	approval *approval
	out      *outbox
	route    *route
	monitor  *monitor
	list     *itemList
	sender   *sender
	editor   *editor
	preview  *previewer
	playlist *playlistPlayer
	thumbs   *thumbnailer
	pane     *previewPane
	sources  *sourcePages
}

// theirsPage shows the edition that somebody else has saved while the user was writing.
func (pb *itemPages) theirsPage() {
	item := pb.list.item()
	pb.Heading(titleOf(item.Edition()))
	pb.properties(item)
	pb.UseRightColumn()
	pb.pane.previewColumn(item)
	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
}

// details adds the selected item's warnings, preview, properties and buttons. It returns the rarer
// actions, which go into the menu.
func (pb *itemPages) details(item listItem) []screen.Item {
	if row, found := pb.office.announced.Row(item.Item, pb.list.chosenRow.key); found {
		pb.rowDetails(row)
		return nil
	}

	pb.Heading(titleOf(item.Edition()))
	restore := pb.cancelButton(item.Item, true /* restore */)
	pb.cancelledNote(item.ID, "" /* no row: the whole item */, restore...)
	pb.tablesNote(pb.office.announced.Cancelled(item.Item))
	if item.Phase == signage.Returned {
		pb.Warning(phrase.T("editor.returned_with", "Note", item.Note))
	}

	pb.approvalNote(item.Item)
	if item.Phase == signage.Submitted && pb.office.hasEnded(item.Item, item.Draft) {
		pb.Warning(phrase.T("editor.ended_waiting"))
	}
	pb.staleNote(item.Item)
	pb.noScreenNote(item.Item)
	pb.leftOutNote(item.Item)
	pb.lingeringNote(item.Item)
	pb.someScreensNote(item)
	if pb.office.may(plan.WriteContent, item.Unit) {
		pb.office.announced.SuggestOldDateItems(pb.Builder, item.Item, pb.editor.edit)
	}

	pb.publicationProperties(item.Item) // above the preview, whose pages can fill the column
	if item.Approved != nil {           // some of the pictured screens do not show it yet
		pb.SmallPrint(phrase.T("approval.preview"))
	}
	pb.pane.previewColumn(item.Item)
	pb.sources.sourceQuestions(item.Edition().Content.Source)
	pb.properties(item.Item)

	if item.isUnsaved {
		pb.SmallPrint(phrase.T("editor.only_here"))
		pb.editButton(item.Item)
		return nil
	}
	pb.Actions("plays_link", pb.playsButton(item.Item)...)
	pb.itemButtons(item.Item)
	return pb.itemActions(item.Item)
}

// rowDetails shows a row of a programme. It has no action that would remove the whole programme.
func (pb *itemPages) rowDetails(a signage.Announcement) {
	pb.Heading(phrase.Literal(pb.office.announced.DatedTitle(a)))
	rowOf := phrase.T("calloff.row_of", "Title", pb.office.localize(titleOf(a.Item.Edition())))
	pb.SmallPrint(joinDetails(pb.office.localize(rowOf), a.Row.Place))

	restore := pb.cancelButton(a.Item, true /* restore */)
	pb.cancelledNote(a.Item.ID, pb.list.chosenRow.key, restore...)
	if a.IsCancelled() {
		pb.tablesNote([]signage.Announcement{a})
	}

	pb.pane.previewColumn(a.Item)
	pb.whereProperty(a.Item)
	pb.Page.Buttons = pb.cancelButton(a.Item, false /* restore */)
	if pb.office.may(plan.WriteContent, a.Item.Unit) {
		pb.editButton(a.Item)
	}
}
