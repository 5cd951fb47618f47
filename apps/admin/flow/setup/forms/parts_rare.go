package forms

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// Most offices never need some tabs. These are hidden under "More" until the plan has
// something other than the defaults there.

// usesPart holds, for each part (tab) that can be hidden, a function that reports whether a plan
// uses it. A single hall needs no tab, since its sound can be set at its displays. Nor does a
// single building, since its address is on the office's form.
var usesPart = map[string]func(p *plan.Plan) bool{
	"menu":    func(p *plan.Plan) bool { return hasOwnGroup(p.Menu, p.Lang()) },
	"numbers": func(p *plan.Plan) bool { return slices.ContainsFunc(p.Series, isOwnSeries) },
	"places":  func(p *plan.Plan) bool { return len(p.Halls) != 1 || len(p.Kiosks) > 1 || len(p.Sites) > 1 },
	"sites": func(p *plan.Plan) bool {
		return len(p.Sites) != 1 || len(p.Units) > 0 || p.Sites[0].HasHours() || p.Sites[0].Map != ""
	},
	"roles":   func(p *plan.Plan) bool { return slices.ContainsFunc(p.Roles, isOwnRole) },
	"reasons": func(p *plan.Plan) bool { return len(p.ParkReasons)+len(p.BreakReasons) > 0 },
	"speech":  func(p *plan.Plan) bool { return len(p.Pronunciations) > 0 },
}

// hasOwnGroup reports whether a menu has a group other than those for the tiles that do not fit.
func hasOwnGroup(menu []plan.MenuItem, lang string) bool {
	return slices.ContainsFunc(menu, func(item plan.MenuItem) bool {
		isForRest := item.Name.In(lang) == edit.Others.In(lang) || item.Name.In(lang) == edit.More.In(lang)
		return item.Service == "" && (!isForRest || hasOwnGroup(item.Items, lang))
	})
}

// isOwnSeries reports whether a series has other numbers than the default. Its letters do not
// count, since they are shown beside each service.
func isOwnSeries(s plan.Series) bool {
	return s.First != defaultFirstNumber || s.Last != defaultLastNumber
}

// TechnicianRole returns the role that the guide gives every office. Unlike the built-in
// plan.Technician, it manages computers as well as screens.
func TechnicianRole() plan.Role {
	return plan.Role{
		ID:     "it",
		Name:   plan.Names{PL: "Informatyk", EN: "Technician", UK: "ІТ-фахівець"},
		Rights: []plan.Right{plan.EditDisplays, plan.EditMachines},
	}
}

// isOwnRole reports whether r is anything but technicianRole with its original rights.
func isOwnRole(r plan.Role) bool {
	given := TechnicianRole()
	return r.ID != given.ID || !slices.Equal(r.Rights, given.Rights)
}

// IsRare reports whether the part's tab is hidden under "More" for p.
func (part Part) IsRare(p *plan.Plan) bool {
	uses := usesPart[part.ID]
	return uses != nil && !uses(p)
}
