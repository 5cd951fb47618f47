package member_test

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/virtual"
)

// kioskMember is the member in a public place in the offices of this file.
const kioskMember = "m3"

// startWithKiosk starts an office of two trusted members and a kiosk, on a Monday at noon.
func startWithKiosk(t *testing.T, p plan.Plan) (*clustertest.Office, *clock, *clustertest.Window) {
	c := &clock{}
	c.set("2026-11-23 12:00")
	o := clustertest.PrepareRoles(t, p, machines.Admin, machines.Desk, machines.Kiosk)
	for _, m := range o.Members {
		o.Tune(m.ID, func(cfg *member.Config) {
			cfg.Clock = c.now
			cfg.History = time.Second
			cfg.Rehearsal.OwnTime = true
		})
		o.Start(m.ID)
	}

	o.Lead("m1")
	w := o.Window("m1")
	w.Until("all are registered", func(s *office.State) bool { return len(s.Machines.Machines) >= 4 })
	return o, c, w
}

// pastDaysIn searches a data folder, and returns the files that are a sealed day or contain a clerk's
// name. It leaves out the log, whose latest entries every member needs.
func pastDaysIn(t *testing.T, dir, clerk string) (found []string) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return nil // a file may be deleted during the search
		}

		name, _ := filepath.Rel(dir, path)
		content, _ := os.ReadFile(path)
		isLog := name == "log.db" || strings.HasPrefix(name, "journal")
		if filepath.Dir(name) == "blobs" || !isLog && bytes.Contains(content, []byte(clerk)) {
			found = append(found, name)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// untilKioskForgets waits until the kiosk's files have no past day and no name of a clerk.
func untilKioskForgets(t *testing.T, o *clustertest.Office, clerk string) {
	t.Helper()
	var found []string
	defer func() {
		if t.Failed() {
			t.Logf("the kiosk still has %q", found)
		}
	}()
	until(t, "the kiosk has no past day", func() bool {
		found = pastDaysIn(t, o.Dir(kioskMember), clerk)
		return len(found) == 0
	})
}

func TestAPublicMemberKeepsADayOnlyUntilTwoTrustedMembersHaveIt(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, c, w := startWithKiosk(t, officetest.Plan(nineToFive))
		w.Until("the office has its level", hasNewestLevel)

		// While one trusted member is off, the kiosk has the second copy.
		o.Drop("m2")
		workOneDay(w, c, "2026-11-23", "2026-11-24", "Zofia")
		seal := w.State().History.Sealed[0]
		dayFile(t, o.Running(kioskMember), seal)
		time.Sleep(time.Minute) // many rounds, in virtual time
		if found := pastDaysIn(t, o.Dir(kioskMember), "Zofia"); len(found) != 2 {
			t.Fatalf("the kiosk has %q, want the day and its summary", found)
		}

		o.Start("m2")
		untilKioskForgets(t, o, "Zofia")
		for _, id := range []string{"m1", "m2"} {
			if !namedOnDisk(o.Dir(id), "Zofia") {
				t.Errorf("%s lacks the day", id)
			}
		}

		// A restart replays the sealing. After it, the day stays away even if a trusted member is off.
		o.Stop(kioskMember)
		o.Start(kioskMember)
		until(t, "the kiosk has caught up", func() bool { return o.Running(kioskMember).SealedDays() == 1 })
		untilKioskForgets(t, o, "Zofia")
		o.Drop("m2")
		time.Sleep(time.Minute)
		if found := pastDaysIn(t, o.Dir(kioskMember), "Zofia"); len(found) > 0 {
			t.Errorf("the kiosk has fetched %q", found)
		}

		var health cluster.MachineHealth
		if err := o.Reaching(kioskMember).Ask(t.Context(), cluster.AboutSelf, nil, &health); err != nil || health.DaysLack != 0 {
			t.Errorf("the kiosk reports %d missing days, and %v; want none", health.DaysLack, err)
		}

		// With one trusted member left, the history would be on a single disk.
		w.Must(machines.RevokeMachine{Machine: "m2"})
		dayFile(t, o.Running(kioskMember), seal)
	})
}

