package flow_test

import (
	"testing"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// wantClerk checks that desk 1 is open, and who has it.
func wantClerk(t *testing.T, d *desktest.Desk, want string) {
	t.Helper()
	if desk, _ := d.Office.Queue.Desk("d1"); !desk.Open() || desk.Clerk != want {
		t.Fatalf("desk 1 is %+v, want it open for %s; refusals: %v", desk, want, d.Refusals)
	}
}

// wantNoSignIn checks that the office counts nobody as signed in at the window.
func wantNoSignIn(t *testing.T, d *desktest.Desk) {
	t.Helper()
	if who := d.Office.People.Who("desk-1", "window", d.Now); who != "" {
		t.Errorf("%s is still signed in", who)
	}
}

func TestAColleagueTakesOverAnOpenDesk(t *testing.T) {
	d := withWaiting(2, office.Level, true)
	d.Press(ChangePerson)
	wantScreen(t, d, SigningIn)
	wantClerk(t, d, "Anna Kowalska")
	if form := d.Screen().SignIn; form.Name != "" || len(form.Desks) != 0 {
		t.Errorf("the form is %+v, want only an empty name", form)
	}

	d.Send(NameTyped{"Ewa"})
	d.Press(SignIn)
	wantScreen(t, d, Working)
	wantClerk(t, d, "Ewa")
}

func TestNobodyTakesOverDuringAVisit(t *testing.T) {
	d := afterPressing(inEnglish(withWaiting(2, office.Level, true)), Next, ChangePerson)
	wantScreen(t, d, Working)
	if got := d.Screen().StatusLine.Text.Key; got != "desk.reason_in_hand" {
		t.Errorf("got %q, want the advice to finish first", got)
	}
}

func TestEscCancelsAHandover(t *testing.T) {
	d := afterPressing(withWaiting(2, office.Level, true), ChangePerson)
	d.Send(NameTyped{"Ew"})
	pressAll(d, Cancel, Next)
	wantClerk(t, d, "Anna Kowalska")
	if d.Screen().Current.Number == "" {
		t.Error("the clerk cannot call after cancelling")
	}
}

func TestAHandoverEndsWhenTheDeskIsFreed(t *testing.T) {
	d := afterPressing(withWaiting(2, office.Level, true), ChangePerson)
	d.Do(queue.LeaveDesk{Desk: "d1"})
	d.Press(Cancel)
	wantScreen(t, d, SigningIn)
	if len(d.Screen().SignIn.Desks) < 2 {
		t.Error("the form offers no other desks")
	}
}

func TestAHandoverNeedsAPINWhereTheQueueDoes(t *testing.T) {
	d := desktest.NewWithPINs()
	d.Office.Machines.Level = office.Level
	d.SignInWithPIN("ewa", "d1")
	d.Press(ChangePerson)
	wantNoSignIn(t, d)

	d.Press(Cancel)
	wantScreen(t, d, Locked)
	d.Type(desktest.PINs["ewa"])
	wantScreen(t, d, Working)

	d.Press(ChangePerson)
	d.Send(signin.Chose{Person: "anna"})
	d.Type(desktest.PINs["ewa"])
	wantScreen(t, d, SigningIn)
	wantClerk(t, d, "Ewa Lis")

	d.Type(desktest.PINs["anna"])
	wantScreen(t, d, Working)
	wantClerk(t, d, "Anna Kowalska")
}

func TestAHandoverLeavesNoPersonalDataAtAnOpenQueue(t *testing.T) {
	endings := map[string]func(*desktest.Desk){
		"cancelled":     func(d *desktest.Desk) { d.Press(Cancel) },
		"a colleague":   func(d *desktest.Desk) { d.Send(NameTyped{"Ewa Lis"}); d.Press(SignIn) },
		"the same name": func(d *desktest.Desk) { d.Send(NameTyped{"Anna Kowalska"}); d.Press(SignIn) },
	}
	for name, end := range endings {
		t.Run(name, func(t *testing.T) {
			d := desktest.NewWithStaff().OfferAppointments().EnableSurnames()
			b := d.BookFor(booking.Contact{Name: "Wiśniewska"}, "id", desktest.At(0, 11, 0))
			d.Protect("anna").SignIn("d1")
			d.Press(Lock)
			d.Type(desktest.PINs["anna"])
			d.Press(Search)
			if !mentions(d, "Wiśniewska") {
				t.Fatal("the surname is not shown after the sign-in")
			}
			clickRow(d, string(b.ID))

			d.Press(ChangePerson)
			wantNoSignIn(t, d)
			end(d)
			wantScreen(t, d, Working)
			for _, key := range []Action{Search, OpenDiary, Book} {
				if d.Press(key); mentions(d, "Wiśniewska") {
					t.Errorf("%s shows the surname", key)
				}
			}
		})
	}
}
