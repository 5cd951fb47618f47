package forms

import (
	"slices"
	"strconv"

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
func menuList(path string, at tilesAt) List {
	item := func(p *plan.Plan, i int) *plan.MenuItem { return &(*at(p))[i] }
	return listOf(List{
		Path:    path,
		Kind:    TileKind,
		Columns: []string{"tile", "details"},
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			tile := *item(p, i)
			if tile.Service != "" {
				s, _ := p.Service(tile.Service)
				row := page.Row{Letter: s.Series, Text: NameOrPlaceholder("tile", s.Name.In(lang))}
				if s.Resting {
					row.Detail = phrase.T("offered.resting")
				}
				return row
			}
			return page.Row{
				Glyph:  "document",
				Text:   NameOrPlaceholder("group", tile.Name.In(lang)),
				Detail: phrase.Plural("setup.tiles", len(tile.Items)),
			}
		},
		Form: func(p *plan.Plan, i int) []Field {
			f := &form{path: ItemPath(path, i)}
			f.selectFixed("what", tileKinds,
				func(p *plan.Plan) string { return tileKind(*item(p, i)) },
				func(p *plan.Plan, id string) { setTileKind(at(p), i, id) },
			)
			if tileKind(*item(p, i)) == "service" {
				f.selectOne("service", serviceOptions, func(p *plan.Plan) *string { return (*string)(&item(p, i).Service) })
				return f.fields
			}

			f.name(func(p *plan.Plan) *plan.Names { return &item(p, i).Name })
			f.pictogram(func(p *plan.Plan) *string { return &item(p, i).Pictogram }).IsMirror = true // the review has a row of its own for it
			f.nestedList("entries", func(p *plan.Plan, lang string) phrase.Text {
				return phrase.Literal(strconv.Itoa(len(item(p, i).Items)))
			})
			return f.fields
		},
		nested: func(_ string, i int) List {
			return menuList(ItemPath(path, i)+".entries", func(p *plan.Plan) *[]plan.MenuItem { return &item(p, i).Items })
		},
	}, at, newTile)
}

var tileKinds = []Option{{ID: "service", Text: phrase.T("setup.tile_service")}, {ID: "group", Text: phrase.T("setup.tile_group")}}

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
	return plan.MenuItem{Service: FirstService(p).ID}
}
