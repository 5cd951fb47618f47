package flow_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/globalkeys"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/internal/ui/signin"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// These tests are about an office whose manager has set a PIN, but has not required PINs for the queue.

// seatedAs takes desk 1 under a typed name.
func seatedAs(d *desktest.Desk, name string) *desktest.Desk {
	d.Send(NameTyped{Name: name})
	d.Send(DeskChosen{Desk: "d1"})
	d.Press(SignIn)
	return d
}

// givePIN signs a person in on the open sign-in screen.
func givePIN(d *desktest.Desk, id plan.PersonID) {
	d.Send(signin.Chose{Person: id})
	d.Type(desktest.PINs[id])
}

func signedInAtDesk(d *desktest.Desk) plan.PersonID {
	return d.Office.People.Who("desk-1", "window", d.Now)
}

func TestAnyClerkCallsTicketsWithoutAPIN(t *testing.T) {
	onlyManager := func() *desktest.Desk { return desktest.New().Protect() }
	withStaff := func() *desktest.Desk { return desktest.NewWithStaff().Protect("anna") }
	for _, c := range []struct {
		office               func() *desktest.Desk
		typed, clerk, person string
	}{
		{onlyManager, "Kasia Wrona", "Kasia Wrona", ""},
		{onlyManager, "Zof", "Zof", ""},
		{onlyManager, "Zofia Maj", "Zofia Maj", "zofia"},
		{withStaff, "Kasia Wrona", "Kasia Wrona", ""},
		{withStaff, "Anna", "Anna", ""}, // perhaps a namesake of Anna Kowalska
		{withStaff, "Anna Kos", "Anna Kos", ""},
		{withStaff, "kow", "Anna Kowalska", "anna"},
		{withStaff, "maria los", "Maria Łoś", "maria"}, // she has no PIN
	} {
		d := c.office()
		d.Issue("id", 5, queue.Ordinary)
		seatedAs(d, c.typed).Press(Next)

		desk, _ := d.Office.Queue.Desk("d1")
		if desk.Clerk != c.clerk || desk.Person != c.person || desk.Ticket == "" || signedInAtDesk(d) != "" {
			t.Errorf("%q: the desk is %+v, want %s (%q) with a ticket and nobody signed in", c.typed, desk, c.clerk, c.person)
		}
	}
}

func TestAListedNameIsChosenByArrowsOrByAClick(t *testing.T) {
	for name, input := range map[string][]Msg{
		"arrows": {NameTyped{Name: "Anna"}, SelectionMoved{By: -1}, ActionPressed{Action: SignIn}},
		"click":  {signin.Chose{Person: "anna"}},
	} {
		d := desktest.NewWithStaff().Protect()
		for _, msg := range input {
			d.Send(msg)
		}
		d.Send(SelectionMoved{By: 1}) // the arrows now choose the desk
		d.Press(SignIn)
		if desk, _ := d.Office.Queue.Desk("d1"); desk.Clerk != "Anna Kowalska" {
			t.Errorf("%s: %q sits at the desk, want Anna Kowalska", name, desk.Clerk)
		}
	}
}

func TestAColleaguesSignInLeavesTheDeskWithItsClerk(t *testing.T) {
	d := seatedAs(desktest.New().Protect(), "Kasia")
	d.Press(Lock)
	wantStatus(t, d, "PIN nadaje: Zofia Maj")
	givePIN(d, "zofia")
	wantScreen(t, d, Working)
	if got := english(d.Screen().Subtitle); got != "Kasia · PIN: Zofia Maj" {
		t.Errorf("the header names %q, want both people", got)
	}

	d.Wait(queue.SilentAfter / 2)
	if desk, _ := d.Office.Queue.Desk("d1"); desk.Clerk != "Kasia" || desk.Heard != d.Now {
		t.Errorf("the desk is %+v, want Kasia's heartbeat just now", desk)
	}

	pressAll(d, Leave, StopTicketsAndLeave)
	wantScreen(t, d, SigningIn)
	if signedInAtDesk(d) != "" {
		t.Error("the colleague is still signed in after the desk was left")
	}
}

