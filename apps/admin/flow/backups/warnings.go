package backups

import (
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
	"okienko/office/queue"
)

// maxAge is how old the newest backup may be. Backups are nightly, and a computer that was off may miss a night.
const maxAge = 36 * time.Hour

// newest returns the time of the newest backup of any member, or zero if there is none.
func (m Model) newest() (at queue.Moment) {
	for _, s := range m.status {
		at = max(at, s.Newest)
	}
	return at
}

// Warnings returns what is wrong with the backups.
func (m Model) Warnings(w section.Env) (all []section.Warning) {
	if m.isFounded && !m.hasKey {
		makeKey := section.Link("admin.way_new_key", section.Computers, "new_key")
		return []section.Warning{section.NewWarning("no_key", section.Risk, phrase.T("backups.no_key"), makeKey)}
	}
	if !w.IsConnected { // the last reports may be old
		return nil
	}

	for _, c := range m.computers {
		show := section.Link("attention.do_backups", section.Backups, string(c.id))
		switch s := m.status[c.id]; {
		case s.Reachable && s.NoSpace && s.IsLocal: // the section Computers warns of that disk with the same cause
			all = append(all, section.NewWarning("disk/"+string(c.id), section.Broken, phrase.T("backups.alarm_space", "Name", c.name), show))
		case s.Reachable && s.NoSpace:
			all = append(all, section.NewWarning("backup/"+string(c.id), section.Broken, phrase.T("backups.alarm_space", "Name", c.name), show))
		case s.Reachable && s.LastFailed:
			all = append(all, section.NewWarning("backup/"+string(c.id), section.Broken, phrase.T("backups.alarm_failed", "Name", c.name), show))
		}
	}

	if text := m.ageWarning(w); all == nil && !text.Empty() { // a failure above would explain the age
		all = append(all, section.NewWarning("backup_age", section.Risk, text, section.Link("attention.do_backups", section.Backups, makeID)))
	}

	if m.status.AllLocal() {
		chooseFolder := section.Link("attention.do_folder", section.Backups, folderID)
		warning := section.NewWarning("local_backups", section.Risk, phrase.T("risk.local_backups"), chooseFolder)
		warning.Detail = phrase.T("attention.local_backups_loss")
		warning.IsLongTerm = true

		// Only an office that has chosen no folder may accept the risk.
		if m.officeFolder != "" {
			warning.Detail = phrase.T("attention.folder_unreached", "Folder", m.officeFolder)
		} else {
			warning.Risks = []machines.Notice{{Kind: machines.LocalBackups}}
		}
		all = append(all, warning)
	}
	return all
}

// ageWarning returns the text that says that backups are overdue. It is empty if they are not.
func (m Model) ageWarning(w section.Env) phrase.Text {
	switch newest := m.newest(); {
	case m.status == nil || w.Now.Since(max(newest, m.founded)) <= maxAge: // a new office need have none yet
		return phrase.Text{}
	case newest == 0:
		return phrase.T("backups.alarm_none")
	default:
		return phrase.T("backups.alarm_old", "When", dateTime(newest, w))
	}
}

// AllLocal reports whether some member stores its backups on its own disk, and none is known to
// store them elsewhere.
func (all Status) AllLocal() (isLocal bool) {
	for _, s := range all {
		if s.Folder != "" && !s.IsLocal {
			return false
		}
		isLocal = isLocal || s.IsLocal
	}
	return isLocal
}
