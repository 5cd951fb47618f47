package summary

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"okienko/office/manifest"
	"okienko/office/stats"
)

func day(n int) manifest.Sum { return manifest.Of(fmt.Appendf(nil, "day %d", n)).Address() }

func sum(n int) []byte { return bytes.Repeat([]byte{stats.Version, byte(n)}, 10*n+1) }

func open(t testing.TB, folder string) *Store {
	t.Helper()
	s, err := Open(folder)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// fill stores count summaries and closes the file.
func fill(t testing.TB, folder string, count int) {
	t.Helper()
	s := open(t, folder)
	for n := range count {
		if err := s.Put(day(n), sum(n)); err != nil {
			t.Fatal(err)
		}
	}
	s.Close()
}

// read returns which of the first count days are present, and verifies each.
func read(t testing.TB, s *Store, count int) (there []int) {
	t.Helper()
	for n := range count {
		missing := s.Each([]manifest.Sum{day(n)}, func(b []byte) bool {
			if !bytes.Equal(b, sum(n)) {
				t.Errorf("day %d was read back as %x, want what was stored", n, b)
			}
			there = append(there, n)
			return true
		})
		if (missing == 0) != (len(there) > 0 && there[len(there)-1] == n) {
			t.Errorf("day %d: %d are missing", n, missing)
		}
	}
	return there
}

func TestSummariesPersist(t *testing.T) {
	folder := t.TempDir()
	fill(t, folder, 5)
	s := open(t, folder)
	if err := s.Put(day(3), sum(3)); err != nil {
		t.Fatal(err)
	}
	if there := read(t, s, 7); len(there) != 5 {
		t.Errorf("there are %v, want 5 of them", there)
	}
}

// TestCorruptSummariesAreDropped flips each byte of the file and truncates it at every position.
// Any summary read must be correct, and the file must accept new ones.
func TestCorruptSummariesAreDropped(t *testing.T) {
	folder := t.TempDir()
	fill(t, folder, 4)
	path := filepath.Join(folder, fileName)
	good, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for i := range good {
		turned := bytes.Clone(good)
		turned[i] ^= 0x55
		for _, bad := range [][]byte{turned, good[:i]} {
			if err := os.WriteFile(path, bad, 0o600); err != nil {
				t.Fatal(err)
			}
			s := open(t, folder)
			read(t, s, 4)
			for n := range 6 {
				if err := s.Put(day(n), sum(n)); err != nil {
					t.Fatal(err)
				}
			}
			if there := read(t, s, 6); len(there) != 6 {
				t.Fatalf("byte %d: there are %v, want 6 of them", i, there)
			}
			s.Close()
		}
	}
}

func TestAnotherVersionStartsEmpty(t *testing.T) {
	folder := t.TempDir()
	fill(t, folder, 3)
	path := filepath.Join(folder, fileName)
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	b[len(magic)]++
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
	if there := read(t, open(t, folder), 3); len(there) != 0 {
		t.Errorf("%v were taken over, want none", there)
	}
}
