package card_test

import (
	"fmt"
	"testing"
	"time"

	"okienko/office/plan"
	"okienko/test/kit/dayphrases"
)

func TestTheCardTakesEveryPhraseForADay(t *testing.T) {
	for _, p := range dayphrases.On(dayphrases.Monday) {
		for more, hour := range map[string]string{"": "9:00", " o 10": "10:00", " po 10": "10:00"} {
			t.Run(p.Text+more, func(t *testing.T) {
				h := newHost(t)
				h.lang = "pl"
				h.begin("podatek", enter, p.Text+more, enter, enter)
				h.wantTime(fmt.Sprintf("%d.%d %s", p.Ahead.Day, p.Ahead.Month, hour))
			})
		}
	}
}

func TestTheCardTakesAMorningOrAnAfternoon(t *testing.T) {
	for text, want := range map[string]string{
		"wtorek rano":             "24.11 9:00",
		"we wtorek po południu":   "24.11 12:00",
		"25.11 przed południem":   "25.11 9:00",
		"po południu":             "23.11 12:00",
		"jutro o 10 rano":         "24.11 10:00",
		"wtorek o 2 po południu":  "24.11 14:00",
		"wtorek o 14 po południu": "24.11 14:00",
	} {
		t.Run(text, func(t *testing.T) {
			h := newHost(t)
			h.lang = "pl"
			h.begin("podatek", enter, text, enter, enter)
			h.wantTime(want)
		})
	}
}

func TestAMorningIsNeverAnAfternoon(t *testing.T) {
	h := newHost(t, func(p *plan.Plan) { p.Appointments[0].Hours[time.Monday].From = 13 * 60 })
	h.begin("podatek", enter, "in the morning", enter, enter)
	h.wantTime("24.11 9:00")
}
