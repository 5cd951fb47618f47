package flow_test

import (
	"slices"
	"testing"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/seating"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

func closesWindow(d *desktest.Desk) bool {
	return slices.Contains(d.Intents, Intent(seating.CloseWindow{}))
}

func clerkAt(t *testing.T, d *desktest.Desk, desk plan.DeskID) string {
	t.Helper()
	found, ok := d.Office.Queue.Desk(desk)
	if !ok {
		t.Fatalf("there is no desk %s", desk)
	}
	return found.Clerk
}

// Closing the window asks whether to leave the desk too.
func TestAClosedWindowLeavesTheDesk(t *testing.T) {
	for _, c := range []struct {
		answer Action
		closes bool
		clerk  string
	}{{Accept, true, ""}, {CloseOnly, true, "Anna Kowalska"}, {Cancel, false, "Anna Kowalska"}} {
		d := workingWithPINs()
		d.Send(CloseRequested{})
		if closesWindow(d) {
			t.Fatal("the window closes without a question")
		}
		wantInForm(t, d, "Kiedy wracasz?")
		d.Press(c.answer)
		if got := clerkAt(t, d, "d1"); closesWindow(d) != c.closes || got != c.clerk {
			t.Errorf("after %s the window closes: %v, and %q is at the desk, want %v and %q", c.answer, closesWindow(d), got, c.closes, c.clerk)
		}
	}
}

// The question names the current ticket. A visit in progress can be finished; a called ticket is
// still there on return.
func TestAWindowWithSomebodyInHandAsksFirst(t *testing.T) {
	d := workingWithPINs()
	d.Press(Next)
	d.Send(CloseRequested{})
	wantStatus(t, d, "jest wezwany")
	d.Press(Cancel)
	d.Press(Arrived)
	d.Send(CloseRequested{})
	wantInForm(t, d, "Obsługujesz")
	if answer := d.Screen().Card.Buttons[1].Label; answer.Key != "desk.do.finish_and_leave" {
		t.Errorf("Enter stands on %s, want desk.do.finish_and_leave", answer.Key)
	}
	if closesWindow(d) {
		t.Fatal("the window closes without a question")
	}
	d.Press(Accept)
	if in, busy := d.Office.Queue.InHand("d1"); !closesWindow(d) || busy || clerkAt(t, d, "d1") != "" {
		t.Errorf("the window closes: %v, %q is at the desk, and the visit is %+v, want it closed, the desk free and the visit over",
			closesWindow(d), clerkAt(t, d, "d1"), in)
	}
}

func TestACalledTicketStaysCalledOnClosing(t *testing.T) {
	d := workingWithPINs()
	d.Press(Next)
	d.Send(CloseRequested{})
	d.Press(Accept)
	if in, busy := d.Office.Queue.InHand("d1"); !closesWindow(d) || !busy || in.Phase != queue.Called {
		t.Errorf("the window closes: %v, and the visit is %+v, want it closed, and the ticket still called", closesWindow(d), in)
	}
}

// A window closes without asking if it is unused, locked or disconnected, or on the second request.
func TestAWindowThatClosesAtOnce(t *testing.T) {
	for name, d := range map[string]*desktest.Desk{"nobody": desktest.New(), "covered": workingWithPINs(), "cut off": workingWithPINs(), "twice": workingWithPINs()} {
		switch name {
		case "covered":
			d.Press(Lock)
		case "cut off":
			d.Disconnect(0)
		case "twice":
			d.Send(CloseRequested{})
		}
		d.Send(CloseRequested{})
		if !closesWindow(d) {
			t.Errorf("%s: the window stays", name)
		}
	}
}

// If the office does not answer, the window stays open and shows why.
func TestAWindowStaysWhenTheDeskWasNotLeft(t *testing.T) {
	d := workingWithPINs()
	d.Send(CloseRequested{})
	d.DefersAnswers = true
	d.Press(Accept)
	d.Send(feed.Answered{Tag: d.InFlight[0].Tag, TimedOut: true})
	wantStatus(t, d, "Brak odpowiedzi")
	if closesWindow(d) {
		t.Error("the window closes, and the desk was not left")
	}
}

func TestAWindowThatClosesSilencesItsDesk(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*desktest.Desk)
		want    bool
	}{
		"only closed": {func(d *desktest.Desk) { d.Send(CloseRequested{}); d.Press(CloseOnly) }, true},
		"locked":      {func(d *desktest.Desk) { d.Press(Lock) }, true},
		"left":        {func(d *desktest.Desk) { d.Send(CloseRequested{}); d.Press(Accept) }, false},
		"cut off":     {func(d *desktest.Desk) { d.Disconnect(0) }, false},
		"older office": {func(d *desktest.Desk) {
			d.Office.Machines.Level = feature.ClosedWindows - 1
			d.Do(queue.PassTime{})
		}, false},
	} {
		d := workingWithPINs()
		d.Office.Machines.Level = office.Level
		d.Do(queue.PassTime{})
		c.prepare(d)

		heartbeat, sends := d.Model.LastHeartbeat()
		if sends != c.want {
			t.Fatalf("%s: it sends a last heartbeat: %t, want %t", name, sends, c.want)
		}
		if !sends {
			continue
		}

		d.Do(heartbeat)
		if desk, _ := d.Office.Queue.Desk("d1"); !desk.There() {
			t.Errorf("%s: a window on another computer has silenced the desk", name)
		}

		d.InFlight = append(d.InFlight, feed.Send{Command: heartbeat})
		d.AnswerPending()
		if desk, _ := d.Office.Queue.Desk("d1"); !desk.Taken() || desk.There() {
			t.Errorf("%s: the desk is %+v, want it taken and silent", name, desk)
		}
	}
}
