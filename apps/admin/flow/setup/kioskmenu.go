package setup

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// The kiosk's menu is a tree of [plan.MenuItem] values, which residents see as tiles. A tile is either
// a service, or a group that opens another page of tiles.

// tilesAt locates the entries of one kiosk page in a plan.
type tilesAt func(p *plan.Plan) *[]plan.MenuItem

// topMenu locates the kiosk's first page.
func topMenu(p *plan.Plan) *[]plan.MenuItem { return &p.Menu }

// menuList returns the list of tiles on one kiosk page. A group opens another page.
func menuList(path string, at tilesAt) list {
	item := func(p *plan.Plan, i int) *plan.MenuItem { return &(*at(p))[i] }
	return listOf(list{
		path:    path,
		kind:    "tile",
		columns: []string{"tile", "details"},
		row: func(p *plan.Plan, i int, lang string) page.Row {
			tile := *item(p, i)
			if tile.Service != "" {
				s, _ := p.Service(tile.Service)
				row := page.Row{Letter: s.Series, Text: nameOrPlaceholder("tile", s.Name.In(lang))}
				if s.Resting {
					row.Detail = phrase.T("offered.resting")
				}
				return row
			}
			return page.Row{
				Glyph:  "document",
				Text:   nameOrPlaceholder("group", tile.Name.In(lang)),
				Detail: phrase.Plural("setup.tiles", len(tile.Items)),
			}
		},
		form: func(p *plan.Plan, i int) []field {
			f := &form{path: itemPath(path, i)}
			f.selectFixed("what", tileKinds,
				func(p *plan.Plan) string { return tileKind(*item(p, i)) },
				func(p *plan.Plan, id string) { setTileKind(at(p), i, id) },
			)
			if tileKind(*item(p, i)) == "service" {
				f.selectOne("service", serviceOptions, func(p *plan.Plan) *string { return (*string)(&item(p, i).Service) })
				return f.fields
			}

			f.names("name", func(p *plan.Plan) *plan.Names { return &item(p, i).Name })
			f.pictogram(func(p *plan.Plan) *string { return &item(p, i).Pictogram }).isMirror = true // see compareGroupPictograms
			f.nestedList("entries", func(p *plan.Plan, lang string) phrase.Text {
				return phrase.Literal(itoa(len(item(p, i).Items)))
			})
			return f.fields
		},
		nested: func(name string, i int) (list, bool) {
			return menuList(itemPath(path, i)+".entries", func(p *plan.Plan) *[]plan.MenuItem { return &item(p, i).Items }), name == "entries"
		},
		preview: func(v previewer, _ int) []page.Block {
			return []page.Block{v.tiles(v.plan.WithoutResting(*at(v.plan)))}
		},
		notes: func(pb *pageBuilder, _ int) { pb.SmallPrint(phrase.T("offered.how_to_move")) },
	}, at, newTile)
}

var tileKinds = []option{{id: "service", text: phrase.T("setup.tile_service")}, {id: "group", text: phrase.T("setup.tile_group")}}

// tileKind returns "service" or "group". An empty tile counts as a service that is not chosen yet.
func tileKind(item plan.MenuItem) string {
	isEmpty := len(item.Items) == 0 && item.Name == (plan.Names{})
	if item.Service != "" || isEmpty {
		return "service"
	}
	return "group"
}

// setTileKind turns a service's tile into a group that contains it, or replaces a group with all of its
// tiles. If the page is then too full, the review says so.
func setTileKind(tiles *[]plan.MenuItem, i int, kind string) {
	switch item := &(*tiles)[i]; {
	case kind == tileKind(*item): // it is of that kind already
	case kind == "group":
		*item = plan.MenuItem{Name: edit.Others, Items: []plan.MenuItem{{Service: item.Service}}}
	case len(item.Items) == 0: // an empty group becomes a tile whose service is not chosen yet
		*item = plan.MenuItem{}
	default:
		*tiles = slices.Replace(*tiles, i, i+1, item.Items...)
	}
}

// newTile returns a tile for the first service that has none, or else for the first service.
func newTile(p *plan.Plan, _ string, _ plan.MenuItem) plan.MenuItem {
	tiled := edit.Tiles(p.Menu)
	for _, s := range p.Services {
		if !tiled[s.ID] {
			return plan.MenuItem{Service: s.ID}
		}
	}
	return plan.MenuItem{Service: firstService(p).ID}
}
