package overview

import (
	"strings"
	"testing"
)

const cashHelpsTax = "adopt plan 2 where cash helps tax after 10 min"

func TestTheStopFormSaysThatHelpWillPause(t *testing.T) {
	for setting, want := range map[string]bool{cashHelpsTax: true, "time passes": false} {
		w := watch(t, setting)
		w.open("tax")
		w.press(shutID)
		w.m.form.duration = unknownDuration
		if got := strings.Contains(w.pageText(), "do not help with this until you resume"); got != want {
			t.Errorf("after %q the form tells of paused help: %t, want %t\n%s", setting, got, want, w.pageText())
		}
	}
}

func TestOrderingHelpInAnOutageShowsItsReason(t *testing.T) {
	w := watch(t, cashHelpsTax, "pause tax for an unknown time because Awaria rejestru")
	w.open("tax")
	w.press(helpID)
	if row, _ := w.row(helpersID, "cash"); !strings.Contains(w.m.localize(row.Detail), "does not help by itself") {
		t.Errorf("got the row %+v, want it to say that its help is paused", row)
	}
	w.pick(helpersID, "cash")
	w.wantText("skips these services until they are resumed", "Reason for the stop: Awaria rejestru")
	w.press(doID)
	if _, isOrdered := w.queue().OrderedHelp("cash", "tax"); !isOrdered {
		t.Error("the help was not ordered")
	}
}

func TestHelpIsNotCalledPausedAfterAVisitDuringTheStop(t *testing.T) {
	w := watch(t, cashHelpsTax, "kiosk issues tax", "desk 3 pauses tax until 14:00",
		"desk 3 finishes", "at 9:40", "desk 3 calls next", "desk 3 starts", "at 9:50", "desk 3 finishes")
	if w.queue().IsHelpPaused("tax") {
		t.Fatal("the office still pauses the help after a call at the service's own desk")
	}

	w.open("tax")
	w.press(helpID)
	if row, _ := w.row(helpersID, "cash"); strings.Contains(w.m.localize(row.Detail), "does not help by itself") {
		t.Errorf("got the row %+v, want it to say that its help goes on", row)
	}
}

func TestOrderedHelpCallsAServiceThatIsPausedForAKnownTime(t *testing.T) {
	w := watch(t, cashHelpsTax, "desk 3 pauses tax until 14:00")
	w.open("tax")
	w.press(helpID)
	w.pick(helpersID, "cash")
	w.wantText("also call these stopped services")
}
