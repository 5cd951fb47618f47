package filecache

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/internal/blob"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/signage"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

type screen struct {
	*Cache
	t       *testing.T
	window  *clustertest.Window
	dir     string
	changes atomic.Int64
	stop    func()
}

func isCurrent(c feed.Contact) bool { return c.Current }

func newScreen(t *testing.T, cfg cluster.ClientConfig) *screen {
	t.Helper()
	s := &screen{t: t, window: clustertest.Watch(t, cfg), dir: t.TempDir()}
	s.window.UntilContact("the screen is in contact", isCurrent)
	s.reopen(nil)
	return s
}

func screenOf(t *testing.T, o *clustertest.Office, machine string) *screen {
	t.Helper()
	return newScreen(t, cluster.ClientConfig{Identity: o.Display(machine), Members: o.Members})
}

func (s *screen) reopen(free func(string) (uint64, error)) {
	s.t.Helper()
	var err error
	if s.Cache, err = open(s.dir, s.window.Client, free); err != nil {
		s.t.Fatal(err)
	}
}

func (s *screen) run() *screen {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { s.Run(ctx, func() { s.changes.Add(1) }) })
	s.stop = func() { cancel(); running.Wait() }
	s.t.Cleanup(s.stop)
	return s
}

func (s *screen) untilHas(f signage.File, data []byte) {
	s.t.Helper()
	clustertest.Eventually(s.t, "the screen has the file", func() bool { return s.Has(f) })
	if got, err := s.Get(f); err != nil || !bytes.Equal(got, data) {
		s.t.Fatalf("the screen has other bytes: %v", err)
	}
}

func (s *screen) stored(f signage.File) string { return filepath.Join(s.dir, f.Sum+".blob") }

// officeWith returns an office of one member that has a film.
func officeWith(t *testing.T) (o *clustertest.Office, w *clustertest.Window, film []byte, file signage.File) {
	o = clustertest.New(t, 1, officetest.Plan())
	w, film = o.Window(), clustertest.Film(1, 600<<10)
	return o, w, film, w.Put(film)
}

func TestItKeepsWhatIsWantedThroughDamageAndRestart(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w, film, file := officeWith(t)
		poster, lost := w.Put([]byte("a poster")), signage.File{Sum: file.Sum[1:] + "0", Size: 1}
		s := screenOf(t, o, "s1").run()
		s.Want([]signage.File{lost, file, poster}) // one that nobody has holds up no other
		s.untilHas(poster, []byte("a poster"))
		s.untilHas(file, film)
		clustertest.Eventually(t, "both are announced", func() bool { return s.changes.Load() == 2 })

		if err := os.Truncate(s.stored(file), 300<<10); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Get(file); !errors.Is(err, blob.ErrDamaged) {
			t.Fatalf("a damaged file: got %v, want %v", err, blob.ErrDamaged)
		}
		s.untilHas(file, film)

		s.stop()
		o.Stop("m1")
		s.reopen(nil)
		if err := s.dropUnwanted(); err != nil || !s.Has(poster) {
			t.Fatalf("a file was dropped before anything was wanted: %v", err)
		}
		s.run().Want([]signage.File{file})
		clustertest.Eventually(t, "the poster is gone", func() bool { return !s.Has(poster) })
		s.untilHas(file, film)
	})
}

func TestItLeavesRoomOnTheDisk(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w, _, file := officeWith(t)
		poster := w.Put([]byte("a poster"))
		s := screenOf(t, o, "s1")
		s.reopen(func(string) (uint64, error) { return minFreeBytes + 500<<10, nil })
		s.run().Want([]signage.File{file, poster})
		s.untilHas(poster, []byte("a poster"))
		if s.Has(file) {
			t.Error("the film has taken the spare room")
		}
	})
}

func TestTheOfficeTellsWhichFilesItLacks(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, _, _, file := officeWith(t)
		editor := newScreen(t, cluster.ClientConfig{Identity: o.Identity("window"), Members: o.Members})
		lost := signage.File{Sum: file.Sum[1:] + "0", Size: 1}
		if missing, err := editor.client.MissingFiles(t.Context(), []signage.File{lost, file}); err != nil || len(missing) != 1 || missing[0] != lost {
			t.Errorf("missing: %v, %v", missing, err)
		}
		o.Stop("m1")
		if missing, err := editor.client.MissingFiles(t.Context(), []signage.File{file}); err == nil {
			t.Errorf("missing while nobody answers: %v", missing)
		}
	})
}

