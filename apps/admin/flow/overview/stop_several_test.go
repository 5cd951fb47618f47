package overview

import (
	"slices"
	"testing"

	"okienko/office/plan"
	"okienko/office/queue"
)

const resumeID = "resume"

// withThreeServices gives the civil department a third service, and opens its stop form with the first two ticked.
func withThreeServices(t *testing.T) *supervisor {
	w := followingTheCalendar(t)
	p := w.queue().Plan
	p.Revision++
	third, _ := p.Service("passport")
	third.ID = "residence"
	third.Name = plan.Names{PL: "Meldunek"}
	p.Services = append(slices.Clone(p.Services), third)
	p.Desks = slices.Clone(p.Desks)
	p.Desks[0].Services = append(slices.Clone(p.Desks[0].Services), third.ID)
	w.office.Do(queue.AdoptPlan{Plan: p})
	w.sendState()

	w.open("civil")
	w.press(shutID)
	w.pick(whichID, "id-card")
	w.pick(whichID, "passport")
	return w
}

func (w *supervisor) wantHalted(want ...plan.ServiceID) {
	w.t.Helper()
	if got := w.m.haltedAmong(w.m.wholeDepartment()); !slices.Equal(got, want) {
		w.t.Fatalf("got %v without tickets, want %v; the page says\n%s", got, want, w.pageText())
	}
}

func TestSeveralServicesStopAtOnceAndResumeFromTheDepartmentsRow(t *testing.T) {
	w := withThreeServices(t)
	w.choose(untilID, forUnknown)
	w.wantText("Dowód osobisty; Paszport", "only by hand")
	w.press(doID)
	w.wantHalted("id-card", "passport")

	w.m.nav.GoHome()
	w.pick(departmentsID, "civil")
	w.press(resumeID)
	w.press(doID)
	w.wantHalted()
}

func TestResumingAnInterruptionLeavesAnotherStop(t *testing.T) {
	w := withThreeServices(t)
	w.choose(untilID, forUnknown)
	w.press(doID)
	w.office.Do(queue.StopService{Service: "residence"})
	w.sendState()

	w.press(shutID)
	w.press(doID)
	w.wantHalted("residence")
}

func TestOneOfSeveralClosedServicesResumes(t *testing.T) {
	w := withThreeServices(t)
	w.choose(untilID, forToday)
	w.choose(servingID, stopServing)
	w.press(doID)
	w.wantHalted("id-card", "passport")

	w.press(resumeID)
	w.pick(whichID, "id-card") // unticks it
	w.press(doID)
	w.wantHalted("id-card")

	w.press("undo")
	w.wantHalted("id-card", "passport")
	w.press(resumeID)
	w.press(doID)
	if got := w.queue().Plan.Calendar; len(got) != 0 {
		t.Errorf("got the entries %+v, want none", got)
	}
}

func TestNobodyIsBlamedForNotCallingInAnInterruption(t *testing.T) {
	w := withThreeServices(t)
	w.choose(untilID, forUnknown)
	w.press(doID)
	if got := w.m.shownStatus(); len(got.waiting) == 0 || got.state != working {
		t.Errorf("got the state %q with %d waiting, want the department at work", got.state, len(got.waiting))
	}
}
