package listimport

import (
	"fmt"
	"testing"

	"okienko/office/plan"
)

func TestARowWithoutADepartmentWidensOnlyAManager(t *testing.T) {
	p := office()
	p.Departments = append(p.Departments, plan.Department{ID: "tax"})
	p.People = []plan.Person{{ID: "ola", Name: "Ola Kot", Grants: []plan.Grant{{Role: plan.Clerk, Departments: []plan.DepartmentID{"tax"}}}}}
	for title, want := range map[string]string{"": "clerk[tax]", "kierownik": "clerk[tax]supervisor[?]", "zarządzający": "clerk[tax]manager[]"} {
		next, _ := Merge(p, []Sheet{openedNear(t, People, "Imię i nazwisko;Rola\nOla Kot;"+title+"\n")})
		got := ""
		for _, g := range next.People[0].Grants {
			got += fmt.Sprintf("%s%v", g.Role, g.Departments)
		}
		if got != want {
			t.Errorf("as %q: got %s, want %s", title, got, want)
		}
	}
}

func TestANameFromAWebPageGetsPlainSpaces(t *testing.T) {
	if p, _ := read(t, []byte("Imię i nazwisko;Rola\nOla\u00a0Kot;zarządzający\n")); p.People[0].Name != "Ola Kot" {
		t.Errorf("got %q, want Ola Kot", p.People[0].Name)
	}
}

func TestAnImportedClerkOfTheFrontOfficeBooksEverywhere(t *testing.T) {
	p := office()
	p.Departments = []plan.Department{{ID: "front", Name: plan.Names{PL: "Kancelaria"}}, {ID: "tax", Name: plan.Names{PL: "Podatki"}}}
	p.FrontOffice = "front"

	next, results := Merge(p, []Sheet{openedNear(t, People, "Imię i nazwisko;Referat\nOla Kot;Kancelaria\nJan Lis;Podatki\n")})
	for i, want := range []bool{true, false} {
		if books, isSaid := next.People[i].Grants[0].Books, len(results[i].Remarks) > 0; books != want || isSaid != want {
			t.Errorf("%s books everywhere: %t, with the remarks %v; want %t", next.People[i].Name, books, results[i].Remarks, want)
		}
	}
}
