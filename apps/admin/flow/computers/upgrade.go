package computers

import (
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/status/trial"
	"okienko/internal/sys/version"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// The page of an upgrade says which computers must wait for each other, and follows the
// progress. It installs nothing: no computer of the office can run a program on another.
//
// The office works only while a majority of its voters (the computers that replicate its data and
// have a vote) is running. Upgrading a voter takes it away for a while, so on an open day the voters
// take turns. Once all computers are upgraded, a trial begins: some days in which the office can
// still go back to the previous version. A computer that does go back has "rolled back", which stops
// the trial.

// newestVersion returns the version that the office is being upgraded to.
func (f fleet) newestVersion() string {
	newest := f.cfg.Build.Number
	for _, machine := range f.list {
		if v := f.version(machine); version.Compare(v, newest) > 0 {
			newest = v
		}
		for _, s := range f.programs.running[machine.ID] {
			if version.Compare(s.Installed, newest) > 0 {
				newest = s.Installed
			}
		}
	}
	return newest
}

// oldestVersion returns the oldest version that still runs on a machine. The watchdog does not count:
// it takes no part in the office, and is renewed at the next boot.
func (f fleet) oldestVersion(machine machines.Machine) string {
	oldest := f.version(machine)
	for _, s := range f.programs.running[machine.ID] {
		if s.Program != remote.Watchdog && version.Compare(s.Version, oldest) < 0 {
			oldest = s.Version
		}
	}
	return oldest
}

// needsOnlyRestart reports whether a machine still runs old programs, and the newest version is
// already installed for each of them. Each program must report that itself, since two windows on
// one computer come from two packages.
func (f fleet) needsOnlyRestart(machine machines.Machine, newest string) bool {
	hasOldProgram := false
	for _, s := range f.programs.running[machine.ID] {
		if s.Program == remote.Watchdog || version.Compare(s.Version, newest) >= 0 {
			continue
		}
		if version.Compare(s.Installed, newest) < 0 {
			return false
		}
		hasOldProgram = true
	}
	return hasOldProgram
}

// upgradeGroups sorts the machines that run a program by what remains to be done on them.
type upgradeGroups struct {
	oneByOne []machines.Machine // due, and the open office needs their votes
	anyTime  []machines.Machine // due, and can be upgraded at any time
	restart  []machines.Machine // installed, but an open window still runs the old version
	done     []machines.Machine
}

func (g upgradeGroups) isInstalled() bool { return len(g.oneByOne)+len(g.anyTime) == 0 }
func (g upgradeGroups) isFinished() bool  { return g.isInstalled() && len(g.restart) == 0 }

// upgradeGroups assigns each machine to a group.
func (f fleet) upgradeGroups() (g upgradeGroups) {
	newest := f.newestVersion()
	for _, machine := range f.list {
		status, _ := f.memberStatus(machine.ID)
		isVoteNeeded := status.IsVoter && f.office.isOpen
		// Restarting an old member takes its vote away for a while, as installing does.
		mustTakeTurn := isVoteNeeded && version.Compare(f.version(machine), newest) < 0

		switch {
		case !machine.RunsProgram(): // it is used only from a terminal, and joins no group
		case version.Compare(f.oldestVersion(machine), newest) >= 0:
			g.done = append(g.done, machine)
		case f.needsOnlyRestart(machine, newest) && !mustTakeTurn:
			g.restart = append(g.restart, machine)
		case isVoteNeeded:
			g.oneByOne = append(g.oneByOne, machine)
		default:
			g.anyTime = append(g.anyTime, machine)
		}
	}

	// The last voter need not wait for its turn if the office can do without it, or already does.
	if len(g.oneByOne) == 1 {
		if status, _ := f.memberStatus(g.oneByOne[0].ID); f.health.TolerableFailures > 0 || !status.Reachable {
			g.anyTime = append(g.oneByOne, g.anyTime...)
			g.oneByOne = nil
		}
	}
	return g
}

// needsEveryVoter reports whether the office has no vote to spare, though none is missing.
func (f fleet) needsEveryVoter() bool {
	_, isAway := f.unreadyVoter()
	return f.health.TolerableFailures <= 0 && !isAway
}

// unreadyVoter returns a voter that is away or has not caught up.
func (f fleet) unreadyVoter() (machines.Machine, bool) {
	for _, machine := range f.list {
		c, _ := f.memberStatus(machine.ID)
		isReady := c.Reachable && c.CommandsBehind <= maxLag && !c.Repairing
		if c.IsVoter && !isReady {
			return machine, true
		}
	}
	return machines.Machine{}, false
}

// upgradeAdvice returns the note that tells the technician what to do now.
func (f fleet) upgradeAdvice(groups upgradeGroups) page.Block {
	note := page.Block{Kind: page.Note, ID: "advice", Glyph: "arrow-right"}
	number := version.Short(f.newestVersion())
	names := strings.Join(builder.Map(groups.oneByOne, machines.Machine.Title), "; ") // a name may have a comma
	away, _ := f.unreadyVoter()

	switch {
	case groups.isFinished():
		note.Glyph = "info"
		note.Text = phrase.T("admin.upgrade_done", "Version", number)
	case groups.isInstalled():
		note.Text = phrase.T("computers.upgrade_restart", "Version", number)
	case !f.office.isOpen:
		note.Text = phrase.T("admin.upgrade_closed", "Version", number)
	case !f.health.Known || !f.contact.Current:
		note.Glyph = "clock"
		note.Text = phrase.T("admin.protection_unknown")
	case len(groups.oneByOne) == 0:
		note.Text = phrase.T("admin.upgrade_any", "Version", number)
	case f.needsEveryVoter():
		note.Severity = page.Warning
		note.Glyph = "warning"
		note.Text = phrase.T("admin.upgrade_pauses", "Names", names, "Version", number)
	case f.health.TolerableFailures <= 0:
		note.Severity = page.Warning
		note.Glyph = "pause"
		note.Text = phrase.T("admin.upgrade_wait", "Name", away.Title())
	default:
		note.Text = phrase.T("admin.upgrade_singly", "Names", names, "Version", number)
	}
	return note
}

// upgradeNotes returns the notes at the top of the page. After a rollback, it keeps the advice only
// if that warns that an installation would stop the office.
func (f fleet) upgradeNotes(g upgradeGroups) []page.Block {
	advice := f.upgradeAdvice(g)
	rolledBack := f.trialState().rolledBack
	switch {
	case len(rolledBack) == 0 || g.isFinished():
		return []page.Block{advice}
	case advice.Severity == page.Warning:
		return []page.Block{f.stoppedNote(rolledBack), advice}
	}
	return []page.Block{f.stoppedNote(rolledBack)}
}

// ShowsUpgrade reports whether the page of an upgrade is shown.
func (m Model) ShowsUpgrade() bool { return m.nav.Current() == upgrading }

func (pb *pageBuilder) upgradePage() {
	groups := pb.upgradeGroups()
	state := pb.trialState()
	pb.page.Title = phrase.T("admin.way_upgrade")
	pb.page.Top = pb.upgradeNotes(groups)
	pb.buttons(pb.backButton(pb.leave))

	if groups.isFinished() {
		if pb.cfg.HasHandbook {
			steps := page.Button("steps", phrase.T("computers.upgrade_steps"), "")
			openSteps := func() { pb.request(section.OpenHandbook{Lang: pb.env.Lang, Page: "after-upgrade"}) }
			pb.page.Top[0].Items = []screen.Item{pb.Bind(steps, openSteps)}
		}
		pb.Add(labelValuesBlock(pb.versionRows()))
		if pb.canEndTrial(state) {
			pb.page.Top = append(pb.page.Top, pb.trialNote(state))
		} else {
			pb.Add(pb.rollbackBlock(state))
		}
		pb.Body(phrase.T("computers.upgrade_ask"))
		pb.SmallPrint(pb.lastBackupText())
		return
	}

	pb.page.LeftShare = 0.62 // of the page's width
	table := pb.Table("order", pb.upgradeRows(groups), nil, "computers.computer", "admin.fact_version", "admin.way_upgrade", "admin.fact_state")
	table.Text = pb.page.Title

	pb.UseRightColumn()
	pb.Add(labelValuesBlock(pb.versionRows()))
	pb.Body(phrase.T("admin.upgrade_how"))
	pb.Add(pb.rollbackBlock(state))
	pb.SmallPrint(pb.lastBackupText())
}

// restartSteps maps the catalogue key of a step to the key that replaces it if only a restart is
// left to do.
var restartSteps = map[string]string{
	"admin.upgrade_step_singly": "computers.upgrade_step_restart_singly",
	"admin.upgrade_step_later":  "computers.upgrade_step_restart_later",
	"admin.upgrade_due":         "computers.upgrade_step_restart",
}

// upgradeRows returns a row for each machine, in the order of upgrading, with the step that is due.
// A step is the catalogue key of what to do. Each group has one step, which is replaced for a
// machine that needs only a restart, and for old and new machines after a rollback.
func (f fleet) upgradeRows(g upgradeGroups) (rows []page.Row) {
	newest := f.newestVersion()
	hasTrialStopped := f.trialState().phase == trialStopped
	add := func(group []machines.Machine, glyph, step string) {
		for _, machine := range group {
			todo := phrase.T(step)
			restartStep, hasRestartStep := restartSteps[step]
			switch {
			case hasRestartStep && f.needsOnlyRestart(machine, newest):
				todo = phrase.T(restartStep)
			case hasTrialStopped && trial.BlocksLevelRise(machine):
				todo = phrase.T("admin.upgrade_gone_back")
			case hasTrialStopped && step == "admin.upgrade_installed":
				todo = phrase.T("admin.upgrade_still_new")
			}

			cells := []page.Cell{
				dottedNumberCell(version.Short(f.oldestVersion(machine))),
				{Text: todo, Order: int64(len(rows))},
				f.stateCell(machine),
			}
			rows = append(rows, page.Row{ID: string(machine.ID), Glyph: glyph, Text: phrase.Literal(machine.Title()), Cells: cells})
		}
	}

	votersStep := "admin.upgrade_step_singly"
	if f.needsEveryVoter() {
		votersStep = "admin.upgrade_step_later"
	}
	add(g.oneByOne, "clock", votersStep)
	add(g.anyTime, "arrow-right", "admin.upgrade_due")
	add(g.restart, "repeat", "computers.upgrade_step_restart")
	add(g.done, "check", "admin.upgrade_installed")
	return rows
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
