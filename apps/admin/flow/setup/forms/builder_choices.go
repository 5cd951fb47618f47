package forms

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// This file adds drop-downs and tick boxes to a [form]. The parameter "at" is a function that finds
// the field's value in any plan, and "options" returns what can be chosen in that plan.

// selectOne adds a field that selects one of the plan's items.
func (f *form) selectOne(name string, options func(*plan.Plan) []Option, at func(*plan.Plan) *string) *Field {
	return f.add(name, Field{
		Kind:    SelectField,
		Options: options,
		Chosen:  func(p *plan.Plan) []string { return []string{*at(p)} },
		choose:  func(p *plan.Plan, id string) { *at(p) = id },
	})
}

// selectMany adds a field that selects any number of the plan's items, kept in plan order.
func (f *form) selectMany[T ~string](name string, options func(*plan.Plan) []Option, at func(*plan.Plan) *[]T) *Field {
	chosen := func(p *plan.Plan) (ids []string) {
		for _, id := range *at(p) {
			ids = append(ids, string(id))
		}
		return ids
	}
	return f.add(name, Field{
		Kind:    MultiSelectField,
		Options: options,
		Chosen:  chosen,
		choose: func(p *plan.Plan, id string) {
			*at(p) = toggled(*at(p), T(id), options(p))
		},
	})
}

// selectDesks adds a field that selects desks, for a relation that is stored in each desk.
func (f *form) selectDesks(name string, has func(*plan.Plan, *plan.Desk) bool, set func(p *plan.Plan, desk int, on bool)) *Field {
	chosen := func(p *plan.Plan) (ids []string) {
		for i := range p.Desks {
			if has(p, &p.Desks[i]) {
				ids = append(ids, string(p.Desks[i].ID))
			}
		}
		return ids
	}
	return f.add(name, Field{
		Kind:     MultiSelectField,
		Options:  deskOptions,
		Chosen:   chosen,
		IsMirror: true,
		choose: func(p *plan.Plan, id string) {
			if i := slices.IndexFunc(p.Desks, func(d plan.Desk) bool { return string(d.ID) == id }); i >= 0 {
				set(p, i, !has(p, &p.Desks[i]))
			}
		},
	})
}

func deskOptions(p *plan.Plan) (all []Option) {
	for _, d := range p.Desks {
		all = append(all, Option{
			ID:     string(d.ID),
			Text:   phrase.Literal(strconv.Itoa(d.Number)),
			Detail: shortName(p, d.Department),
		})
	}
	return all
}

// toggled returns list with id added or removed, in the order of options.
func toggled[T ~string](list []T, id T, options []Option) (out []T) {
	for _, o := range options {
		isChosen := slices.Contains(list, T(o.ID))
		if T(o.ID) == id {
			isChosen = !isChosen
		}
		if isChosen {
			out = append(out, T(o.ID))
		}
	}
	return out
}

// selectFixed adds a field with a few fixed options.
func (f *form) selectFixed(name string, options []Option, get func(*plan.Plan) string, set func(*plan.Plan, string)) *Field {
	return f.add(name, Field{
		Kind:    SelectField,
		Options: func(*plan.Plan) []Option { return options },
		Chosen:  func(p *plan.Plan) []string { return []string{get(p)} },
		choose:  set,
	})
}

// check adds a tick box.
func (f *form) check(name string, at func(*plan.Plan) *bool) {
	f.derivedCheck(name, func(p *plan.Plan) bool { return *at(p) }, func(p *plan.Plan, on bool) { *at(p) = on })
}

// derivedCheck adds a tick box for a value that is derived from the plan rather than stored in it.
func (f *form) derivedCheck(name string, get func(*plan.Plan) bool, set func(*plan.Plan, bool)) {
	f.selectFixed(name, yesNo,
		func(p *plan.Plan) string { return YesID(get(p)) },
		func(p *plan.Plan, id string) { set(p, id == YesID(true)) },
	).Kind = CheckField
}

// yesNo has the options of a tick box.
var yesNo = []Option{{ID: "no", Text: phrase.T("common.no")}, {ID: "yes", Text: phrase.T("common.yes")}}

// YesID returns the ID of the option in yesNo that stands for a boolean.
func YesID(yes bool) string {
	if yes {
		return "yes"
	}
	return "no"
}
