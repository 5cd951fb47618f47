package forms

import (
	"cmp"
	"strings"

	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// A brand is a crest and a colour. The office has one, and so may each unit (an institution with
// its own screens, such as a library). In this file, i is an index in [Brands]: 0 is the office, and
// i > 0 is p.Units[i-1].

// brandsList returns the list of brands: first the office's, then each unit's.
func brandsList() List {
	return List{
		Path:      "brands",
		Kind:      BrandKind,
		IsFixed:   true,
		IsSingle:  true,
		IsDerived: true,
		Size:      func(p *plan.Plan) int { return 1 + len(p.Units) },
		Key:       func(p *plan.Plan, i int) string { return string(BrandOwner(p, i)) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			u, _ := p.Unit(BrandOwner(p, i))
			return page.Row{Text: NameOrPlaceholder("unit", u.Name.In(lang))}
		},
		Form: brandForm,
	}
}

// BrandOwner returns the ID of the unit that has brand i, or "" for the office.
func BrandOwner(p *plan.Plan, i int) plan.UnitID {
	if i == 0 {
		return ""
	}
	return p.Units[i-1].ID
}

// BrandColour finds the colour of brand i.
func BrandColour(p *plan.Plan, i int) *plan.Colour {
	if i == 0 {
		return &p.Colour
	}
	return &p.Units[i-1].Colour
}

// BrandCrest finds the crest of brand i.
func BrandCrest(p *plan.Plan, i int) *plan.Crest {
	if i == 0 {
		return &p.Crest
	}
	return &p.Units[i-1].Crest
}

// brandForm returns the fields for the crest and the colour. The crest's field serves only the
// review and validation, since the page has its own controls for the crest.
func brandForm(_ *plan.Plan, i int) []Field {
	f := &form{path: ItemPath("brands", i)}
	f.add("crest", Field{
		Kind:     SelectField,
		EmptyKey: "brand.none",
		Chosen:   func(p *plan.Plan) []string { return []string{BrandCrest(p, i).Fingerprint()} },
		choose:   func(*plan.Plan, string) {},
		Options: func(p *plan.Plan) (all []Option) {
			if mark := BrandCrest(p, i).Fingerprint(); mark != "" {
				all = append(all, Option{ID: mark, Text: phrase.T("brand.picture", "Mark", mark)})
			}
			return all
		},
	})

	f.add("colour", Field{
		IsHalfWidth:   true,
		ParseErrorKey: "brand.fault_colour",
		Get: func(p *plan.Plan) string {
			c := *BrandColour(p, i)
			return cmp.Or(brand.ParseColour(c).String(), string(c))
		},
		Set: func(p *plan.Plan, text string, _ Context) bool {
			c := brand.ParseColour(text)
			valid := c.IsSet() || strings.TrimSpace(text) == ""
			if valid {
				*BrandColour(p, i) = PlanColour(c)
			}
			return valid
		},
	})

	// The plan has no "brands", so validation reports these values under the office or the unit.
	for k := range f.fields {
		f.fields[k].path = f.fields[k].Label
		if i > 0 {
			f.fields[k].path = ItemPath("units", i-1) + "." + f.fields[k].Label
		}
	}
	return f.fields
}

// PlanColour returns c as a plan stores it. It prefers the colour's name, which every release
// understands, to its code.
func PlanColour(c brand.Colour) plan.Colour {
	for _, name := range plan.Colours() {
		if brand.ParseColour(name) == c {
			return name
		}
	}
	return plan.Colour(c.String())
}
