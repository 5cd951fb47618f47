package forms

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// officeList returns the form with the office's name and address.
func officeList() List {
	return topLevelList(OfficeKind, func(f *form, p *plan.Plan) {
		f.name(func(p *plan.Plan) *plan.Names { return &p.Name })
		f.officeAddress(p)
		f.language()
		f.selectOne("front_office", frontOffices, func(p *plan.Plan) *string { return (*string)(&p.FrontOffice) })
	})
}

// officeAddress adds the address and telephone of the first building, which are the office's.
func (f *form) officeAddress(p *plan.Plan) {
	if len(p.Sites) == 0 {
		return
	}

	first := len(f.fields)
	f.address(0)
	for k := range f.fields[first:] {
		added := &f.fields[first+k]
		added.path = ItemPath("sites", 0) + "." + added.Label
		added.IsMirror = true
	}
	if len(p.Sites) > 1 {
		f.last().HintKey = "setup.first_building"
	}
}

// weekList returns the form with the office's opening hours.
func weekList() List {
	return topLevelList(WeekKind, func(f *form, _ *plan.Plan) {
		f.hours("hours", wholeOffice)
		for i := range f.fields { // there is room for one day a line
			f.fields[i].IsHalfWidth = false
		}
	})
}

// topLevelList returns the list for a part that has one form, whose fields are at the top level of
// a plan. fill adds the fields. Their IDs begin with "office.", and their paths do not.
func topLevelList(kind Kind, fill func(*form, *plan.Plan)) List {
	part := string(kind)
	return fixedList("top_"+part, kind, 1, List{
		IsSingle: true,
		Key:      func(*plan.Plan, int) string { return part },
		Row:      func(*plan.Plan, int, string) page.Row { return page.Row{Text: phrase.T("setup.part." + part)} },
		Form: func(p *plan.Plan, _ int) []Field {
			f := &form{path: "office"}
			fill(f, p)
			for i := range f.fields {
				f.fields[i].path = strings.TrimPrefix(f.fields[i].path, f.path+".")
			}
			return f.fields
		},
	})
}

// frontOffices returns the options for the department to which residents are sent for help. The
// first is the default: the department that is named like a front office, if any.
func frontOffices(p *plan.Plan) []Option {
	byDefault := phrase.T("setup.none")
	if slices.ContainsFunc(p.Departments, func(d plan.Department) bool { return d.Name.IsFrontOffice() }) {
		byDefault = phrase.T("language.front_office." + p.Lang())
	}
	return append([]Option{{Text: byDefault}}, DepartmentOptions(p)...)
}

// sitesList returns the list of the office's buildings, which a plan calls sites.
func sitesList() List {
	return listOf(List{
		Path:    "sites",
		Kind:    SiteKind,
		Glyph:   "door",
		Columns: []string{"item", "details"},
		Key:     func(p *plan.Plan, i int) string { return string(p.Sites[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			return page.Row{Text: NameOrPlaceholder("site", p.Sites[i].Name.In(lang)), Detail: phrase.T("setup.field.site")}
		},
		Form: func(p *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("sites", i)}
			f.name(func(p *plan.Plan) *plan.Names { return &p.Sites[i].Name })
			f.address(i)
			f.link("map", func(p *plan.Plan) *string { return &p.Sites[i].Map }).EmptyKey = "setup.map_from_address"
			f.siteWeek(p, siteHours(i))
			return f.fields
		},
		neededBy: func(p *plan.Plan, i int) phrase.Text {
			if len(p.Sites) == 1 {
				return phrase.T("setup.stays_only_site")
			}
			return countReason("setup.stays_site", edit.Uses(p, p.Sites[i].ID))
		},
	}, func(p *plan.Plan) *[]plan.Site { return &p.Sites }, func(_ *plan.Plan, id string, _ plan.Site) plan.Site {
		return plan.Site{ID: plan.SiteID(id)}
	})
}

// address adds the fields for the address and telephone of building i.
func (f *form) address(i int) {
	f.text("address", func(p *plan.Plan) *string { return &p.Sites[i].Address }).EmptyKey = "setup.like_address"
	f.text("phone", func(p *plan.Plan) *string { return &p.Sites[i].Phone })
}
