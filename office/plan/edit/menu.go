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
	for i := range menu {
		item := &menu[i]
		if item.Service == id {
			return nil, true
		}
		if below, found := TilePlace(item.Items, id); found {
			return append([]plan.Names{item.Name}, below...), true
		}
	}
	return nil, false
}

// addTile adds a tile after the other services of a page and before its groups. If all pages are
// full, it moves a department into a group of its own.
func addTile(p *plan.Plan, index departmentIndex, service plan.Service) {
	// Of the pages that have room, take the one with the most tiles of the service's department.
	var best *[]plan.MenuItem
	bestCount := -1
	for i, page := range pages(&p.Menu) {
		if len(*page) >= plan.MaxTiles {
			continue
		}
		n := countTiles(index, *page, service.Department)
		if n <= bestCount {
			continue
		}
		isAnothersGroup := n == 0 && i > 0 && isOneDepartment(index, *page)
		if !isAnothersGroup {
			best = page
			bestCount = n
		}
	}

	tile := plan.MenuItem{Service: service.ID}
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
		isPlaced := groupDepartment(p, index, page, service)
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
func groupDepartment(p *plan.Plan, index departmentIndex, page *[]plan.MenuItem, service plan.Service) bool {
	tile := plan.MenuItem{Service: service.ID}
	if countTiles(index, *page, service.Department) > 0 {
		*page = grouped(p, *page, service.Department, tile)
		return true
	}

	var largest plan.DepartmentID
	most := 1 // grouping a single tile would make no space
	for _, d := range p.Departments {
		if n := countTiles(index, *page, d.ID); n > most {
			largest = d.ID
			most = n
		}
	}
	if most == 1 {
		return false
	}

	rest := grouped(p, *page, largest)
	*page = slices.Insert(rest, trailingGroupsStart(rest), tile)
	return true
}

// grouped returns page with a department's tiles moved into a new group that is named after the
// department. The tiles in more are added to that group.
func grouped(p *plan.Plan, page []plan.MenuItem, id plan.DepartmentID, more ...plan.MenuItem) []plan.MenuItem {
	d, _ := p.Department(id)
	group := plan.MenuItem{Name: d.Brief()}
	if group.Name.Main() == "" { // nobody has named it yet
		group.Name = Others
	}

	var rest []plan.MenuItem
	for _, item := range page {
		if s, ok := p.Service(item.Service); ok && s.Department == id {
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
