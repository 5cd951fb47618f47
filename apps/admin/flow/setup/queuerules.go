package setup

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// ruleRows names the groups into which the rules of the queue are divided. Each is a row of the
// table, with a form of its own.
var ruleRows = []string{"order", "calls", "close", "phone", "lock", "names"}

// orders has the options for the order in which tickets are called.
var orders = []option{
	{id: plan.ByScore, text: phrase.T("setup.order_score")},
	{id: plan.Strict, text: phrase.T("setup.order_strict")},
}

// orderOf returns the calling order, which defaults to plan.ByScore.
func orderOf(r plan.Rules) string {
	if r.Order == "" {
		return plan.ByScore
	}
	return r.Order
}

// rulesList returns the list of the groups of rules.
func rulesList() list {
	return fixedList("rules", "rules", len(ruleRows), list{
		columns: []string{"item"},
		key:     func(_ *plan.Plan, i int) string { return ruleRows[i] },
		row: func(_ *plan.Plan, i int, _ string) page.Row {
			return page.Row{Text: phrase.T("setup.row." + ruleRows[i])}
		},
		form:  rulesForm,
		notes: (*pageBuilder).ruleNotes,
	})
}

// rulesForm returns the fields of the group ruleRows[i].
func rulesForm(_ *plan.Plan, i int) []field {
	f := &form{path: "rules"}
	rule := func(name string, at func(*plan.Rules) *int) *field {
		return f.number(name, func(p *plan.Plan) *int { return at(&p.Rules) })
	}
	// orNone is like rule, for a number that may also be 0.
	orNone := func(name string, at func(*plan.Rules) *int) *field {
		return f.numberOrNone(name, func(p *plan.Plan) *int { return at(&p.Rules) })
	}

	switch ruleRows[i] {
	case "order":
		f.selectFixed("order", orders,
			func(p *plan.Plan) string { return orderOf(p.Rules) },
			func(p *plan.Plan, id string) { p.Rules.Order = id })
		rule("longest_wait", func(r *plan.Rules) *int { return &r.LongestWait })
		orNone("favoured_in_a_row", func(r *plan.Rules) *int { return &r.FavouredInARow })
		f.priority()
		f.rare = true // the weights are folded away
		rule("weight_preferential", func(r *plan.Rules) *int { return &r.WeightPreferential })
		rule("weight_booked", func(r *plan.Rules) *int { return &r.WeightBooked }).hintKey = "setup.weights_hint"
	case "calls":
		f.check("assume_arrival", func(p *plan.Plan) *bool { return &p.Rules.AssumeArrival })
		orNone("calls_before_missed", func(r *plan.Rules) *int { return &r.CallsBeforeMissed })
		orNone("absent_pause", func(r *plan.Rules) *int { return &r.AbsentPause })
		orNone("absent_pause_slow", func(r *plan.Rules) *int { return &r.AbsentPauseSlow })
		orNone("undo_seconds", func(r *plan.Rules) *int { return &r.UndoSeconds })
	case "close":
		f.numberOrZero("tickets_before", func(p *plan.Plan) *int { return &p.Rules.TicketsBefore })
		lastTickets := f.numberOrZero("tickets_end_before", func(p *plan.Plan) *int { return &p.Rules.TicketsEndBefore })
		lastTickets.hintKey = "usual.tickets_end_hint"
		orNone("grace_minutes", func(r *plan.Rules) *int { return &r.GraceMinutes }).hintKey = "setup.grace_hint"
	case "phone":
		f.check("phone_tickets", func(p *plan.Plan) *bool { return &p.Rules.PhoneTickets })
	case "names":
		f.number("keep_names_months", func(p *plan.Plan) *int { return &p.Rules.KeepNamesMonths }).emptyKey = "names.for_ever"
	case "lock":
		orNone("lock_minutes", func(r *plan.Rules) *int { return &r.LockMinutes })
	}
	return f.asRules()
}

// asRules returns the fields at full width, with "rule_" before the catalogue key of each label.
func (f *form) asRules() []field {
	for k := range f.fields {
		f.fields[k].label = "rule_" + f.fields[k].label
		f.fields[k].isHalfWidth = false
	}
	return f.fields
}

// priority adds the office's sentence on who is served first. While it is empty, the field shows the kiosk's default.
func (f *form) priority() {
	first := len(f.fields)
	f.names("priority", func(p *plan.Plan) *plan.Names { return &p.Priority })
	for k := first; k < len(f.fields); k++ {
		added := &f.fields[k]
		added.path = "priority"
		added.emptyKey = "kiosk.favour_who"
		added.hintKey = "usual.priority_hint"
	}
}

// ruleNotes adds the hints and warnings under the form of the group ruleRows[i].
func (pb *pageBuilder) ruleNotes(i int) {
	hint := func(key string) { pb.Add(page.Block{Kind: page.SecondaryText, ID: key, Text: phrase.T(key)}) }
	switch ruleRows[i] {
	case "names":
		pb.erasureNote(&pb.draft)
		hint("names.hint")
		hint("names.hint_backups")
	case "phone":
		if pb.draft.WebAddress() == "" {
			note := pb.Note(page.Warning, phrase.T("phone.needs_pages"))
			note.ID = "lacks_web"
			note.Items = []screen.Item{pb.onlineButton()}
		}
		hint("phone.hint")
	default:
		hint("setup.rules_hint")
	}
}
