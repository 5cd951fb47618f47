package card_test

import (
	"fmt"
	"testing"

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
