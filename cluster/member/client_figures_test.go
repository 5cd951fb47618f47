package member_test

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/internal/machine/secrets"
	"okienko/office"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/virtual"
)

// twoDays returns a one-member office with three tickets on Monday, one of them served, and one on
// Tuesday, which is still open.
func twoDays(t *testing.T) (*clustertest.Office, *clustertest.Window) {
	t.Helper()
	var c clock
	c.set("2026-11-23 12:00")
	o := clustertest.Prepare(t, 1, officetest.Plan(nineToFive))
	o.Tune("m1", func(cfg *member.Config) {
		cfg.Clock = c.now
		cfg.History = 50 * time.Millisecond
		cfg.Rehearsal.OwnTime = true
	})
	o.Start("m1")

	w := o.Window("m1")
	w.Until(dayIs("2026-11-23", true))
	w.Until("all are registered", func(s *office.State) bool { return len(s.Machines.Machines) >= 2 })
	for range 3 {
		w.Must(clustertest.Issue())
	}
	w.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
	w.Must(queue.CallNext{Desk: "d1"})
	w.Must(queue.StartServing{Desk: "d1"})
	w.Must(queue.FinishServing{Desk: "d1"})
	w.Must(queue.CloseDay{})

	c.set("2026-11-24 03:00")
	w.Until(sealed(1))
	c.set("2026-11-24 09:00")
	w.Until(dayIs("2026-11-24", true))
	w.Must(clustertest.Issue())
	return o, w
}

var week = stats.Query{From: "2026-11-23", To: "2026-11-29", By: stats.ByDay}

func ask(t *testing.T, w *clustertest.Window, q stats.Query) stats.Report {
	t.Helper()
	r, err := w.Figures(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// TestFiguresOfDaysPastAndPresent queries one sealed day and one that is still in the state.
func TestFiguresOfDaysPastAndPresent(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := twoDays(t)
		r := ask(t, w, week)
		if len(r.Rows) != 2 || r.Rows[0].Issued != 3 || r.Rows[0].Served != 1 || r.Rows[0].Left != 2 || r.Rows[1].Open != 1 || r.Missing != 0 {
			t.Fatalf("told: got %+v", r)
		}
		file, err := o.Running("m1").DayFile(w.State().History.Sealed[0])
		if err != nil {
			t.Fatal(err)
		}
		day, err := history.Decode(file)
		if err != nil {
			t.Fatal(err)
		}
		monday := stats.Query{From: "2026-11-23", To: "2026-11-23"}
		fold, sum := stats.NewFold(monday), stats.Summarize(day, warsaw(t), 0)
		fold.Add(&sum)
		if told, counted := ask(t, w, monday), fold.Report(); !reflect.DeepEqual(told, counted) {
			t.Errorf("told was\n%+v\nand the day's file gives\n%+v", told, counted)
		}
		o.Stop("m1") // derived data may be lost
		if err := os.Remove(filepath.Join(o.Dir("m1"), "summaries")); err != nil {
			t.Fatal(err)
		}
		o.Start("m1")
		w.Until(dayIs("2026-11-24", true))
		if again := ask(t, w, monday); !reflect.DeepEqual(again, fold.Report()) {
			t.Errorf("counted anew it is\n%+v", again)
		}
	})
}

func warsaw(t *testing.T) *time.Location {
	t.Helper()
	zone, err := time.LoadLocation("Europe/Warsaw")
	if err != nil {
		t.Fatal(err)
	}
	return zone
}

// Figures that lack a day must not look complete.
func TestMissingDaysAreReported(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := twoDays(t)
		if r := ask(t, w, week); r.Missing != 0 || !r.Today {
			t.Errorf("told: got %+v; want Missing 0 and Today true", r)
		}
		if err := o.Running("m1").LoseDay(w.State().History.Sealed[0]); err != nil {
			t.Fatal(err)
		}
		if r := ask(t, w, week); r.Missing != 1 || r.Days != 1 {
			t.Errorf("told: got %+v; want Missing 1 and Days 1", r)
		}
	})
}

// Only staff computers may query figures, and clerks get no per-clerk figures.
func TestWhoMayAskForFigures(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := twoDays(t)
		byClerk := week
		byClerk.By = stats.ByClerk
		if r := ask(t, w, byClerk); len(r.Rows) != 2 || r.Rows[1].Key != "Anna" {
			t.Errorf("the manager is told %+v", r.Rows)
		}
		clerk := clustertest.Watch(t, cluster.ClientConfig{Identity: o.Identity("clerk"), Members: o.Members})
		if r := ask(t, clerk, week); r.All.Issued != 4 {
			t.Errorf("a clerk is told %+v, want All.Issued 4", r)
		}
		if _, err := clerk.Figures(t.Context(), byClerk); !refusedWith(err, "not_allowed") {
			t.Errorf("a clerk asks for clerks: %v", err)
		}
		for _, who := range []string{"door", "board"} {
			public := clustertest.Watch(t, cluster.ClientConfig{Identity: o.Identity(who), Members: o.Members})
			if _, err := public.Figures(t.Context(), week); !refusedWith(err, "not_allowed") {
				t.Errorf("%s asks: %v", who, err)
			}
		}
	})
}

func refusedWith(err error, code string) bool {
	refused, ok := errors.AsType[*cluster.RefusedError](err)
	return ok && refused.Code == code
}

// An invalid request is refused rather than left unanswered.
func TestInvalidPastDayRequests(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		_, w := twoDays(t)
		for _, q := range []stats.Query{
			{}, {From: "2026-11-23", To: "2026-11-22"}, {From: "yesterday", To: "z"}, {From: "2026-11-23", To: "2026-11-23", By: "shoe size"},
		} {
			if _, err := w.Figures(t.Context(), q); !refusedWith(err, "wrong_request") {
				t.Errorf("%+v: %v", q, err)
			}
		}
		if err := w.Ask(t.Context(), cluster.AboutFigures, "all", nil); !refusedWith(err, "wrong_request") {
			t.Errorf("a question that is a string: %v", err)
		}
	})
}

// Zofia may edit people everywhere, but may see the figures of only one department.
func TestFiguresRequirePermissionPerDepartment(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan(officetest.WithPeople, func(p *plan.Plan) {
			p.Roles = []plan.Role{{ID: "staff", Name: plan.Names{PL: "Kadry"}, Rights: []plan.Right{plan.EditPeople}}}
			p.People[3].Grants = []plan.Grant{{Role: "staff"}, {Role: plan.Supervisor, Departments: []plan.DepartmentID{"tax"}}}
		}))
		w := first.Window()
		w.Until("the secret", func(s *office.State) bool { return s.People.Pepper.Shared() })
		keeper, pepper := secrets.New(first.Keys.Sealing), w.State().People.Pepper
		set, err := keeper.SetPIN("zofia", pepper, "735281")
		if err != nil {
			t.Fatal(err)
		}
		w.Must(set)
		known, _ := w.State().People.PIN("zofia")
		proof, err := keeper.SignIn(known, pepper, "735281", first.Credentials().Machine, w.Name())
		if err != nil {
			t.Fatal(err)
		}
		w.Must(proof)
		for department, want := range map[plan.DepartmentID]bool{"tax": true, "civil": false, "": false} {
			q := week
			q.Department = department
			_, err := w.Figures(t.Context(), q)
			if want && err != nil || !want && !refusedWith(err, string(office.NoRight)) {
				t.Errorf("figures of %q: %v", department, err)
			}
		}
	})
}
