package plan

import (
	"slices"

	"okienko/office/calendar"
)

// MenuAt returns a kiosk's menu: the office's menu limited to the services provided in the kiosk's
// building or its AlsoFor buildings. If that leaves nothing, it returns the whole menu. Resting services are left out.
func (p *Plan) MenuAt(id KioskID) []MenuItem { return p.WithoutResting(p.tilesAt(id)) }

// MenuOn is like [Plan.MenuAt], for one date.
func (p *Plan) MenuOn(id KioskID, date calendar.Date) []MenuItem {
	return p.WithSeasons(p.MenuAt(id), date)
}

// WithSeasons returns a menu as it is on a date. A service on the first page that is out of season then
// trades places with the service that it has displaced from there.
func (p *Plan) WithSeasons(menu []MenuItem, date calendar.Date) []MenuItem {
	for i := range menu {
		own := menu[i].Service
		if other := p.tileInPlaceOf(own, menu, date); other != own {
			menu = withTilesSwapped(menu, own, other)
		}
	}
	return menu
}

// tileInPlaceOf returns the service that has the place of id on the first page of menu on a date, which
// may be id itself. Several seasonal services can have displaced one another from the same place, so it
// goes back through them to the first that is offered.
func (p *Plan) tileInPlaceOf(id ServiceID, menu []MenuItem, date calendar.Date) ServiceID {
	isOutOfSeason := func(id ServiceID) bool { return p.On(date).Service(id).Why == OutOfSeason }
	service, _ := p.Service(id)
	if service.Displaces == "" || !isOutOfSeason(id) {
		return id
	}

	var tried []ServiceID // the services may name each other in a circle
	for service.Displaces != "" && !slices.Contains(tried, service.Displaces) {
		other := service.Displaces
		isOnFirstPage := slices.ContainsFunc(menu, func(tile MenuItem) bool { return tile.Service == other })
		if !isOnFirstPage && slices.Contains(ServicesOf(menu), other) && !isOutOfSeason(other) {
			return other
		}
		tried = append(tried, other)
		service, _ = p.Service(other)
	}
	return id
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
