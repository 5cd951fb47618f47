package flow

import (
	"strings"
	"testing"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// layoutTown is a town whose display has a layout.
func layoutTown(t *testing.T, l Layout, desk int) *town {
	s := newTown(t)
	c := hallConfig
	c.Layout, c.Desk = l, desk
	s.m = New(c)
	s.news()
	return s
}

// Each call is first shown alone. The display then rotates through the departments' current
// numbers.
func TestOneNumberTakesTurns(t *testing.T) {
	s := layoutTown(t, OneNumber, 0)
	// The cash desk calls into this hall, too.
	p := townPlan()
	p.Revision = 2
	p.Desks[4].Halls = p.Desks[0].Halls
	s.mustApply(queue.AdoptPlan{Plan: p})
	if b := s.m.Board(); b.Scene != Welcome || !b.Stale.Title.Empty() {
		t.Fatalf("before any call it shows %s", b.Scene)
	}
	first, second := s.issue("a1"), s.issue("b1")
	s.mustApply(queue.CallTicket{Desk: "d1", Ticket: first})
	s.news()
	if b := s.m.Board(); b.Newest.Number != "A001" || b.Caption.Words != "Meldunki" || !b.Newest.Lit {
		t.Errorf("the call is shown as %+v, %v", b.Newest, b.Caption)
	}
	s.mustApply(queue.CallTicket{Desk: "d5", Ticket: second})
	s.news()
	if b := s.m.Board(); b.Newest.Number != "A001" {
		t.Errorf("a call is cut short by %s", b.Newest.Number)
	}
	seen := make(map[string]string)
	for range 60 {
		s.pass(time.Second)
		b := s.m.Board()
		seen[b.Newest.Number] = b.Caption.Words
		if len(b.Last)+len(b.Queues) > 0 {
			t.Fatal("there is more than one number")
		}
	}
	if len(seen) != 2 || seen["A001"] != "Meldunki" || seen["B001"] != "Kasa" {
		t.Errorf("in a minute it showed %v", seen)
	}
	s.mustApply(queue.StartServing{Desk: "d1"})
	s.mustApply(queue.FinishServing{Desk: "d1"})
	s.mustApply(queue.StartServing{Desk: "d5"})
	s.mustApply(queue.FinishServing{Desk: "d5"})
	s.news()
	s.pass(time.Minute)
	if b := s.m.Board(); b.Scene != Welcome {
		t.Errorf("with nobody at the desks it shows %s, %s", b.Scene, b.Newest.Number)
	}
}

// The number stays and its caption changes.
func TestArrivalEndsTheInvitation(t *testing.T) {
	s := layoutTown(t, WholeHall, 0)
	s.call("d1")
	s.news()
	if b := s.m.Board(); !b.Caption.Empty() {
		t.Errorf("above a call stands %+v", b.Caption)
	}
	s.pass(10 * time.Second)
	s.mustApply(queue.StartServing{Desk: "d1"})
	s.news()
	if b := s.m.Board(); b.Caption.Key != "hall.serving" || b.Newest.Number != "A001" || b.Newest.Awaited {
		t.Errorf("above who has come stands %+v", b.Caption)
	}
}

// An absent resident is first told to expect another call, and later to ask staff.
func TestAnAbsentTicketShowsNoDesk(t *testing.T) {
	s := layoutTown(t, WholeHall, 0)
	s.call("d1")
	id := s.state.Queue.Calls[0].Ticket
	for i, want := range []string{"hall.again", "hall.again", "hall.missed"} {
		if i > 0 {
			s.mustApply(queue.CallTicket{Desk: "d1", Ticket: id})
		}
		s.news()
		s.pass(10 * time.Second)
		if b := s.m.Board(); b.Newest.Desk.Key != "hall.desk" || !b.Newest.Awaited {
			t.Errorf("who is called is sent to %+v", b.Newest.Desk)
		}
		s.mustApply(queue.ReportAbsent{Desk: "d1"})
		s.news()
		if b := s.m.Board(); b.Newest.Desk.Key != want || b.Newest.Awaited || b.Caption.Key != "hall.previous" {
			t.Errorf("absence %d: %+v below %s", i+1, b.Newest, b.Caption.Key)
		}
	}
	s.call("d2")
	s.news()
	if b := s.m.Board(); len(b.Last) != 0 {
		t.Errorf("below the next call stands %+v", b.Last)
	}
}

// A display over a desk shows that desk's state. It leaves the chime and acknowledgement to the
// hall displays.
func TestOverADesk(t *testing.T) {
	s := layoutTown(t, OverDesk, 2)
	says := func(want string) {
		t.Helper()
		b := s.m.Board()
		got := b.Caption.Key + " " + b.Newest.Number
		if b.Scene != Calling {
			got = b.Greet.Lines[len(b.Greet.Lines)-1].Key
		}
		if strings.TrimSpace(got) != want {
			t.Errorf("it says %q, not %q", got, want)
		}
	}
	says("hall.desk_free")
	id := s.issue("a1")
	s.mustApply(queue.CallTicket{Desk: "d2", Ticket: id})
	s.news()
	says("hall.now A001")
	s.mustApply(queue.StartServing{Desk: "d2"})
	s.news()
	says("hall.serving A001")
	s.mustApply(queue.FinishServing{Desk: "d2"})
	s.mustApply(queue.BeginBreak{Desk: "d2", What: queue.Rest})
	s.news()
	says("hall.desk_break")
	s.mustApply(queue.EndBreak{Desk: "d2"})
	s.mustApply(queue.LeaveDesk{Desk: "d2"})
	s.news()
	says("hall.desk_closed")
	s.pass(10 * time.Second)
	if len(s.did) > 0 {
		t.Errorf("it did %+v", s.did)
	}
	if s.m.config.Desk = 77; s.m.postIn(&s.state.Queue).open {
		t.Error("a desk that does not exist is open")
	}
}

// At most ten tickets are listed, in forecast order. A called ticket leaves the list.
func TestUpcomingTickets(t *testing.T) {
	s := layoutTown(t, NextTen, 0)
	for range 12 {
		s.issue("a1")
		s.pass(time.Second)
	}
	s.issue("b1") // its desk calls elsewhere
	s.news()
	b := s.m.Board()
	if len(b.Comers) != 10 || b.Comers[0].Number != "A001" || b.Comers[9].Number != "A010" || b.Comers[0].Department != "Meldunki" {
		t.Fatalf("next come %+v", b.Comers)
	}
	if b.Comers[9].Wait.Empty() {
		t.Error("it does not say when")
	}
	s.mustApply(queue.CallNext{Desk: "d1"})
	s.news()
	if b = s.m.Board(); b.Comers[0].Number != "A002" || b.Newest.Number != "A001" {
		t.Errorf("first comes %s, called is %s", b.Comers[0].Number, b.Newest.Number)
	}
}

// A transferred resident must wait for a new call, not return to the previous desk.
func TestATransferredTicketShowsNoOldDesk(t *testing.T) {
	s := newTown(t)
	s.news()
	s.call("d1")
	s.call("d2")
	s.news()
	s.pass(time.Minute)
	first := s.state.Queue.Calls[0].Ticket
	for i, desk := range []plan.DeskID{"d1", "d2"} {
		s.mustApply(queue.StartServing{Desk: desk})
		s.mustApply(queue.TransferTicket{Desk: desk, Ticket: s.state.Queue.Calls[i].Ticket, Service: "b1"})
	}
	s.news()
	b := s.m.Board()
	if b.Newest.Number != "A002" || b.Newest.Desk.Key != "hall.again" || len(b.Last) != 1 || b.Last[0].Desk.Key != "hall.keep_waiting" {
		t.Errorf("both wait for the next call, and the board says %+v, before it %+v", b.Newest, b.Last)
	}
	for _, c := range []queue.Command{
		queue.CallTicket{Desk: "d5", Ticket: first}, queue.StartServing{Desk: "d5"}, queue.FinishServing{Desk: "d5"},
	} {
		s.mustApply(c) // in another hall
		s.news()
		if b := s.m.Board(); len(b.Last) != 0 {
			t.Errorf("after %s elsewhere stands here %+v", c.Kind(), b.Last)
		}
	}
}
