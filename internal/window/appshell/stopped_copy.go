package appshell

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/status/feed"
	"okienko/internal/sys/durable"
)

// An office may be restored from a backup while the real office still works. Such a copy stands
// apart (feed.Apart), and the manager can switch it off. A file in the data folder then keeps it
// off, until the machine joins an office or the copy is resumed.

// stoppedFile returns the path of the file that holds the ID of the stopped machine. No window
// starts that machine's member.
func stoppedFile(data string) string { return filepath.Join(data, "stopped-copy-of") }

// MarkCopyStopped records that a restored copy is to stay off. It reports false, and records
// nothing, unless the machine is a copy that stands apart.
func (l *Link) MarkCopyStopped() (bool, error) {
	if c, _ := l.absence.status(); c.Trouble != feed.Apart {
		return false, nil
	}
	return true, durable.WriteFile(stoppedFile(l.dataDir), []byte(l.client.Identity().Machine), 0o600)
}

// CopyIsStopped reports whether the machine is a restored copy that was stopped.
func CopyIsStopped(m config.Machine) bool {
	stopped, err := durable.ReadFile(stoppedFile(m.Data))
	if err != nil {
		return false
	}
	folder := joining.Folder(m.Identity)
	creds, err := folder.Credentials()
	return err == nil && creds.Machine == string(stopped) && !folder.Removed()
}

// ResumeCopy lets a stopped copy run again.
func ResumeCopy(m config.Machine) error {
	if err := os.Remove(stoppedFile(m.Data)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
