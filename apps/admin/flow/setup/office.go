package setup

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// officeList returns the list with the office's name and opening hours.
func officeList() list {
	return fixedList("office", "office", 2, list{
		glyph: "building",
		key:   func(_ *plan.Plan, i int) string { return officeRows[i] },
		row: func(_ *plan.Plan, i int, _ string) page.Row {
			return page.Row{Glyph: []string{"building", "clock"}[i], Text: phrase.T("setup.row." + officeRows[i])}
		},
		form: func(_ *plan.Plan, i int) []field {
			f := &form{path: "office"}
			if i == 1 {
				f.hours("hours", wholeOffice)
			} else {
				f.names("name", func(p *plan.Plan) *plan.Names { return &p.Name })
				f.add("status_address", webAddressField())
				f.one("front_office", frontOffices, func(p *plan.Plan) *string { return (*string)(&p.FrontOffice) })
			}
			return atTop(f.fields)
		},
		looks: func(v view, i int) []page.Block {
			if i == 0 {
				return v.paper(firstService(v.plan))
			}
			return nil
		},
		more: func(v view, i int) []page.Block {
			if i == 1 {
				return v.nextOpenings()
			}
			return nil
		},
	})
}

// frontOffices returns the departments to which residents can be referred.
func frontOffices(p *plan.Plan) []option {
	return append([]option{{text: phrase.T("setup.front_office_usual")}}, departmentOptions(p)...)
}

var officeRows = []string{"name", "week"}

// atTop strips "office." from the paths of fields, which are at the top level of a plan.
func atTop(fields []field) []field {
	for i := range fields {
		fields[i].path = fields[i].path[len("office."):]
	}
	return fields
}

// officeField returns the ID of the office's field at a top-level path, and any other path as it is.
func officeField(p *plan.Plan, path string) string {
	for i := range officeRows {
		for _, f := range officeList().form(p, i) {
			if f.at(path) {
				return f.id
			}
		}
	}
	return path
}

func sitesList() list {
	return listOf(list{
		path: "sites", kind: "site", glyph: "door",
		key: func(p *plan.Plan, i int) string { return string(p.Sites[i].ID) },
		row: func(p *plan.Plan, i int, lang string) page.Row {
			return page.Row{Text: nameOrPlaceholder("site", p.Sites[i].Name.In(lang))}
		},
		form: func(p *plan.Plan, i int) []field {
			f := &form{path: item("sites", i)}
			f.names("name", func(p *plan.Plan) *plan.Names { return &p.Sites[i].Name })
			f.ownCalendar(p, siteHours(i))
			return f.fields
		},
		inner: func(name string, i int) (list, bool) { return siteHours(i).list(item("sites", i), name) },
		stays: func(p *plan.Plan, _ Live, i int) phrase.Text {
			if len(p.Sites) == 1 {
				return phrase.T("setup.stays_only_site")
			}
			return counted("setup.stays_site", uses(p, p.Sites[i].ID))
		},
	}, func(p *plan.Plan) *[]plan.Site { return &p.Sites }, func(_ *plan.Plan, id string, _ plan.Site) plan.Site {
		return plan.Site{ID: plan.SiteID(id)}
	})
}
