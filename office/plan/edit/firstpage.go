package edit

import (
	"slices"

	"okienko/office/plan"
)

// OnFirstPage reports whether a service has a tile outside all groups.
func OnFirstPage(menu []plan.Entry, id plan.ServiceID) bool {
	return slices.ContainsFunc(menu, func(e plan.Entry) bool { return e.Service == id })
}

// PutOnFirstPage moves a service's tile to the first page. If that is full, another tile goes among the other matters.
func PutOnFirstPage(p *plan.Plan, id plan.ServiceID) {
	if OnFirstPage(p.Menu, id) {
		return
	}
	p.Menu = withoutTile(p.Menu, id)
	p.Menu = slices.Insert(p.Menu, firstGroup(p.Menu), plan.Entry{Service: id})
	fit(p, &p.Menu, Others, id)
}

// PutAmongOthers takes a service's tile off the first page. Unless it has one in a group, it gets one in its
// department's group, or else among the other matters.
func PutAmongOthers(p *plan.Plan, id plan.ServiceID) {
	p.Menu = without(p.Menu, func(e plan.Entry) bool { return e.Service == id })
	if OnMenu(p.Menu, id) {
		return
	}
	passOn(p, &p.Menu, Others, plan.Entry{Service: id})
	fit(p, &p.Menu, Others, id)
}

// fit passes tiles on until a page is no longer too full. The tile of the service kept stays.
func fit(p *plan.Plan, page *[]plan.Entry, name plan.Names, kept plan.ServiceID) {
	for len(*page) > plan.MaxTiles {
		i := tileToMove(p, *page, kept)
		tile := (*page)[i]
		*page = slices.Delete(slices.Clone(*page), i, i+1)
		passOn(p, page, name, tile)
	}
}

// tileToMove returns the index of a page's last resting service, or else of its last service, or else of its last group.
func tileToMove(p *plan.Plan, page []plan.Entry, kept plan.ServiceID) int {
	resting, service, group := -1, -1, -1
	rest := groupForRest(p, page)
	for i, e := range page {
		switch {
		case i == rest, e.Service == kept && kept != "":
		case e.Service == "":
			group = i
		case p.Rests(e.Service):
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

// passOn puts a tile into its department's group below a page, or else at the head of the page's group for the rest.
// If there is none, it adds one with the given name.
func passOn(p *plan.Plan, page *[]plan.Entry, name plan.Names, tile plan.Entry) {
	of := departments(p)
	for _, below := range pages(page)[1:] {
		if n := len(*below); n > 0 && n < plan.MaxTiles && tilesOf(of, *below, of[tile.Service]) == n {
			*below = append(slices.Clip(*below), tile)
			return
		}
	}
	i := groupForRest(p, *page)
	if i < 0 {
		i, *page = len(*page), append(*page, plan.Entry{Name: name})
	}
	group := &(*page)[i].Entries
	*group = append([]plan.Entry{tile}, *group...)
	fit(p, group, More, tile.Service)
}

// groupForRest returns the index of the group that holds what does not fit on a page, or -1. An office may have
// renamed it: it is then the page's only group, comes last, and mixes departments.
func groupForRest(p *plan.Plan, page []plan.Entry) int {
	named := slices.IndexFunc(page, func(e plan.Entry) bool {
		name := e.Name.In(p.Lang())
		return name == Others.In(p.Lang()) || name == More.In(p.Lang())
	})
	first := slices.IndexFunc(page, func(e plan.Entry) bool { return e.Service == "" })
	if named < 0 && first >= 0 && first == len(page)-1 && !isOneDepartment(departments(p), page[first].Entries) {
		return first
	}
	return named
}
