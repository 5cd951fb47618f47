package journal

import (
	"os"

	"golang.org/x/sys/unix"
)

// flush syncs the data but not the timestamps, which would cost a second write.
func flush(f *os.File) error {
	for {
		if err := unix.Fdatasync(int(f.Fd())); err != unix.EINTR {
			return err
		}
	}
}
