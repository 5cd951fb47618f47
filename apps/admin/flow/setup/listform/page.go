package listform

import (
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// TabID begins the ID of a tab. The ID of its part follows.
const TabID = "part "

// Page is a page while it is drawn. Its methods add the tabs, the table and the form, and the page of each
// kind of item calls them in its own order. Drawing only reads State and Facts. Each control is bound to
// an action, which runs later, if that control is used.
type Page struct {
	*builder.Builder
	Facts
	Exits
	Out   *page.Page // what has been drawn
	State *Model

	Plan *plan.Plan // the edited plan
	Base *plan.Plan // the plan in force

	// The selected item is number Index of List. HasItem is false if the list is empty.
	List    forms.List
	Index   int
	HasItem bool
}

// Begin begins to draw the part of the plan that m has selected, on out.
func (m *Model) Begin(b *builder.Builder, out *page.Page, facts Facts, exits Exits) *Page {
	out.Name = m.at.Part
	pg := &Page{Builder: b, Facts: facts, Exits: exits, Out: out, State: m, Plan: facts.Draft.Plan(), Base: facts.Draft.Base()}
	pg.List, pg.Index, pg.HasItem = m.at.Selected(pg.Plan)
	return pg
}

// ItemHeading begins the right column with the name of the item that is selected in the table.
func (pg *Page) ItemHeading() {
	pg.UseRightColumn()
	pg.Add(page.Block{Kind: page.Lead, ID: "selected", Text: pg.List.Row(pg.Plan, pg.Index, pg.Lang).Text})
}

// ItemBesideTable shows the selected item in the usual way: its name, its form and what it lacks.
func (pg *Page) ItemBesideTable(form Form) {
	pg.ItemHeading()
	pg.ItemForm(form)
	pg.OmissionNotes(nil)
}

// SingleForm shows the form of a list's only item in place of a table, and goes on to the right column.
func (pg *Page) SingleForm() {
	pg.Out.Focus = TabID + pg.State.at.Part // on the tab, since in a field a stray keystroke would overwrite a setting
	pg.ItemForm(Form{})
	pg.UseRightColumn()
}

// ActionButton returns a button that runs an action. label is a key in the catalogue of texts.
func (pg *Page) ActionButton(id, label, glyph string, action func() Result) screen.Item {
	return controls.Button(pg.Builder, id, label, glyph, func() { pg.Report(action()) })
}

// IntentButton returns a button that requests a side effect.
func (pg *Page) IntentButton(id, label string, intent Intent) screen.Item {
	return pg.ActionButton(id, label, "", func() Result { return Result{Intent: intent} })
}

// LinkButton returns a button that leads to the item or field at a path.
func (pg *Page) LinkButton(id, label, path string) screen.Item {
	return pg.ActionButton(id, label, "", func() Result { return pg.State.GoTo(pg.Plan, path) })
}
