package store

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"okienko/cluster/member/internal/logpos"
	"okienko/test/kit/suite"
)

// writeAndTell writes a diary until it is killed. It prints one line for each step, which a witness
// reads:
//
//	term [T]      term T has been stored
//	stored [I T]  the entries up to index I have been stored, the new ones in term T
//	cut [I]       the entries from index I on are about to be deleted
func writeAndTell(dir string) {
	d, err := openDiary(dir)
	if err != nil {
		fmt.Println("error", err)
		os.Exit(exitRefused)
	}

	tell := func(word string, n ...uint64) { os.Stdout.WriteString(fmt.Sprintln(word, n)) }
	must := func(err error) {
		if err != nil {
			fmt.Println("error", err)
			os.Exit(exitRefused)
		}
	}

	must(d.begin())
	tell("term", d.term)

	var covered uint64 // by this writer's last snapshot
	for n := uint64(1); ; n++ {
		must(d.write(1 + rand.IntN(3)))
		tell("stored", d.last, d.term)
		switch {
		case n%41 == 0: // a conflict; as in raft, none reaches into a snapshot
			from := max(d.last-rand.Uint64N(3), covered+1)
			tell("cut", from)
			must(d.store.logs.DeleteRange(from, d.last))
			d.last = from - 1
			must(d.begin())
			tell("term", d.term)
		case n%150 == 0:
			d.store.Close()
			d, err = openDiary(dir) // the state machine forgets the truncated entries
			must(err)
			must(d.snapshot(50))
			covered = d.last
		}
	}
}

// witness records what a writer acknowledged.
type witness struct {
	last, term uint64
	terms      map[uint64]uint64 // by index; absent while the entry may be truncated
}

func (w *witness) hear(line string) error {
	var word string
	var a, b uint64
	if n, _ := fmt.Sscanf(line, "%s [%d %d]", &word, &a, &b); n < 2 {
		return fmt.Errorf("the writer said %q", line)
	}
	switch word {
	case "term":
		w.term = a
	case "stored":
		for i := w.last + 1; i <= a; i++ {
			w.terms[i] = b
		}
		w.last = a
	case "cut":
		for i := a; i <= w.last; i++ {
			delete(w.terms, i)
		}
		w.last = a - 1
	}
	return nil
}

var kills = flag.Int("kills", 12, "how many writers TestKilledWriters kills")

// TestKilledWriters repeatedly kills a process that writes a store. No acknowledged entry may be
// lost or changed.
func TestKilledWriters(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	dir := t.TempDir()
	w := &witness{terms: make(map[uint64]uint64)}
	for n := range *kills {
		runAndKill(t, dir, w)
		if err := checkStore(dir, true); err != nil {
			t.Fatalf("kill %d: %v", n, err)
		}
		d, err := openDiary(dir)
		if err != nil {
			t.Fatalf("kill %d: %v", n, err)
		}
		if err := d.read(w.last, func(i uint64) uint64 { return w.terms[i] }); err != nil || d.term < w.term {
			t.Fatalf("kill %d: term %d of %d, %v", n, d.term, w.term, err)
		}
		if lost := d.store.logs.acks.lostUpTo(); lost != (logpos.Position{}) {
			t.Errorf("kill %d: it believes that it has lost what was before %v", n, lost)
		}
		w.last = d.last // writes in flight may have completed
		d.store.Close()
	}
	t.Logf("%d kills, %d entries acknowledged, %d terms, 0 lost", kills, w.last, w.term)
}

// runAndKill runs writeAndTell in a child process, passes its output to w, and kills it at a random
// moment.
func runAndKill(t *testing.T, dir string, w *witness) {
	c := exec.Command(os.Args[0], "-test.run=^TestStoreChild$")
	c.Env = append(os.Environ(), "STORE_ORDER=write", "STORE_DIR="+dir)
	out, err := c.StdoutPipe()
	if err == nil {
		err = c.Start()
	}
	if err != nil {
		t.Fatal(err)
	}

	defer c.Wait() // it was killed
	hung := time.AfterFunc(time.Minute, func() { c.Process.Kill() })
	defer hung.Stop()

	lines := bufio.NewScanner(out)
	for n := 0; lines.Scan(); n++ {
		if err := w.hear(lines.Text()); err != nil {
			t.Fatal(err)
		}
		if n == 0 {
			time.AfterFunc(time.Duration(rand.IntN(150_000))*time.Microsecond, func() { c.Process.Kill() })
		}
	}
}

// A writer may be killed while raft deletes a snapshot that two newer ones have replaced.
func TestAHalfDeletedSnapshotIsNoDamage(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	for _, deleted := range []string{stateFile, metaFile} {
		dir := t.TempDir()
		extend(t, dir, soundSnapshot)
		store, id := snapshotToLoad(dir)
		oldest := filepath.Join(store.dir, id)
		copied := copyDir(t, oldest)
		extend(t, dir, soundSnapshot)
		extend(t, dir, soundSnapshot)
		if err := errors.Join(os.Remove(filepath.Join(copied, deleted)), os.Rename(copied, oldest)); err != nil {
			t.Fatal(err)
		}
		p, _, wrong := preload(t, dir)
		if at, err := restoredAt(t, dir, p); wrong != nil || at != 15 || err != nil {
			t.Errorf("without %s: found %v, and restored to entry %d: %v; want none and 15", deleted, wrong, at, err)
		}
		if ids, _ := snapshotIDs(dir); len(ids) != maxSnapshots || slices.Contains(ids, id) {
			t.Errorf("without %s: snapshots %v remain", deleted, ids)
		}
	}
}

func TestAStartDeletesNoFolderOfSomebodyElse(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	dir := t.TempDir()
	extend(t, dir, soundSnapshot)
	extend(t, dir, soundSnapshot)
	store, id := snapshotToLoad(dir)
	for _, name := range []string{"kopia 2026", id + " - kopia 2"} {
		if err := os.Mkdir(filepath.Join(store.dir, name), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	before, _ := snapshotIDs(dir)
	p, _, wrong := preload(t, dir)
	if at, err := restoredAt(t, dir, p); wrong != nil || at != 10 || err != nil {
		t.Errorf("found %v, and restored to entry %d: %v; want none and 10", wrong, at, err)
	}
	if after, _ := snapshotIDs(dir); !slices.Equal(after, before) {
		t.Errorf("of %q, %q remain", before, after)
	}
}

func TestSnapshotsAreFoundUnderAnyPath(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	dir := filepath.Join(t.TempDir(), "urząd [stary]")
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	extend(t, dir, soundSnapshot)
	if ids, err := snapshotIDs(dir); len(ids) != 1 {
		t.Errorf("snapshots %v, %v; want 1 of them", ids, err)
	}
}