func TestASignInNeverHoldsUpTheQueue(t *testing.T) {
	for name, leave := range map[string]func(*desktest.Desk){
		"F2":                  func(*desktest.Desk) {},
		"Esc":                 func(d *desktest.Desk) { pressAll(d, Cancel, Cancel); wantScreen(t, d, Working) },
		"a wrong PIN":         func(d *desktest.Desk) { d.Type("999111") },
		"walking away":        func(d *desktest.Desk) { d.Wait(time.Minute); wantScreen(t, d, Working) },
		"a given PIN is left": func(d *desktest.Desk) { givePIN(d, "jan") },
		"idleness":            func(d *desktest.Desk) { givePIN(d, "anna"); d.Wait(11 * time.Minute) },
	} {
		d := seatedAs(desktest.NewWithStaff().Protect("anna", "jan"), "Anna Kowalska")
		d.Press(Lock)
		if d.Screen().SignIn.PIN.Label.Empty() {
			t.Fatal("the clerk is not asked for her own PIN at once")
		}
		leave(d)

		d.Issue("id", 0, queue.Ordinary)
		d.Press(Next)
		d.Wait(time.Second)
		if len(d.Office.Queue.Calls) != 1 || signedInAtDesk(d) != "" {
			t.Errorf("%s: %d calls and %q signed in, want one call and nobody", name, len(d.Office.Queue.Calls), signedInAtDesk(d))
		}
	}
}

func TestTheSystemWideKeyCallsDuringASignIn(t *testing.T) {
	d := seatedAs(desktest.New().Protect(), "Kasia")
	d.Issue("id", 0, queue.Ordinary)
	d.Press(Lock)
	d.Wait(2 * time.Second)
	d.Send(globalkeys.StepJob)
	if len(d.Office.Queue.Calls) != 1 {
		t.Errorf("got %d calls, want one", len(d.Office.Queue.Calls))
	}
}

func TestAClerkWithoutAPINCallsForHelp(t *testing.T) {
	for _, keys := range [][]Action{{CallForHelp}, {Lock, CallForHelp}} {
		d := afterPressing(seatedAs(desktest.New().Protect(), "Kasia"), keys...)
		if last := lastCommand(d).(interface{ Kind() string }).Kind(); !strings.Contains(last, "help") || len(d.Refusals) > 0 {
			t.Errorf("%v: sent %s, refused %v, want a call for help", keys, last, d.Refusals)
		}
	}
}

func TestASignOutDuringAnOutageReachesTheOfficeLater(t *testing.T) {
	d := afterPressing(seatedAs(desktest.New().Protect(), "Kasia"), Lock)
	givePIN(d, "zofia")
	d.Send(feed.Contact{Since: d.Now})
	d.Press(Lock)
	if mentions(d, "Zofia") || signedInAtDesk(d) != "zofia" {
		t.Fatal("want the sign-in to end in the window, before the office hears of it")
	}

	d.Send(feed.Contact{Current: true})
	if d.Wait(time.Second); signedInAtDesk(d) != "" {
		t.Error("the office still counts the sign-in")
	}
}

func TestRequiringPINsExtendsTheLockToTheQueue(t *testing.T) {
	for name, want := range map[string]string{"Anna Kowalska": Locked, "Kasia": SigningIn} {
		for _, keys := range [][]Action{nil, {Lock}} {
			d := afterPressing(seatedAs(desktest.NewWithStaff().Protect("anna"), name), keys...)
			d.Issue("id", 5, queue.Ordinary)
			d.Do(people.RequirePINs{})
			d.Press(Next)
			wantScreen(t, d, want)
			if len(d.Office.Queue.Calls) != 0 {
				t.Errorf("%s has called without a PIN", name)
			}
		}
	}
}

func TestTheFirstPINInterruptsNobody(t *testing.T) {
	d := desktest.NewWithStaff()
	d.Issue("id", 5, queue.Ordinary)
	d.Send(DeskChosen{Desk: "d1"})
	d.Send(signin.Chose{Person: "maria"})
	d.Protect().Wait(time.Hour)
	d.Press(Next)
	d.Press(Next) // the first key may only have shown that she is back
	wantScreen(t, d, Working)
	if len(d.Office.Queue.Calls) != 1 || slices.Contains(d.Refusals, "not_signed_in") {
		t.Errorf("got %d calls and the refusals %v, want one call", len(d.Office.Queue.Calls), d.Refusals)
	}
}

func TestThePINPadHasAWayBackToTheQueue(t *testing.T) {
	d := afterPressing(seatedAs(desktest.NewWithStaff().Protect("anna"), "Anna Kowalska"), Lock)
	if back, _ := d.Screen().Item(string(Lock)); english(back.Label) != "Back to the queue" {
		t.Fatalf("got the button %+v, want the way back", back)
	}

	d.Press(Lock)
	wantScreen(t, d, Working)
}

func TestAClerkSeesThatSheIsSignedIn(t *testing.T) {
	d := annasDeskWith("anna")
	if got := english(d.Screen().Subtitle); got != "Anna Kowalska · signed in" {
		t.Errorf("the header says %q, want her sign-in", got)
	}
	if got := english(afterPressing(d, Lock).Screen().Subtitle); got != "Anna Kowalska" {
		t.Errorf("after her sign-out the header says %q, want only her name", got)
	}
}
