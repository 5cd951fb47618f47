package flow_test

import (
	"strings"
	"testing"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow/action"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// besideACrowd seats the clerk at desk 2, which lacks the service for which eleven wait at desk 1.
func besideACrowd() *desktest.Desk {
	d := desktest.New()
	d.Office.Machines.Level = office.Level
	replanned(d, func(p *plan.Plan) { p.Desks[1].Services = []plan.ServiceID{"id", "car"} })
	d.Do(queue.TakeDesk{Desk: "d1", Clerk: "Ola"})
	d.SignIn("d2")
	for range 11 {
		d.Issue("move", 0, queue.Ordinary)
	}
	return inEnglish(d)
}

func TestASecondDeskHearsOfItsDepartmentsCrowdAndCallsIt(t *testing.T) {
	d := besideACrowd()
	d.Issue("tax", 0, queue.Ordinary)
	s := d.Screen()
	if got := english(s.List.Empty); !strings.Contains(got, "11 people") || !strings.Contains(got, "I also call") || s.Next.Service.Key != "deskhints.nobody_here" {
		t.Errorf("got %q and %q, want the eleven and the way to help", got, english(s.Next.Service))
	}
	d.Do(queue.SetDeskToday{Desk: "d2", Helps: []plan.DepartmentID{"people"}})
	d.Press(Next)
	if got := len(d.Screen().List.Rows); got != 10 {
		t.Errorf("after her call %d are listed, want 10", got)
	}
}

func TestHelpInHerOwnDepartmentHasLimits(t *testing.T) {
	for name, change := range map[string]func(p *plan.Plan, who string){
		"her desk has every service": func(p *plan.Plan, _ string) { p.Desks[1].Services = p.Desks[0].Services },
		"no desk has the service":    func(p *plan.Plan, _ string) { p.Desks[0].Services = p.Desks[1].Services },
		"they wait in another hall":  func(p *plan.Plan, _ string) { p.Desks[0].Halls = []plan.HallID{"upstairs"} },
		"it is another department's": func(p *plan.Plan, _ string) { p.Services[1].Department = "taxes" },
		"she may not serve it": func(p *plan.Plan, who string) {
			p.People = []plan.Person{{ID: plan.PersonID(who), Serves: []plan.ServiceID{"id"}}}
		},
	} {
		q := &besideACrowd().Office.Queue
		desk, _ := q.Desk("d2")
		change(&q.Plan, desk.Who())
		if got := q.HelpableAt("d2"); got != nil {
			t.Errorf("%s: she may help %v, want nobody", name, got)
		}
	}
}

func TestNobodyIsAheadWhileADeskIsIdle(t *testing.T) {
	d := besideACrowd()
	check := func(when string, service plan.ServiceID, isFirst bool) {
		q := &d.Office.Queue
		if got := q.AheadOfNew(service, queue.Ordinary, q.Now); (got == 0) != isFirst {
			t.Errorf("%s: %d are ahead, want none: %t", when, got, isFirst)
		}
	}
	check("her service", "car", true)
	check("the crowd's service", "move", false)
	d.Issue("id", 0, queue.Ordinary)
	check("she has somebody to call", "car", false)
}

func TestTheReadOutLeavesOutADeskThatHelpsForNow(t *testing.T) {
	d := replanned(withAppointments(), func(p *plan.Plan) { p.Departments[0].Helps = []plan.Help{{Department: "taxes", After: 20}} })
	pressAll(atTimes(d), Accept, Accept)
	if got := factsShown(d, "bookingcard.where"); !strings.Contains(got, "14") || strings.Contains(got, "12") {
		t.Errorf("got %q, want room 14 alone", got)
	}
}

func TestADepartmentsNameFindsItsServicesToBook(t *testing.T) {
	d := afterPressing(withAppointments(), Book)
	typeText(d, "lokalne")
	if rows := frontScreen(d).Choices; len(rows) != 1 || rows[0].ID != "tax" {
		t.Errorf("got %+v, want the tax alone", rows)
	}
}

func TestTheSearchAnswersACallerAboutAService(t *testing.T) {
	d := replanned(besideACrowd(), func(p *plan.Plan) { p.Services[1].Keywords = plan.Names{PL: "najem"} })
	d.Press(Search)
	for typed, want := range map[string][]string{"najem": {"Registration", "11 waiting", "until 22:42"}, "property": {"Property tax", "no one serving"}} {
		typeText(d, typed)
		for _, words := range want {
			row := d.Screen().Choices[0]
			if got := english(row.Text) + english(row.Detail); !strings.Contains(got, words) {
				t.Errorf("%q: got %q, want %q in it", typed, got, words)
			}
		}
	}
}
