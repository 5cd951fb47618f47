package plan

import "slices"

// MenuAt returns a kiosk's menu: the office's menu limited to the services provided in the kiosk's
// building or its AlsoFor buildings. If that leaves nothing, it returns the whole menu. Resting services are left out.
func (p *Plan) MenuAt(id KioskID) []Entry { return p.WithoutResting(p.tilesAt(id)) }

func (p *Plan) tilesAt(id KioskID) []Entry {
	kiosk, known := p.Kiosk(id)
	if !known || len(p.Sites) < 2 {
		return p.Menu
	}
	if menu := p.menuOf(append([]SiteID{kiosk.Site}, kiosk.AlsoFor...)); len(menu) > 0 {
		return menu
	}
	return p.Menu
}

// menuOf returns the menu limited to the services provided at sites.
func (p *Plan) menuOf(sites []SiteID) []Entry {
	return menuWith(p.Menu, func(id ServiceID) bool { return p.isProvidedAt(id, sites) })
}

// menuWith returns menu limited to some services, without empty groups.
func menuWith(menu []Entry, keeps func(ServiceID) bool) []Entry {
	var kept []Entry
	for _, e := range menu {
		if e.Service == "" {
			e.Entries = menuWith(e.Entries, keeps)
		}
		if len(e.Entries) > 0 || e.Service != "" && keeps(e.Service) {
			kept = append(kept, e)
		}
	}
	return kept
}

// isProvidedAt reports whether a service is provided at one of sites, by its own department or at
// another's desk.
func (p *Plan) isProvidedAt(id ServiceID, sites []SiteID) bool {
	service, _ := p.Service(id)
	in := func(id DepartmentID) bool {
		d, _ := p.Department(id)
		return slices.Contains(sites, d.Site)
	}
	return in(service.Department) || slices.ContainsFunc(p.Desks, func(d Desk) bool { return d.Offers(id) && in(d.Department) })
}
