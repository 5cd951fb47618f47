package planeditor

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// A hall is where residents wait and hear calls. A kiosk's place says which tiles a kiosk there shows. Both
// share one table. The computers at those places are in another section, Computers.

// placesPage is the table of halls and kiosks' places, beside the selected one's form and preview.
func placesPage(pg *listform.Page) {
	var table listform.Table
	if len(pg.Plan.Kiosks) <= 1 && len(pg.Plan.Sites) <= 1 { // a single place would be mistaken for a second name of the kiosk
		table.Hidden = forms.KioskPlaceKind
	}
	pg.ItemTable(table)

	open := pg.IntentButton("show_computers", "frame.computers", section.Open{NavItem: section.Computers})
	pg.Add(page.Block{Kind: page.Note, ID: "computers", Text: phrase.T("places.computers_elsewhere"), Items: []screen.Item{open}})
	if !pg.HasItem {
		return
	}

	pg.ItemBesideTable(listform.Form{})
	if pg.OnlyFields {
		return
	}
	if pg.List.Kind == forms.HallKind {
		listenButton(pg, preview.Previewer.HallSound)
		looks(pg, hallPreview(previewer(pg), pg.Plan.Halls[pg.Index].ID)...)
	} else {
		looks(pg, previewer(pg).Tiles(pg.Plan.MenuOn(pg.Plan.Kiosks[pg.Index].ID, pg.Office.Today())))
	}
}

// hallPreview returns a call of the hall's first desk, or nil if no desk calls into it.
func hallPreview(v preview.Previewer, hall plan.HallID) []page.Block {
	desks := forms.DesksCalling(v.Plan, hall)
	if len(desks) == 0 {
		return nil
	}
	d := desks[0]
	d.Halls = []plan.HallID{hall} // Call previews a desk's first hall
	return v.Call(d)
}
