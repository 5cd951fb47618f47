package member_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/signage"
	"okienko/test/kit/loopback"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

func storedAt(dir string, f signage.File) string { return filepath.Join(dir, "files", f.Sum+".blob") }

// markOf returns the path of the mark that a file has during its grace time.
func markOf(dir string, f signage.File) string { return filepath.Join(dir, "files", "fresh", f.Sum) }

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// holders counts the members that have a file.
func holders(o *clustertest.Office, f signage.File) (n int) {
	for _, m := range o.Members {
		if exists(storedAt(o.Dir(m.ID), f)) {
			n++
		}
	}
	return n
}

func quickDuties(cfg *member.Config) { cfg.Rehearsal.DutyEvery = 20 * time.Millisecond }

func officeWithFiles(t *testing.T, roles ...machines.Role) *clustertest.Office {
	o := clustertest.PrepareRoles(t, officetest.Plan(), roles...)
	for _, m := range o.Members {
		o.Tune(m.ID, quickDuties)
		o.Start(m.ID)
	}
	return o
}

func underConsent(c signage.SaveItem, w *clustertest.Window, lasts time.Duration) signage.SaveItem {
	c.Edition.Consent = signage.Consent{Record: "binder 4", Until: w.Now().Add(lasts)}
	return c
}

// download fetches a file from one member, as a machine.
func download(t *testing.T, o *clustertest.Office, machine, from string, f signage.File) ([]byte, error) {
	t.Helper()
	store, err := blob.Open(t.TempDir(), nil)
	if err != nil {
		t.Fatal(err)
	}
	conn, err := o.Identity(machine).DialTLS(t.Context(), o.Address(from), from, cluster.ProtocolFiles)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	a := cluster.AddressesOf([]signage.File{f})[0]
	if err := store.Fetch(t.Context(), conn, a, 0); err != nil {
		return nil, err
	}
	return store.Get(a)
}

func TestMembersKeepTheFilesThatTheStateNames(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := officeWithFiles(t, machines.Admin, machines.Admin, machines.Admin)
		w := o.Window("m1")
		until(t, "an upload can go to any member", func() bool { return len(w.FileHolders()) == 3 })

		film := clustertest.Film(1, 700<<10)
		shown, unused, art := w.Put(film), w.Put([]byte("never saved")), w.Put([]byte("a child's drawing"))
		if n := holders(o, shown); n < 2 { // a third, if the second answers late
			t.Errorf("%d members have the upload, want at least 2", n)
		}

		w.Must(clustertest.Hang("film", shown))
		w.Must(underConsent(clustertest.Hang("art", art), w, time.Hour))
		until(t, "all have the named files", func() bool { return holders(o, shown) == 3 && holders(o, art) == 3 })

		// Which two members take an upload depends on which answer in time.
		marked := slices.DeleteFunc(o.Up(), func(id string) bool { return !exists(markOf(o.Dir(id), unused)) })
		away := marked[len(marked)-1] // it has the unused upload, and misses the end of the consent
		until(t, "the drawing's grace time is over", func() bool { return !exists(markOf(o.Dir(away), art)) })
		o.Stop(away)
		o.Leader()
		w.Must(signage.EndConsent{Item: "art"})
		o.Start(away)
		until(t, "the drawing is gone", func() bool { return holders(o, art) == 0 })
		if n := holders(o, unused); n < 2 {
			t.Errorf("%d members have the upload in its grace time, want at least 2", n)
		}

		long := time.Now().Add(-25 * time.Hour)
		for _, id := range marked {
			if err := os.Chtimes(markOf(o.Dir(id), unused), long, long); err != nil {
				t.Fatal(err)
			}
		}
		until(t, "the unused upload is gone", func() bool { return holders(o, unused) == 0 })

		if err := os.Truncate(storedAt(o.Dir("m3"), shown), 300<<10); err != nil {
			t.Fatal(err)
		}
		until(t, "the damaged copy is mended", func() bool {
			got, _ := download(t, o, "board", "m3", shown)
			return bytes.Equal(got, film)
		})
	})
}

func TestAConsentEndsAtItsHour(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var c clock
		c.set("2026-11-23 12:00")
		f, _ := clustertest.FoundTuned(t, officetest.Plan(nineToFive), func(cfg *member.Config) {
			quickDuties(cfg)
			cfg.Clock, cfg.Rehearsal.OwnTime = c.now, true
		})
		w := f.Window()
		art := w.Put([]byte("a child's drawing"))
		w.UntilContact("it knows the time", isCurrent)
		w.Must(underConsent(clustertest.Hang("art", art), w, time.Hour))
		until(t, "the grace time is over", func() bool { return !exists(markOf(f.Dir, art)) })
		c.set("2026-11-23 13:05")
		until(t, "the drawing is gone", func() bool { return !exists(storedAt(f.Dir, art)) })
	})
}

