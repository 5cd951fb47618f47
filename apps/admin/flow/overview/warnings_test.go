package overview

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/internal/ui/page"
	"okienko/office/advice"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// quiet is the morning once the tax desk is free, and the civil desks are busy.
func quiet(t *testing.T, lines string) *supervisor {
	t.Helper()
	return watch(t, strings.Split("desk 1 calls next;desk 2 calls next;desk 3 finishes;"+lines, ";")...)
}

func (w *supervisor) wantConcern(want bool) {
	w.t.Helper()
	all := w.m.Warnings(window)
	if !want && all != nil || want && (len(all) != 1 || w.m.localize(all[0].Text) != "Podatki: people are waiting, and nobody is calling them.") {
		w.t.Errorf("at %s: got %+v, want one concern about taxes: %t", w.m.clock(w.m.now), all, want)
	}
}

func TestTheManagerIsToldAsTimePasses(t *testing.T) {
	w := quiet(t, "desk 3 is left;desk 3 is watched;kiosk issues tax")
	w.after(queue.AwayAfter - time.Second)
	w.wantConcern(false)
	w.after(time.Second)
	w.wantConcern(true)
}

func TestADeskThatIsAway(t *testing.T) {
	w := quiet(t, "kiosk issues tax;at 9:42;desk 3 reports Ewa away")
	w.wantConcern(true)
	w.wantRow(departmentsID, "tax", "0 of 1 · Ewa (does not answer)")
	w.happens("desk 3 reports Ewa here")
	w.wantConcern(false)
	w.wantRow(departmentsID, "tax", "1 of 1 · Ewa")
}

func TestOrdinaryWorkNeedsNoAttention(t *testing.T) {
	const crowd = "kiosk issues tax;kiosk issues tax;desk 3 calls next;at 10:00"
	for name, lines := range map[string]string{
		"a crowd and a long visit": crowd,
		"a change of shift":        crowd + ";desk 3 finishes;desk 3 is still Ewa's;desk 3 is left;at 10:04",
		"a break":                  "desk 3 takes a break;kiosk issues tax;at 9:45",
		"just put back":            "desk 3 is left;kiosk issues tax;desk 1 cancels B002;at 9:50;desk 3 is watched;desk 1 lets B002 wait again last",
	} {
		t.Run(name, func(t *testing.T) { quiet(t, lines).wantConcern(false) })
	}
}

const onLeave = "adopt plan 2 where desk 3 is absent from 2026-11-20 to 2026-12-04"

func TestADepartmentOnLeaveIsClosedWithoutAWarning(t *testing.T) {
	w := quiet(t, onLeave+";at 9:50")
	w.queue().Plan.Hours.Week[time.Monday] = calendar.Span{From: 8 * 60, To: 16 * 60}
	w.sendState()
	w.wantConcern(false)
	w.wantRow(departmentsID, "tax", "|closed, reopens 7 December|0 of 1")
	w.open("tax")
	w.wantRow(servicesID, "tax", "closed, reopens 7 December")
	w.wantRow(desksID, "d3", "|absent")
	if note, _ := w.m.Page(window).Block("state"); note.Severity != page.Info {
		t.Errorf("got the note %+v, want no warning", note)
	}
	w.happens("desk 3 is left", "desk 3 taken by Iga")
	if strings.Contains(w.pageText(), "reopens") {
		t.Errorf("with a stand-in: got %s, want it open", w.pageText())
	}
}

func TestThoseLeftWaitingAreReportedButAnAbsentDeskIsNotAdvised(t *testing.T) {
	w := quiet(t, "kiosk issues tax;kiosk issues tax;desk 3 is left;at 9:50")
	for _, want := range []bool{true, false} {
		w.wantConcern(true)
		if got := slices.ContainsFunc(advice.Options(w.queue(), w.m.now), func(o advice.Option) bool { return o.Desk == "d3" }); got != want {
			t.Errorf("advice to open the desk: got %t, want %t", got, want)
		}
		w.happens(onLeave)
	}
}

func TestTheManagerIsSignalledOnceIfNoFrontOfficeHears(t *testing.T) {
	for front, want := range map[plan.DepartmentID]int{"": 1, "tax": 1, "civil": 0} {
		w := quiet(t, "kiosk issues tax")
		w.queue().Plan.FrontOffice = front
		w.happens("desk 3 reports Ewa away")
		for range 3 {
			w.after(time.Minute)
		}
		if got := w.signals; got != want {
			t.Errorf("with the front office %q: got %d signals, want %d", front, got, want)
		}
	}
}
