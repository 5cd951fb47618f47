package edit_test

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/test/kit/plantest"
	"okienko/test/kit/property"
)

func text(p plan.Plan) string {
	b, _ := json.Marshal(p)
	return string(b)
}

// Changing a clone does not change the original.
func TestACloneIsIndependent(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		p := plantest.Any(t)
		before, clone := text(p), edit.Clone(p)
		if !reflect.DeepEqual(p, clone) {
			t.Fatal("the clone is another plan")
		}
		for i := range clone.Services {
			clone.Services[i].Name.PL = "other"
			for j := range clone.Services[i].Bring {
				clone.Services[i].Bring[j].PL = "other"
			}
		}
		edit.RemoveService(&clone, clone.Services[0].ID)
		for i := range clone.Menu {
			clone.Menu[i].Name.PL = "other"
		}
		if text(p) != before {
			t.Fatal("the plan changed with its clone")
		}
	})
}

// A removal leaves no references to the item, and the rest of the plan stays valid.
func TestRemovalLeavesNoReferences(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		p := plantest.Any(t)
		s, h, d := p.Services[0].ID, p.Halls[0].ID, p.Departments[0].ID
		edit.RemoveService(&p, s)
		edit.RemoveHall(&p, h)
		for i := range p.Services {
			p.Services[i].Department = "other"
		}
		for i := range p.Desks {
			p.Desks[i].Department = "other"
		}
		edit.RemoveDepartment(&p, d)
		for _, id := range []string{string(s), string(h), string(d)} {
			if strings.Contains(text(p), `"`+id+`"`) {
				t.Fatalf("%s is still there: %s", id, text(p))
			}
		}
	})
}

func TestOffersStayValidWithoutADesk(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		p := plantest.Any(t)
		if len(p.Desks) == 0 {
			return
		}
		was := edit.Clone(p)
		edit.RemoveDesk(&p, p.Desks[0].ID)
		for _, problem := range p.Check() {
			if strings.HasPrefix(problem.Path, "appointments") || strings.HasPrefix(problem.Path, "absences") {
				t.Fatal(problem)
			}
		}
		for _, o := range p.Appointments {
			before := was.Appointments[slices.IndexFunc(was.Appointments, func(b plan.Offer) bool { return b.ID == o.ID })]
			if len(o.Desks) == 0 && len(before.Desks) > 0 {
				t.Fatalf("%s has spread to all desks", o.ID)
			}
		}
	})
}

func TestAbsencesOfTwoEditorsAreBothKept(t *testing.T) {
	began := officetest.Plan()
	mine, theirs := edit.Clone(began), edit.Clone(began)
	mine.Absences, theirs.Absences = []plan.Absence{{Desk: began.Desks[0].ID}}, []plan.Absence{{Desk: began.Desks[1].ID}}
	if got, both := edit.Merge(began, mine, theirs); len(got.Absences) != 2 || len(both) > 0 {
		t.Errorf("%v, conflicts %v", got.Absences, both)
	}
}

func TestARightIsRemovedWithItsOnlyScope(t *testing.T) {
	p := officetest.Plan()
	p.People = []plan.Person{{ID: "anna", Name: "Anna", Grants: []plan.Grant{
		{Role: plan.Manager, Departments: []plan.DepartmentID{"civil"}},
		{Role: plan.Clerk, Departments: []plan.DepartmentID{"civil", "tax"}},
	}}}
	edit.RemoveDepartment(&p, "civil")
	want := []plan.Grant{{Role: plan.Clerk, Departments: []plan.DepartmentID{"tax"}}}
	if got := p.People[0].Grants; !reflect.DeepEqual(got, want) {
		t.Errorf("Anna may %+v, want %+v", got, want)
	}
}

func TestUses(t *testing.T) {
	p := officetest.Plan()
	if n := edit.Uses(&p, plan.DepartmentID("civil")); n != 4 {
		t.Errorf("two services and two desks are %d, want 4", n)
	}
	if n := edit.Uses(&p, plan.DepartmentID("zoo")); n != 0 {
		t.Errorf("got %d, want 0", n)
	}
}

