package setup

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

func unitsList() list {
	return listOf(list{
		path: "units", kind: "unit", glyph: "building",
		key: func(p *plan.Plan, i int) string { return string(p.Units[i].ID) },
		row: func(p *plan.Plan, i int, lang string) page.Row {
			return page.Row{Text: nameOrPlaceholder("unit", p.Units[i].Name.In(lang)), Detail: phrase.T("setup.unit")}
		},
		form:   unitForm,
		nested: func(name string, i int) (list, bool) { return unitHours(i).list(itemPath("units", i), name) },
		notes: func(pb *pageBuilder, i int) {
			pb.Actions("brand", pb.button("unit_brand", "setup.part.brand", "arrow-right", func() { pb.showBrandOf(pb.draft.Units[i].ID) }))
			pb.Add(page.Block{Kind: page.Quiet, ID: "about", Text: phrase.T("setup.unit_hint")})
		},
		inUse: func(p *plan.Plan, _ Live, i int) phrase.Text {
			if edit.Uses(p, p.Units[i].ID) > 0 {
				return phrase.T("setup.stays_unit")
			}
			return phrase.Text{}
		},
	}, func(p *plan.Plan) *[]plan.Unit { return &p.Units }, func(_ *plan.Plan, id string, _ plan.Unit) plan.Unit {
		return plan.Unit{ID: plan.UnitID(id)}
	})
}

func unitForm(p *plan.Plan, i int) []field {
	f := &form{path: itemPath("units", i)}
	f.names("name", func(p *plan.Plan) *plan.Names { return &p.Units[i].Name })
	if u := p.Units[i]; u.Site != "" || len(p.Sites) > 1 && !u.HasHours() {
		site := f.selectOne("site", siteOptions, func(p *plan.Plan) *string { return (*string)(&p.Units[i].Site) })
		site.label, site.emptyKey = "unit_site", "setup.no_building"
	}
	f.ownCalendar(p, unitHours(i))
	return f.fields
}

func unitHours(i int) ownCalendar {
	return func(p *plan.Plan) *calendar.Calendar { return &p.Units[i].Hours }
}

// unitOptions begins with the office itself.
func unitOptions(p *plan.Plan) []option {
	all := []option{{name: p.Name}}
	for _, u := range p.Units {
		all = append(all, option{id: string(u.ID), name: u.Name})
	}
	return all
}

// isScreenRole reports whether a role has only rights that are held by unit.
func isScreenRole(p *plan.Plan, id plan.RoleID) bool {
	role, _ := p.Role(id)
	return role.ByUnit()
}

// unchosen stands in a grant's units until the user has chosen some, or all. No plan has such a unit,
// so the draft cannot be applied.
const unchosen = plan.AnyUnit

// changeRole asks for the units of a role for screens, which would otherwise hold in all of them.
// A new manager is promised everything, so the departments of the former role do not limit them.
func changeRole(p *plan.Plan, g *plan.Grant, role plan.RoleID) {
	if role == plan.Manager && role != g.Role {
		g.Departments = nil
	}
	switch {
	case !isScreenRole(p, role) && slices.Contains(g.Units, unchosen):
		g.Units = nil
	case isScreenRole(p, role) && role != g.Role && len(p.Units) > 0 && len(g.Units)+len(g.Departments) == 0:
		g.Units = []plan.UnitID{unchosen}
	}
	g.Role = role
}

// units adds the field for the units of a grant. All of them is an option like the others.
func (f *form) units(at func(*plan.Plan) *plan.Grant) {
	const all = string(plan.AllUnits)
	options := func(p *plan.Plan) []option {
		return append(unitOptions(p), option{id: all, text: phrase.T("setup.all_units")})
	}
	units := selectMany(f, "units", options, func(p *plan.Plan) *[]plan.UnitID { return &at(p).Units })
	named := units.chosen
	units.chosen = func(p *plan.Plan) []string {
		if len(at(p).Units) == 0 {
			return []string{all}
		}
		return named(p)
	}
	units.choose = func(p *plan.Plan, id string) {
		g := at(p)
		if id == all && len(g.Units) > 0 {
			g.Units = nil
		} else if g.Units = toggled(g.Units, plan.UnitID(id), unitOptions(p)); len(g.Units) == 0 && isScreenRole(p, g.Role) {
			g.Units = []plan.UnitID{unchosen}
		}
	}
}

// withUnitRequests turns the problem of units that are not chosen yet into a request to choose them.
func withUnitRequests(problems []plan.Problem) []plan.Problem {
	for i, p := range problems {
		if p.Fault == plan.Unknown && strings.HasSuffix(p.Path, ".units[0]") {
			problems[i].Path, problems[i].Fault = strings.TrimSuffix(p.Path, "[0]"), plan.NoneListed
		}
	}
	return problems
}
