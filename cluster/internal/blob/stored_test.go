package blob

import (
	"bytes"
	"errors"
	"io"
	"os"
	"testing"
	"testing/iotest"
)

// A damaged file is deleted, so a read that fails must not count as damage. A file that ends early does.
func TestAFailedReadIsNotDamage(t *testing.T) {
	s := open(t)
	address := put(t, s, noise(100))
	stored, err := os.ReadFile(s.path(address))
	if err != nil {
		t.Fatal(err)
	}

	errDisk := errors.New("input/output error")
	for n := range len(stored) + 1 {
		failing := io.MultiReader(bytes.NewReader(stored[:n]), iotest.ErrReader(errDisk))
		if err := Prove(failing, address); !errors.Is(err, errDisk) || errors.Is(err, ErrDamaged) {
			t.Fatalf("a read fails after %d bytes: got %v, want only the disk's error", n, err)
		}
		if err := Prove(bytes.NewReader(stored[:n]), address); n < len(stored) && !errors.Is(err, ErrDamaged) {
			t.Fatalf("the file ends after %d bytes: got %v, want %v", n, err, ErrDamaged)
		}
	}
}
