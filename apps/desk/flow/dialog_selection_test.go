package flow_test

import (
	"slices"
	"testing"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/office/plan"
	"okienko/office/queue"
)

// If another desk calls the selected search result, Enter must not call the ticket that replaces
// it.
func TestEnterWaitsWhenTheFirstResultChanges(t *testing.T) {
	d := withAllLists(t)
	d.Press(Search)
	typeText(d, "dow")
	before := d.Screen().Choices
	if len(before) < 2 || before[0].Number != "A005" {
		t.Fatalf("found %+v, want several, A005 first", before)
	}
	d.Do(queue.FinishServing{Desk: "d2"})
	d.Do(queue.ReportAbsent{Desk: "d2"})
	d.Do(queue.CallTicket{Desk: "d2", Ticket: queue.TicketID(before[0].ID)})
	if d.Screen().Choices[0].Number == "A005" {
		t.Fatal("the list has not changed: the test tests nothing")
	}
	sent := len(d.Sent)
	d.Press(Accept)
	s := d.Screen()
	if len(d.Sent) > sent || s.Current.Number != "" {
		t.Fatalf("Enter calls %q, want nobody", s.Current.Number)
	}
	if s.StatusLine.Field.Label.Key != "desk.line_changed" || slices.ContainsFunc(s.Choices, func(c Choice) bool { return c.On }) {
		t.Errorf("got %q, shows %+v, want desk.line_changed, and no selection", s.StatusLine.Field.Label.Key, s.Choices)
	}
	d.Send(SelectionMoved{-1}) // the first arrow only reveals the selection
	d.Send(SelectionMoved{-5})
	want := d.Screen().Choices[0]
	d.Press(Accept)
	if got := d.Screen().Current.Number; !want.On || got != want.Number {
		t.Errorf("having looked: calls %q, wanted %+v", got, want)
	}
}

// Somebody signs in or out elsewhere while a desk in the list is selected.
func TestTheSelectionStaysOnTheSameDestination(t *testing.T) {
	d := deskStates()["serving"]()
	d.Do(queue.TakeDesk{Desk: "d3", Clerk: "Ewa Lis"})
	d.Press(Transfer)
	at := func(clerk string) int {
		return slices.IndexFunc(d.Screen().Choices, func(c Choice) bool { return c.End.Literal == clerk })
	}
	d.Send(SelectionMoved{1}) // reveals the selection
	d.Send(SelectionMoved{at("Ewa Lis")})
	was := at("Ewa Lis")
	d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
	now := at("Ewa Lis")
	if now == was {
		t.Fatal("the list has not changed: the test tests nothing")
	}
	if c := d.Screen().Choices[now]; !c.On {
		t.Errorf("the keys are not on %+v", c)
	}
	d.Do(queue.LeaveDesk{Desk: "d3"})
	sent := len(d.Sent)
	d.Press(Accept)
	if l := d.Screen().StatusLine; len(d.Sent) > sent || l.Text.Key != "desk.line_changed" {
		t.Errorf("to a desk that is empty now: sends %v, says %q, want nothing sent, and desk.line_changed", d.Sent[sent:], l.Text.Key)
	}
	typeText(d, "jan")
	d.Press(Accept)
	if ticket, _ := d.Office.Queue.Ticket(firstCalled(d)); ticket.ForDesk != "d2" {
		t.Errorf("having typed: it goes to %q, refused %v, want d2", ticket.ForDesk, d.Refusals)
	}
}

// Enter on a card calls the ticket. After another desk has called it, Enter would write a
// note instead.
func TestEnterWaitsWhenACardsUsualActionChanges(t *testing.T) {
	d := withAllLists(t)
	id, _ := openFirstCard(d, ListWaiting)
	d.Do(queue.ReportAbsent{Desk: "d2"})
	d.Do(queue.CallTicket{Desk: "d2", Ticket: id})
	d.Press(Accept)
	if l := d.Screen().StatusLine; l.Text.Key != "desk.line_changed_menu" || len(l.Items) > 0 {
		t.Errorf("got %+v, want desk.line_changed_menu, without answers", l)
	}
}

// Without a selection, Enter only explains how to select. Spaces and dashes do not count as a
// search. A single option needs no selection.
func TestEnterNeedsASelection(t *testing.T) {
	for key, state := range map[Action]string{Transfer: "serving", Continue: "serving", WalkIn: "waiting", Search: "waiting"} {
		for _, typed := range []string{"", " ", "-"} {
			d := deskStates()[state]()
			d.Press(key)
			typeText(d, typed)
			sent := len(d.Sent)
			d.Press(Accept)
			s := d.Screen()
			if len(d.Sent) > sent || slices.ContainsFunc(s.Choices, func(c Choice) bool { return c.On }) {
				t.Errorf("%s, %q: sends %+v, shows %+v, want nothing sent or selected", key, typed, d.Sent[sent:], s.Choices)
			}
			if says := s.StatusLine.Text.Key + s.StatusLine.Field.Label.Key; len(s.Choices) > 0 && says != "desk.line_choose" {
				t.Errorf("%s, %q: it says %q, want a request to choose", key, typed, says)
			}
			if key == Search { // it lists only the queues, which cannot be taken
				continue
			}
			d.Send(SelectionMoved{1})
			if c := d.Screen().Choices; !c[0].On {
				t.Errorf("%s: after an arrow the keys are not on %+v", key, c[0])
			}
			d.Press(Accept)
			if len(d.Sent) == sent {
				t.Errorf("%s: nothing is done with what was chosen", key)
			}
		}
	}
}

func TestEnterTakesTheOnlyOption(t *testing.T) {
	d := desktest.New()
	p := d.Office.Queue.Plan
	p.Revision, p.Desks = p.Revision+1, slices.Clone(p.Desks)
	for i := range p.Desks {
		if p.Desks[i].ID == "d1" {
			p.Desks[i].Services = []plan.ServiceID{"id", "move"}
		}
	}
	d.Do(queue.AdoptPlan{Plan: p})
	d.Issue("id", 5, queue.Ordinary)
	d.SignIn("d1")
	for _, a := range []Action{Next, Arrived, Continue} {
		d.Press(a)
	}
	if c := d.Screen().Choices; len(c) != 1 || !c[0].On {
		t.Fatalf("to choose from: %+v, want one, selected", c)
	}
	d.Press(Accept)
	if ticket, _ := d.Office.Queue.Ticket(firstCalled(d)); ticket.Service != "move" {
		t.Errorf("it goes on with %s, refused %v, want move", ticket.Service, d.Refusals)
	}
}

// An option does not count as selected just because other desks removed the rest.
func TestEnterWaitsWhenOnlyOneOptionIsLeft(t *testing.T) {
	d := deskStates()["serving"]()
	p := d.Office.Queue.Plan
	p.Revision, p.Desks = p.Revision+1, slices.Clone(p.Desks)
	d.Press(Continue)
	for i := range p.Desks {
		if p.Desks[i].ID == "d1" {
			p.Desks[i].Services = []plan.ServiceID{"id", "move"}
		}
	}
	d.Do(queue.AdoptPlan{Plan: p})
	sent := len(d.Sent)
	d.Press(Accept)
	if c := d.Screen().Choices; len(c) != 1 || len(d.Sent) > sent {
		t.Errorf("to choose from: %+v, sends %+v, want one choice, and nothing sent", c, d.Sent[sent:])
	}
}
