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
func (m Model) Warnings(w section.Env) []section.Warning {
	if m.isFounded && !m.hasKey { // no backups are made without a recovery key
		makeKey := section.Link("admin.way_new_key", section.Computers, "new_key")
		return []section.Warning{section.NewWarning("no_key", section.Risk, phrase.T("backups.no_key"), makeKey)}
	}
	if !w.IsConnected { // the last reports may be old
		return nil
	}

	all := m.failureWarnings()
	if text := m.ageWarning(w); all == nil && !text.Empty() { // a failure would explain the age
		all = append(all, section.NewWarning("backup_age", section.Risk, text, section.Link("attention.do_backups", section.Backups, makeID)))
	}
	if m.status.AllLocal() {
		all = append(all, localBackupsWarning(m.officeFolder))
	}
	return all
}

// failureWarnings returns a warning for each computer whose last backup has failed.
func (m Model) failureWarnings() (all []section.Warning) {
	for _, c := range m.computers {
		status := m.status[c.id]
		hasFailed := status.LastFailed || status.NoSpace
		if !status.Reachable || !hasFailed {
			continue
		}

		text := phrase.T("backups.alarm_failed", "Name", c.name)
		if status.NoSpace {
			text = phrase.T("backups.alarm_space", "Name", c.name)
		}
		cause := "backup/" + string(c.id)
		if status.NoSpace && status.IsLocal { // the section Computers warns of that disk, and a shared cause lists it once
			cause = "disk/" + string(c.id)
		}
		all = append(all, section.NewWarning(cause, section.Broken, text, section.Link("attention.do_backups", section.Backups, string(c.id))))
	}
	return all
}

// localBackupsWarning warns that the backups would be lost together with the computers. An office
// may accept that risk, unless it has chosen a folder that the computers fail to use.
func localBackupsWarning(officeFolder string) section.Warning {
	chooseFolder := section.Link("attention.do_folder", section.Backups, folderID)
	warning := section.NewWarning("local_backups", section.Risk, phrase.T("risk.local_backups"), chooseFolder)
	warning.IsLongTerm = true
	if officeFolder == "" {
		warning.Detail = phrase.T("attention.local_backups_loss")
		warning.Risks = []machines.Notice{{Kind: machines.LocalBackups}}
	} else {
		warning.Detail = phrase.T("attention.folder_unreached", "Folder", officeFolder)
	}
	return warning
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
