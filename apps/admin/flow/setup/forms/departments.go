package forms

import (
	"slices"

	"okienko/apps/admin/listimport"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// departmentsList returns the list of departments. A department groups services and desks, and is
// in one building.
func departmentsList() List {
	at := func(p *plan.Plan, i int) *plan.Department { return &p.Departments[i] }
	return listOf(List{
		Path:          "departments",
		Kind:          DepartmentKind,
		Columns:       []string{"department", "desks", "services"},
		Cells:         departmentCells,
		ImportSubject: listimport.Departments,
		Key:           func(p *plan.Plan, i int) string { return string(p.Departments[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			id := p.Departments[i].ID
			return page.Row{Letter: LetterOf(p, id), Text: NameOrPlaceholder("department", DepartmentName(p, id, lang))}
		},
		Form: func(p *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("departments", i)}
			f.name(func(p *plan.Plan) *plan.Names { return &at(p, i).Name })
			f.namesAs(ShortName, "short", func(p *plan.Plan) *plan.Names { return &at(p, i).Short })
			f.site(p, func(p *plan.Plan) *plan.SiteID { return &at(p, i).Site })
			f.room(departmentLocator(i))
			f.floor(departmentLocator(i))

			ownWeek := func(p *plan.Plan) *calendar.Week { return &at(p, i).Hours }
			buildingsWeek := func(p *plan.Plan) calendar.Week { return p.HoursOf(at(p, i).Site).Week }
			f.narrowWeek(p, ownWeek, buildingsWeek)

			f.rare = true // the fields from here on are folded away
			f.numberOrNone("calls_before_missed", func(p *plan.Plan) *int { return &at(p, i).CallsBeforeMissed }).IsHalfWidth = false
			f.canHelp(p, i)
			f.nestedList("helps", func(p *plan.Plan, lang string) phrase.Text {
				return joinOrCount(at(p, i).Helps, func(h plan.Help) string { return DepartmentName(p, h.Department, lang) })
			})
			return f.fields
		},
		nested: func(_ string, i int) List { return helpsList(i) },
		neededBy: func(p *plan.Plan, i int) phrase.Text {
			id := p.Departments[i].ID
			return countReason("setup.stays_department", ServiceCounts(p)[id]+desksIn(p, id))
		},
		Remove: func(p *plan.Plan, i int) { edit.RemoveDepartment(p, p.Departments[i].ID) },
	}, func(p *plan.Plan) *[]plan.Department { return &p.Departments }, nil) // no function for a new item: package newdepartment makes it
}

// departmentCells returns, for each department, the cells with its desks and its number of
// services.
func departmentCells(p *plan.Plan, _ string) (all [][]page.Cell) {
	services := ServiceCounts(p)
	desks := make(map[plan.DepartmentID][]int)
	for _, d := range p.Desks {
		desks[d.Department] = append(desks[d.Department], d.Number)
	}

	for _, d := range p.Departments {
		all = append(all, []page.Cell{desksCell(desks[d.ID]), NumberCell(services[d.ID])})
	}
	return all
}

// LetterOf returns the ticket letters of a department's first service, or "" if it has no service.
func LetterOf(p *plan.Plan, id plan.DepartmentID) string {
	for i := range p.Services {
		if p.Services[i].Department == id {
			return p.Services[i].Series
		}
	}
	return ""
}

// canHelp adds the field that selects the departments which department i is able to help. It adds
// nothing if there is no other department.
func (f *form) canHelp(p *plan.Plan, i int) {
	if len(p.Departments) == 1 {
		return
	}

	others := func(p *plan.Plan) []Option { return slices.Delete(DepartmentOptions(p), i, i+1) }
	added := f.selectMany("can_help", others, func(p *plan.Plan) *[]plan.DepartmentID { return &p.Departments[i].CanHelp })
	added.HintKey = "advice.can_help_hint"
	added.EmptyKey = "advice.can_help_none"
}

// helpsList returns the list of departments that department i helps when their wait is long.
func helpsList(i int) List {
	at := func(p *plan.Plan) *[]plan.Help { return &p.Departments[i].Helps }
	const defaultWait = 20 // minutes
	path := ItemPath("departments", i) + ".helps"

	return listOf(List{
		Path:    path,
		Kind:    "help",
		Columns: []string{"department", "wait"},
		Key:     func(p *plan.Plan, j int) string { return string((*at(p))[j].Department) },
		Row: func(p *plan.Plan, j int, lang string) page.Row {
			h := (*at(p))[j]
			return page.Row{
				Text:   NameOrPlaceholder("help", DepartmentName(p, h.Department, lang)),
				Detail: phrase.Plural("common.minutes", h.After),
			}
		},
		Form: func(p *plan.Plan, j int) []Field {
			f := &form{path: ItemPath(path, j)}
			f.selectOne("department", DepartmentOptions, func(p *plan.Plan) *string { return (*string)(&(*at(p))[j].Department) })
			f.number("after", func(p *plan.Plan) *int { return &(*at(p))[j].After })
			return f.fields
		},
	}, at, func(*plan.Plan, string, plan.Help) plan.Help { return plan.Help{After: defaultWait} })
}

// DepartmentOptions returns an option for each department. A department with a short name is listed
// under it, with its full name as the detail.
func DepartmentOptions(p *plan.Plan) []Option {
	all := make([]Option, 0, len(p.Departments))
	for _, d := range p.Departments {
		o := Option{ID: string(d.ID), Name: d.Name}
		if d.Short != (plan.Names{}) {
			o.Name = d.Short
			o.Detail = d.Name
		}
		all = append(all, o)
	}
	return all
}

// shortName returns a department's short name, or its full name if it has none.
func shortName(p *plan.Plan, id plan.DepartmentID) plan.Names {
	d, _ := p.Department(id)
	if d.Short != (plan.Names{}) {
		return d.Short
	}
	return d.Name
}

// DepartmentName returns the short name of a department in lang.
func DepartmentName(p *plan.Plan, id plan.DepartmentID, lang string) string {
	return shortName(p, id).In(lang)
}

// ServiceCounts returns the number of services in each department.
func ServiceCounts(p *plan.Plan) map[plan.DepartmentID]int {
	counts := make(map[plan.DepartmentID]int, len(p.Departments))
	for i := range p.Services {
		counts[p.Services[i].Department]++
	}
	return counts
}

// desksIn returns the number of desks in a department.
func desksIn(p *plan.Plan, id plan.DepartmentID) (n int) {
	for _, d := range p.Desks {
		if d.Department == id {
			n++
		}
	}
	return n
}

// site adds a site field if there are several sites. Choosing a site makes the desks there call into halls
// where they can be heard.
func (f *form) site(p *plan.Plan, at func(*plan.Plan) *plan.SiteID) {
	if len(p.Sites) > 1 {
		site := f.selectOne("site", SiteOptions, func(p *plan.Plan) *string { return (*string)(at(p)) })
		site.choose = func(p *plan.Plan, id string) {
			*at(p) = plan.SiteID(id)
			edit.CallNear(p, *at(p))
		}
	}
}

// SiteOptions returns an option for each building.
func SiteOptions(p *plan.Plan) (all []Option) {
	for _, s := range p.Sites {
		all = append(all, Option{ID: string(s.ID), Name: s.Name})
	}
	return all
}

// siteFor returns the building for a new item: beside, which is the selected item's building, or
// else the only building. If there is neither, it returns "" and the user must choose.
func siteFor(p *plan.Plan, beside plan.SiteID) plan.SiteID {
	if beside == "" && len(p.Sites) == 1 {
		return p.Sites[0].ID
	}
	return beside
}

// departmentFor is like siteFor, but for the department.
func departmentFor(p *plan.Plan, beside plan.DepartmentID) plan.DepartmentID {
	if beside == "" && len(p.Departments) == 1 {
		return p.Departments[0].ID
	}
	return beside
}
