package flow_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/speech"
	"okienko/office/plan"
	"okienko/office/queue"
)

func TestAnEmptySearchListsEveryQueue(t *testing.T) {
	d := inEnglish(desktest.New().OfferAppointments())
	due := d.Book("id", desktest.At(0, 11, 0))
	d.Issue("tax", 5, queue.Ordinary)
	d.Do(queue.TakeDesk{Desk: "d3", Clerk: "Jan"})
	d.Do(queue.BeginBreak{Desk: "d3", What: queue.Rest, Until: desktest.At(0, 11, 5)})
	d.SignIn("d1")
	d.Press(Search)

	rows := d.Screen().Choices
	if len(rows) != 4 || rows[0].ID != string(due.ID) {
		t.Fatalf("got %+v, want the due appointment and three departments", rows)
	}
	if got, want := english(rows[2].Text)+": "+english(rows[2].Detail), "Taxes: 1 waiting · break until 11:05"; !strings.HasPrefix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}

	sent := len(d.Sent)
	d.Press(Accept)
	d.Send(SelectionMoved{By: 1})
	d.Send(SelectionMoved{By: 1})
	d.Press(Accept)
	clickRow(d, rows[2].ID)
	if len(d.Sent) != sent || len(d.Screen().Choices) != len(rows) {
		t.Errorf("a queue was taken: sent %+v", d.Sent[sent:])
	}
}

func TestManyQueuesDoNotSilenceADueAppointment(t *testing.T) {
	d := inEnglish(desktest.NewWithArrivals(false))
	d.AdoptPlan(func(p *plan.Plan) {
		for i, id := range []plan.DepartmentID{"roads", "schools", "waste", "water"} {
			name := plan.Names{PL: string(id)}
			service := plan.Service{ID: plan.ServiceID(id), Department: id, Name: name, Series: "C", Minutes: 5}
			desk := plan.Desk{ID: plan.DeskID(id), Department: id, Number: 10 + i, Services: []plan.ServiceID{service.ID}, Halls: p.Desks[0].Halls}
			p.Departments = append(slices.Clip(p.Departments), plan.Department{ID: id, Site: "s", Name: name})
			p.Services = append(slices.Clip(p.Services), service)
			p.Desks = append(slices.Clip(p.Desks), desk)
		}
	})
	d.Send(speech.ReaderChanged{Present: true})
	d.Press(Search)

	if said := announcementsOf(d); len(d.Screen().Choices) < 8 || !strings.Contains(said, "Pukacz") {
		t.Errorf("%d rows are announced as %q, want at least 8, and the due surname", len(d.Screen().Choices), said)
	}
}

func TestAServiceIsDescribedBelowItsTickets(t *testing.T) {
	d := inEnglish(desktest.New())
	for range 12 {
		d.Issue("id", 1, queue.Ordinary)
	}
	d.SignIn("d1")
	d.Press(Search)
	typeText(d, "identity")

	s := d.Screen()
	service := s.Choices[len(s.Choices)-1]
	if !s.Choices[0].On || s.Choices[0].Number != "A001" {
		t.Errorf("the first row is %+v, want A001, selected", s.Choices[0])
	}
	for _, got := range []string{english(service.Detail), english(s.Footnote)} {
		if !strings.Contains(got, "12 waiting") {
			t.Errorf("got %q, want the service's queue", got)
		}
	}
}
