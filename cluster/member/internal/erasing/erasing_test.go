package erasing

import (
	"bytes"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/service/servicetest"
	"okienko/cluster/member/internal/summary"
	"okienko/office"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/manifest"
	"okienko/office/queue"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func fileOf(date string) []byte {
	return must(history.Day{Date: date, Tickets: []history.Ticket{{Legs: []queue.Leg{{Clerk: "Zofia " + date}}}}, Count: 1}.Encode())
}

var dates = []string{"2026-01-05", "2026-01-20", "2026-02-06"}

// town returns an office in which the first of three days is due.
func town() *servicetest.Office { return servicetest.NewOffice(townState()) }

func townState() *office.State {
	s := office.New()
	s.Machines.Level = office.Level
	s.Machines.Machines = []machines.Machine{{ID: "m1", Role: machines.Desk, Keeps: true}}
	s.Queue.Now, s.Queue.Plan.Rules.KeepNamesMonths, s.History.Months = queue.At(time.Date(2026, 2, 7, 3, 0, 0, 0, time.UTC)), 1, 1
	for _, date := range dates {
		s.History.Sealed = append(s.History.Sealed, history.Seal{Date: date, Count: 1, Sum: manifest.Of(fileOf(date)).Address().String()})
	}
	return s
}

type disk struct {
	*Eraser
	dir string
}

func member(t *testing.T, host *servicetest.Host, dates ...string) disk {
	dir := t.TempDir()
	cfg := Config{Days: must(blob.Open(dir, nil)), Summaries: must(summary.Open(dir)), Log: slog.New(slog.DiscardHandler)}
	t.Cleanup(func() { cfg.Summaries.Close() })
	for _, date := range dates {
		if err := cfg.Summaries.Put(must(cfg.Days.Put(fileOf(date))), []byte("Zofia "+date)); err != nil {
			t.Fatal(err)
		}
	}
	return disk{New(host, cfg), dir}
}

// names reports whether a file or a summary has the clerk of a date.
func (d disk) names(date string) bool {
	all := must(os.ReadFile(filepath.Join(d.dir, "summaries")))
	for _, address := range must(d.Days.List()) {
		all = append(all, must(d.Days.Get(address))...)
	}
	return bytes.Contains(all, []byte("Zofia "+date))
}

func (d disk) hasFirstDay() (has bool) {
	d.host.Read(func(s *office.State) { has = d.Days.Has(must(manifest.ParseSum(s.History.Sealed[0].Sum))) })
	return has
}

func TestAnotherStepsInForALeaderThatCannot(t *testing.T) {
	for _, public := range []bool{true, false} {
		o := town()
		host, has := o.Member("leader"), dates
		host.Public.Store(public)
		if !public {
			has = dates[1:]
		}
		leader, other := member(t, host, has...), member(t, o.Member("m1"), dates...)
		leader.propose(t.Context())
		other.propose(t.Context())
		if len(o.Sent()) != 0 {
			t.Fatalf("sent at once: got %v, want none", o.Sent())
		}
		other.propose(t.Context())
		other.sweep()
		if !other.hasFirstDay() || other.names(dates[0]) {
			t.Errorf("the name stays after %v", o.Sent())
		}
	}
}

func TestOnlySupersededFilesGo(t *testing.T) {
	const lostInRestore, beingSealed = "2026-01-02", "2026-02-07"
	d := member(t, town().Member("m1"), append([]string{lostInRestore, beingSealed}, dates...)...)
	d.sweep()
	if !d.names(lostInRestore) {
		t.Fatal("a file went before the office had erased anything")
	}
	d.propose(t.Context())
	d.sweep()
	for date, stays := range map[string]bool{lostInRestore: false, dates[0]: false, dates[1]: true, dates[2]: true, beingSealed: true} {
		if d.names(date) != stays {
			t.Errorf("%s stays: %v", date, !stays)
		}
	}
	var read []string
	later := []manifest.Sum{manifest.Of(fileOf(dates[1])).Address(), manifest.Of(fileOf(dates[2])).Address()}
	reopened := must(summary.Open(d.dir))
	defer reopened.Close()
	for _, store := range []*summary.Store{d.Summaries, reopened} {
		store.Each(later, func(b []byte) bool { read = append(read, string(b)); return true })
	}
	if len(read) != 4 || read[3] != "Zofia "+dates[2] {
		t.Errorf("the later summaries are %q", read)
	}
}

func TestAFileStaysUntilItsSuccessorIsHere(t *testing.T) {
	o := town()
	host := o.Member("m1")
	d, other := member(t, host, dates...), []byte("a file that this member cannot make")
	wrong := history.Replacement{Erased: 1, Old: manifest.Of(fileOf(dates[0])).Address().String(), New: manifest.Of(other).Address().String()}
	if a := must(host.Submit(t.Context(), history.EraseNames{Days: []history.Replacement{wrong}})); a.Refusal != nil {
		t.Fatal(a.Refusal)
	}
	d.sweep()
	if !d.names(dates[0]) {
		t.Error("the only copy of a day was deleted")
	}
	must(d.Days.Put(other))
	d.sweep()
	if d.names(dates[0]) {
		t.Error("the old file stays beside the fetched one")
	}
}

func TestABackupFindsTheFilesOfEitherState(t *testing.T) {
	d := member(t, town().Member("m1"), dates...)
	release := d.LockFiles()
	d.propose(t.Context())
	d.RebuildFiles()
	d.sweep()
	if !d.hasFirstDay() || !d.names(dates[0]) {
		t.Error("a file is missing")
	}
	release()
	d.sweep()
	if d.names(dates[0]) {
		t.Error("the name stays after the backup")
	}
}

// The restored state is that of before the erasing, and an old member has only the erased file.
func TestARestoreErasesAgain(t *testing.T) {
	old := member(t, town().Member("m1"), dates...)
	old.propose(t.Context())
	old.sweep()
	old.Eraser = New(town().Member("m1"), old.Config)
	must(old.Days.Put(fileOf(dates[0]))) // fetched from the restored computer
	old.propose(t.Context())
	old.sweep()
	if !old.hasFirstDay() || old.names(dates[0]) {
		t.Error("after the sweep the first day is gone or has names, want it without names")
	}
}

// forgetful returns the member after a restart with a log that ends before the erasing.
func (d disk) forgetful(change func(*office.State)) disk {
	s := townState()
	change(s)
	return disk{New(servicetest.NewOffice(s).Member("m1"), d.Config), d.dir}
}

func TestADayOutlivesACommandThatTheLogHasLost(t *testing.T) {
	for name, change := range map[string]func(*office.State){
		"only the command":      func(*office.State) {},
		"and the last sealing":  func(s *office.State) { s.History.Sealed = s.History.Sealed[:2] },
		"and the choice itself": func(s *office.State) { s.Queue.Plan.Rules.KeepNamesMonths, s.History.Months = 0, 0 },
	} {
		d := member(t, town().Member("m1"), dates...)
		d.runOnce(t.Context())
		d = d.forgetful(change)
		if d.hasFirstDay() {
			t.Fatal("the file with names is still here")
		}
		d.runOnce(t.Context())
		if !d.hasFirstDay() || d.names(dates[0]) || !d.names(dates[1]) {
			t.Errorf("%s is lost: the day is here: %v", name, d.hasFirstDay())
		}
	}
}

func TestAnotherDaysFileIsNotAdopted(t *testing.T) {
	o := town()
	d := member(t, o.Member("m1"), dates[1:]...)
	for _, other := range []history.Day{
		{Date: dates[0], Erased: history.Names},                                              // with other tickets
		{Date: "2026-01-04", Erased: history.Names, Count: 1, Tickets: []history.Ticket{{}}}, // of another date
		{Date: dates[0], Count: 1, Tickets: []history.Ticket{{}}},                            // not erased
	} {
		must(d.Days.Put(must(other.Encode())))
	}
	d.runOnce(t.Context())
	if len(o.Sent()) > 0 {
		t.Errorf("sent %v, want none", o.Sent())
	}
}

func TestACrashAtAnyStepLosesNoDay(t *testing.T) {
	old := manifest.Of(fileOf(dates[0])).Address()
	steps := []func(disk){
		func(d disk) { d.propose(t.Context()) },
		func(d disk) { d.RebuildFiles() },
		func(d disk) { _ = d.Days.Drop(old) }, // and its summary is left
	}
	for done := range steps {
		for _, forgets := range []bool{false, true} {
			d := member(t, town().Member("m1"), dates...)
			for _, step := range steps[:done+1] {
				step(d)
			}
			d.Eraser = New(d.host, d.Config)
			if forgets {
				d = d.forgetful(func(*office.State) {})
			}
			d.runOnce(t.Context())
			if !d.hasFirstDay() || d.names(dates[0]) || len(must(d.Days.List())) != len(dates) {
				t.Errorf("after %d steps, the log forgetting: %v; the day is here: %v", done+1, forgets, d.hasFirstDay())
			}
		}
	}
}
