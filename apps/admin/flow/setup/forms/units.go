package forms

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// unitsList returns the list of units. A unit is an institution with its own screens and editors,
// such as a library. It has no queue.
func unitsList() List {
	return listOf(List{
		Path:  "units",
		Kind:  UnitKind,
		Glyph: "building",
		Key:   func(p *plan.Plan, i int) string { return string(p.Units[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			return page.Row{Text: NameOrPlaceholder("unit", p.Units[i].Name.In(lang)), Detail: phrase.T("setup.unit")}
		},
		Form: unitForm,
		neededBy: func(p *plan.Plan, i int) phrase.Text {
			if edit.Uses(p, p.Units[i].ID) > 0 {
				return phrase.T("setup.stays_unit")
			}
			return phrase.Text{}
		},
	}, func(p *plan.Plan) *[]plan.Unit { return &p.Units }, func(_ *plan.Plan, id string, _ plan.Unit) plan.Unit {
		return plan.Unit{ID: plan.UnitID(id)}
	})
}

// unitForm returns the fields of unit i.
func unitForm(p *plan.Plan, i int) []Field {
	f := &form{path: ItemPath("units", i)}
	f.name(func(p *plan.Plan) *plan.Names { return &p.Units[i].Name })

	unit := p.Units[i]
	needsBuilding := len(p.Sites) > 1 && !unit.HasHours() // to take its hours from
	if needsBuilding || unit.Site != "" {
		site := f.selectOne("site", SiteOptions, func(p *plan.Plan) *string { return (*string)(&p.Units[i].Site) })
		site.Label = "unit_site"
		site.EmptyKey = "setup.no_building"
	}

	f.ownCalendar(p, unitHours(i))
	return f.fields
}

func unitHours(i int) ownCalendar {
	return func(p *plan.Plan) *calendar.Calendar { return &p.Units[i].Hours }
}

// unitOptions returns an option for each unit. The first is the office itself, which is the unit
// with the empty ID.
func unitOptions(p *plan.Plan) []Option {
	all := []Option{{Name: p.Name}}
	for _, u := range p.Units {
		all = append(all, Option{ID: string(u.ID), Name: u.Name})
	}
	return all
}
