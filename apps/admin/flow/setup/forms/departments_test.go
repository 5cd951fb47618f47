package forms

import (
	"slices"
	"testing"

	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

func TestADepartmentIsMarkedAsAbleToHelpOthers(t *testing.T) {
	p, f := officetest.Plan(), &form{}
	f.canHelp(&p, 1)
	marks := f.fields[0]
	for _, o := range marks.Options(&p) {
		marks.choose(&p, o.ID)
	}
	if got, want := p.Departments[1].CanHelp, []plan.DepartmentID{"civil", "cash"}; !slices.Equal(got, want) || p.Check() != nil {
		t.Errorf("got %v with the problems %v, want %v and none", got, p.Check(), want)
	}
	edit.RemoveDepartment(&p, "cash")
	if got, want := p.Departments[1].CanHelp, []plan.DepartmentID{"civil"}; !slices.Equal(got, want) {
		t.Errorf("after a removal, got %v, want %v", got, want)
	}
}