func TestAPublicLeaderWithoutDaysStillGetsQuestionsAnswered(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, c, w := startWithKiosk(t, officetest.Plan(nineToFive))
		for _, date := range []string{"2026-11-23", "2026-11-30", "2026-12-07", "2026-12-14"} {
			c.set(date + " 12:00")
			w.Until(dayIs(date, true))
			w.Must(queue.TakeDesk{Desk: "d1", Clerk: "Zofia"})
			for range 10 {
				w.Must(clustertest.Issue())
				w.Must(queue.CallNext{Desk: "d1"})
				w.Must(queue.StartServing{Desk: "d1"})
				w.Must(queue.FinishServing{Desk: "d1"})
			}
			w.Must(queue.LeaveDesk{Desk: "d1"})
			w.Must(queue.CloseDay{})
		}
		c.set("2026-12-15 03:00")
		w.Until(sealed(4))
		untilKioskForgets(t, o, "Zofia")
		time.Sleep(2 * time.Minute) // the usual waits are renewed once a minute
		want := usualWaitsAt(t, w)

		o.Lead(kioskMember)
		if got := usualWaitsAt(t, o.Reaching(kioskMember)); len(want) == 0 || !reflect.DeepEqual(got, want) {
			t.Errorf("the kiosk publishes the usual waits %v, and a trusted member %v", got, want)
		}

		manager := o.Window(kioskMember, "m1", "m2")
		manager.Until(sealed(4))
		report, err := manager.Client.Figures(t.Context(), stats.Query{From: "2026-11-23", To: "2026-12-14", By: stats.ByDesk})
		if err != nil || report.Days != 4 || report.Missing != 0 {
			t.Errorf("the figures have %d days and miss %d, with %v; want all 4", report.Days, report.Missing, err)
		}

		// Without the trusted members, the kiosk says what it lacks.
		o.Drop("m1")
		o.Drop("m2")
		report, err = manager.Client.Figures(t.Context(), stats.Query{From: "2026-11-23", To: "2026-12-14", By: stats.ByDesk})
		if err != nil || report.Missing != 4 {
			t.Errorf("the kiosk alone misses %d days, with %v; want 4", report.Missing, err)
		}
	})
}

// usualWaitsAt returns the usual waits in the public view of a window's member.
func usualWaitsAt(t *testing.T, w *clustertest.Window) []public.Hour {
	t.Helper()
	var view struct{ Setup json.RawMessage }
	var setup public.Setup
	if err := w.Ask(t.Context(), cluster.AboutPublic, cluster.PublicQuestion{}, &view); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(view.Setup, &setup); err != nil {
		t.Fatal(err)
	}
	return setup.Usual
}

// The kiosk is off while names are erased, so it comes back with a file that nobody else has.
func TestAPublicMemberDropsADayWhoseNamesWereErasedMeanwhile(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, c, w := startWithKiosk(t, officetest.Plan(nineToFive, keepsNamesForAMonth))
		w.Until("the office has its level", hasNewestLevel)
		o.Drop("m2")
		workOneDay(w, c, "2026-11-23", "2026-11-24", "Zofia")
		dayFile(t, o.Running(kioskMember), w.State().History.Sealed[0])
		o.Drop(kioskMember)
		o.Start("m2")

		workOneDay(w, c, "2026-12-09", "2026-12-10", "Marek")
		workOneDay(w, c, "2026-12-28", "2026-12-29", "Marek")
		w.Until("the first day is erased", func(s *office.State) bool { return s.History.ErasedUntil(history.Names) == "2026-11-23" })

		o.Start(kioskMember)
		until(t, "the kiosk has caught up", func() bool { return o.Running(kioskMember).SealedDays() == 3 })
		untilKioskForgets(t, o, "Zofia")
		untilKioskForgets(t, o, "Marek")
		if !namedOnDisk(o.Dir("m2"), "Marek") {
			t.Error("a trusted member has lost a later day")
		}
	})
}
