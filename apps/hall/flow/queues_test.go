package flow

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

func TestOnlyQueuesThatMatterAreListed(t *testing.T) {
	s := newTown(t)
	s.news()
	if list := s.m.Board().Queues; len(list) != 0 {
		t.Errorf("with free desks it lists %+v, want none", list)
	}
	for _, d := range s.state.Queue.Plan.Desks[:4] {
		s.mustApply(queue.LeaveDesk{Desk: d.ID})
	}
	s.news()
	if list := s.m.Board().Queues; len(list) != 0 {
		t.Errorf("where nobody serves and nobody waits it lists %+v, want none", list)
	}
}

func TestAQueueSaysWhyNobodyIsCalled(t *testing.T) {
	s := newTown(t)
	s.issue("a1")
	for _, desk := range []plan.DeskID{"d2", "d3", "d4"} {
		s.mustApply(queue.LeaveDesk{Desk: desk})
	}
	back := s.now.Add(30 * time.Minute)
	s.mustApply(queue.BeginBreak{Desk: "d1", What: queue.Rest, Until: back})
	s.news()
	if says := s.facts(); says != "przerwa do 10:00" {
		t.Errorf("on a break it says %+v, want the break until 10:00", says)
	}
	s.mustApply(queue.LeaveDesk{Desk: "d1"})
	s.mustApply(queue.StopService{Service: "a1"})
	s.mustApply(queue.StopService{Service: "a2"})
	s.news()
	if b := s.m.Board(); !strings.Contains(s.facts(), "nikt nie przyjmuje") || b.Greeting.Lines[0].Key != "hall.welcome_over" {
		t.Errorf("closed with somebody waiting, it says %+v and %+v", s.facts(), b.Greeting.Lines)
	}
}

// The hall promises no ticket that the kiosk would refuse.
func TestAQueueThatWouldNotReachANewTicket(t *testing.T) {
	s := newTown(t)
	wait := func() string {
		s.news()
		s.pass(2 * time.Second) // a new forecast is due
		if notes := s.m.Board().Queues[0].Notes; len(notes) > 0 {
			return notes[len(notes)-1].Key
		}
		return ""
	}
	s.now = s.now.Add(7 * time.Hour)
	s.issue("a1")
	for _, c := range []struct {
		class queue.Class
		says  string
	}{{queue.Ordinary, "answer.priority_only"}, {queue.Preferential, "answer.no_tickets"}} {
		if said := wait(); said == c.says {
			t.Fatalf("%s is said too early", said)
		}
		for n := range 150 {
			s.mustApply(queue.IssueTicket{
				Ticket: queue.TicketID(fmt.Sprintf("%016x%016x", s.state.Queue.Now, n)), Service: "a1", Class: c.class, Source: queue.FromClerk, Place: "d1", Lang: "pl",
			})
		}
		if said := wait(); said != c.says {
			t.Errorf("after many %s tickets it says %s, want %s", c.class, said, c.says)
		}
	}
}

func TestALetterWithItsOwnDeskHasItsOwnRow(t *testing.T) {
	s, p := newTown(t), townPlan()
	p.Revision++
	p.Services[2].Department, p.Desks[4].Department, p.Desks[4].Halls = "a", "a", p.Desks[0].Halls
	s.mustApply(queue.AdoptPlan{Plan: p})
	s.issue("a1")
	s.issue("b1")
	s.news()
	var rows []string
	for _, q := range s.m.Board().Queues {
		rows = append(rows, q.Letters+" "+q.Name)
	}
	if got, want := strings.Join(rows, ", "), "A Meldunki, B Wpłata"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
