package dates

import (
	"testing"

	"okienko/office/calendar"
	"okienko/office/plan"
)

func TestTypedHoursHoldWithoutAQuestion(t *testing.T) {
	for _, steps := range []string{
		"days=4.12; day_hours=9-18", "days=1 and 4.12; day_hours=9-18", "days=1-8.12; day_hours=9-18", "days=1-8.12; by_weekday; day_hours 5=9-18",
	} {
		w := sit(t, town())
		w.do("kind=Other; who=Kasa; " + steps + "; changes")
		w.reads("This opens while the building")
		w.do("apply")
		w.shows("Kasa", december(4), "9:00–18:00")
	}
}

func TestHoursThatMayBeUnmeantAreAskedAbout(t *testing.T) {
	withLunch := func(p *plan.Plan) {
		p.Hours.Week[2] = between(8, 16).Outside(calendar.Span{From: 12 * 60, To: 13 * 60})
	}
	for steps, isAsked := range map[string]bool{
		"days=2-4.12; day_hours=9-16": true, // Friday is shorter
		"days=1.12; day_hours=9-15":   true, // Tuesday has a break
		"days=2-4.12; day_hours=9-14": false,
	} {
		w := sit(t, town(withLunch))
		w.do("kind=Other; who=Kasa; " + steps)
		if w.has(beyondID) != isAsked || w.has("goes_beyond") {
			t.Errorf("%s: want a question: %t, and no remark, got:\n%s", steps, isAsked, w.text())
		}
	}
}
