package forms

import (
	"reflect"
	"testing"

	"okienko/office/plan"
)

func TestAnOfficeWithOneDepartmentAndNoUnitsIsAskedNothing(t *testing.T) {
	p := &plan.Plan{Departments: []plan.Department{{ID: "tax"}}}
	if got := newGrant(p, plan.Clerk); isLimited(got) {
		t.Errorf("got the new grant %+v, want one without limits", got)
	}

	for role, from := range map[plan.RoleID]plan.Grant{
		"supervisor": {Role: plan.Clerk},
		plan.Editor:  {Role: plan.Clerk, Departments: []plan.DepartmentID{"tax"}},
		plan.Clerk:   {Role: plan.Editor},
	} {
		if got := withRole(p, from, from, role); !reflect.DeepEqual(got, plan.Grant{Role: role}) {
			t.Errorf("got %+v from %+v, want the role %s without limits", got, from, role)
		}
	}
}
