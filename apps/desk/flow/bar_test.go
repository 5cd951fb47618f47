package flow_test

import (
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	"okienko/office/queue"
)

// One key toggles between the bar and the full window. The choice is saved for the next start.
func TestTheBarAndBack(t *testing.T) {
	d := states()["called"]()
	d.Press(Bar)
	if !d.Screen().Thin || d.Kept[len(d.Kept)-1] != (RememberLook{Thin: true, Lang: "pl"}) {
		t.Fatalf("thin %v, kept %+v", d.Screen().Thin, d.Kept)
	}
	if it, _ := d.Screen().Item(string(Bar)); it.Label.Key != "desk.do.bar_whole" {
		t.Errorf("the key is called %q", it.Label.Key)
	}
	d.Press(Bar)
	if d.Screen().Thin || d.Kept[len(d.Kept)-1] != (RememberLook{Lang: "pl"}) {
		t.Error("it stays thin")
	}
	if s := New(Config{Thin: true}).Screen(); s.Thin {
		t.Error("the bar before anybody works here")
	}
}

// An ordinary visit takes the same three keys on the bar and never expands it.
func TestAVisitOnTheBar(t *testing.T) {
	d := states()["waiting"]()
	d.Press(Bar)
	d.Presses = 0
	for _, a := range []Action{Next, Came, Next, Stay, Park, Stay, Finish} {
		d.Press(a)
		if !d.Screen().Thin {
			t.Errorf("%s makes it large", a)
		}
	}
	if ticket, _ := d.Office.Queue.Ticket(first(d)); ticket.Phase != queue.Finished {
		t.Errorf("it is %s", ticket.Phase)
	}
}

// The window returns to the bar afterwards.
func TestLargeQuestionsExpandTheBar(t *testing.T) {
	for _, a := range []Action{Transfer, FinishAs, Note, Needs, WalkIn, Message, Search, Keys} {
		d := states()["serving"]()
		d.Press(Bar)
		d.Press(a)
		if d.Screen().Thin || d.Screen().Line.Field.Label.Empty() {
			t.Errorf("%s: thin %v", a, d.Screen().Thin)
		}
		d.Press(Stay)
		if !d.Screen().Thin {
			t.Errorf("%s: the bar does not come back", a)
		}
	}
	d := states()["waiting"]()
	d.Press(Bar)
	d.Send(Struck{'2'})
	if d.Screen().Thin {
		t.Error("what is typed finds nothing")
	}
}

// A call for help together with a question expands the bar.
func TestACallForHelpOnTheBar(t *testing.T) {
	d := states()["serving"]()
	d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
	d.Press(Bar)
	d.Do(queue.CallForHelp{Desk: "d2"})
	if s := d.Screen(); !s.Thin || s.Notices[0].Weight != Alarm {
		t.Errorf("thin %v: %+v", s.Thin, s.Notices)
	}
	d.Press(Park)
	if d.Screen().Thin {
		t.Error("the question stands in the alarm's place")
	}
	d.Press(Stay)
	d.Wait(time.Second)
	d.Press(Help)
	if s := d.Screen(); !s.Thin || s.Notices[0].Text.Key != "desk.help.accepted" {
		t.Errorf("thin %v: %+v", s.Thin, s.Notices)
	}
}

// The second click of a double click is ignored, because the first may have put another button
// under the pointer. Keys are not delayed.
func TestADoubleClickDoesOneThing(t *testing.T) {
	click := func(d *desktest.Desk, a Action) { d.Send(Acted{Action: a, Clicked: true}) }
	phase := func(d *desktest.Desk) queue.Phase { t0, _ := d.Office.Queue.Ticket(first(d)); return t0.Phase }
	for _, c := range []struct {
		state     string
		one, next Action
		then      queue.Phase
	}{
		{"waiting", Next, Came, queue.Called}, {"waiting", Next, Absent, queue.Called},
		{"called", Came, Finish, queue.Serving}, {"serving", Finish, Undo, queue.Finished},
		{"serving", Park, Park5, queue.Serving}, {"serving", Bar, Finish, queue.Serving},
	} {
		d := states()[c.state]()
		d.Wait(time.Second)
		click(d, c.one)
		d.Wait(400 * time.Millisecond)
		click(d, c.next)
		if got := phase(d); got != c.then {
			t.Errorf("%s, then %s: %s", c.one, c.next, got)
		}
		d.Wait(100 * time.Millisecond)
		click(d, c.next)
		if phase(d) == c.then {
			t.Errorf("%s, and later %s: nothing comes of it", c.one, c.next)
		}
	}
	d := states()["waiting"]()
	d.Wait(time.Second)
	for _, a := range []Action{Next, Came, Finish} {
		d.Send(Acted{Action: a})
	}
	if phase(d) != queue.Finished {
		t.Errorf("three quick keys: %s", phase(d))
	}
	click(d, Next)
	click(d, Help)
	if len(d.Office.Queue.HelpCalls) != 1 {
		t.Error("a call for help waits")
	}
}
