package member

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

// A file with a hole would have the right size, and free nothing on a full disk.
func TestTheReserveTakesUpItsRoom(t *testing.T) {
	const size, blockSize = 3 << 20, 512
	file, err := os.Create(filepath.Join(t.TempDir(), reserveFile))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if err := occupy(file, size); err != nil {
		t.Fatal(err)
	}
	var stat unix.Stat_t
	if err := unix.Stat(file.Name(), &stat); err != nil {
		t.Fatal(err)
	}
	if got := stat.Blocks * blockSize; got < size {
		t.Errorf("the reserve takes up %d bytes, want %d", got, size)
	}
}

func TestAReserveThatCannotBeSetAsideIsWritten(t *testing.T) {
	const size = 1<<20 + 5
	var written bytes.Buffer
	if err := occupy(&written, size); err != nil || written.Len() != size {
		t.Errorf("got %d bytes and %v, want %d bytes", written.Len(), err, size)
	}
}
