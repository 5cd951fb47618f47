package forms

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// The rules of the queue are divided into groups. Each is a row of the table, with a form of its own.
// A group's value is its key in the list, and names its text after "setup.row.".
const (
	orderRules = "order"
	callRules  = "calls"
	CloseRules = "close"
	PhoneRules = "phone"
	lockRules  = "lock"
	NameRules  = "names"
)

var ruleRows = []string{orderRules, callRules, CloseRules, PhoneRules, lockRules, NameRules}

// orders has the options for the order in which tickets are called.
var orders = []Option{
	{ID: plan.ByScore, Text: phrase.T("setup.order_score")},
	{ID: plan.Strict, Text: phrase.T("setup.order_strict")},
}

// OrderOf returns the calling order, which defaults to plan.ByScore.
func OrderOf(r plan.Rules) string {
	if r.Order == "" {
		return plan.ByScore
	}
	return r.Order
}

// rulesList returns the list of the groups of rules.
func rulesList() List {
	return fixedList("rules", RulesKind, len(ruleRows), List{
		Columns: []string{"item"},
		Key:     func(_ *plan.Plan, i int) string { return ruleRows[i] },
		Row: func(_ *plan.Plan, i int, _ string) page.Row {
			return page.Row{Text: phrase.T("setup.row." + ruleRows[i])}
		},
		Form: rulesForm,
	})
}

// rulesForm returns the fields of the group ruleRows[i].
func rulesForm(_ *plan.Plan, i int) []Field {
	f := &form{path: "rules"}
	rule := func(name string, at func(*plan.Rules) *int) *Field {
		return f.number(name, func(p *plan.Plan) *int { return at(&p.Rules) })
	}
	// orNone is like rule, for a number that may also be 0.
	orNone := func(name string, at func(*plan.Rules) *int) *Field {
		return f.numberOrNone(name, func(p *plan.Plan) *int { return at(&p.Rules) })
	}

	switch ruleRows[i] {
	case orderRules:
		f.selectFixed("order", orders,
			func(p *plan.Plan) string { return OrderOf(p.Rules) },
			func(p *plan.Plan, id string) { p.Rules.Order = id })
		rule("longest_wait", func(r *plan.Rules) *int { return &r.LongestWait })
		orNone("favoured_in_a_row", func(r *plan.Rules) *int { return &r.FavouredInARow })
		f.priority()
		f.rare = true // the weights are folded away
		rule("weight_preferential", func(r *plan.Rules) *int { return &r.WeightPreferential }).Role = CallWeight
		rule("weight_booked", func(r *plan.Rules) *int { return &r.WeightBooked }).Role = CallWeight
		f.last().HintKey = "setup.weights_hint"
	case callRules:
		f.check("assume_arrival", func(p *plan.Plan) *bool { return &p.Rules.AssumeArrival })
		orNone("calls_before_missed", func(r *plan.Rules) *int { return &r.CallsBeforeMissed })
		orNone("absent_pause", func(r *plan.Rules) *int { return &r.AbsentPause })
		orNone("absent_pause_slow", func(r *plan.Rules) *int { return &r.AbsentPauseSlow })
		orNone("undo_seconds", func(r *plan.Rules) *int { return &r.UndoSeconds })
	case CloseRules:
		f.numberOrZero("tickets_before", func(p *plan.Plan) *int { return &p.Rules.TicketsBefore })
		lastTickets := f.numberOrZero("tickets_end_before", func(p *plan.Plan) *int { return &p.Rules.TicketsEndBefore })
		lastTickets.HintKey = "usual.tickets_end_hint"
		orNone("grace_minutes", func(r *plan.Rules) *int { return &r.GraceMinutes }).HintKey = "setup.grace_hint"
	case PhoneRules:
		f.check("phone_tickets", func(p *plan.Plan) *bool { return &p.Rules.PhoneTickets })
	case NameRules:
		f.number("keep_names_months", func(p *plan.Plan) *int { return &p.Rules.KeepNamesMonths }).EmptyKey = "names.for_ever"
	case lockRules:
		orNone("lock_minutes", func(r *plan.Rules) *int { return &r.LockMinutes })
	}
	return f.asRules()
}

// asRules returns the fields at full width, with "rule_" before the catalogue key of each label.
func (f *form) asRules() []Field {
	for k := range f.fields {
		f.fields[k].Label = "rule_" + f.fields[k].Label
		f.fields[k].IsHalfWidth = false
	}
	return f.fields
}

// priority adds the office's sentence on who is served first. While it is empty, the field shows the kiosk's default.
func (f *form) priority() {
	fields := f.names("priority", func(p *plan.Plan) *plan.Names { return &p.Priority })
	for k := range fields {
		added := &fields[k]
		added.path = "priority"
		added.EmptyKey = "kiosk.favour_who"
		added.HintKey = "usual.priority_hint"
	}
}
