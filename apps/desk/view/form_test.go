package view_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"okienko/apps/desk/desktest"
	"okienko/office/queue"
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
	if l.deliver(); d.Screen().Line.Text.Key != "desk.reason_taken" {
		t.Errorf("it says %+v", d.Screen().Line)
	}
}
