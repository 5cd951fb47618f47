package forms

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// desksList returns the list of desks, at which clerks call and serve residents.
func desksList() List {
	at := func(p *plan.Plan, i int) *plan.Desk { return &p.Desks[i] }
	return listOf(List{
		Path:    "desks",
		Kind:    DeskKind,
		Columns: []string{"desk", "department", "room"},
		Key:     func(p *plan.Plan, i int) string { return string(p.Desks[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			d := p.Desks[i]
			return page.Row{
				Text:   phrase.T("setup.thing.desk", "Name", strconv.Itoa(d.Number)),
				Order:  int64(d.Number),
				Detail: phrase.Literal(DepartmentName(p, d.Department, lang)),
				End:    phrase.Literal(p.DeskLocation(d).Room),
			}
		},
		Form: func(p *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("desks", i)}
			f.number("number", func(p *plan.Plan) *int { return &at(p, i).Number }).Role = DeskNumber
			f.room(deskLocator(i)).IsHalfWidth = true
			department := f.selectOne("department", DepartmentOptions, func(p *plan.Plan) *string {
				return (*string)(&at(p, i).Department)
			})
			department.choose = func(p *plan.Plan, id string) { moveDesk(p, i, plan.DepartmentID(id)) }
			f.selectMany("services", serviceOptions, func(p *plan.Plan) *[]plan.ServiceID { return &at(p, i).Services })

			// f.rare folds away the fields added after it: the halls if there is no choice, the floor and the spoken name
			// always, and the weights while there are none.
			f.rare = len(p.Halls) == 1 && len(at(p, i).Halls) == 1
			halls := f.selectMany("halls", hallOptions, func(p *plan.Plan) *[]plan.HallID { return &at(p, i).Halls })
			halls.choose = func(p *plan.Plan, id string) { toggleHall(p, i, plan.HallID(id)) }

			f.rare = true
			f.floor(deskLocator(i))
			f.names("spoken", func(p *plan.Plan) *plan.Names { return &at(p, i).Spoken })

			f.rare = len(at(p, i).Weights) == 0
			f.nestedList("weights", weightsSummary(func(p *plan.Plan) *[]plan.Weight { return &at(p, i).Weights }))
			return f.fields
		},
		nested: func(_ string, i int) List {
			return weightsList(ItemPath("desks", i), func(p *plan.Plan) *[]plan.Weight { return &p.Desks[i].Weights })
		},
		InUse: func(p *plan.Plan, a live.Activity, i int) phrase.Text {
			if clerk := a.Clerks[p.Desks[i].ID]; clerk != "" {
				return phrase.T("setup.stays_desk", "Clerk", clerk)
			}
			return phrase.Text{}
		},
		Remove: func(p *plan.Plan, i int) { edit.RemoveDesk(p, p.Desks[i].ID) },
	}, func(p *plan.Plan) *[]plan.Desk { return &p.Desks }, NewDesk)
}

// NewDesk returns a desk with the next number. It takes its department, room and halls from beside,
// the selected desk, and serves all the services of that department.
func NewDesk(p *plan.Plan, id string, beside plan.Desk) plan.Desk {
	d := plan.Desk{ID: plan.DeskID(id), Number: 1}
	for _, other := range p.Desks {
		d.Number = max(d.Number, other.Number+1)
	}

	d.Department = departmentFor(p, beside.Department)
	d.Room = beside.Room
	d.Floor = beside.Floor
	d.Services = edit.ServicesOf(p, d.Department)
	d.Halls = slices.Clone(beside.Halls)
	if len(d.Services) == 0 {
		d.Services = slices.Clone(beside.Services)
	}

	if beside.ID == "" { // no desk is selected, so the new one calls into every hall
		for _, h := range p.Halls {
			d.Halls = append(d.Halls, h.ID)
		}
	}
	return d
}

// moveDesk moves desk i to another department, and makes it call into halls in that department's
// building. The desk takes the department's services, unless it is a saved desk whose services were
// customised. A desk that is not saved yet also takes the department's room, unless one was typed for it.
func moveDesk(p *plan.Plan, i int, to plan.DepartmentID) {
	d := &p.Desks[i]
	hasDefaultServices := slices.Equal(d.Services, edit.ServicesOf(p, d.Department))
	if next := edit.ServicesOf(p, to); len(next) > 0 && (hasDefaultServices || edit.IsNew(string(d.ID))) {
		d.Services = next
	}

	department, _ := p.Department(to)
	if edit.IsNew(string(d.ID)) && to != d.Department && sharesItsRoom(p, *d) {
		d.Room, d.Floor = "", plan.Names{} // so that it follows the department
		if department.Room == "" {         // only its desks name a room
			at := p.DepartmentLocation(department)
			d.Room, d.Floor = at.Room, at.Floor
		}
	}

	d.Department = to
	edit.CallNear(p, department.Site)
}

// sharesItsRoom reports whether a desk has no room of its own, or the room of another desk of its
// department, from which a new desk is copied.
func sharesItsRoom(p *plan.Plan, d plan.Desk) bool {
	return d.Room == "" || slices.ContainsFunc(p.Desks, func(other plan.Desk) bool {
		return other.ID != d.ID && other.Department == d.Department && other.Room == d.Room
	})
}

// weightsList returns the list of weights by which a desk or person favours some services.
// ownerPath is the path of that desk or person.
func weightsList(ownerPath string, at func(*plan.Plan) *[]plan.Weight) List {
	const defaultPercent = 150
	path := ownerPath + ".weights"

	return listOf(List{
		Path:     path,
		Kind:     "weight",
		Columns:  []string{"service", "weight"},
		EmptyKey: "setup.service_weight_hint",
		Key:      func(p *plan.Plan, i int) string { return string((*at(p))[i].Service) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			w := (*at(p))[i]
			percent := phrase.T("setup.percent", "Percent", strconv.Itoa(w.Percent))
			return page.Row{Text: NameOrPlaceholder("weight", ServiceName(p, w.Service, lang)), Detail: percent}
		},
		Form: func(_ *plan.Plan, i int) []Field {
			f := &form{path: ItemPath(path, i)}
			f.selectOne("service", serviceOptions, func(p *plan.Plan) *string { return (*string)(&(*at(p))[i].Service) })
			percent := f.number("percent", func(p *plan.Plan) *int { return &(*at(p))[i].Percent })
			percent.IsHalfWidth = false
			percent.HintKey = "setup.service_weight_hint"
			return f.fields
		},
	}, at, func(*plan.Plan, string, plan.Weight) plan.Weight { return plan.Weight{Percent: defaultPercent} })
}

// weightsSummary returns the function that labels the button for a list of weights.
func weightsSummary(at func(*plan.Plan) *[]plan.Weight) func(*plan.Plan, string) phrase.Text {
	return func(p *plan.Plan, lang string) phrase.Text {
		return joinOrCount(*at(p), func(w plan.Weight) string { return ServiceName(p, w.Service, lang) })
	}
}
