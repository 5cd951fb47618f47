package setup

import (
	"cmp"
	"slices"

	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

func unitsList() list {
	return listOf(list{
		path: "units", kind: "unit", glyph: "building",
		key: func(p *plan.Plan, i int) string { return string(p.Units[i].ID) },
		row: func(p *plan.Plan, i int, lang string) page.Row {
			return page.Row{Text: nameOrPlaceholder("unit", p.Units[i].Name.In(lang))}
		},
		form:  unitForm,
		inner: func(name string, i int) (list, bool) { return unitHours(i).list(item("units", i), name) },
		stays: func(p *plan.Plan, _ Live, i int) phrase.Text {
			if uses(p, p.Units[i].ID) > 0 {
				return phrase.T("setup.stays_unit")
			}
			return phrase.Text{}
		},
	}, func(p *plan.Plan) *[]plan.Unit { return &p.Units }, func(p *plan.Plan, id string, _ plan.Unit) plan.Unit {
		colours := plan.Colours() // the first is the office's own
		return plan.Unit{ID: plan.UnitID(id), Colour: colours[(len(p.Units)+1)%len(colours)]}
	})
}

func unitForm(p *plan.Plan, i int) []field {
	f := &form{path: item("units", i)}
	f.names("name", func(p *plan.Plan) *plan.Names { return &p.Units[i].Name })
	colour := f.one("colour", colourOptions, func(p *plan.Plan) *string { return (*string)(&p.Units[i].Colour) })
	colour.chosen = func(p *plan.Plan) []string { return []string{string(cmp.Or(p.Units[i].Colour, plan.Colours()[0]))} }
	colour.about = func(view) []page.Block {
		return []page.Block{{Kind: page.Quiet, ID: "unit-hint", Text: phrase.T("setup.unit_hint")}}
	}
	if u := p.Units[i]; u.Site != "" || len(p.Sites) > 1 && !u.HasHours() {
		site := f.one("site", siteOptions, func(p *plan.Plan) *string { return (*string)(&p.Units[i].Site) })
		site.label, site.unset = "unit_site", "setup.hours_of_office"
	}
	f.ownCalendar(p, unitHours(i))
	return f.fields
}

func unitHours(i int) ownCalendar {
	return func(p *plan.Plan) *calendar.Calendar { return &p.Units[i].Hours }
}

func colourOptions(*plan.Plan) (all []option) {
	for _, c := range plan.Colours() {
		all = append(all, option{id: string(c), text: phrase.T("setup.colour." + string(c))})
	}
	return all
}

func unitOptions(p *plan.Plan) (all []option) {
	for _, u := range p.Units {
		all = append(all, option{id: string(u.ID), name: u.Name})
	}
	return all
}

// forScreens reports whether a role has only rights that are held by unit.
func forScreens(p *plan.Plan, id plan.RoleID) bool {
	role, _ := p.Role(id)
	return len(role.Rights) > 0 && !slices.ContainsFunc(role.Rights, func(r plan.Right) bool { return !r.ByUnit() })
}
