package setup

import (
	"slices"
	"testing"

	"okienko/office/plan"
)

func TestAUnitGetsAnIdentifierAndAColour(t *testing.T) {
	w := sit(t, town())
	w.pick(partsID, "office")
	w.press(addID + "units")
	w.write("units[0].name.pl", "Dom Kultury")
	w.apply()
	if got := w.office.Queue.Plan.Units; len(got) != 1 || got[0].ID != "dom-kultury" || got[0].Colour != "green" {
		t.Errorf("the office has %+v", got)
	}
}

func TestAnEditorIsAskedForUnitsAndAClerkForDepartments(t *testing.T) {
	p := town()
	p.Units = []plan.Unit{{ID: "culture", Name: plan.Names{PL: "Dom Kultury"}}}
	p.People = []plan.Person{{Grants: []plan.Grant{{Role: plan.Editor}, {Role: plan.Clerk}}}}
	for i, want := range [][]string{{"role", "units"}, {"role", "departments"}} {
		var asked []string
		for _, f := range grantsList(0).form(&p, i) {
			asked = append(asked, f.label)
		}
		if !slices.Equal(asked, want) {
			t.Errorf("the form of %s asks for %v", p.People[0].Grants[i].Role, asked)
		}
	}
}
