package guide

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// Compose builds the first plan of an office from the guide's answers. The plan has one building
// with one hall and one kiosk.
func (a Answers) Compose() plan.Plan {
	kiosk := translated("Biletomat przy wejściu", "Ticket kiosk at the entrance", "Талонний термінал біля входу")
	p := plan.Plan{
		Revision:      1,
		Name:          a.name(),
		Zone:          a.zone(),
		StatusAddress: plan.PageToCome,
		Hours:         calendar.Calendar{Week: a.week()},
		Sites:         []plan.Site{{ID: "main", Name: a.name()}},
		Halls:         []plan.Hall{{ID: "main", Site: "main", Name: translated("Poczekalnia", "Waiting hall", "Зал очікування")}},
		Kiosks:        []plan.Kiosk{{ID: "entrance", Site: "main", Name: kiosk}},
		Rules:         plan.Rules{AssumeArrival: true}.Filled(),
	}
	p.Privacy.Surnames = true
	p.Roles = []plan.Role{forms.TechnicianRole()}
	p.SetLang(a.lang())
	p.Hours.Holidays.Own = !a.inPoland()

	for _, s := range a.departments() {
		a.addPreset(&p, s)
	}
	p.Menu = a.menu()
	for _, d := range a.added() {
		if d.Desks > 0 {
			d.AddTo(&p)
		}
	}

	// The presets have all three languages, but a name that the user typed may lack the office's
	// language, if that was changed afterwards. Its text then becomes the name in the office's
	// language. Marked records in every other name which language is the main one.
	p = p.WithNames(func(n plan.Names) plan.Names {
		if n.Only(a.lang()) == "" {
			return p.Named(n.Main())
		}
		return n.Marked(p.Language)
	})
	edit.Name(&p) // gives the new items their IDs
	return p
}

// addPreset adds a department of the preset to p, with its series of tickets, services and desks.
func (a Answers) addPreset(p *plan.Plan, department presetDepartment) {
	d := plan.Department{ID: plan.DepartmentID(department.id), Site: "main", Name: department.name, Short: department.short}
	p.Departments = append(p.Departments, d)
	p.Series = append(p.Series, forms.FullSeries(department.letter))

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

	for range a.desksOf(department.id, 1) {
		number := len(p.Desks) + 1
		p.Desks = append(p.Desks, plan.Desk{
			ID:         plan.DeskID("desk-" + strconv.Itoa(number)),
			Number:     number,
			Department: d.ID,
			Halls:      []plan.HallID{"main"},
			Services:   serviceIDs,
		})
	}
}

// menu returns a kiosk menu with the common services on the first page and a group for the rest.
func (a Answers) menu() (menu []plan.MenuItem) {
	var rest []plan.MenuItem
	for _, department := range a.departments() {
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
