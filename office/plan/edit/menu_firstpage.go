package edit

import (
	"slices"

	"okienko/office/plan"
)

// The kiosk's menu is a tree of pages, each with at most [plan.MaxTiles] tiles. This file moves a
// service's tile to or from the first page. The tiles that no longer fit on a page go into its
// overflow group, which is named [Others] or [More].

// OnFirstPage reports whether a service has a tile outside all groups.
func OnFirstPage(menu []plan.MenuItem, id plan.ServiceID) bool {
	return slices.ContainsFunc(menu, func(item plan.MenuItem) bool { return item.Service == id })
}

// PutOnFirstPage moves a service's tile to the first page. If that page is full, another tile moves
// into a group.
func PutOnFirstPage(p *plan.Plan, id plan.ServiceID) {
	if OnFirstPage(p.Menu, id) {
		return
	}

	p.Menu = withoutTile(p.Menu, id)
	p.Menu = slices.Insert(p.Menu, trailingGroupsStart(p.Menu), plan.MenuItem{Service: id})
	shrinkPage(p, &p.Menu, Others, id)
}

// PutAmongOthers takes a service's tile off the first page. Unless the service also has a tile in a
// group, it gets one in its department's group, or else in the overflow group.
func PutAmongOthers(p *plan.Plan, id plan.ServiceID) {
	p.Menu = without(p.Menu, func(item plan.MenuItem) bool { return item.Service == id })
	if OnMenu(p.Menu, id) {
		return
	}

	demoteTile(p, &p.Menu, Others, plan.MenuItem{Service: id})
	shrinkPage(p, &p.Menu, Others, id)
}

// shrinkPage moves tiles from a page into its groups until the page is no longer too full. The tile
// of the service kept stays. name is the name of the overflow group, if one must be created.
func shrinkPage(p *plan.Plan, page *[]plan.MenuItem, name plan.Names, kept plan.ServiceID) {
	for len(*page) > plan.MaxTiles {
		i := tileToMove(p, *page, kept)
		tile := (*page)[i]
		*page = slices.Delete(slices.Clone(*page), i, i+1)
		demoteTile(p, page, name, tile)
	}
}

// tileToMove returns the index of the tile that should leave a full page: the last resting service,
// or else the last service, or else the last group. It skips the overflow group and the tile of
// kept.
func tileToMove(p *plan.Plan, page []plan.MenuItem, kept plan.ServiceID) int {
	resting, service, group := -1, -1, -1
	overflow := overflowGroup(p, page)
	for i, item := range page {
		switch {
		case i == overflow, item.Service == kept && kept != "":
		case item.Service == "":
			group = i
		case p.Rests(item.Service):
			resting = i
		default:
			service = i
		}
	}

	for _, i := range []int{resting, service, group} {
		if i >= 0 {
			return i
		}
	}
	return 0
}

// demoteTile puts a tile into its department's group below a page, if there is such a group with
// room. Otherwise the tile goes first in the page's overflow group, which is created with the given
// name if necessary.
func demoteTile(p *plan.Plan, page *[]plan.MenuItem, name plan.Names, tile plan.MenuItem) {
	index := indexDepartments(p)
	for _, below := range pages(page)[1:] {
		n := len(*below)
		if n > 0 && n < plan.MaxTiles && countTiles(index, *below, index[tile.Service]) == n {
			*below = append(slices.Clip(*below), tile)
			return
		}
	}

	i := overflowGroup(p, *page)
	if i < 0 {
		i = len(*page)
		*page = append(*page, plan.MenuItem{Name: name})
	}

	group := &(*page)[i].Items
	*group = append([]plan.MenuItem{tile}, *group...)
	shrinkPage(p, group, More, tile.Service)
}

// overflowGroup returns the index of the group for the tiles that do not fit on a page, or -1. An
// office may have renamed that group. It is then recognised as the page's only group, if it comes
// last and mixes departments.
func overflowGroup(p *plan.Plan, page []plan.MenuItem) int {
	named := slices.IndexFunc(page, func(item plan.MenuItem) bool {
		name := item.Name.In(p.Lang())
		return name == Others.In(p.Lang()) || name == More.In(p.Lang())
	})

	first := slices.IndexFunc(page, func(item plan.MenuItem) bool { return item.Service == "" })
	isOnlyGroupAndLast := first >= 0 && first == len(page)-1
	if named < 0 && isOnlyGroupAndLast && !isOneDepartment(indexDepartments(p), page[first].Items) {
		return first
	}
	return named
}