func TestSlug(t *testing.T) {
	for name, want := range map[string]string{
		"Dowód osobisty": "dowod-osobisty", "  Żółć, łąka! ": "zolc-laka", "Паспорт": "pasport", "Щоденні збори": "shchodenni-zbory", "护照": "", "PIT-37": "pit-37", "new": "", "New 7": "",
		strings.Repeat("a", 60): strings.Repeat("a", 34), "": "",
	} {
		if got := edit.Slug(name); got != want {
			t.Errorf("%q is %q, want %q", name, got, want)
		}
	}
}

func TestNewIDsAreDerivedFromNames(t *testing.T) {
	p := officetest.Plan()
	for _, name := range []string{"Paszport", "Paszport", "护照"} {
		id := plan.ServiceID(edit.NewID(&p))
		p.Services = append(p.Services, plan.Service{ID: id, Department: "civil", Name: plan.Names{PL: name}, Series: "A", Minutes: 5})
		p.Desks[0].Services = append(p.Desks[0].Services, id)
		p.Menu = append(p.Menu, plan.MenuItem{Service: id})
	}
	p.Services = append(p.Services, plan.Service{ID: "paszport", Department: "civil", Name: plan.Names{PL: "X"}, Series: "A", Minutes: 5})
	edit.Name(&p)
	if problems := p.Check(); len(problems) > 0 {
		t.Fatal(problems)
	}
	for _, id := range []plan.ServiceID{"paszport-2", "paszport-3", "service"} {
		if _, ok := p.Service(id); !ok || !p.Desks[0].Offers(id) || edit.Uses(&p, id) != 2 {
			t.Errorf("%s is missing: %s", id, text(p))
		}
	}
}

func TestMerge(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		began := plantest.Any(t)
		changed := edit.Clone(began)
		changed.Services[0].Minutes = began.Services[0].Minutes%240 + 1
		changed.Halls = append(changed.Halls, plan.Hall{ID: "mine", Site: began.Sites[0].ID, Name: plan.Names{PL: "x"}})
		theirs := edit.Clone(began)
		theirs.Revision++
		theirs.Name.PL += "!"
		theirs.Services[0].Quota++
		theirs.Halls = append(theirs.Halls, plan.Hall{ID: "theirs", Site: began.Sites[0].ID, Name: plan.Names{PL: "y"}})
		got, both := edit.Merge(began, changed, theirs)
		want := edit.Clone(theirs)
		want.Services[0].Minutes = changed.Services[0].Minutes
		want.Halls = append(edit.Clone(changed).Halls, theirs.Halls[len(theirs.Halls)-1])
		if !reflect.DeepEqual(got, want) || len(both) > 0 {
			t.Fatalf("got  %+v\nwant %+v\nboth %v", got, want, both)
		}
		if same, both := edit.Merge(began, began, theirs); !reflect.DeepEqual(same, theirs) || len(both) > 0 {
			t.Fatal("merging an unchanged draft alters the newer plan, or has conflicts")
		}
	})
}

// In a conflict, mine wins and the conflict is reported.
func TestMergeConflict(t *testing.T) {
	began := officetest.Plan()
	mine, theirs := edit.Clone(began), edit.Clone(began)
	mine.Services[0].Minutes, theirs.Services[0].Minutes = 20, 30
	edit.RemoveService(&mine, "pay")
	theirs.Services[3].Quota = 9
	theirs.Services = theirs.Services[1:]
	got, both := edit.Merge(began, mine, theirs)
	if s, _ := got.Service("id-card"); s.Minutes != 20 {
		t.Errorf("got %+v", got.Services)
	}
	if _, ok := got.Service("pay"); ok {
		t.Error("the removed service is back after the merge")
	}
	if len(both) != 2 {
		t.Errorf("both changed %v, want 2 of them", both)
	}
}

func TestAGrantKeepsItsUnitsWithoutItsDepartment(t *testing.T) {
	p := officetest.Plan()
	p.People = []plan.Person{{ID: "anna", Name: "Anna", Grants: []plan.Grant{
		{Role: plan.Manager, Departments: []plan.DepartmentID{"civil"}, Units: []plan.UnitID{"library"}},
	}}}

	edit.RemoveDepartment(&p, "civil")

	if !p.MayInUnit("anna", plan.PublishContent, "library") {
		t.Error("Anna may no longer publish for the library")
	}
	if p.MayInUnit("anna", plan.PublishContent, "school") || p.May("anna", plan.EditPeople, "") || p.May("anna", plan.Issue, "tax") {
		t.Errorf("Anna has gained rights: %+v", p.People[0].Grants)
	}
}
