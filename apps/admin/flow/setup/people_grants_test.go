package setup

import (
	"reflect"
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/office/plan"
)

const firstGrant = "people[1].grants[0]"

// grantOf parses a grant such as "clerk tax" or "editor @culture outages": a role, then departments,
// units after "@", and the options "books" and "outages". "?" is a limit that is not chosen yet.
func grantOf(text string) plan.Grant {
	words := strings.Fields(text)
	g := plan.Grant{Role: plan.RoleID(words[0])}
	for _, word := range words[1:] {
		if unit, is := strings.CutPrefix(word, "@"); is {
			g.Units = append(g.Units, plan.UnitID(unit))
		} else if word == "outages" {
			g.Outages = true
		} else if word == "books" {
			g.Books = true
		} else {
			g.Departments = append(g.Departments, plan.DepartmentID(word))
		}
	}
	return g
}

// atFormOf opens the form of a person with these grants, in a town with a unit and roles of its own.
func atFormOf(t *testing.T, grants ...string) *manager {
	p := town()
	p.Units = []plan.Unit{{ID: "culture", Name: plan.Names{PL: "Dom Kultury"}}}
	p.Roles = []plan.Role{
		{ID: "trainee", Name: plan.Names{PL: "Stażysta"}, Rights: []plan.Right{plan.Serve}},
		{ID: "posters", Name: plan.Names{PL: "Plakaty"}, Rights: []plan.Right{plan.WriteContent}},
		{ID: "both", Name: plan.Names{PL: "Sekretariat"}, Rights: []plan.Right{plan.Serve, plan.WriteContent}},
	}
	p.People = []plan.Person{{ID: "a", Name: "A", Grants: []plan.Grant{{Role: plan.Manager}}}, {ID: "b", Name: "B"}}
	for _, g := range grants {
		p.People[1].Grants = append(p.People[1].Grants, grantOf(g))
	}
	w := newManager(t, p)
	w.open("people")
	w.row("b")
	return w
}

func wantGrant(t *testing.T, got plan.Grant, want string) {
	t.Helper()
	if !reflect.DeepEqual(got, grantOf(want)) {
		t.Errorf("got %+v, want %s", got, want)
	}
}

func TestTheLimitsFollowFromTheStoredGrantAndTheFinalRole(t *testing.T) {
	for _, c := range [][2]string{
		{"clerk tax", "supervisor tax"}, {"clerk tax", "trainee tax"}, {"clerk tax", "both tax"}, {"clerk tax", "manager"}, {"clerk tax", "editor @?"},
		{"clerk", "supervisor ?"}, {"manager", "clerk ?"}, {"manager tax", "clerk tax"}, {"editor", "author @?"},
		{"editor @", "manager"}, {"editor @culture", "clerk ?"}, {"editor @culture", "posters @culture"}, {"editor @culture", "both ? @culture"},
		{"editor @culture outages", "approver @culture outages"}, {"editor @culture outages", "author @culture"},
		{"both tax @culture", "clerk tax"}, {"both tax @culture", "editor @culture"},
		{"clerk tax books", "supervisor tax books"}, {"clerk tax books", "trainee tax"},

		// There and back.
		{"clerk", "clerk"}, {"editor", "editor"}, {"manager tax", "manager tax"}, {"editor tax", "editor tax"},
		{"editor @culture outages", "editor @culture outages"}, {"both tax @culture", "both tax @culture"},
	} {
		for _, tried := range []string{"manager", "supervisor", "author"} {
			t.Run(c[0]+" by "+tried+" to "+c[1], func(t *testing.T) {
				for _, editsBetween := range []bool{false, true} {
					w := atFormOf(t, c[0])
					w.pick(firstGrant+".role", tried)
					if editsBetween {
						w.write("people[1].name", "Beata")
					}
					w.pick(firstGrant+".role", string(grantOf(c[1]).Role))
					wantGrant(t, w.draft().People[1].Grants[0], c[1])
				}
			})
		}
	}
}

