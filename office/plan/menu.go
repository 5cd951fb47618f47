package plan

import (
	"slices"

	"okienko/office/calendar"
)

// MenuAt returns a kiosk's menu: the office's menu limited to the services provided in the kiosk's
// building or its AlsoFor buildings. If that leaves nothing, it returns the whole menu. Resting services are left out.
func (p *Plan) MenuAt(id KioskID) []MenuItem { return p.WithoutResting(p.tilesAt(id)) }

// MenuOn is like [Plan.MenuAt], for one date. A service on the first page that is out of season then
// trades places with the service that it has displaced from there.
func (p *Plan) MenuOn(id KioskID, date calendar.Date) []MenuItem {
	menu := p.MenuAt(id)
	for i := range menu {
		service, _ := p.Service(menu[i].Service)
		if service.Displaces == "" || p.On(date).Service(service.ID).Why != OutOfSeason {
			continue
		}

		isBack := slices.ContainsFunc(menu, func(tile MenuItem) bool { return tile.Service == service.Displaces })
		if !isBack && slices.Contains(ServicesOf(menu), service.Displaces) {
			menu = withTilesSwapped(menu, service.ID, service.Displaces)
		}
	}
	return menu
}

// withTilesSwapped returns a copy of menu in which the tiles of two services have traded places.
func withTilesSwapped(menu []MenuItem, a, b ServiceID) []MenuItem {
	menu = slices.Clone(menu)
	for i, tile := range menu {
		switch tile.Service {
		case a:
			menu[i].Service = b
		case b:
			menu[i].Service = a
		default:
			menu[i].Items = withTilesSwapped(tile.Items, a, b)
		}
	}
	return menu
}

// tilesAt is like [Plan.MenuAt], but includes resting services.
func (p *Plan) tilesAt(id KioskID) []MenuItem {
	kiosk, known := p.Kiosk(id)
	if !known || len(p.Sites) < 2 {
		return p.Menu
	}

	sites := append([]SiteID{kiosk.Site}, kiosk.AlsoFor...)
	if menu := p.menuOf(sites); len(menu) > 0 {
		return menu
	}
	return p.Menu
}

// menuOf returns the menu limited to the services provided at sites.
func (p *Plan) menuOf(sites []SiteID) []MenuItem {
	return menuWith(p.Menu, func(id ServiceID) bool { return p.isProvidedAt(id, sites) })
}

// menuWith returns menu with only the services for which keep returns true, and without empty
// groups.
func menuWith(menu []MenuItem, keep func(ServiceID) bool) []MenuItem {
	var kept []MenuItem
	for _, item := range menu {
		if item.Service == "" {
			item.Items = menuWith(item.Items, keep)
		}
		if len(item.Items) > 0 || item.Service != "" && keep(item.Service) {
			kept = append(kept, item)
		}
	}
	return kept
}

// isProvidedAt reports whether a service is provided at one of sites, by its own department or at
// another department's desk.
func (p *Plan) isProvidedAt(id ServiceID, sites []SiteID) bool {
	service, _ := p.Service(id)
	isAtSites := func(id DepartmentID) bool {
		d, _ := p.Department(id)
		return slices.Contains(sites, d.Site)
	}
	return isAtSites(service.Department) || slices.ContainsFunc(p.Desks, func(d Desk) bool { return d.Offers(id) && isAtSites(d.Department) })
}
