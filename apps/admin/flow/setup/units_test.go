package setup

import (
	"slices"
	"testing"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/listimport"
	"okienko/office/plan"
)

func TestAUnitGetsAnIdentifierAndFollowsTheOfficesColour(t *testing.T) {
	w := newManager(t, town())
	w.open("sites")
	w.press(controls.AddID + "units")
	w.write("units[0].name.pl", "Dom Kultury")
	w.apply()
	if got := w.office.Queue.Plan.Units; len(got) != 1 || got[0].ID != "dom-kultury" || got[0].Colour != "" {
		t.Errorf("the office has %+v, want one unit dom-kultury without a colour", got)
	}
}

func TestAnEditorIsAskedForUnitsAndAClerkForDepartments(t *testing.T) {
	p := town()
	p.Units = []plan.Unit{{ID: "culture", Name: plan.Names{PL: "Dom Kultury"}}}
	p.People = []plan.Person{{Grants: []plan.Grant{{Role: plan.Editor}, {Role: plan.Clerk}}}}
	for i, want := range [][]string{{"role", "units"}, {"role", "departments"}} {
		var asked []string
		for _, f := range forms.PartOf(forms.PeoplePart).Lists[0].Inner("people[0].grants", 0).Form(&p, i) {
			asked = append(asked, f.Label)
		}
		if !slices.Equal(asked, want) {
			t.Errorf("the form of %s asks for %v, want %v", p.People[0].Grants[i].Role, asked, want)
		}
	}
}

func TestANewEditorHoldsNowhereUntilUnitsAreChosen(t *testing.T) {
	const grant = "people[1].grants[0]"
	for choice, want := range map[string][]plan.UnitID{"culture": {"culture"}, "": {""}, string(plan.AllUnits): nil} {
		p := town()
		p.Units = []plan.Unit{{ID: "culture", Name: plan.Names{PL: "Dom Kultury"}}}
		p.People = []plan.Person{
			{ID: "a", Name: "A", Grants: []plan.Grant{{Role: plan.Manager}}}, {ID: "b", Name: "B", Grants: []plan.Grant{{Role: plan.Clerk}}},
		}
		w := newManager(t, p)
		w.open("people")
		w.row("b")
		w.pick(grant+".role", string(plan.Editor))
		if asks := w.block(grant + ".units").Error.Key; asks != "problem.none_listed" {
			t.Errorf("got the fault %q, want a request to choose", asks)
		}
		w.press(changesID, applyID)
		if len(w.sent) > 0 || w.office.Queue.Plan.People[1].Grants[0].Role != plan.Clerk {
			t.Fatal("the role was given without a choice")
		}
		w.pickChange(grant + ".units")
		w.pick(grant+".units", choice)
		w.apply()
		if got := w.office.Queue.Plan.People[1].Grants[0]; got.Role != plan.Editor || !slices.Equal(got.Units, want) {
			t.Errorf("after choosing %s the office has %+v, want the units %v", choice, got, want)
		}
	}
}

func TestAListGivesTheOfficesOwnRoleForScreensInNoUnitUnasked(t *testing.T) {
	p := town()
	p.Units = []plan.Unit{{ID: "culture", Name: plan.Names{PL: "Dom Kultury"}}}
	p.Roles = []plan.Role{{ID: "posters", Name: plan.Names{PL: "Plakaty"}, Rights: []plan.Right{plan.WriteContent, plan.PublishContent}}}
	p.People = []plan.Person{{ID: "a", Name: "A", Grants: []plan.Grant{{Role: plan.Manager}}}}
	sheets, err := listimport.Read([]byte("Imię i nazwisko;Rola\nOla Kot;Plakaty\n"))
	if err != nil {
		t.Fatal(err)
	}
	w := newManager(t, p)
	w.open("people")
	w.press(pasteID)
	w.update(FileRead{Sheets: sheets})
	if rows := w.block("lines").Rows; len(rows) != 1 || !rows[0].Warn {
		t.Errorf("the preview has %+v, want one row with a warning", rows)
	}
	w.press(controls.NextID, applyID)
	if len(w.office.Queue.Plan.People) != 1 {
		t.Fatal("the role was given without a choice")
	}
	const units = "people[1].grants[0].units"
	w.pickChange(units)
	w.pick(units, "culture")
	w.apply()
	if got := w.office.Queue.Plan.People[1].Grants[0]; !slices.Equal(got.Units, []plan.UnitID{"culture"}) {
		t.Errorf("the office has %+v, want the chosen unit", got)
	}
}