func TestAPreviewLeavesNothingBehind(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, _, film, file := officeWith(t)
		editor := newScreen(t, cluster.ClientConfig{Identity: o.Identity("window"), Members: o.Members})
		var previews sync.WaitGroup
		for range 3 {
			previews.Go(func() {
				if got, err := editor.Fetch(t.Context(), file); err != nil || !bytes.Equal(got, film) {
					t.Errorf("the preview has other bytes: %v", err)
				}
			})
		}
		previews.Wait()
		if left, _ := os.ReadDir(editor.dir); len(left) > 0 {
			t.Errorf("%v is left, want none", left)
		}
	})
}

// sharing returns a screen that has the film, once a second screen knows of it.
func sharing(t *testing.T, o *clustertest.Office, film []byte, file signage.File) (first, second *screen) {
	first, second = screenOf(t, o, "s1").run(), screenOf(t, o, "s2")
	first.Want([]signage.File{file})
	first.untilHas(file, film)
	clustertest.Eventually(t, "the screens know each other", func() bool { return len(second.neighbours.refresh(t.Context())) == 1 })
	return first, second
}

func TestANeighbourGivesWhatTheOfficeCannot(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	t.Parallel()
	o, _, film, file := officeWith(t)
	_, second := sharing(t, o, film, file)
	if err := os.Remove(filepath.Join(o.Dir("m1"), "files", file.Sum+".blob")); err != nil {
		t.Fatal(err)
	}
	second.run().Want([]signage.File{file})
	second.untilHas(file, film)
}

func TestTheOfficeGivesWhatANeighbourHasDamaged(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	t.Parallel()
	o, _, film, file := officeWith(t)
	first, second := sharing(t, o, film, file)
	if err := os.Truncate(first.stored(file), 300<<10); err != nil {
		t.Fatal(err)
	}
	second.run().Want([]signage.File{file})
	second.untilHas(file, film)
}

func TestANeighbourThatIsStuckIsNotAwaitedForEver(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	t.Parallel()
	o, w, film, file := officeWith(t)
	first, second := sharing(t, o, film, file)
	poster := w.Put([]byte("a poster"))
	clustertest.Eventually(t, "the first screen rests", func() bool { return first.changes.Load() == 1 })
	first.neighbours.ownClaim.Store(&claim{Sum: poster.Sum, Won: true})
	second.Want([]signage.File{poster})
	if err := second.fetch(t.Context(), poster, nil); !errors.Is(err, errLeftToNeighbour) {
		t.Fatalf("while a neighbour fetches it: got %v, want %v", err, errLeftToNeighbour)
	}
	second.neighbours.timeout = time.Millisecond
	second.run().untilHas(poster, []byte("a poster"))
}

func TestAScreenGivesNothingToKiosksOrRemovedMachines(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	t.Parallel()
	o, w, film, file := officeWith(t)
	first, second := sharing(t, o, film, file)
	at := second.neighbours.refresh(t.Context())[0]
	gets := func(machine string) bool {
		conn, err := o.Identity(machine).DialTLS(t.Context(), at.Address, at.ID, cluster.ProtocolFiles)
		defer os.Remove(second.stored(file))
		return err == nil && second.fetchFrom(t.Context(), conn, cluster.AddressesOf([]signage.File{file})[0]) == nil
	}
	if !gets("s2") || gets("door") || gets("web") {
		t.Error("the wrong machines get files, want the screen and neither the kiosk nor the web program")
	}
	w.Until("it is registered", func(s *office.State) bool { _, known := s.Machines.Machine("s2"); return known })
	w.Must(machines.RevokeMachine{Machine: "s2"})
	first.window.Until("it is removed", func(s *office.State) bool { m, known := s.Machines.Machine("s2"); return known && !m.Belongs() })
	if gets("s2") {
		t.Error("a removed machine gets files")
	}
}
