package setup

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/simulation"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
	"okienko/office/rehearsal"
)

// seasoned is a manager whose office has so many working days behind it.
func seasoned(t *testing.T, days int) *manager {
	w := newManager(t, town())
	for day := range days {
		w.office.History.Sealed = append(w.office.History.Sealed, history.Seal{Date: fmt.Sprintf("2026-10-%02d", day+1), Count: 100})
	}
	w.sync()
	w.open("week")
	return w
}

func closingAt(hour calendar.TimeOfDay) func(*plan.Plan) {
	return func(p *plan.Plan) { p.Hours.Week[time.Monday].To = hour * 60 }
}

func (w *manager) runs() (all []simulation.Run) {
	for _, i := range w.sent {
		if run, is := i.(simulation.Run); is {
			all = append(all, run)
		}
	}
	return all
}

func (w *manager) stopped() bool { return slices.Contains(w.sent, Intent(simulation.Stop{})) }

// told returns what the review says of waits.
func (w *manager) told() string {
	b, _ := w.page().Block("simulation")
	return strings.TrimSpace(i18n.Localize("en", b.Text) + " " + i18n.Localize("en", b.Hint))
}

func (w *manager) tells(want string) {
	w.t.Helper()
	if !strings.Contains(w.told(), want) {
		w.t.Fatalf("the review says %q, and not %q", w.told(), want)
	}
}

func gain(run simulation.Run) simulation.Finished {
	return simulation.Finished{Number: run.Number, Report: rehearsal.Report{Days: 20, Office: rehearsal.Result{LongWait: rehearsal.Figure{
		Unchanged: rehearsal.Range{Middle: 41}, Changed: rehearsal.Range{Low: 20, Middle: 24, High: 28}, Verdict: rehearsal.Better,
	}}}}
}

const gained = "long waits would have fallen from about 41 to 20–28 minutes"

func TestAReviewSaysWhatTheChangeWouldHaveDone(t *testing.T) {
	w := seasoned(t, 20)
	w.edit(closingAt(18))
	if len(w.runs()) > 0 {
		t.Fatal("a change is simulated while it is typed")
	}
	w.press(changesID)
	run := w.runs()[0]
	if run.Present.Hours.Week[time.Monday].To != 16*60 || run.Changed.Hours.Week[time.Monday].To != 18*60 {
		t.Fatalf("got a simulation of %v and %v, want closing at 16 and at 18", run.Present.Hours, run.Changed.Hours)
	}
	w.update(simulation.Progress{Number: run.Number, Percent: 40})
	w.tells("40%")
	w.update(gain(run))
	w.press(backID, changesID)
	w.update(feed.Tick{Now: morning})
	w.tells(gained)
	w.press(simulation.DetailsID)
	w.update(page.Chose{ID: "simulation_measure", Option: 3})
	if w.block("simulation_measure").Chosen != 3 {
		t.Error("overtime is not shown")
	}
	w.apply()
	if w.office.Queue.Plan.Hours.Week[time.Monday].To != 18*60 || !w.m.AtHome() || len(w.runs()) != 1 {
		t.Errorf("applied from the details, after %d runs, the page is %s, want one run and the first page", len(w.runs()), w.page().Name)
	}
	w.press(undoID)
	if back := w.runs()[1]; back.Changed.Hours.Week[time.Monday].To != 16*60 {
		t.Errorf("undoing simulates %v, want closing at 16", back.Changed.Hours)
	}
}

func TestAResultIsNeverShownForAnotherChange(t *testing.T) {
	for name, overtake := range map[string]func(*manager){
		"another draft": func(w *manager) { w.press(backID); w.edit(closingAt(17)); w.press(changesID) },
		"another plan": func(w *manager) {
			p := edit.Clone(w.office.Queue.Plan)
			p.Revision, p.Rules.GraceMinutes = p.Revision+1, 7
			w.execute(queue.AdoptPlan{Plan: p})
			w.sync()
		},
		"an office file": func(w *manager) {
			p := town()
			closingAt(12)(&p)
			w.update(page.FileChosen{ID: importID}, FileRead{Plan: p})
		},
	} {
		for _, late := range []bool{false, true} {
			w := seasoned(t, 20)
			w.edit(closingAt(18))
			w.press(changesID)
			if !late {
				w.update(gain(w.runs()[0]))
				w.press(simulation.DetailsID, backID)
			}
			overtake(w)
			w.update(gain(w.runs()[0]))
			if strings.Contains(w.told(), gained) || len(w.runs()) != 2 || w.stopped() != late {
				t.Fatalf("after %s, late %v: %d runs, and %q, want two runs and no old result", name, late, len(w.runs()), w.told())
			}
			w.update(gain(w.runs()[1]))
			w.tells(gained)
			w.edit(closingAt(10))
			if w.told() != "" {
				t.Errorf("before the next message the page says %q, want nothing", w.told())
			}
		}
	}
}

func TestASimulationHoldsNothingUp(t *testing.T) {
	w := seasoned(t, 20)
	w.edit(closingAt(18))
	w.press(changesID, "simulation_stop")
	w.update(gain(w.runs()[0]))
	w.tells("You stopped")
	w.press("simulation_again")
	w.update(simulation.Finished{Number: w.runs()[1].Number, Reason: "pastdays.no_answer"})
	w.tells("could not be loaded")
	w.press("simulation_again")
	w.sent = nil
	w.apply()
	if w.office.Queue.Plan.Revision != 2 || !w.stopped() || len(w.runs()) > 0 {
		t.Errorf("applying while it runs sends %+v, want the plan and a stop", w.sent)
	}
}

func TestNotEveryChangeIsSimulated(t *testing.T) {
	for name, c := range map[string]struct {
		days   int
		change func(*plan.Plan)
		says   string
	}{
		"a name":         {20, func(p *plan.Plan) { p.Name.PL = "Ratusz" }, ""},
		"a mistake":      {20, func(p *plan.Plan) { closingAt(18)(p); p.Services[0].Minutes = -1 }, ""},
		"a young office": {4, closingAt(18), "There is too little history to tell how waiting would change. That takes at least 5 past days with tickets. Available: 4."},
	} {
		w := seasoned(t, c.days)
		w.edit(c.change)
		w.press(changesID)
		if w.told() != c.says || len(w.runs()) > 0 {
			t.Errorf("%s: %d runs, and %q, want no run and %q", name, len(w.runs()), w.told(), c.says)
		}
	}
}
