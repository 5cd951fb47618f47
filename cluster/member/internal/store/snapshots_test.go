package store

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/hashicorp/raft"
)

func TestAnInterruptedSnapshotIsDeletedAtTheNextStart(t *testing.T) {
	dir := writtenDiary(t, 10)
	d, err := openDiary(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer d.store.Close()
	if err := errors.Join(d.snapshot(10), d.write(1), os.Mkdir(filepath.Join(dir, "snapshots", "notes.tmp"), 0o700)); err != nil {
		t.Fatal(err)
	}
	want := snapshotFolders(t, dir)

	// The copy is what a power cut leaves while a snapshot is being written.
	_, transport := raft.NewInmemTransport("m1")
	sink, err := d.store.snapshots.Create(1, d.last, d.term, raft.Configuration{}, 1, transport)
	if err != nil {
		t.Fatal(err)
	}
	defer sink.Cancel()
	cut := copyDir(t, dir)

	restarted, err := openDiary(cut)
	if err != nil {
		t.Fatal(err)
	}
	defer restarted.store.Close()
	if got := snapshotFolders(t, cut); !slices.Equal(got, want) {
		t.Errorf("got the folders %q, want %q", got, want)
	}
}

func snapshotFolders(t *testing.T, dir string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(filepath.Join(dir, "snapshots"))
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}
