package computers

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/sys/version"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// The page of an upgrade advises the technician what to do next, and follows the progress. It only
// draws the states that upgrade.go and upgrade_trial.go derive. It installs nothing: no computer of
// the office can run a program on another.

// ShowsUpgrade reports whether the page of an upgrade is shown.
func (m Model) ShowsUpgrade() bool { return m.nav.Current() == upgrading }

func (pb *pageBuilder) upgradePage() {
	pb.page.Title = phrase.T("admin.way_upgrade")
	pb.buttons(pb.backButton(pb.leave))

	if upgrade := pb.upgradeState(); upgrade.phase == upgradeFinished {
		pb.finishedUpgrade(upgrade, pb.trialState())
	} else {
		pb.unfinishedUpgrade(upgrade, pb.trialState())
	}
}

// finishedUpgrade fills the page once every computer runs the newest version.
func (pb *pageBuilder) finishedUpgrade(upgrade upgradeState, trial trialState) {
	advice := pb.adviceNote(upgrade)
	if pb.cfg.HasHandbook {
		openSteps := func() { pb.request(section.OpenHandbook{Lang: pb.env.Lang, Page: "after-upgrade"}) }
		advice.Items = []screen.Item{pb.Button("steps", phrase.T("computers.upgrade_steps"), openSteps)}
	}
	pb.page.Top = []page.Block{advice}

	pb.Add(labelValuesBlock(pb.versionRows()))
	if pb.canEndTrial(trial) {
		pb.page.Top = append(pb.page.Top, pb.trialNote(trial))
	} else {
		pb.Add(pb.rollbackBlock(trial))
	}
	pb.Body(phrase.T("computers.upgrade_ask"))
	pb.SmallPrint(pb.lastBackupText())
}

// unfinishedUpgrade fills the page while some computer has a step left.
func (pb *pageBuilder) unfinishedUpgrade(upgrade upgradeState, trial trialState) {
	// After a computer has gone back to the previous release, the advice is shown only if it warns
	// that an installation would stop the office.
	hasGoneBack := trial.phase == trialStopped
	wouldStopOffice := upgrade.phase == upgradeAfterClosing || upgrade.phase == upgradeAwaitsVoter
	if hasGoneBack {
		pb.page.Top = append(pb.page.Top, pb.stoppedNote(trial.rolledBack))
	}
	if !hasGoneBack || wouldStopOffice {
		pb.page.Top = append(pb.page.Top, pb.adviceNote(upgrade))
	}

	pb.page.LeftShare = 0.62 // of the page's width
	table := pb.Table("order", pb.upgradeRows(upgrade, trial), nil, "computers.computer", "admin.fact_version", "admin.way_upgrade", "admin.fact_state")
	table.Text = pb.page.Title

	pb.UseRightColumn()
	pb.Add(labelValuesBlock(pb.versionRows()))
	pb.Body(phrase.T("admin.upgrade_how"))
	pb.Add(pb.rollbackBlock(trial))
	pb.SmallPrint(pb.lastBackupText())
}

// adviceNote returns the note that tells the technician what to do now.
func (f fleet) adviceNote(upgrade upgradeState) page.Block {
	note := page.Block{Kind: page.Note, ID: "advice", Glyph: "arrow-right"}
	number := version.Short(f.newestVersion())
	names := strings.Join(builder.Map(upgrade.groups[groupInTurn], machines.Machine.Title), "; ") // a name may have a comma

	switch upgrade.phase {
	case upgradeFinished:
		note.Glyph = "info"
		note.Text = phrase.T("admin.upgrade_done", "Version", number)
	case upgradeRestartsLeft:
		note.Text = phrase.T("computers.upgrade_restart", "Version", number)
	case upgradeWhileClosed:
		note.Text = phrase.T("admin.upgrade_closed", "Version", number)
	case upgradeHealthUnknown:
		note.Glyph = "clock"
		note.Text = phrase.T("admin.protection_unknown")
	case upgradeInAnyOrder:
		note.Text = phrase.T("admin.upgrade_any", "Version", number)
	case upgradeInTurns:
		note.Text = phrase.T("admin.upgrade_singly", "Names", names, "Version", number)
	case upgradeAfterClosing:
		note.Severity = page.Warning
		note.Glyph = "warning"
		note.Text = phrase.T("admin.upgrade_pauses", "Names", names, "Version", number)
	case upgradeAwaitsVoter:
		note.Severity = page.Warning
		note.Glyph = "pause"
		note.Text = phrase.T("admin.upgrade_wait", "Name", upgrade.awaited.Title())
	}
	return note
}

