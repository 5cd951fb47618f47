package forms

import (
	"slices"

	"okienko/apps/admin/flow/setup/live"
	"okienko/apps/admin/listimport"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// servicesList returns the list of services. A service is something that residents come for, such
// as an identity card. The files service_*.go have its more complex fields.
func servicesList() List {
	l := listOf(List{
		Path:          "services",
		Kind:          ServiceKind,
		Columns:       []string{"service", "department", "minutes", "desks"},
		Cells:         serviceCells,
		ImportSubject: listimport.Services,
		Key:           func(p *plan.Plan, i int) string { return string(p.Services[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			s := p.Services[i]
			return page.Row{Letter: s.Series, Text: NameOrPlaceholder("service", s.Name.In(lang))}
		},
		Form: serviceForm,
		InUse: func(p *plan.Plan, a live.Activity, i int) phrase.Text {
			return countReason("setup.stays_service", a.Waiting[p.Services[i].ID])
		},
		neededBy: func(p *plan.Plan, i int) phrase.Text {
			only := edit.ServeOnly(p, p.Services[i].ID) // the people who serve nothing else
			if len(only) == 0 {
				return phrase.Text{}
			}
			return phrase.T("setup.stays_served_only", "Name", only[0].Name)
		},
		Remove: func(p *plan.Plan, i int) { edit.RemoveService(p, p.Services[i].ID) },
	}, func(p *plan.Plan) *[]plan.Service { return &p.Services }, newService)

	// A new service also gets desks, people and a tile, and is made bookable like the rest of its department.
	add := l.Add
	l.Add = func(p *plan.Plan, beside int) {
		add(p, beside)
		id := p.Services[len(p.Services)-1].ID
		edit.PlaceService(p, id)
		edit.OfferLikeDepartment(p, id)
	}
	return l
}

// serviceForm returns the fields of service i.
func serviceForm(p *plan.Plan, i int) []Field {
	at := func(p *plan.Plan) *plan.Service { return &p.Services[i] }
	f := &form{path: ItemPath("services", i)}
	f.name(func(p *plan.Plan) *plan.Names { return &at(p).Name })

	department := f.selectOne("department", DepartmentOptions, func(p *plan.Plan) *string {
		return (*string)(&at(p).Department)
	})
	department.IsHalfWidth = true
	department.ChangesOthers = true
	department.choose = func(p *plan.Plan, id string) {
		where := whereOffered(p, i) // noted here, and restored after the move
		edit.MoveService(p, at(p).ID, plan.DepartmentID(id))
		setOffered(p, i, where)
		if edit.IsNew(string(at(p).ID)) {
			followDepartmentOffers(p, *at(p))
		}
	}

	f.number("minutes", func(p *plan.Plan) *int { return &at(p).Minutes }).Role = ServiceLength
	f.access(i)
	f.offered(p, i)
	f.season(p, i)
	if HasSeason(p, at(p).ID) && edit.OnFirstPage(p.Menu, at(p).ID) {
		displaces := f.selectOne("displaces", displacedOptions, func(p *plan.Plan) *string { return (*string)(&at(p).Displaces) })
		displaces.minLevel = feature.SeasonalTiles
	}

	isServedAt := func(p *plan.Plan, d *plan.Desk) bool { return d.Offers(at(p).ID) }
	f.selectDesks("served_at", isServedAt, func(p *plan.Plan, desk int, on bool) {
		id := at(p).ID
		if on {
			edit.Serve(p, desk, id)
		} else {
			d := &p.Desks[desk]
			d.Services = slices.DeleteFunc(d.Services, func(s plan.ServiceID) bool { return s == id })
		}
	}).IsHalfWidth = true
	f.pictogram(func(p *plan.Plan) *string { return &at(p).Pictogram }).IsHalfWidth = true
	f.documents(i)

	f.rare = true // the fields from here on are folded away
	f.selectOne("series", seriesOptions, func(p *plan.Plan) *string { return &at(p).Series }).IsHalfWidth = true
	f.number("quota", func(p *plan.Plan) *int { return &at(p).Quota }).EmptyKey = "setup.no_limit"
	wait := f.number("longest_wait", func(p *plan.Plan) *int { return &at(p).LongestWait })
	wait.IsHalfWidth = false
	wait.EmptyKey = "setup.hours_of_office"
	f.check("overnight", func(p *plan.Plan) *bool { return &at(p).Overnight })
	f.namesAs(Keywords, "keywords", func(p *plan.Plan) *plan.Names { return &at(p).Keywords })

	ownWeek := func(p *plan.Plan) *calendar.Week { return &at(p).Hours }
	regularWeek := func(p *plan.Plan) calendar.Week { return p.UsualWeek(at(p).ID) }
	f.narrowWeek(p, ownWeek, regularWeek)
	return f.fields
}

// serviceCells returns, for each service, the cells with its department, minutes and desks.
func serviceCells(p *plan.Plan, lang string) [][]page.Cell {
	desks := make(map[plan.ServiceID][]int, len(p.Services))
	for _, d := range p.Desks {
		for _, id := range d.Services {
			desks[id] = append(desks[id], d.Number)
		}
	}

	all := make([][]page.Cell, len(p.Services))
	for i, s := range p.Services {
		all[i] = []page.Cell{
			TextCell(DepartmentName(p, s.Department, lang)),
			NumberCell(s.Minutes),
			desksCell(desks[s.ID]),
		}
		if s.Resting {
			all[i][0] = page.Cell{Text: phrase.T("offered.resting"), Tone: page.Dim}
		}
	}
	return all
}

// newService returns a service with the department and ticket series of the selected one.
func newService(p *plan.Plan, id string, beside plan.Service) plan.Service {
	const defaultMinutes = 10
	s := plan.Service{
		ID:         plan.ServiceID(id),
		Minutes:    defaultMinutes,
		Department: departmentFor(p, beside.Department),
		Series:     beside.Series,
	}
	if s.Series == "" && len(p.Series) > 0 {
		s.Series = p.Series[0].Letters
	}
	return s
}

func serviceOptions(p *plan.Plan) (all []Option) {
	for _, s := range p.Services {
		all = append(all, Option{ID: string(s.ID), Letter: s.Series, Name: s.Name, Detail: shortName(p, s.Department)})
	}
	return all
}

// ServiceName returns the name of a service in lang.
func ServiceName(p *plan.Plan, id plan.ServiceID, lang string) string {
	s, _ := p.Service(id)
	return s.Name.In(lang)
}

// FirstService returns the plan's first service, or the zero value if it has none.
func FirstService(p *plan.Plan) plan.Service {
	if len(p.Services) == 0 {
		return plan.Service{}
	}
	return p.Services[0]
}
