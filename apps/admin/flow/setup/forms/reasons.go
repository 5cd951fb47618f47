package forms

import (
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// parkReasonsList returns the list of reasons for which a clerk parks a ticket, to call it again
// later. While the list is empty, desks offer the default reasons.
func parkReasonsList() List {
	at := func(p *plan.Plan) *[]plan.Reason { return &p.ParkReasons }
	l := listOf(List{
		Path:     "park_reasons",
		Kind:     "park_reason",
		Glyph:    "pause",
		Columns:  []string{"reason", "details"},
		EmptyKey: "setup.nothing_yet_reasons",
		Key:      func(p *plan.Plan, i int) string { return string(p.ParkReasons[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			return page.Row{Text: NameOrPlaceholder("reason", p.ParkReasons[i].Name.In(lang)), Detail: phrase.T("setup.reason_parks")}
		},
		Form: func(_ *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("park_reasons", i)}
			f.name(func(p *plan.Plan) *plan.Names { return &p.ParkReasons[i].Name })
			return f.fields
		},
	}, at, func(_ *plan.Plan, id string, _ plan.Reason) plan.Reason { return plan.Reason{ID: plan.ReasonID(id)} })

	add := l.Add
	l.Add = func(p *plan.Plan, beside int) {
		if len(p.ParkReasons) == 0 {
			p.ParkReasons = DefaultParkReasons()
		}
		add(p, beside)
	}
	return l
}

// DefaultParkReasons returns the default parking reasons with their names. They are copied into the plan
// before its first custom reason, so that they do not silently disappear.
func DefaultParkReasons() []plan.Reason {
	all := plan.UsualParkReasons()
	for i, r := range all {
		name := phrase.T("desk.why." + string(r.ID))
		all[i].Name = plan.Names{PL: i18n.Localize("pl", name), EN: i18n.Localize("en", name), UK: i18n.Localize("uk", name)}
	}
	return all
}

// breakReasonsList returns the list of reasons for a desk's break.
func breakReasonsList() List {
	at := func(p *plan.Plan) *[]plan.BreakReason { return &p.BreakReasons }
	return listOf(List{
		Path:  "break_reasons",
		Kind:  "break_reason",
		Glyph: "clock",
		Key:   func(p *plan.Plan, i int) string { return string(p.BreakReasons[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			r := p.BreakReasons[i]
			return page.Row{Text: NameOrPlaceholder("reason", r.Name.In(lang)), Detail: phrase.T("desk.break." + breakKind(r.Work))}
		},
		Form: func(_ *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("break_reasons", i)}
			f.name(func(p *plan.Plan) *plan.Names { return &p.BreakReasons[i].Name })
			f.selectFixed("break_kind", breakKinds, func(p *plan.Plan) string { return breakKind(p.BreakReasons[i].Work) },
				func(p *plan.Plan, id string) { p.BreakReasons[i].Work = id == breakKind(true) })
			return f.fields
		},
	}, at, func(_ *plan.Plan, id string, _ plan.BreakReason) plan.BreakReason {
		return plan.BreakReason{ID: plan.ReasonID(id)}
	})
}

var breakKinds = []Option{
	{ID: breakKind(false), Text: phrase.T("desk.break.break")},
	{ID: breakKind(true), Text: phrase.T("desk.break.back_office")},
}

// breakKind returns package queue's name for a kind of break: other work, or a rest.
func breakKind(work bool) string {
	if work {
		return string(queue.BackOffice)
	}
	return string(queue.Rest)
}
