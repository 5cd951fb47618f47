package edit

import (
	"slices"

	"okienko/office/plan"
)

// This file finds and adds tiles in the kiosk's menu. The menu is a tree: a page is a list of at
// most [plan.MaxTiles] tiles, and a tile is either a service or a group that opens another page.

// Others is the name of the group for tiles that do not fit on their page.
var Others = plan.Names{PL: "Inne sprawy", EN: "Other matters", UK: "Інші справи"}

// More is the name of such a group within another group.
var More = plan.Names{PL: "Więcej spraw", EN: "More matters", UK: "Більше справ"}

// OnMenu reports whether a service has a tile in menu or any of its groups.
func OnMenu(menu []plan.MenuItem, id plan.ServiceID) bool {
	return slices.ContainsFunc(menu, func(item plan.MenuItem) bool { return item.Service == id || OnMenu(item.Items, id) })
}

// Tiles returns the set of services that have a tile in menu.
func Tiles(menu []plan.MenuItem) map[plan.ServiceID]bool {
	all := make(map[plan.ServiceID]bool)
	for _, page := range pages(&menu) {
		for _, item := range *page {
			all[item.Service] = true
		}
	}
	return all
}

// TilePlace returns the names of the groups that lead to a service's tile, outermost first; there
// are none for the first page. It returns false if the service has no tile.
func TilePlace(menu []plan.MenuItem, id plan.ServiceID) (groups []plan.Names, found bool) {
	groups, found = TilePlaces(menu)[id]
	return groups, found
}

// TilePlaces returns the result of [TilePlace] for every service that has a tile.
func TilePlaces(menu []plan.MenuItem) map[plan.ServiceID][]plan.Names {
	places := make(map[plan.ServiceID][]plan.Names)
	var addPage func(page []plan.MenuItem, groups []plan.Names)
	addPage = func(page []plan.MenuItem, groups []plan.Names) {
		for i := range page {
			item := &page[i]
			if _, isKnown := places[item.Service]; !isKnown {
				places[item.Service] = groups
			}
			if len(item.Items) > 0 {
				addPage(item.Items, append(slices.Clip(groups), item.Name))
			}
		}
	}
	addPage(menu, nil)
	return places
}

// bestPage returns, of the pages that have room, the one with the most tiles of a department. It
// returns nil if all suitable pages are full.
func bestPage(p *plan.Plan, index departmentIndex, id plan.DepartmentID) (best *[]plan.MenuItem) {
	bestCount := -1
	for i, page := range pages(&p.Menu) {
		if len(*page) >= plan.MaxTiles {
			continue
		}
		n := countTiles(index, *page, id)
		if n <= bestCount {
			continue
		}
		isAnothersGroup := n == 0 && i > 0 && isOneDepartment(index, *page)
		if !isAnothersGroup {
			best = page
			bestCount = n
		}
	}
	return best
}

// addTile adds a tile to a page from [bestPage], after its other services and before its groups. If
// that page is nil, it moves a department into a group of its own.
func addTile(p *plan.Plan, index departmentIndex, best *[]plan.MenuItem, id plan.ServiceID) {
	tile := plan.MenuItem{Service: id}
	if best != nil {
		*best = slices.Insert(slices.Clone(*best), trailingGroupsStart(*best), tile)
		return
	}

	// No suitable page has room, so make room by grouping a department.
	all := pages(&p.Menu)
	for _, page := range slices.Backward(all) { // the first page goes last: it has the most used services
		if isOneDepartment(index, *page) {
			continue
		}
		isPlaced := groupDepartment(p, index, page, id)
		if isPlaced {
			return
		}
	}

	groupWithLastTile(&p.Menu, tile, Others)
}

// trailingGroupsStart returns the index at which a page's trailing groups start.
func trailingGroupsStart(page []plan.MenuItem) int {
	at := len(page)
	for at > 0 && page[at-1].Service == "" {
		at--
	}
	return at
}

// isOneDepartment reports whether a page has nothing but tiles of one department.
func isOneDepartment(index departmentIndex, page []plan.MenuItem) bool {
	return len(page) > 0 && countTiles(index, page, index[page[0].Service]) == len(page)
}

// groupDepartment adds a service to a full page by grouping it with the other tiles of its
// department. If there are none, it makes space by grouping the department with the most tiles. It
// reports whether it succeeded.
func groupDepartment(p *plan.Plan, index departmentIndex, page *[]plan.MenuItem, service plan.ServiceID) bool {
	tile := plan.MenuItem{Service: service}
	if countTiles(index, *page, index[service]) > 0 {
		*page = grouped(p, index, *page, index[service], tile)
		return true
	}

	counts := make(map[plan.DepartmentID]int)
	for _, item := range *page {
		if department, ok := index[item.Service]; ok {
			counts[department]++
		}
	}

	var largest plan.DepartmentID
	most := 1 // grouping a single tile would make no space
	for i := range p.Departments {
		if id := p.Departments[i].ID; counts[id] > most {
			largest = id
			most = counts[id]
		}
	}
	if most == 1 {
		return false
	}

	rest := grouped(p, index, *page, largest)
	*page = slices.Insert(rest, trailingGroupsStart(rest), tile)
	return true
}

// grouped returns page with a department's tiles moved into a new group that is named after the
// department. The tiles in more are added to that group.
func grouped(p *plan.Plan, index departmentIndex, page []plan.MenuItem, id plan.DepartmentID, more ...plan.MenuItem) []plan.MenuItem {
	d, _ := p.Department(id)
	group := plan.MenuItem{Name: d.Brief()}
	if group.Name.Main() == "" { // nobody has named it yet
		group.Name = Others
	}

	var rest []plan.MenuItem
	for _, item := range page {
		if department, ok := index[item.Service]; ok && department == id {
			group.Items = append(group.Items, item)
		} else {
			rest = append(rest, item)
		}
	}

	group.Items = append(group.Items, more...)
	return slices.Insert(rest, trailingGroupsStart(rest), group)
}

// pages returns top and all pages below it, breadth first.
// They are pointers into the menu, so assigning to a page changes the menu.
func pages(top *[]plan.MenuItem) []*[]plan.MenuItem {
	all := []*[]plan.MenuItem{top}
	for i := 0; i < len(all); i++ {
		for j := range *all[i] {
			if item := &(*all[i])[j]; item.Name != (plan.Names{}) || len(item.Items) > 0 { // a group, perhaps still empty
				all = append(all, &item.Items)
			}
		}
	}
	return all
}

// departmentIndex maps services to their departments.
type departmentIndex map[plan.ServiceID]plan.DepartmentID

func indexDepartments(p *plan.Plan) departmentIndex {
	index := make(departmentIndex, len(p.Services))
	for _, s := range p.Services {
		index[s.ID] = s.Department
	}
	return index
}

// countTiles counts the tiles of a department on a page.
func countTiles(index departmentIndex, page []plan.MenuItem, id plan.DepartmentID) (n int) {
	for _, item := range page {
		if department, ok := index[item.Service]; ok && department == id {
			n++
		}
	}
	return n
}

// groupWithLastTile adds a tile to a full page on which no department can be grouped, by grouping
// it with the last tile. A new group gets the given name.
func groupWithLastTile(page *[]plan.MenuItem, tile plan.MenuItem, name plan.Names) {
	switch last := &(*page)[len(*page)-1]; {
	case len(last.Items) > 0:
		groupWithLastTile(&last.Items, tile, More)
	case last.Service == "": // a tile without a service yet
		*last = tile
	default:
		*last = plan.MenuItem{Name: name, Items: []plan.MenuItem{*last, tile}}
	}
}
