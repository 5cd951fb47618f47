package setup

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// compose builds the first plan of an office from the guide's answers. The plan has one building
// with one hall and one kiosk.
func (g Guide) compose() plan.Plan {
	kiosk := translated("Biletomat przy wejściu", "Ticket kiosk at the entrance", "Талонний термінал біля входу")
	p := plan.Plan{
		Revision:      1,
		Name:          g.name(),
		Zone:          g.zone(),
		StatusAddress: plan.PageToCome,
		Hours:         calendar.Calendar{Week: g.week()},
		Sites:         []plan.Site{{ID: "main", Name: g.name()}},
		Halls:         []plan.Hall{{ID: "main", Site: "main", Name: translated("Poczekalnia", "Waiting hall", "Зал очікування")}},
		Kiosks:        []plan.Kiosk{{ID: "entrance", Site: "main", Name: kiosk}},
		Rules:         plan.Rules{AssumeArrival: true}.Filled(),
	}
	p.Privacy.Surnames = true
	p.Roles = []plan.Role{technicianRole()}
	p.SetLang(g.lang())
	p.Hours.Holidays.Own = !g.inPoland()

	for _, s := range g.departments() {
		g.addPreset(&p, s)
	}
	p.Menu = g.menu()
	for i, form := range g.AddedDepartments { // the departments that the user has added
		if desks := g.desksOf(addedDepartmentID(i), numberIn(form, "desks")); desks > 0 {
			addDepartment(&p, form, desks)
		}
	}

	// The presets have all three languages, but a name that the user typed may lack the office's
	// language, if that was changed afterwards. Its text then becomes the name in the office's
	// language. Marked records in every other name which language is the main one.
	p = p.WithNames(func(n plan.Names) plan.Names {
		if n.Only(g.lang()) == "" {
			return p.Named(n.Main())
		}
		return n.Marked(p.Language)
	})
	edit.Name(&p) // gives the new items their IDs
	return p
}

// addPreset adds a department of the preset to p, with its series of tickets, services and desks.
func (g Guide) addPreset(p *plan.Plan, department presetDepartment) {
	d := plan.Department{ID: plan.DepartmentID(department.id), Site: "main", Name: department.name, Short: department.short}
	p.Departments = append(p.Departments, d)
	p.Series = append(p.Series, fullSeries(department.letter))

	var serviceIDs []plan.ServiceID
	for _, service := range department.services {
		serviceIDs = append(serviceIDs, plan.ServiceID(service.id))
		p.Services = append(p.Services, plan.Service{
			ID:         plan.ServiceID(service.id),
			Department: d.ID,
			Name:       service.name,
			Series:     department.letter,
			Minutes:    service.minutes,
			Keywords:   presetKeywords[service.id],
			Pictogram:  service.pictogram,
		})
	}

	for range g.desksOf(department.id, 1) {
		number := len(p.Desks) + 1
		p.Desks = append(p.Desks, plan.Desk{
			ID:         plan.DeskID("desk-" + itoa(number)),
			Number:     number,
			Department: d.ID,
			Halls:      []plan.HallID{"main"},
			Services:   serviceIDs,
		})
	}
}

// menu returns a kiosk menu with the common services on the first page and a group for the rest.
func (g Guide) menu() (menu []plan.MenuItem) {
	var rest []plan.MenuItem
	for _, department := range g.departments() {
		for _, service := range department.services {
			tile := plan.MenuItem{Service: plan.ServiceID(service.id)}
			if service.isCommon && len(menu) < plan.MaxTiles-1 { // one tile is kept for the group
				menu = append(menu, tile)
			} else {
				rest = append(rest, tile)
			}
		}
	}

	switch {
	case len(rest) == 0: // every service is on the first page already
	case len(menu)+len(rest) <= plan.MaxTiles:
		menu = append(menu, rest...)
	default:
		menu = append(menu, plan.MenuItem{Name: edit.Others, Pictogram: "other", Items: paginate(rest)})
	}
	return menu
}

// paginate moves the tiles that do not fit on a page into nested groups.
func paginate(items []plan.MenuItem) []plan.MenuItem {
	if len(items) <= plan.MaxTiles {
		return items
	}
	rest := plan.MenuItem{Name: edit.More, Pictogram: "other", Items: paginate(items[plan.MaxTiles-1:])}
	return append(slices.Clone(items[:plan.MaxTiles-1]), rest)
}
