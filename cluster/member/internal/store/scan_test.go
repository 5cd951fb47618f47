package store

import (
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

// writtenDiary returns a closed store of the given number of entries.
func writtenDiary(t *testing.T, entries int) (dir string) {
	t.Helper()
	dir = t.TempDir()
	d, err := openDiary(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer d.store.Close()
	if err := errors.Join(d.begin(), d.write(entries)); err != nil {
		t.Fatal(err)
	}
	return dir
}

// makePageLoop makes the root page of the entries its own first child, as a power cut can.
func makePageLoop(t *testing.T, path string) {
	t.Helper()
	scan, err := openScan(path)
	if err != nil {
		t.Fatal(err)
	}
	root := uint64(scan.entries.Root())
	size := uint64(scan.tx.DB().Info().PageSize)
	scan.Close()

	file, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	const firstChild = 24 // its offset in a branch page
	binary.LittleEndian.PutUint64(file[root*size+firstChild:], root)
	if err := os.WriteFile(path, file, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestALoopOfPagesIsFoundAndRepaired(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	dir := writtenDiary(t, 100)
	makePageLoop(t, filepath.Join(dir, logFile))

	damage, err := Repair(dir, func(op string) error {
		code, said := child(t, op, dir)
		if code == 0 {
			return nil
		}
		if code != exitRefused || !strings.Contains(said, errBadPages.Error()) {
			t.Fatalf("%s ends with %d: %q, want the error %q", op, code, said, errBadPages)
		}
		return errors.New(said)
	})
	if damage == nil || err != nil {
		t.Fatalf("got the damage %v and the error %v, want only damage", damage, err)
	}

	d, err := openDiary(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer d.store.Close()
	if err := d.read(100, func(uint64) uint64 { return 1 }); err != nil {
		t.Error(err)
	}
}