func TestALimitThatWasJustChosenCarriesOver(t *testing.T) {
	w := atFormOf(t, "clerk tax")
	w.pick(firstGrant+".departments", "tax")
	wantGrant(t, w.draft().People[1].Grants[0], "clerk ?")
	w.pick(firstGrant+".departments", "civil")
	w.pick(firstGrant+".role", "manager")
	w.pick(firstGrant+".role", "supervisor")
	w.apply()
	wantGrant(t, w.office.Queue.Plan.People[1].Grants[0], "supervisor civil")
}

func TestARoleIsNotGivenUntilItsDepartmentsAreChosen(t *testing.T) {
	for choice, want := range map[string]string{"tax": "supervisor tax", everywhereID: "supervisor"} {
		w := atFormOf(t, "editor @culture")
		w.pick(firstGrant+".role", "supervisor")
		if got := w.block(firstGrant + ".departments").Error.Key; got != "problem.none_listed" {
			t.Errorf("got the fault %q, want a request to choose", got)
		}
		w.open("services")
		w.press(changesID, applyID)
		if len(w.sent) > 0 {
			t.Fatalf("got %v, want nothing sent without a choice", w.sent)
		}
		w.pickChange(firstGrant + ".departments")
		w.pick(firstGrant+".departments", choice)
		w.apply()
		wantGrant(t, w.office.Queue.Plan.People[1].Grants[0], want)
	}
}

func TestAllDepartmentsLeaveTheUnitsLimited(t *testing.T) {
	w := atFormOf(t, "editor @culture")
	w.pick(firstGrant+".role", "both")
	w.pick(firstGrant+".departments", everywhereID)
	w.apply()
	if p := w.office.Queue.Plan; !p.MayEverywhere("b", plan.Serve) || p.MayInUnit("b", plan.WriteContent, "") {
		t.Errorf("got %+v, want every department and one unit", p.People[1].Grants)
	}
}

func TestNewPeopleAndFurtherRolesAreAskedForDepartments(t *testing.T) {
	w := atFormOf(t, "clerk tax")
	w.press("more", "people[1].grants", controls.AddID+"people[1].grants")
	w.pick("people[1].grants[1].role", "supervisor")
	wantGrant(t, w.draft().People[1].Grants[0], "clerk tax")
	wantGrant(t, w.draft().People[1].Grants[1], "supervisor ?")

	w = atFormOf(t, "clerk")
	w.press(controls.AddID + "people")
	w.write("people[2].name", "C")
	wantGrant(t, w.draft().People[2].Grants[0], "clerk ?")
	w.pick("people[2].grants[0].role", "manager")
	w.apply()
	wantGrant(t, w.office.Queue.Plan.People[1].Grants[0], "clerk")
	wantGrant(t, w.office.Queue.Plan.People[2].Grants[0], "manager")
}

func TestAGrantTakesNoLimitFromARemovedOne(t *testing.T) {
	w := atFormOf(t, "clerk", "editor @culture")
	w.edit(func(p *plan.Plan) { p.People[1].Grants = p.People[1].Grants[1:] })
	w.pick(firstGrant+".role", "clerk")
	wantGrant(t, w.draft().People[1].Grants[0], "clerk ?")
}

func TestBookingEverywhereFollowsTheFrontOffice(t *testing.T) {
	for _, c := range []struct{ from, ticked, want string }{
		{"clerk tax", "civil", "clerk civil tax books"},
		{"clerk civil tax books", "civil", "clerk tax"},
		{"clerk civil books", everywhereID, "clerk"},
		{"clerk civil", "tax", "clerk civil tax"}, // the manager has left the tick out
		{"clerk civil tax books", "tax", "clerk civil books"},
		{"trainee tax", "civil", "trainee civil tax"}, // this role books nowhere
	} {
		w := atFormOf(t, c.from)
		w.edit(func(p *plan.Plan) { p.FrontOffice = "civil" })
		w.pick(firstGrant+".departments", c.ticked)
		wantGrant(t, w.draft().People[1].Grants[0], c.want)
	}
}
