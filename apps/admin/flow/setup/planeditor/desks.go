package planeditor

import (
	"okienko/apps/admin/flow/setup/listform"
	"okienko/office/plan"
)

// desksPage is the table of the desks at which clerks serve residents, beside the selected desk's form and
// a preview of a call to that desk.
func desksPage(pg *listform.Page) {
	pg.ItemTable(listform.Table{})
	if !pg.HasItem {
		return
	}
	desk := pg.Plan.Desks[pg.Index]
	who := plan.Subjects{Desks: []plan.DeskID{desk.ID}}

	pg.ItemHeading()
	overrideNotes(pg, datedFields{who: who, department: desk.Department, room: true})
	pg.ItemForm(listform.Form{})
	pg.OmissionNotes(nil)
	if !pg.OnlyFields {
		entryLinks(pg, who, roomLink)
		looks(pg, previewer(pg).Call(desk)...)
	}
}
