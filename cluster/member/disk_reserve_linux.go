package member

import (
	"os"

	"golang.org/x/sys/unix"
)

// allocate gives a file size bytes of its disk without writing them. Some file systems cannot.
func allocate(file *os.File, size int64) error {
	return unix.Fallocate(int(file.Fd()), 0, 0, size)
}