func TestWhoGetsAndGivesFiles(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := officeWithFiles(t, machines.Kiosk, machines.Admin, machines.Hall)
		w := o.Window("m1") // a kiosk's member
		until(t, "it knows the others", func() bool { return len(w.FileHolders()) == 2 && w.FileHolders()[0].ID != "m1" })
		file := w.Put([]byte("a poster"))
		w.Must(clustertest.Hang("poster", file))
		if holders(o, file) != 2 || exists(storedAt(o.Dir("m1"), file)) {
			t.Errorf("%d members have the file, and the kiosk must not", holders(o, file))
		}
		for machine, gets := range map[string]bool{"board": true, "window": true, "door": false, "m1": false, "web": false} {
			if _, err := download(t, o, machine, "m2", file); (err == nil) != gets {
				t.Errorf("%s: %v", machine, err)
			}
		}
		for _, machine := range []string{"board", "clerk", "door", "web"} {
			other := clustertest.Watch(t, cluster.ClientConfig{Identity: o.Identity(machine), Members: o.Members[1:]})
			_, err := other.PutFile(t.Context(), []byte("from "+machine))
			wantRefusal(t, err, string(office.NotAllowed))
		}
	})
}

func wantRefusal(t *testing.T, err error, code string) {
	t.Helper()
	if !refusedWith(err, code) {
		t.Errorf("%v, and not %s", err, code)
	}
}

func TestAnUploadNeedsTheRightToWriteContent(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		g := startGuarded(t)
		_, err := g.PutFile(t.Context(), []byte("a poster"))
		wantRefusal(t, err, string(office.NotSignedIn))
		g.signIn("zofia")
		g.Put([]byte("a poster"))
		g.setPIN("jan") // a clerk
		g.signIn("jan")
		_, err = g.PutFile(t.Context(), []byte("a poster"))
		wantRefusal(t, err, string(office.NoRight))
	})
}

func TestAFileThatDoesNotFitIsRefused(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, _ := clustertest.FoundTuned(t, officetest.Plan(), func(cfg *member.Config) {
			cfg.FreeSpace = func(string) (uint64, error) { return member.DefaultRoom.Warn + 1<<20, nil }
		})
		w := f.Window()
		w.Put([]byte("small enough"))
		for code, size := range map[string]int{cluster.FileEmpty: 0, cluster.FileNoSpace: 2 << 20, cluster.FileTooLarge: signage.MaxFile + 1} {
			_, err := w.PutFile(t.Context(), make([]byte, size))
			wantRefusal(t, err, code)
		}
	})
}

func TestARestoreBringsTheFilesBack(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, recovery := clustertest.FoundTuned(t, officetest.Plan(), func(cfg *member.Config) { cfg.BackupEvery = 20 * time.Millisecond })
		w := f.Window()
		w.Until("the office has begun", hasBegun)
		film, art := w.Put(clustertest.Film(1, 300<<10)), w.Put([]byte("a child's drawing"))
		w.Must(clustertest.Hang("film", film))
		w.Must(underConsent(clustertest.Hang("art", art), w, time.Hour))
		text, backups := backedUp(t, w), filepath.Join(f.Dir, "backups")
		copies := func() int {
			all, _ := filepath.Glob(filepath.Join(backups, "*-media", "*"))
			return len(all)
		}
		if copies() != 2 || len(text) > 100<<10 {
			t.Fatalf("%d copies beside a backup of %d bytes", copies(), len(text))
		}
		w.Must(signage.EndConsent{Item: "art"})
		until(t, "the drawing has left the backups", func() bool { return copies() == 1 })
		f.Stop()

		dir, lacks := filepath.Join(t.TempDir(), "data"), 0
		_, _, err := member.Restore(bytes.NewReader(text), member.Restoring{
			Network: virtual.NetworkOf(t),
			Dir:     dir, Key: recovery, Machine: "new", Addresses: []string{loopback.Address()}, Now: time.Now(),
			Beside: backups, Lacks: func(files int) { lacks = files },
		})
		if err != nil || lacks != 1 || !exists(storedAt(dir, film)) || exists(storedAt(dir, art)) {
			t.Errorf("%d files are missing: %v", lacks, err)
		}
	})
}

func TestAnEndedFilmLeavesAPublicDisplayAndItsBackups(t *testing.T) {
	suite.Long(t)
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		film := w.Put(clustertest.Film(1, 1000))
		w.Must(clustertest.Hang("film", film))
		display, id := joins(t, w, cluster.Wanted{Name: "display", Role: machines.Hall, Keeps: true, StaysOn: true, Place: machines.PublicPlace})
		until(t, "the display has the film", func() bool { return exists(storedAt(display.Dir, film)) })
		copies := func() []string {
			found, _ := filepath.Glob(filepath.Join(display.Dir, "backups", "*-media", "*"))
			return found
		}
		identity, _ := display.Joined()
		var made cluster.BackupMade
		err := cluster.AskMember(t.Context(), identity, cluster.Member{ID: string(id), Address: display.Address}, cluster.AboutBackup, nil, &made)
		if err != nil || len(copies()) != 1 {
			t.Fatalf("got %+v, %v and the copies %v, want a backup with the film", made, err, copies())
		}
		w.Must(signage.WithdrawItem{Ref: signage.Ref{Item: "film", Revision: 1}})
		time.Sleep(2 * time.Minute) // the files and the backups are each looked at once a minute
		until(t, "the film has left the display", func() bool { return !exists(storedAt(display.Dir, film)) && len(copies()) == 0 })
		if !exists(storedAt(first.Dir, film)) {
			t.Error("the staff computer has lost the film too")
		}
	})
}
