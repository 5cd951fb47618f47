package calendareditor

import (
	"testing"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

func TestTheDesksOfAnAbsenceNameTheirClerks(t *testing.T) {
	inCivil := []plan.Grant{{Role: plan.Clerk, Departments: []plan.DepartmentID{"civil"}}}
	w := newManager(t, town())
	w.office.Queue.Plan.People = []plan.Person{
		{ID: "anna", Name: "Anna Nowak", Grants: inCivil},
		{ID: "ewa", Name: "Ewa Lis", Grants: inCivil},
		{ID: "jan", Name: "Jan Kos", Grants: inCivil, LastDay: calendar.Date{Year: 2026, Month: 10, Day: 30}},
	}
	w.office.Queue.Desks = []queue.Desk{{ID: "d1", Clerk: "Ewa Lis"}}
	w.sendState()
	w.do("days=1.12; kind=Somebody")

	details := map[string]string{}
	for _, row := range w.block(whoID).Rows {
		details[row.ID] = row.Detail.Literal
	}
	civil, tax := w.m.wording().nameOf(subject{departmentKind, "civil"}), w.m.wording().nameOf(subject{departmentKind, "tax"})
	for desk, want := range map[string]string{"desk d1": civil + ": Ewa Lis", "desk d2": civil + ": Anna Nowak", "desk d3": tax} {
		if details[desk] != want {
			t.Errorf("%s: got %q, want %q", desk, details[desk], want)
		}
	}
}
