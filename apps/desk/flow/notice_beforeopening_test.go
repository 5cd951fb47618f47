package flow_test

import (
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// switchedOff returns a new window at 7:25 on a later day. Anna ended Monday by switching her computer off.
func switchedOff(days int) *desktest.Desk {
	d := desktest.NewWithPINs()
	d.Office.Machines.Level = office.Level
	d.SignInWithPIN("anna", "d1")
	d.Wait(time.Minute)
	for range 2 * queue.SilentAfter / time.Second {
		d.Now = d.Now.Add(time.Second)
		d.Do(queue.PassTime{})
	}
	d.Do(queue.CloseDay{})
	d.Now = desktest.At(days, 7, 25)
	d.Model = New(Config{Languages: []string{"pl"}, Zone: desktest.Warsaw, Machine: "desk-1"})
	d.Send(ClientIdentified{Client: "window"})
	d.Do(queue.PassTime{})
	d.Send(feed.Contact{Current: true})
	return d
}

func TestAnEarlyClerkReadsWhenTheOfficeOpens(t *testing.T) {
	d := switchedOff(1)
	d.SignInWithPIN("anna", "d1")
	s := d.Screen()
	if n := s.Notices; len(n) != 1 || n[0].Severity != Info || n[0].Button.ID != "" {
		t.Errorf("got %+v, want one calm notice, without a button that she may not use", n)
	}
	if got := english(s.Current.State); got != "We open at 8:00" {
		t.Errorf("the panel says %q, want the opening time", got)
	}
	if got := english(s.Step.Detail[0]); got != "not open yet" {
		t.Errorf("the main button says %q, want \"not open yet\"", got)
	}
}

func TestADayThatWillNotOpenStillWarns(t *testing.T) {
	saturday := switchedOff(5)
	saturday.SignInWithPIN("anna", "d1")
	closedEarly := desktest.NewBeforeOpening()
	closedEarly.Now = desktest.At(0, 7, 25)
	closedEarly.SignIn("d1")
	pressAll(closedEarly, OpenDay, OpenDay)
	closedEarly.Do(queue.CloseDay{})
	for name, d := range map[string]*desktest.Desk{"Saturday": saturday, "closed by hand": closedEarly} {
		if n := d.Screen().Notices; len(n) != 1 || n[0].Severity != Warning || n[0].Text.Key != "desk.closed" {
			t.Errorf("%s: got %+v, want the warning desk.closed", name, n)
		}
	}
}

func TestHerOwnDeskIsNotShownAsTaken(t *testing.T) {
	for person, want := range map[plan.PersonID]string{"anna": "your desk", "jan": "taken: Anna Kowalska"} {
		d := switchedOff(1)
		d.Send(signin.Chose{Person: person})
		if got := english(d.Screen().SignIn.Desks[0].TakenBy); got != want {
			t.Errorf("%s reads %q, want %q", person, got, want)
		}
	}
}

func TestHerOwnDeskIsNotShownAsTakenWithoutPINs(t *testing.T) {
	for machine, want := range map[string]string{"desk-1": "your desk", "desk-2": "taken: Anna Kowalska"} {
		d := desktest.NewWithStaff()
		d.Send(signin.Chose{Person: "anna"})
		d.Office.Queue.Desks[0].Clerk = "Anna Kowalska"
		d.Office.Queue.Desks[0].Machine = machine
		d.Do(queue.PassTime{})
		if got := english(d.Screen().SignIn.Desks[0].TakenBy); got != want {
			t.Errorf("a desk taken on %s reads %q, want %q", machine, got, want)
		}
	}
}

func TestAnEarlyClerkCountsAsPresent(t *testing.T) {
	d := switchedOff(1)
	if desk, _ := d.Office.Queue.Desk("d1"); desk.There() {
		t.Fatal("the desk counts as attended while its computer is off")
	}
	d.SignInWithPIN("anna", "d1")
	for minute := range 12 {
		d.Wait(time.Minute)
		d.Do(queue.PassTime{})
		if desk, _ := d.Office.Queue.Desk("d1"); !desk.There() {
			t.Fatalf("after %d minutes the desk counts as unattended", minute+1)
		}
	}
}

func TestAWindowLeftOnSendsNoHeartbeatsAtNight(t *testing.T) {
	d := workingWithPINs()
	d.Do(queue.CloseDay{})
	sent := len(d.Sent)
	d.Now = desktest.At(1, 3, 0)
	idle(d, 5*time.Minute)
	if len(d.Sent) > sent {
		t.Errorf("it sent %+v, want nothing", d.Sent[sent:])
	}
}
