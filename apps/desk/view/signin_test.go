package view_test

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/office/feature"
	"okienko/office/queue"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

func TestAClickOnATakenDeskSaysWhoCanFreeIt(t *testing.T) {
	d := desktest.New()
	d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
	l := start(t, d)
	type row interface {
		fyne.Accessible
		fyne.Tappable
		desktop.Mouseable
	}
	for _, o := range l.focusables() {
		list, is := o.(*widgets.QueueList)
		if !is {
			continue
		}
		for _, part := range test.WidgetRenderer(list).Objects() {
			if r, is := part.(row); is && strings.Contains(r.AccessibilityLabel(), "Jan Nowak") {
				r.MouseDown(&desktop.MouseEvent{Button: desktop.MouseButtonPrimary})
				r.MouseUp(&desktop.MouseEvent{Button: desktop.MouseButtonPrimary})
				r.Tapped(&fyne.PointEvent{})
			}
		}
	}
	l.deliver()
	if d.Screen().StatusLine.Text.Key != "desk.reason_taken" {
		t.Errorf("got %+v, want desk.reason_taken", d.Screen().StatusLine)
	}
}

func TestPicturesOfADeskLeftTakenOnThisComputer(t *testing.T) {
	byName := desktest.New()
	byName.Issue("id", 5, queue.Ordinary)
	byName.SignIn("d1")
	byName.Do(queue.CallNext{Desk: "d1"})
	byName.Reopen("desk-1")
	byName.Send(flow.NameTyped{Name: "Ewa Lis"})
	byName.Send(flow.DeskChosen{Desk: "d1"})
	byName.Press(action.SignIn)

	withPIN := desktest.NewWithPINs()
	withPIN.Office.Machines.Level = feature.DeskHandover - 1 // which waits for the first window to time out
	withPIN.SignInWithPIN("ewa", "d1")
	withPIN.Wait(time.Second)
	withPIN.Reopen("desk-1")
	withPIN.SignInWithPIN("anna", "d1")

	for name, d := range map[string]*desktest.Desk{"take-over-pl": byName, "take-over-later-pl": withPIN} {
		w := open(t, 1100, 720)
		w.Show(d.Screen())
		golden.Screen(t, name, w.canvas, w.picture)
	}
}

func TestAClickOnTheNameChangesThePerson(t *testing.T) {
	d := desktest.New()
	d.SignIn("d1")
	w := open(t, 1100, 720)
	w.Show(d.Screen())
	w.picture()

	for _, o := range parts(w.View) {
		if b, ok := o.(*widgets.Button); ok && b.Visible() && strings.HasPrefix(b.View().Label, "Anna Kowalska") {
			b.Tapped(&fyne.PointEvent{})
		}
	}
	for _, msg := range w.sent {
		d.Send(msg)
	}
	if got := d.Screen().Title.Key; got != "desk.title_handover" {
		t.Errorf("the title is %q, want the question who takes over", got)
	}
}
