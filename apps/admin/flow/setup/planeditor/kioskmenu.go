package planeditor

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"strconv"
)

// The kiosk's menu consists of tiles. A tile is a service, or a group that opens a page of further tiles.

// kioskMenuPage is the table of one page's tiles, beside the selected tile's form and a preview of that page.
func kioskMenuPage(pg *listform.Page) {
	pg.ItemTable(listform.Table{})
	if !pg.HasItem {
		return
	}

	pg.ItemBesideTable(listform.Form{})
	if !pg.OnlyFields {
		planned := shownTiles(pg.Plan.Menu, pg.State.Position())
		today := shownTiles(pg.Plan.WithSeasons(pg.Plan.Menu, pg.Office.Today()), pg.State.Position())
		looks(pg, previewer(pg).Tiles(pg.Plan.WithoutResting(today)))
		pg.SmallPrint(phrase.T("offered.how_to_move"))

		// The preview fills its column, so the notes go under the table.
		if pg.State.Position().Depth() == 0 {
			pg.UseColumn(&pg.Out.Left)
			seasonNotes(pg, planned, today)
		}
	}
}

// seasonNotes explains each tile in which today's first page differs from the planned one.
func seasonNotes(pg *listform.Page, planned, today []plan.MenuItem) {
	name := func(tile plan.MenuItem) string { return forms.ServiceName(pg.Plan, tile.Service, pg.Lang) }
	for i := range planned {
		if planned[i].Service != today[i].Service {
			text := phrase.T("offered.out_of_season", "Name", name(planned[i]), "Other", name(today[i]))
			pg.Add(page.Block{Kind: page.Note, ID: "out_of_season " + strconv.Itoa(i), Text: text})
		}
	}
}

// shownTiles returns the kiosk's page that has the selected tile. Each outer item of at is a group.
func shownTiles(menu []plan.MenuItem, at forms.Position) []plan.MenuItem {
	tiles := menu
	for _, group := range at.Trail[:at.Depth()] {
		tiles = tiles[group.Index].Items
	}
	return tiles
}
