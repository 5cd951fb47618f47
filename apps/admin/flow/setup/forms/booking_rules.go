package forms

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// bookingRulesList returns the list whose only item is an extra row in the table of offers. The form
// of that row has the rules for all appointments.
func bookingRulesList() List {
	return fixedList("booking_rules", BookingRulesKind, 1, List{
		Key: func(*plan.Plan, int) string { return "booking_rules" },
		Row: func(*plan.Plan, int, string) page.Row {
			return page.Row{Text: phrase.T("usual.booking_rules"), Detail: phrase.T("usual.booking_rules_detail")}
		},
		Form: bookingRulesForm,
	})
}

func bookingRulesForm(p *plan.Plan, _ int) []Field {
	f := &form{path: "rules"}
	if len(p.Appointments) > 0 {
		f.horizon()
	}
	f.earlyLimit(p)

	late := f.numberOrNone("late_minutes", func(p *plan.Plan) *int { return &p.Rules.LateMinutes })
	late.defaultText = func(p *plan.Plan) string { return strconv.Itoa(p.Rules.Filled().LateMinutes) }

	offersComeBack := func(p *plan.Plan) bool { return !p.Rules.NoComeBack }
	f.derivedCheck("come_back", offersComeBack, func(p *plan.Plan, on bool) { p.Rules.NoComeBack = !on })

	return f.asRules()
}
