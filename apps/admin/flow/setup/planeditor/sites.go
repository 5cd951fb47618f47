package planeditor

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// A site is a building of the office. A unit is an institution with its own screens, such as a library.
// Both share one table, and either may have hours of its own.

// sitesPage is that table beside the selected building's form.
func sitesPage(pg *listform.Page) {
	pg.ItemTable(listform.Table{})
	if pg.HasItem {
		formWithHours(pg, plan.Subjects{Sites: []plan.SiteID{pg.Plan.Sites[pg.Index].ID}})
	}
}

// unitsPage is that table beside the selected unit's form, with a link to its crest and colour.
func unitsPage(pg *listform.Page) {
	pg.ItemTable(listform.Table{})
	if !pg.HasItem {
		return
	}
	unit := pg.Plan.Units[pg.Index].ID

	formWithHours(pg, plan.Subjects{Units: []plan.UnitID{unit}})
	if pg.OnlyFields {
		return
	}

	showBrand := func() listform.Result {
		result := pg.State.ShowPart(pg.Plan, forms.PartOf(forms.BrandPart))
		pg.State.SelectByKey(pg.Plan, string(unit))
		return result
	}
	pg.Actions("brand", pg.ActionButton("unit_brand", "setup.part.brand", "arrow-right", showBrand))
	pg.Add(page.Block{Kind: page.SecondaryText, ID: "about", Text: phrase.T("setup.unit_hint")})
}

// formWithHours shows the selected building or unit, who, with the calendar entries about its hours.
func formWithHours(pg *listform.Page, who plan.Subjects) {
	pg.ItemHeading()
	overrideNotes(pg, datedFields{who: who, hours: true})
	pg.ItemForm(listform.Form{})
	pg.OmissionNotes(nil)
	if !pg.OnlyFields {
		entryLinks(pg, who, hoursLink)
	}
}
