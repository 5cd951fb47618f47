package planeditor

import (
	"okienko/apps/admin/flow/setup/listform"
	"okienko/office/plan"
)

// departmentsPage is the table of departments, beside the selected department's form and a preview of its
// queues. A new department also needs services and desks, so add opens a form that asks for all of them.
func departmentsPage(pg *listform.Page, add func()) {
	pg.ItemTable(listform.Table{Add: add})
	if !pg.HasItem {
		return
	}
	department := pg.Plan.Departments[pg.Index]
	who := plan.Subjects{Departments: []plan.DepartmentID{department.ID}}

	pg.ItemHeading()
	overrideNotes(pg, datedFields{who: who, hours: true, room: true})
	pg.ItemForm(listform.Form{})
	pg.OmissionNotes(nil)
	if !pg.OnlyFields {
		entryLinks(pg, who, hoursLink, roomLink)
		looks(pg, previewer(pg).Queues(department)...)
	}
}
