package backups

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"

	"okienko/internal/sys/durable"
)

// versionFile records the program version that last ran on a data folder. It is separate from the
// label, which older programs must be able to read.
const versionFile = "version"

// OnVersionChange makes a backup when a different program version starts on this data folder,
// before anything new is written. A failure does not stop the member: it raises an alarm, and the
// next start retries.
func (b *Maker) OnVersionChange(ctx context.Context) {
	path := filepath.Join(b.cfg.Dir, versionFile)
	last, err := durable.ReadFile(path)
	if b.cfg.Version == "" || err == nil && string(last) == b.cfg.Version {
		return
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		b.cfg.Log.Warn("which program ran here last cannot be read", "error", err)
	}
	if b.mayBackUp() == nil {
		b.cfg.Log.Info("another version of the program begins, after a backup", "was", string(last), "is", b.cfg.Version)
		if _, err := b.backUp(ctx, true, 0); err != nil {
			return
		}
	}
	if err := durable.WriteFile(path, []byte(b.cfg.Version), 0o600); err != nil {
		b.cfg.Log.Warn("which program runs here was not noted", "error", err)
	}
}
