package member

import (
	"log/slog"
	"path/filepath"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/statefile"
	"okienko/office/queue"
)

func replacedIn(dir string) *statefile.File[cluster.Replaced] {
	return statefile.Open[cluster.Replaced](dir, "replaced")
}

// noteReplaced records that a store which gave way to a restore is newer than the backup, so that the
// manager learns of it. A store that cannot be read has nothing to report.
func noteReplaced(dir string, a Aside) error {
	known, err := joining.Known(dir)
	if err != nil || known.Backup.IsZero() || checkIncarnation(dir) == nil {
		return nil
	}
	k, err := Inspect(Config{Dir: a.Where, ID: a.Member, Log: slog.New(slog.DiscardHandler)})
	if err != nil || k.At <= queue.At(known.Backup) {
		return nil
	}
	return replacedIn(dir).Change(func(r *cluster.Replaced) {
		*r = cluster.Replaced{Backup: queue.At(known.Backup), Until: k.At, At: queue.At(a.When), Folder: filepath.Base(a.Where)}
	})
}

// awaitsRestored reports whether the office waits for the computer on which it was restored. A member
// that lacks data then needs no repair, only that computer.
func (m *Member) awaitsRestored() bool {
	name, restored := m.control.awaited.Load(), m.cfg.Identity.Incarnation().Name
	return name != nil && restored != "" && *name == restored && !m.led()
}
