package computers

import (
	"okienko/apps/admin/flow/backups"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/feature"
	"okienko/office/machines"
)

// An office with a single computer can start over: the computer gives up the office's data and
// returns to its first start.

// lastBackup is the backup that is tried before starting over, since the old data folder can never run again.
type lastBackup struct {
	isRunning bool
	failure   phrase.Text
}

// canStartOver reports whether this is the office's only computer, and has a first start to return to.
func (f fleet) canStartOver() bool {
	return f.office.level >= feature.StartingOver && len(f.list) == 1 && !f.cfg.NamedInFile
}

// startOverPage confirms giving up the office. The window then restarts, as after a removal.
func (pb *pageBuilder) startOverPage() {
	machine, _ := pb.selected()
	pb.page.Title = phrase.T("startover.way")
	pb.page.Focus = nameID
	pb.Heading(phrase.T("startover.lead"))
	pb.Body(phrase.T("startover.kept"))
	pb.Body(phrase.T("startover.way_back"))

	show := pb.Button("show_backups", phrase.T("attention.do_backups"), func() { pb.request(section.Open{NavItem: section.Backups}) })
	pb.Add(page.Block{Kind: page.Note, ID: "last_backup", Glyph: "info", Text: pb.lastBackupText(), Items: []screen.Item{show}})
	pb.Note(page.Warning, phrase.T("startover.erased")).ID = "erased"
	if pb.office.lastAppointment > pb.now {
		pb.Note(page.Alarm, phrase.T("startover.appointments")).ID = "booked"
	}

	label := "startover.way"
	if failure := pb.lastBackup.failure; !failure.Empty() {
		pb.Note(page.Alarm, phrase.T("startover.backup_failed")).ID = "backup_failed"
		pb.Body(failure)
		label = "startover.anyway"
	}

	pb.buttons(pb.backTo(overview))
	pb.confirmByName(machine.Title(), label, func() { pb.makeLastBackup(machine.ID) })
}

func (m *Model) makeLastBackup(id machines.ID) {
	m.nav.Inform(phrase.T("startover.backing_up"))
	if !m.lastBackup.isRunning {
		m.lastBackup.isRunning = true
		m.request(backups.Make{Machine: id})
	}
}

// onLastBackup starts over once the last backup is made. The first failure is only shown, and the
// manager may then confirm again. Nothing happens if she has left the page.
func (m *Model) onLastBackup(result backups.Made) {
	if !m.lastBackup.isRunning {
		return
	}

	hasFailedBefore := !m.lastBackup.failure.Empty()
	m.lastBackup = lastBackup{}
	m.typed = "" // a second press of Enter must not skip a failure
	m.nav.ClearNotice()
	if m.nav.Current() != startingOver || m.env.NavItem != section.Computers {
		return
	}

	if failure := backupFailure(result); !failure.Empty() && !hasFailedBefore {
		m.lastBackup.failure = failure
		return
	}
	m.sendWithNotice(overview, phrase.T("startover.done"), machines.StartOver{Machine: result.Machine})
}

// backupFailure says why a backup was not made. The text is empty if it was.
func backupFailure(result backups.Made) phrase.Text {
	switch {
	case result.Reason != "":
		return phrase.T(result.Reason)
	case result.Problem != "":
		return phrase.T("startover.backup_problem", "Problem", result.Problem)
	}
	return phrase.Text{}
}
