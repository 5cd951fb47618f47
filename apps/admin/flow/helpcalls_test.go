package flow

import (
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/ui/helpcall"
	"okienko/office/feature"
	"okienko/office/queue"
)

// A call for help is in the status line of every page, including the PIN prompt, and rings until somebody
// responds.
func TestACallForHelpIsSeenOnEveryPage(t *testing.T) {
	g := guard(t)
	g.give(queue.TakeDesk{Desk: "d1", Clerk: "Anna Kowalska"})
	g.give(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
	g.give(queue.CallForHelp{Desk: "d1"})
	g.tell(feed.Update{State: g.s, Now: g.now})
	reads := func(want string) {
		t.Helper()
		if p := g.m.Page(); !p.Frame.Status.IsEmergency || g.status() != want {
			t.Errorf("below page %q, got %+v, want the emergency %q", p.Name, p.Frame.Status, want)
		}
	}
	const calls = "Desk 1, room 12: Anna Kowalska is calling for help!"
	reads(calls) // before sign-in
	g.signInAs("zofia", pins["zofia"])
	for _, tab := range g.m.offeredEntries() {
		g.press(string(tab.id))
		reads(calls)
	}
	reads(calls)

	rings := func(seconds int) (n int) {
		g.sent = nil
		for range seconds {
			g.now = g.now.Add(time.Second)
			g.tell(feed.Tick{Now: g.now})
		}
		for _, i := range g.sent {
			if _, ok := i.(helpcall.Ring); ok {
				n++
			}
		}
		return n
	}
	if n := rings(10); n != 2 {
		t.Errorf("got %d rings in ten seconds, want 2", n)
	}
	g.give(queue.AcceptHelp{Help: 1, Desk: "d2"})
	g.tell(feed.Update{State: g.s, Now: g.now})
	reads("Help for desk 1 (Anna Kowalska): Jan Nowak, desk 2, is coming.")
	if n := rings(10); n != 0 {
		t.Errorf("got %d rings while somebody is coming, want 0", n)
	}
	g.give(queue.EndHelp{Help: 1, Desk: "d1"})
	g.tell(feed.Update{State: g.s, Now: g.now})
	if s := g.m.Page().Frame.Status; s.IsEmergency {
		t.Errorf("got the status %+v, want no emergency", s)
	}
}

func TestTheManagerAnswersACallForHelp(t *testing.T) {
	g, button := guard(t), helpCallPrefix+"1"
	offered := func() bool { _, is := g.m.Page().Item(button); return is }
	g.s.Machines.Level = feature.HelpAnswers - 1
	g.happens(queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, queue.CallForHelp{Desk: "d1"})
	if offered() {
		t.Error("an older office is offered a command that it does not know")
	}
	g.s.Machines.Level = feature.HelpAnswers
	g.happens()
	g.does(button)
	g.shows("a manager is coming.")
	g.does(button)
	g.does(button)
	g.shows("Type your PIN to end the call for help.")
	g.signInAs("zofia", pins["zofia"])
	if len(g.s.Queue.HelpCalls) != 1 {
		t.Fatal("the alarm has ended without a confirmation")
	}
	g.does(button)
	if len(g.s.Queue.HelpCalls) != 0 {
		t.Fatalf("the calls are %+v, want none", g.s.Queue.HelpCalls)
	}
	g.happens(queue.CallForHelp{Desk: "d1"})
	g.does(helpCallPrefix + "2")
	g.shows("(Anna): Zofia")
}
