package forms

import (
	"testing"

	"okienko/office/plan"
)

func TestASeriesKeepsItsServicesWhileItsLettersAreTyped(t *testing.T) {
	p := plan.Plan{Series: []plan.Series{{Letters: "A"}, {Letters: "C"}}, Services: []plan.Service{{Series: "A"}, {Series: "C"}}}
	for _, typed := range []string{"", "a", "ab"} {
		changeLetters(&p, 1, typed)
	}
	if first, second := p.Services[0].Series, p.Services[1].Series; first != "A" || second != "AB" {
		t.Errorf("the services have %q and %q, want A and AB", first, second)
	}
}
