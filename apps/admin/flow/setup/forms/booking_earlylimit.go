package forms

import (
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// An office can limit how long before an appointment a resident may check in. The rules for all
// appointments show this as a choice between "any time" and "limited", followed by the minutes.
//
// A plan always stores the minutes, and their default of 30 means that there is no limit. A real
// limit of 30 minutes therefore also needs [plan.Rules.LimitEarly].

// proposedEarlyMinutes is the initial value of a new limit.
const proposedEarlyMinutes = 60

// The IDs of the options for how early people may check in.
const (
	anyTimeID = "any"
	limitedID = "limited"
)

var earlyOptions = []Option{
	{ID: anyTimeID, Text: phrase.T("bookingrules.any_time")},
	{ID: limitedID, Text: phrase.T("bookingrules.limited")},
}

// earlyLimit adds the choice whether coming early is limited, and the minutes if it is.
func (f *form) earlyLimit(p *plan.Plan) {
	choice := f.selectFixed("early", earlyOptions, earlyChoice, nil)
	choice.chooseWithBase = chooseEarly
	if !p.Rules.LimitsEarly() {
		return
	}

	f.add("early_minutes", Field{
		ParseErrorKey: "setup.fault_number",
		Get:           func(p *plan.Plan) string { return numberText(p.Rules.Filled().EarlyMinutes) },
		Set:           setEarlyMinutes,
	})
}

// earlyChoice returns the ID of the option that describes p.
func earlyChoice(p *plan.Plan) string {
	if p.Rules.LimitsEarly() {
		return limitedID
	}
	return anyTimeID
}

// chooseEarly applies the chosen option to the draft p. base is the plan in force.
func chooseEarly(base, p *plan.Plan, id string) {
	switch id {
	case earlyChoice(p): // already chosen
	case earlyChoice(base): // the user has gone back, so the values in force return
		p.Rules.EarlyMinutes = base.Rules.EarlyMinutes
		p.Rules.LimitEarly = base.Rules.LimitEarly
	case limitedID:
		p.Rules.EarlyMinutes = proposedEarlyMinutes
	default:
		p.Rules.EarlyMinutes = plan.Rules{}.Filled().EarlyMinutes
		p.Rules.LimitEarly = false
	}
}

// setEarlyMinutes stores a limit. It sets LimitEarly only where the minutes alone would mean no limit.
func setEarlyMinutes(p *plan.Plan, text string, _ Context) bool {
	var minutes int
	isNumber := SetNumber(&minutes, text, plan.None)
	if !isNumber || minutes == 0 { // 0 is an empty field
		return false
	}

	p.Rules.EarlyMinutes = minutes
	p.Rules.LimitEarly = !plan.Rules{EarlyMinutes: minutes}.LimitsEarly()
	return true
}
