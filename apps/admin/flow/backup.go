package flow

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// maxBackupAge is the age of the newest backup above which a warning is shown. Backups are nightly,
// and a computer that was off may miss a night.
const maxBackupAge = 36 * time.Hour

// backup describes when the last backup was made.
func (m Model) backup() phrase.Text {
	switch {
	case !m.health.Known:
		return phrase.T("admin.backup_unknown")
	case m.health.Backup == 0:
		return phrase.T("admin.backup_none")
	}
	return phrase.T("admin.backup_at", "Date", m.date(m.health.Backup), "Time", m.clock(m.health.Backup))
}

// unsaved returns a warning if the office has no recent backup.
func (m Model) unsaved() phrase.Text {
	switch {
	case !m.health.Known || m.office.recovery == "" || m.now.Since(max(m.health.Backup, m.begunAt())) <= maxBackupAge:
		return phrase.Text{}
	case m.health.Backup == 0:
		return phrase.T("admin.alarm_backup_none")
	}
	return phrase.T("admin.alarm_backup_old", "Date", m.date(m.health.Backup))
}

// begunAt returns when the first machine joined. A new office is not expected to have a backup
// yet.
func (m Model) begunAt() queue.Moment {
	if len(m.office.machines) == 0 {
		return m.now
	}
	return m.office.machines[0].Joined
}
