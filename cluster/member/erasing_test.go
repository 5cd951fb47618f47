package member_test

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/virtual"
)

// namedOnDisk reports whether a day's file or summary in a data folder has a name.
func namedOnDisk(dir, name string) bool {
	summaries, _ := os.ReadFile(filepath.Join(dir, "summaries"))
	days, _ := blob.Open(filepath.Join(dir, "blobs"), nil)
	all, _ := days.List()
	for _, address := range all {
		file, _ := days.Get(address)
		summaries = append(summaries, file...)
	}
	return bytes.Contains(summaries, []byte(name))
}

// workOneDay lets a clerk serve one resident on a date, and seals that day.
func workOneDay(w *clustertest.Window, c *clock, date, next, clerk string) {
	w.Until("the office has its level", func(s *office.State) bool { return s.Machines.Level == office.Level })
	c.set(date + " 12:00")
	w.Until(dayIs(date, true))
	for _, command := range []office.Command{
		clustertest.Issue(), queue.TakeDesk{Desk: "d1", Clerk: clerk}, queue.CallNext{Desk: "d1"}, queue.StartServing{Desk: "d1"},
		queue.FinishServing{Desk: "d1"}, queue.LeaveDesk{Desk: "d1"}, queue.CloseDay{},
	} {
		w.Must(command)
	}
	c.set(next + " 03:00")
	w.Until("the day is sealed", func(s *office.State) bool { return s.Queue.Day.Sealed })
}

// firstDay returns the figures of the first day, by desk.
func firstDay(t *testing.T, w *clustertest.Window) (r stats.Report) {
	t.Helper()
	until(t, "the member has the day", func() bool {
		r, _ = w.Client.Figures(t.Context(), stats.Query{From: "2026-11-23", To: "2026-11-23", By: stats.ByDesk})
		return r.Days == 1
	})
	return r
}

func keepsNamesForAMonth(p *plan.Plan) { p.Rules.KeepNamesMonths = 1 }

// One member is off while the names go, and another replays the day's sealing after a restart.
func TestNamesLeaveEveryDisk(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var c clock
		c.set("2026-11-23 12:00")
		o := clustertest.Prepare(t, 3, officetest.Plan(nineToFive, keepsNamesForAMonth))
		for _, m := range o.Members {
			o.Tune(m.ID, func(cfg *member.Config) {
				cfg.Clock = c.now
				cfg.History = 50 * time.Millisecond
				cfg.Rehearsal.OwnTime = true
			})
			o.Start(m.ID)
		}

		o.Lead("m1")
		w := o.Window("m1")
		w.Until("all are registered", func(s *office.State) bool { return len(s.Machines.Machines) >= 4 })
		workOneDay(w, &c, "2026-11-23", "2026-11-24", "Zofia")
		before := firstDay(t, w)
		dayFile(t, o.Running("m3"), w.State().History.Sealed[0])

		o.Stop("m3")
		workOneDay(w, &c, "2026-12-09", "2026-12-10", "Marek")
		if h := w.State().History; h.Erased != nil || !namedOnDisk(o.Dir("m1"), "Zofia") || !namedOnDisk(o.Dir("m3"), "Zofia") {
			t.Fatalf("the name is gone too early: %+v", h)
		}

		workOneDay(w, &c, "2026-12-28", "2026-12-29", "Marek")
		w.Until("the first day is erased", func(s *office.State) bool { return s.History.ErasedUntil(history.Names) == "2026-11-23" })
		o.Start("m3")

		for _, id := range []string{"m1", "m3", "m2", "m2"} {
			if id == "m2" {
				o.Stop(id)
				o.Start(id)
			}
			for _, seal := range w.State().History.Sealed {
				dayFile(t, o.Running(id), seal)
			}
			until(t, id+" has forgotten", func() bool { return !namedOnDisk(o.Dir(id), "Zofia") })
			if !namedOnDisk(o.Dir(id), "Marek") {
				t.Errorf("%s has lost a later name", id)
			}
		}

		if after := firstDay(t, w); before.All.Served != 1 || !reflect.DeepEqual(before, after) {
			t.Errorf("%+v\nbecame\n%+v", before, after)
		}
	})
}

// A restored office goes on erasing, and a backup made right after that lacks no day.
func TestNamesLeaveARestoredOffice(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var c clock
		c.set("2026-11-23 12:00")
		tune := func(cfg *member.Config) {
			cfg.Clock = c.now
			cfg.History = 50 * time.Millisecond
			cfg.BackupEvery = time.Hour
			cfg.Rehearsal.OwnTime = true
		}
		f, recovery := clustertest.FoundTuned(t, officetest.Plan(nineToFive, keepsNamesForAMonth), tune)
		w := f.Window()

		// moves makes a backup, and restores it on a new machine.
		moves := func() {
			var made cluster.BackupMade
			if err := w.Ask(t.Context(), cluster.AboutBackup, nil, &made); err != nil || made.Problem != "" {
				t.Fatalf("got %+v, %v; want Problem empty", made, err)
			}
			text, err := os.ReadFile(made.Path)
			if err != nil {
				t.Fatal(err)
			}
			f.Stop()
			f = clustertest.Machine(t)
			f.Tune = tune
			h, _, err := member.Restore(bytes.NewReader(text), member.Restoring{
				Network: virtual.NetworkOf(t),
				Dir:     f.Dir, Key: recovery, Machine: made.Made.Time().Format("m0102"), Addresses: []string{f.Address}, Now: c.now(),
			})
			if err != nil || h.Lacks > 0 {
				t.Fatalf("the backup lacks %d days: %v; want 0", h.Lacks, err)
			}
			f.Start()
			w = f.Window()
		}

		workOneDay(w, &c, "2026-11-23", "2026-11-24", "Zofia")
		before := firstDay(t, w)
		workOneDay(w, &c, "2026-12-09", "2026-12-10", "Marek")
		moves()
		if !namedOnDisk(f.Dir, "Zofia") {
			t.Fatal("the name is gone too early")
		}

		workOneDay(w, &c, "2026-12-28", "2026-12-29", "Marek")
		w.Until("the first day is erased", func(s *office.State) bool { return s.History.ErasedUntil(history.Names) == "2026-11-23" })
		moves()
		if namedOnDisk(f.Dir, "Zofia") || !namedOnDisk(f.Dir, "Marek") {
			t.Error("the backup has the wrong names")
		}
		if after := firstDay(t, w); !reflect.DeepEqual(before, after) {
			t.Errorf("%+v\nbecame\n%+v", before, after)
		}
	})
}
