package flow

import (
	"fmt"
	"testing"
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Each of many departments has its turn, and the board says that there are more.
func TestALongListTakesTurns(t *testing.T) {
	m := New(hallConfig)
	for range 15 {
		m.queues = append(m.queues, departmentQueue{name: plan.Names{PL: string(rune('A' + len(m.queues)))}})
	}
	seen := map[string]bool{}
	for part := range 2 {
		b := m.Board()
		if want := itoa(part + 1); b.Part.With["Part"] != want || b.Part.With["Parts"] != "2" {
			t.Errorf("page %s says %+v", want, b.Part)
		}
		for _, q := range b.Queues {
			seen[q.Name] = true
		}
		m.now = m.now.Add(rotation)
	}
	if len(seen) != 15 {
		t.Errorf("in two turns %d of 15 are seen", len(seen))
	}
	m.queues = m.queues[:mostQueues]
	if b := m.Board(); len(b.Queues) != mostQueues || !b.Part.Empty() {
		t.Errorf("%d of %d that fit are seen, %+v", len(b.Queues), mostQueues, b.Part)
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
	if says := s.m.Board().Queues[0].Wait; says.With["Time"] != phrase.Clock(back.Time().In(warsaw)) {
		t.Errorf("on a break it says %+v", says)
	}
	s.mustApply(queue.LeaveDesk{Desk: "d1"})
	s.mustApply(queue.StopService{Service: "a1"})
	s.mustApply(queue.StopService{Service: "a2"})
	s.news()
	if b := s.m.Board(); b.Queues[0].Wait.Key != "hall.nobody_serves" || b.Greet.Lines[0].Key != "hall.welcome_over" {
		t.Errorf("closed with somebody waiting, it says %+v and %+v", b.Queues[0].Wait, b.Greet.Lines)
	}
}

// The hall promises no ticket that the kiosk would refuse.
func TestAQueueThatWouldNotReachANewTicket(t *testing.T) {
	s := newTown(t)
	wait := func() string {
		s.news()
		s.pass(2 * time.Second) // a new forecast is due
		return s.m.Board().Queues[0].Wait.Key
	}
	s.now = s.now.Add(7 * time.Hour)
	for _, c := range []struct {
		class queue.Class
		says  string
	}{{queue.Ordinary, "hall.priority_only"}, {queue.Preferential, "hall.not_today"}} {
		if said := wait(); said == c.says {
			t.Fatalf("%s is said too early", said)
		}
		for n := range 150 {
			s.mustApply(queue.IssueTicket{
				Ticket: queue.TicketID(fmt.Sprintf("%016x%016x", s.state.Queue.Now, n)), Service: "a1", Class: c.class, Source: queue.FromClerk, Place: "d1", Lang: "pl",
			})
		}
		if said := wait(); said != c.says {
			t.Errorf("after many %s tickets it says %s", c.class, said)
		}
	}
}
