package config

import (
	"fmt"
	"testing"

	"okienko/test/kit/daywords"
)

func TestAFileRefusesEveryPhraseForADay(t *testing.T) {
	withEntries(t, "days: 1.03.2027, hours: 8-12", "from: 1.04.2027, hours: 8-12")
	for _, p := range daywords.On(daywords.Monday) {
		for _, key := range []string{"days", "from"} {
			text := fmt.Sprintf("calendar:\n  - {%s: %q, hours: 8-12}\n", key, p.Text) + docs(t, "testdata/office/ok.yaml")
			if _, err := readOffice("office.yaml", []byte(text)); err == nil {
				t.Errorf("%s: %q is accepted, although it depends on the day of reading", key, p.Text)
			}
		}
	}
}
