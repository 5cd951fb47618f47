package flow_test

import (
	"slices"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/office/queue"
)

// sentFromRegistry returns Anna's window, where a resident whom the registrar has sent on is called.
func sentFromRegistry(comesBack bool) *desktest.Desk {
	d := inEnglish(desktest.New())
	d.SignIn("d1")
	d.Do(queue.TakeDesk{Desk: "d4", Clerk: "Dorota Król"})
	id := d.Issue("birth", 5, queue.Ordinary)
	d.Do(queue.CallTicket{Desk: "d4", Ticket: id})
	d.Do(queue.TransferTicket{Desk: "d4", Ticket: id, Service: "move", Back: comesBack})
	d.Press(Next)
	d.Wait(time.Minute)
	return d
}

func TestTheClerkIsToldWhereAResidentGoesBack(t *testing.T) {
	const where = "Dorota Król, desk 4, room 3"
	saysWhere := func(m Badge) bool { return english(m.Text) == "then goes back: "+where }
	for _, comesBack := range []bool{true, false} {
		d := sentFromRegistry(comesBack)
		if marks := d.Screen().Current.Badges; slices.ContainsFunc(marks, saysWhere) != comesBack {
			t.Errorf("comes back %v: the marks are %+v", comesBack, marks)
		}
		want := "C001 is finished."
		if comesBack {
			want = "C001 goes back, and will be called: " + where + ". Wait: at once."
		}
		d.MakesForecasts = true
		d.Press(Finish)
		d.Wait(time.Second)
		if got := english(d.Screen().StatusLine.Text); got != want {
			t.Errorf("the line says %q, want %q", got, want)
		}
	}
}

func TestFinishingAndCallingAlsoSaysWhereTheResidentGoes(t *testing.T) {
	d := sentFromRegistry(true)
	d.Issue("id", 0, queue.Ordinary)
	pressAll(d, Arrived, Next, Next)
	s := d.Screen()
	if s.Current.Number != "A001" || s.StatusLine.Text.Key != "desk.did.sent_back" {
		t.Errorf("with %q in hand the line says %+v, want A001 and desk.did.sent_back", s.Current.Number, s.StatusLine.Text)
	}
}
