package appshell

import (
	"path/filepath"
	"testing"

	"okienko/cluster"
	"okienko/internal/config"
)

// Two windows of one kind on one machine get different slots. A restarted window gets its slot back
// as a new run.
func TestNoTwoWindowsShareASlot(t *testing.T) {
	dir := t.TempDir()
	sit := func() *Shell {
		s := &Shell{Machine: config.Machine{Data: dir}, Identity: &cluster.Identity{}}
		s.lockSlot("desk")
		return s
	}
	one, other := sit(), sit()
	if one.Identity.Process.Place != "desk-1" || other.Identity.Process.Place != "desk-2" {
		t.Errorf("they sit at %q and %q", one.Identity.Process.Place, other.Identity.Process.Place)
	}
	if err := one.seat.Close(); err != nil { // as the end of its process would
		t.Fatal(err)
	}
	again := sit()
	if p := again.Identity.Process; p.Place != "desk-1" || p.Life == one.Identity.Process.Life {
		t.Errorf("the next life is %+v after %+v", p, one.Identity.Process)
	}
	_ = other.seat.Close()
	_ = again.seat.Close()
}

func TestAWindowWithoutAFolderIsComparedWithNone(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	write(t, file, "")
	s := &Shell{Machine: config.Machine{Data: filepath.Join(file, "data")}, Identity: &cluster.Identity{}}
	s.lockSlot("desk")
	if s.Identity.Process.Told() {
		t.Errorf("it says that it is %+v", s.Identity.Process)
	}
}
