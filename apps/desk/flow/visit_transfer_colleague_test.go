package flow_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/internal/text/phrase"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// besideJan returns Anna's window during a visit. Jan's desk serves the same matters.
func besideJan() *desktest.Desk {
	d := inEnglish(servingWithoutNeeds())
	d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
	return d
}

func sendOn(d *desktest.Desk, typed string) queue.Ticket {
	d.Press(Transfer)
	typeText(d, typed)
	d.Press(Accept)
	ticket, _ := d.Office.Queue.Ticket(firstCalled(d))
	return ticket
}

func TestAMatterOfHerOwnGoesToTheOnlyColleague(t *testing.T) {
	d := besideJan()
	ticket := sendOn(d, "dowód")
	if ticket.Service != "id" || ticket.ForDesk != "d2" || d.Screen().Next.Number == ticket.Number() {
		t.Errorf("it waits for %s at %q, want id at d2, and not next for the sender", ticket.Service, ticket.ForDesk)
	}
	if got := english(d.Screen().StatusLine.Text); !strings.HasSuffix(got, "application, Jan Nowak, desk 2, room 12.") {
		t.Errorf("the line says %q, want the clerk, the desk and the room", got)
	}
}

func TestNoColleagueIsProposedWithoutNeed(t *testing.T) {
	for name, prepare := range map[string]func(*desktest.Desk){
		"he has a break": func(d *desktest.Desk) { d.Do(queue.BeginBreak{Desk: "d2", What: queue.Rest}) },
		"a third desk serves it too": func(d *desktest.Desk) {
			d.Do(queue.TakeDesk{Desk: "d4", Clerk: "Ewa Lis"})
		},
		"she does not serve it": func(d *desktest.Desk) {
			d.AdoptPlan(func(p *plan.Plan) {
				p.Desks = slices.Clone(p.Desks)
				p.Desks[0].Services = []plan.ServiceID{"move"}
			})
		},
	} {
		d := besideJan()
		prepare(d)
		if ticket := sendOn(d, "dowód"); ticket.Service != "id" || ticket.ForDesk != "" {
			t.Errorf("%s: it waits for %s at %q, want id at any desk", name, ticket.Service, ticket.ForDesk)
		}
	}
}

func TestTheSharedQueueFollowsTheColleague(t *testing.T) {
	d := besideJan()
	d.Press(Transfer)
	typeText(d, "dowód")
	d.Send(SelectionMoved{By: 1})
	d.Press(Accept)
	if ticket, _ := d.Office.Queue.Ticket(firstCalled(d)); ticket.Service != "id" || ticket.ForDesk != "" {
		t.Errorf("it waits for %s at %q, want id at any desk", ticket.Service, ticket.ForDesk)
	}
}

func TestAColleaguesNameKeepsTheMatter(t *testing.T) {
	if ticket := sendOn(besideJan(), "nowak"); ticket.Service != "move" || ticket.ForDesk != "d2" {
		t.Errorf("it waits for %s at %q, want move at d2", ticket.Service, ticket.ForDesk)
	}
}

func TestAMatterThatOnlySheServesSaysSo(t *testing.T) {
	d := servingWithoutNeeds()
	d.Press(Transfer)
	typeText(d, "dowód")
	if got := english(frontScreen(d).Choices[0].End); got != "only you now" {
		t.Errorf("the row says %q, want \"only you now\"", got)
	}
}

func TestATicketSentToAColleagueOnABreakWaitsForHim(t *testing.T) {
	d := besideJan()
	d.MakesForecasts = true
	d.Do(queue.BeginBreak{Desk: "d2", What: queue.Rest, Until: d.Now.Add(20 * time.Minute)})
	d.Press(Transfer)
	typeText(d, "Jan Nowak")
	d.Press(Accept)
	d.Wait(time.Second)

	ticket, _ := d.Office.Queue.Ticket(firstCalled(d))
	if slices.ContainsFunc(d.Office.Queue.InOrder("d1", d.Now), func(other queue.Ticket) bool { return other.ID == ticket.ID }) {
		t.Errorf("%s is offered to its sender", ticket.Number())
	}

	f := forecast.Of(&d.Office.Queue, d.Office.Queue.Now)
	own, _ := f.Ticket(ticket.ID)
	want := "Wait: " + english(phrase.WaitLimit(own.To)) + "."
	if got := english(d.Screen().StatusLine.Text); own.To < 20 || !strings.Contains(got, "break until") || !strings.HasSuffix(got, want) {
		t.Errorf("the line says %q, want the break and %q", got, want)
	}
}
