package member

import (
	"time"

	"okienko/office/queue"
)

// backupDate returns the moment until which a backup made now has everything. People restore the newest, so a
// member that may be behind, as after weeks switched off, must not date old data today.
func (m *Member) backupDate(now time.Time) queue.Moment {
	if m.running.Load() != nil && m.current() {
		return queue.At(now)
	}
	_, last := m.machine.applied()
	before, _ := m.backups.last() // the state is no older than that, and the files stay in order
	return min(max(last, before), queue.At(now))
}
