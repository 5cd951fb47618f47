package member_test

import (
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/machine/secrets"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/signage"
	"okienko/test/kit/virtual"
)

// refusalOf returns the code of a refusal, the text of any other error, or "" for nil.
func refusalOf(err error) string {
	if refused, ok := errors.AsType[*cluster.RefusedError](err); ok {
		return refused.Code
	}
	if err != nil {
		return err.Error()
	}
	return ""
}

func TestTheManagerHearsProgramsAndGivesOrders(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, _ := clustertest.Found(t, officetest.Plan())
		manager := f.Window()
		door := clustertest.Machine(t)
		id := machines.ID(door.Join(manager.Invite("door", machines.Kiosk, false).Text).Machine)
		kiosk := door.Window()
		restarted := make(chan struct{})

		ctx, cancel := context.WithCancel(t.Context())
		var running sync.WaitGroup
		defer running.Wait()
		defer cancel()
		running.Go(func() {
			(&cluster.Reporter{
				Ask: kiosk.Ask, Data: door.Dir, Restart: func() { close(restarted) },
				Status: func() remote.Status {
					return remote.Status{Program: "kiosk", Printer: "paper-out", Machine: "another", Address: "another"}
				},
				Do: func(_ context.Context, o remote.Order) ([]byte, bool) { return []byte(o.Text), true },
			}).Run(ctx)
		})

		identity, creds := f.Joined()
		members := cluster.MembersOf(creds)
		var heard []remote.Status
		until(t, "the kiosk's report", func() bool { heard = cluster.Programs(ctx, identity, members); return len(heard) > 0 })
		if s := heard[0]; s.Machine != id || string(s.Member) != creds.Machine || s.Printer != "paper-out" || s.DiskFree == 0 || s.Started == 0 || !net.ParseIP(s.Address).IsLoopback() {
			t.Errorf("the report is %+v", s)
		}

		room := clustertest.Machine(t)
		room.Join(manager.Invite("room", machines.Desk, false).Text)
		if err := room.Window().Ask(ctx, cluster.AboutPrograms, nil, &heard); err != nil || len(heard) != 1 {
			t.Errorf("a desk hears %+v, %v; want 1 of them", heard, err)
		}
		if got := refusalOf(kiosk.Ask(ctx, cluster.AboutPrograms, nil, nil)); got != "not_allowed" {
			t.Errorf("a kiosk that asks for the reports gets %q, want %q", got, "not_allowed")
		}

		var metrics strings.Builder
		if err := f.Member.WriteMetrics(&metrics); err != nil || !strings.Contains(metrics.String(), `okienko_program_healthy{machine="`+string(id)+`",program="kiosk"} 0`) {
			t.Errorf("%v; the metrics are\n%s", err, &metrics)
		}

		var r remote.Result
		order := remote.Order{Machine: id, Program: "kiosk", Action: remote.Identify, Text: "door"}
		if err := manager.AskAt(ctx, members, cluster.AboutOrder, order, &r); err != nil || !r.Done || string(r.Data) != "door" {
			t.Errorf("the result is %+v, %v", r, err)
		}
		for want, err := range map[string]error{
			"not_allowed":      kiosk.Ask(ctx, cluster.AboutOrder, order, nil),
			cluster.NotRunning: manager.Ask(ctx, cluster.AboutOrder, remote.Order{Machine: id, Program: "hall"}, nil),
			"wrong_request":    kiosk.Ask(ctx, cluster.AboutStatus, remote.Status{Program: "one of countless"}, nil),
		} {
			if got := refusalOf(err); got != want {
				t.Errorf("refused with %q, want %q", got, want)
			}
		}

		order.Action = remote.Restart
		if err := manager.Ask(ctx, cluster.AboutOrder, order, nil); err != nil {
			t.Fatal(err)
		}
		<-restarted
	})
}

func TestATechnicianGivesOrdersOnlyToScreens(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, _ := clustertest.Found(t, officetest.Plan(officetest.WithPeople, func(p *plan.Plan) { p.People[0].Grants = []plan.Grant{{Role: plan.Technician}} }))
		w, keeper, self := f.Window(), secrets.New(f.Keys.Sealing), f.Credentials().Machine
		w.Until("the secret", func(s *office.State) bool {
			return s.People.Pepper.Shared() && s.Machines.Level >= feature.InformationScreens
		})
		w.Must(signage.ReportScreen{Machine: signage.ScreenID(self), Panel: signage.UsualPanel})
		pepper := w.State().People.Pepper
		for _, who := range []plan.PersonID{"zofia", "anna"} {
			set, err := keeper.SetPIN(who, pepper, "735281")
			if err != nil {
				t.Fatal(err)
			}
			w.Must(set)
			known, _ := w.State().People.PIN(who)
			proof, err := keeper.SignIn(known, pepper, "735281", self, w.Name())
			if err != nil {
				t.Fatal(err)
			}
			w.Must(proof)
		}
		for order, want := range map[remote.Order]string{
			{Machine: machines.ID(self), Program: "hall", Action: remote.Restart}:     cluster.NotRunning,
			{Machine: machines.ID(self), Program: "hall", Action: remote.Logs}:        string(office.NoRight),
			{Machine: machines.ID(self), Program: "kiosk", Action: remote.Screenshot}: string(office.NoRight),
			{Machine: "another", Program: "hall", Action: remote.Restart}:             string(office.NoRight),
		} {
			if got := refusalOf(w.Ask(t.Context(), cluster.AboutOrder, order, nil)); got != want {
				t.Errorf("%+v: %q, want %q", order, got, want)
			}
		}
	})
}