var groupGlyphs = [groupCount]string{groupInTurn: "clock", groupAnyTime: "arrow-right", groupRestart: "repeat", groupDone: "check"}

// upgradeRows returns a row for each machine, in the order of upgrading, with the step that is due.
func (f fleet) upgradeRows(upgrade upgradeState, trial trialState) (rows []page.Row) {
	newest := f.newestVersion()
	for group := range groupCount {
		for _, machine := range upgrade.groups[group] {
			step := stepFacts{
				group:            group,
				needsOnlyRestart: f.needsOnlyRestart(machine, newest),
				hasGoneBack:      slices.ContainsFunc(trial.rolledBack, func(old machines.Machine) bool { return old.ID == machine.ID }),
				hasTrialStopped:  trial.phase == trialStopped,
				needsEveryVoter:  upgrade.needsEveryVoter,
			}
			cells := []page.Cell{
				dottedNumberCell(version.Short(f.oldestVersion(machine))),
				{Text: step.text(), Order: int64(len(rows))},
				f.stateCell(machine),
			}
			rows = append(rows, page.Row{ID: string(machine.ID), Glyph: groupGlyphs[group], Text: phrase.Literal(machine.Title()), Cells: cells})
		}
	}
	return rows
}

// stepFacts is what decides the step that the table shows for one machine.
type stepFacts struct {
	group            upgradeGroup
	needsOnlyRestart bool // the newest version is installed, but does not run yet
	hasGoneBack      bool // this machine has gone back to the previous release
	hasTrialStopped  bool // some machine has
	needsEveryVoter  bool // see upgradeState
}

// text says what remains to be done on the machine.
func (s stepFacts) text() phrase.Text {
	isDue := s.group == groupInTurn || s.group == groupAnyTime
	if isDue && s.needsOnlyRestart {
		return s.byTiming("computers.upgrade_step_restart", "computers.upgrade_step_restart_singly", "computers.upgrade_step_restart_later")
	}
	if s.hasGoneBack {
		return phrase.T("admin.upgrade_gone_back")
	}

	switch {
	case isDue:
		return s.byTiming("admin.upgrade_due", "admin.upgrade_step_singly", "admin.upgrade_step_later")
	case s.group == groupRestart:
		return phrase.T("computers.upgrade_step_restart")
	case s.hasTrialStopped:
		return phrase.T("admin.upgrade_still_new")
	}
	return phrase.T("admin.upgrade_installed")
}

// byTiming returns one of three texts, depending on when a machine that is due may be interrupted.
func (s stepFacts) byTiming(anyTime, inTurn, afterClosing string) phrase.Text {
	switch {
	case s.group == groupAnyTime:
		return phrase.T(anyTime)
	case s.needsEveryVoter:
		return phrase.T(afterClosing)
	}
	return phrase.T(inTurn)
}

// lastBackupText describes when the last backup was made.
func (f fleet) lastBackupText() phrase.Text {
	switch {
	case !f.health.Known, f.health.LastBackup == 0 && f.health.BackupFails:
		return phrase.T("admin.backup_unknown")
	case f.health.LastBackup == 0:
		return phrase.T("admin.backup_none")
	}
	return phrase.T("admin.backup_at", "Date", f.date(f.health.LastBackup), "Time", f.clock(f.health.LastBackup))
}
