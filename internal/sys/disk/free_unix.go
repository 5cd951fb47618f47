//go:build unix

package disk

import "golang.org/x/sys/unix"

// Free returns the bytes available in dir to an unprivileged user.
func Free(dir string) (uint64, error) {
	var s unix.Statfs_t
	if err := unix.Statfs(dir, &s); err != nil {
		return 0, err
	}
	return s.Bavail * uint64(s.Bsize), nil
}