func TestOnlyItsMachineAnswersAnOrder(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, _ := clustertest.Found(t, officetest.Plan())
		manager, door := f.Window(), clustertest.Machine(t)
		door.Join(manager.Invite("door", machines.Kiosk, false).Text)
		kiosk, ctx := door.Window(), t.Context()
		taken, answered := make(chan *remote.Order, 1), make(chan remote.Result, 1)
		go func() {
			var o *remote.Order
			for o == nil && manager.Ask(ctx, cluster.AboutStatus, remote.Status{Program: "admin"}, &o) == nil {
			}
			taken <- o
		}()
		go func() {
			var r remote.Result
			order := remote.Order{Machine: machines.ID(f.Credentials().Machine), Program: "admin", Action: remote.Logs}
			for refusalOf(manager.Ask(ctx, cluster.AboutOrder, order, &r)) == cluster.NotRunning {
			}
			answered <- r
		}()
		o := <-taken
		if err := kiosk.Ask(ctx, cluster.AboutResult, remote.Result{ID: o.ID, Data: []byte("forged")}, nil); err == nil {
			t.Error("a kiosk has answered for another machine")
		}
		if err := manager.Ask(ctx, cluster.AboutResult, remote.Result{ID: o.ID, Data: []byte("true")}, nil); err != nil {
			t.Fatal(err)
		}
		if r := <-answered; string(r.Data) != "true" {
			t.Errorf("the manager gets %q", r.Data)
		}
	})
}

func TestTheManagerChoosesTheBackupFolder(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, _ := clustertest.Found(t, officetest.Plan())
		w, share := f.Window(), t.TempDir()
		w.Until("the office has begun", hasBegun)
		choose := func(folder string) string {
			return refusalOf(w.Ask(t.Context(), cluster.AboutBackupFolder, folder, nil))
		}
		for _, missing := range []string{filepath.Join(share, "not mounted"), "."} {
			if got := choose(missing); got != cluster.BackupFolderMissing {
				t.Errorf("%s: got %q, want %q", missing, got, cluster.BackupFolderMissing)
			}
		}
		if got := choose(share); got != "" {
			t.Fatal(got)
		}
		if files, _ := os.ReadDir(share); len(files) != 1 {
			t.Errorf("the folder holds %v, want 1 of them", files)
		}
		f.Stop()
		f.Start()
		if h := healthOf(t, w); h.BackupDir != share || h.BackupAt == 0 {
			t.Errorf("after a restart, backups go to %s, the last at %d", h.BackupDir, h.BackupAt)
		}
		if got := choose(""); got != "" || len(backupsOf(t, f)) != 1 {
			t.Errorf("back to its own folder: %q, %v", got, backupsOf(t, f))
		}
	})
}

func TestARefusedBackupFolderChangesNothing(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, _ := clustertest.FoundTuned(t, officetest.Plan(), func(c *member.Config) { c.Backups = filepath.Join(c.Dir, "by file") })
		refusesBackupFolder(t, f.Window(), t.TempDir(), cluster.BackupFolderInFile)
		_, w := fromKeyFiles(t, 1, func(*member.Config) {}) // it has no recovery key
		refusesBackupFolder(t, w, t.TempDir(), cluster.BackupNeedsKey)
	})
}

func refusesBackupFolder(t *testing.T, w *clustertest.Window, folder, want string) {
	t.Helper()
	w.Until("the office has begun", hasBegun)
	if got := refusalOf(w.Ask(t.Context(), cluster.AboutBackupFolder, folder, nil)); got != want {
		t.Errorf("refused with %q, want %q", got, want)
	}
	if files, _ := os.ReadDir(folder); len(files) > 0 || healthOf(t, w).BackupDir == folder {
		t.Errorf("the folder is in use, and holds %v", files)
	}
}

func TestAMachineThatAsksTwiceTakesOnePlaceOfARollOut(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, _ := clustertest.Found(t, officetest.Plan())
		w := f.Window()
		w.Until("the office has begun", hasBegun)
		made, err := w.Client.Invite(t.Context(), cluster.Wanted{Name: "desk", Role: machines.Desk, Places: 2})
		if err != nil || made.Code != "" {
			t.Fatalf("got %+v, %v; want Code empty", made, err)
		}
		first := clustertest.Machine(t)
		first.Join(made.Text)
		first.Join(made.Text)
		clustertest.Machine(t).Join(made.Text)
		i, _ := joining.ParseInvitation(made.Text)
		if _, err := clustertest.Machine(t).Newcomer().ByInvitation(t.Context(), i); joining.CodeOf(err) != joining.CodeUsed {
			t.Errorf("a third machine: %v", err)
		}
	})
}

func TestAWithdrawnRollOutRefusesAMachineThatAsksAgain(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, _ := clustertest.Found(t, officetest.Plan())
		w := f.Window()
		w.Until("the office has begun", hasBegun)
		made, err := w.Client.Invite(t.Context(), cluster.Wanted{Name: "desk", Role: machines.Desk, Places: 2})
		if err != nil {
			t.Fatal(err)
		}
		desk := clustertest.Machine(t)
		desk.Join(made.Text)
		i, _ := joining.ParseInvitation(made.Text)
		w.Must(machines.CancelInvitation{Invitation: made.ID})
		if _, err := desk.Newcomer().ByInvitation(t.Context(), i); joining.CodeOf(err) != joining.CodeExpired {
			t.Errorf("after the withdrawal: %v", err)
		}
	})
}
