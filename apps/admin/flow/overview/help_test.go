package overview

import (
	"slices"
	"strings"
	"testing"

	"okienko/office/people"
	"okienko/office/plan"
)

const (
	helpedServicesID = "helped_services"
	endCashHelpID    = "end_help:cash/civil"
	cashHelps        = "“Kasa” is helping “Sprawy obywatelskie”."
)

// fillInHelp fills in the form that lets the cash desk help the civil department.
func (w *supervisor) fillInHelp(services ...string) {
	w.m.nav.GoHome()
	w.pick(departmentsID, "civil")
	w.press(helpID)
	for _, id := range services {
		w.pick(helpedServicesID, id)
	}
	w.pick(helpersID, "cash")
}

func (w *supervisor) wantCashCalls(want ...plan.ServiceID) {
	w.t.Helper()
	if got := w.queue().ServedAt("d4"); !slices.Equal(got, want) {
		w.t.Errorf("the cash desk calls %v, want %v", got, want)
	}
}

func (w *supervisor) wantHelpNotes(want int) {
	w.t.Helper()
	if said := w.pageText(); strings.Count(said, "is helping") != want {
		w.t.Errorf("want %d notes about help, got:\n%s", want, said)
	}
}

func TestHelpWithOneService(t *testing.T) {
	w := watch(t)
	w.fillInHelp("passport")
	w.wantText("Only these services: Paszport.")
	w.press(doID)
	w.wantCashCalls("passport", "pay")
	w.wantText(cashHelps + " Ordered only for: Paszport.")
	w.press(endCashHelpID)
	w.wantCashCalls("pay")
	w.wantHelpNotes(0)
	w.press(undoID)
	w.wantCashCalls("passport", "pay")
}

func TestOrderedHelpIsChangedAndRestored(t *testing.T) {
	for before, want := range map[string][]plan.ServiceID{
		"staff let cash help civil":              {"id-card", "passport", "pay"},
		"staff let cash help civil with id-card": {"id-card", "pay"},
	} {
		w := watch(t, before)
		w.fillInHelp("passport")
		w.wantText("This replaces its help")
		w.press(doID)
		w.wantCashCalls("passport", "pay")
		w.press(undoID)
		w.wantCashCalls(want...)
	}
}

func TestOrderingTheSameHelpSaysSo(t *testing.T) {
	w := watch(t, "staff let cash help civil with passport")
	w.fillInHelp("passport")
	w.press(doID)
	w.wantText("already helps with these services")
	if len(w.sent) > 0 {
		t.Errorf("sent %v, want nothing", w.sent)
	}
}

func TestAllKindsOfHelpAreOneNoteWithOneButton(t *testing.T) {
	w := watch(t, "adopt plan 2 where cash helps civil after 60 min", "desk 4 also helps civil", "staff let cash help civil with passport")
	w.wantHelpNotes(1)
	w.wantText("Ordered only for: Paszport. Ticked in My desk: Piotr.")
	w.press(endCashHelpID)
	w.wantCashCalls("pay")
	w.wantHelpNotes(0)
	w.wantText("only after a long wait")
}

func TestHelpThatBeganByItselfIsShownWhileSomebodyGivesIt(t *testing.T) {
	w := watch(t, "adopt plan 2 where cash helps civil after 40 min")
	w.wantHelpNotes(0)
	w.happens("at 9:41")
	w.wantText(cashHelps + " It helps by itself while somebody has waited over 40 minutes.")
	if _, isOffered := w.m.Page(window).Item(endCashHelpID); isOffered {
		t.Error("a button offers to end help that only the queue ends")
	}
	w.happens("desk 4 takes a break")
	w.wantHelpNotes(0)
}

func TestEndingAClerksHelpNeedsTheRightInHerDepartment(t *testing.T) {
	w := watch(t, "adopt plan 2 where cash helps civil after 60 min", "desk 4 also helps civil")
	w.queue().Plan.People = []plan.Person{{ID: "anna", Grants: []plan.Grant{{Role: plan.Manager}}}}
	w.office.State.People.PINs = []people.PIN{{Person: "anna"}}
	w.sendState()
	if end, _ := w.m.Page(window).Item(endCashHelpID); !end.Off {
		t.Errorf("got %+v for somebody without rights, want a disabled button", end)
	}
}

func TestHelpForTwoHoursEndsByItself(t *testing.T) {
	w := watch(t, "at 10:00", "staff let cash help civil")
	w.fillInHelp()
	w.choose(untilID, 2)
	w.press(doID)
	w.wantText("Ordered in Management. The help ends by itself at 12:00.")
	w.press(endCashHelpID)
	w.press(undoID)
	w.happens("at 11:59")
	w.wantCashCalls("id-card", "passport", "pay")
	w.happens("at 12:00")
	w.wantCashCalls("pay")
	w.wantHelpNotes(0)
}
