package computers

import (
	"slices"

	"okienko/apps/admin/flow/backups"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// Once a computer has joined, the form opens for the next one. When the manager has no more to add,
// a last page makes the office safe: it proposes a folder for backups, says whether residents can
// book at night, and lists what is still open. An office that has dealt with its backups is past its
// set-up, and skips that page.

// backupAdvice is what the last page knows about backups.
type backupAdvice struct {
	status   backups.Status
	folder   string // on a share or a USB disk of this computer; empty if there is none
	isMoving bool   // a backup is being made in that folder
}

func (m *Model) offerNextComputer() {
	m.invite = newInvite()
	m.invite.isNext = true
	m.show(inviting)
	m.request(backups.FindFolder{}) // now, so that the last page does not change under the user's hand
}

// finishAdding leaves the form for the next computer.
func (m *Model) finishAdding() {
	m.leave()
	isAccepted := slices.Contains(m.office.acknowledged, machines.Notice{Kind: machines.LocalBackups})
	if m.backups.status.AllLocal() && !isAccepted {
		m.show(finishing)
	}
}

func (pb *pageBuilder) finishPage() {
	pb.page.Title = phrase.T("admin.title_finish")
	pb.page.Focus = nextID
	pb.Heading(phrase.T("frame.backups"))
	pb.Body(phrase.T("risk.local_backups"))

	later := pb.Bind(page.Back(backID, phrase.T("desk.do.later"), "clock"), pb.leave)
	chooseFolder := func() {
		pb.leave()
		pb.request(section.Open{NavItem: section.Backups, Item: "folder"})
	}

	// Only this computer's member can be expected to see the folder.
	if pb.backups.folder != "" && pb.backups.status[pb.env.Self].Reachable {
		pb.Note(page.Info, phrase.T("admin.finish_folder", "Folder", pb.backups.folder)).ID = "folder"
		use := pb.nextButton("backups.control.move", "check", pb.moveBackups)
		pb.buttons(later, pb.Button("other_folder", phrase.T("admin.do_other_folder"), chooseFolder), use)
	} else {
		pb.Note(page.Warning, phrase.T("attention.local_backups_loss")).ID = "folder"
		pb.buttons(later, pb.nextButton("attention.do_folder", "arrow-right", chooseFolder))
	}

	pb.Heading(phrase.T("nights.title"))
	night := pb.Add(pb.NightNote(pb.env))
	if !pb.booksOnline() {
		night.Items = append(night.Items, pb.Button("online", phrase.T("frame.online"), func() {
			pb.leave()
			pb.request(section.Open{NavItem: section.Online})
		}))
	}
}

// StillToDo returns what the last page of the set-up lists as open, or nil on any other page: the
// faults and risks among the window's warnings, and the screens whose measures nobody has given.
func (m Model) StillToDo(w section.Env, warnings func() []section.Warning) []page.Block {
	if m.nav.Current() != finishing {
		return nil
	}
	f := m.withEnv(w)

	var notes []page.Block
	for _, warning := range warnings() {
		if warning.Severity != section.Notice && warning.NavItem != section.Backups { // the page itself deals with backups
			notes = append(notes, f.openWarningNote(warning))
		}
	}
	for _, machine := range f.list {
		setup, _ := f.setupOf(machine)
		if isPublic(string(machine.Role)) && f.checkSize(setup, machine.Role == machines.Kiosk).verdict != good {
			notes = append(notes, page.Block{
				Kind:  page.Note,
				ID:    "size/" + string(machine.ID),
				Text:  phrase.T("admin.finish_measures", "Name", machine.Title()),
				Items: link(checkItem(machine.ID), "check.do_open"),
			})
		}
	}

	if notes == nil {
		return nil
	}
	return append([]page.Block{{Kind: page.Lead, Text: phrase.T("admin.finish_open")}}, withoutRepeatedButtons(notes)...)
}

// openWarningNote returns a warning with its reason, and with those of its buttons that lead to a
// page of this section.
func (f fleet) openWarningNote(warning section.Warning) page.Block {
	note := page.Block{Kind: page.Note, ID: warning.Cause, Severity: warning.Severity.Weight(), Text: warning.Text, Hint: warning.Detail}
	for _, r := range warning.Remedies {
		isAllowed := r.NeedsRightTo == nil || f.env.Forbids(r.NeedsRightTo) == nil
		if r.Open.NavItem == section.Computers && r.Open.Item != "" && isAllowed {
			note.Items = append(note.Items, page.Button(linkPrefix+r.Open.Item, r.Label, ""))
		}
	}
	return note
}

// withoutRepeatedButtons keeps only the first of the buttons that lead to the same page, since a
// button's ID must be unique.
func withoutRepeatedButtons(notes []page.Block) (all []page.Block) {
	isTaken := map[string]bool{}
	for _, note := range notes {
		note.Items = slices.DeleteFunc(slices.Clone(note.Items), func(b screen.Item) bool { return isTaken[b.ID] })
		for _, b := range note.Items {
			isTaken[b.ID] = true
		}
		all = append(all, note)
	}
	return all
}

// moveBackups makes a backup in the proposed folder. If that works, the section Backups makes it the
// office's folder.
func (m *Model) moveBackups() {
	if !m.backups.isMoving {
		m.backups.isMoving = true
		m.requestAndWait(backups.Make{Machine: m.env.Self, ChangesFolder: true, Folder: m.backups.folder})
	}
}

// onBackupsMoved ends the set-up, or says why the folder cannot be used and stops proposing it.
func (m *Model) onBackupsMoved(result backups.Made) {
	if !m.backups.isMoving || !result.ChangesFolder {
		return
	}
	m.backups.isMoving = false

	if result.Reason != "" {
		m.backups.folder = ""
		m.warn(result.Reason)
		return
	}
	if m.nav.Current() == finishing {
		m.leave()
	}
	m.nav.Inform(phrase.T("admin.line_backups_moved", "Folder", result.Folder))
}
