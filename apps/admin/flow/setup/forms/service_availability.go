package forms

import (
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"slices"
)

// One field says where residents find a service on the kiosk: on the first page, inside a group, or
// nowhere for now. In the last case the service is "resting": it stays in the plan with its tile,
// but kiosks hide it.

// The IDs of the field's options.
const (
	onFirstPage = "first"
	amongOthers = "other"
	notOffered  = "resting"
)

var offeredOptions = []Option{
	{ID: onFirstPage, Text: phrase.T("offered.first")},
	{ID: amongOthers, Text: phrase.T("offered.among_others")},
	{ID: notOffered, Text: phrase.T("offered.resting")},
}

// offered adds the field for service i. It is a mirror, since the review compares the menus, and
// the resting services, by itself.
func (f *form) offered(p *plan.Plan, i int) {
	added := f.selectFixed("offered", offeredOptions,
		func(p *plan.Plan) string { return whereOffered(p, i) },
		func(p *plan.Plan, where string) { setOffered(p, i, where) },
	)
	added.EmptyKey = "setup.change_no_tile"
	added.Role = ServicePlace
	added.IsMirror = true
	added.ChangesOthers = true
	if p.Services[i].Resting {
		added.HintKey = "offered.hint"
	}
}

// whereOffered returns the ID of the option that describes service i, or "" if the service has no
// tile.
func whereOffered(p *plan.Plan, i int) string {
	switch s := p.Services[i]; {
	case s.Resting:
		return notOffered
	case edit.OnFirstPage(p.Menu, s.ID):
		return onFirstPage
	case edit.OnMenu(p.Menu, s.ID):
		return amongOthers
	}
	return ""
}

func setOffered(p *plan.Plan, i int, where string) {
	p.Services[i].Resting = where == notOffered
	switch where {
	case onFirstPage:
		edit.PutOnFirstPage(p, p.Services[i].ID)
	case amongOthers:
		edit.PutAmongOthers(p, p.Services[i].ID)
	}
}

// displacedOptions returns the services whose tiles could come to the first page, after an option for none.
func displacedOptions(p *plan.Plan) []Option {
	inGroups := slices.DeleteFunc(serviceOptions(p), func(o Option) bool { return edit.OnFirstPage(p.Menu, plan.ServiceID(o.ID)) })
	return append([]Option{{Text: phrase.T("setup.none")}}, inGroups...)
}
