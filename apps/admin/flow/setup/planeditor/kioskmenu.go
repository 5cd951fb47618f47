package planeditor

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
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
		tiles := pg.Plan.WithoutResting(shownTiles(pg.Plan, pg.State.Position()))
		looks(pg, previewer(pg).Tiles(tiles))
		pg.SmallPrint(phrase.T("offered.how_to_move"))
	}
}

// shownTiles returns the kiosk's page that has the selected tile. Each outer item of at is a group.
func shownTiles(p *plan.Plan, at forms.Position) []plan.MenuItem {
	tiles := p.Menu
	for _, group := range at.Trail[:at.Depth()] {
		tiles = tiles[group.Index].Items
	}
	return tiles
}
