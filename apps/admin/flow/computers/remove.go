package computers

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/feature"
	"okienko/office/machines"
)

// A manager removes a computer that was lost, stolen or retired. The office then refuses it for
// good. A voter is a computer that counts towards the majority without which the office stops, and
// the removal itself needs a majority of the voters that remain.

// removePage confirms the removal of a machine. Removal is irreversible, so the user must type
// the name: a stray key press removes nothing.
func (pb *pageBuilder) removePage() {
	machine, _ := pb.selected()
	pb.page.Title = phrase.T("admin.title_remove", "Name", machine.Title())
	pb.buttons(pb.backTo(overview))
	if off := pb.votersNeededToRemove(machine); len(off) > 0 {
		pb.Note(page.Warning, phrase.T("computers.remove_needed", "Names", strings.Join(off, ", "))).ID = "needed"
		return
	}

	pb.Heading(phrase.T("admin.remove_lead"))
	pb.Body(phrase.T("admin.remove_effect"))
	pb.Add(pb.noUndoNote(machine))
	pb.Add(pb.diskNote(machine))

	losses := pb.lossNotes(machine)
	pb.AddAll(losses...)
	// For a machine without data this note says that nothing changes, which would contradict any loss above.
	if machine.Keeps || len(losses) == 0 {
		pb.Note(page.Warning, pb.afterRemovalText(machine)).ID = "after"
	}

	pb.page.Focus = nameID
	pb.confirmByName(machine.Title(), "admin.do_remove_now", func() {
		pb.sendWithNotice(overview, phrase.T("computers.line_removed", "Name", machine.Title()), machines.RevokeMachine{Machine: machine.ID})
	})
}

// votersNeededToRemove returns the names of the voters that are off, if no majority of the
// remaining voters would answer after the machine's removal. Otherwise it returns nil.
func (f fleet) votersNeededToRemove(machine machines.Machine) (off []string) {
	others := 0
	for _, other := range f.list {
		if c, _ := f.memberStatus(other.ID); c.IsVoter && other.ID != machine.ID {
			others++
			if !c.Reachable {
				off = append(off, other.Title())
			}
		}
	}

	answering := others - len(off)
	if answering > others/2 {
		return nil
	}
	return off
}

// afterRemovalText says what the office loses with a machine.
func (f fleet) afterRemovalText(machine machines.Machine) phrase.Text {
	switch {
	case machine.ID == f.env.Self:
		return phrase.T("admin.remove_this_one")
	case machine.Keeps:
		return phrase.T("admin.remove_keeper")
	}
	return phrase.T("admin.remove_guest")
}

// noUndoNote says that a removal cannot be undone, and how the machine could come back. Without
// a manager's computer nobody can invite one.
func (f fleet) noUndoNote(machine machines.Machine) page.Block {
	managers := f.managerMachines()
	isLastManager := len(managers) == 1 && managers[0].ID == machine.ID
	if !isLastManager {
		return page.Block{Kind: page.Body, Text: phrase.T("admin.remove_for_good")}
	}

	key := "bykey.remove_last_manager_for_good"
	if f.office.level >= feature.RecoveryKeyCommands && f.office.recovery != "" { // the recovery key can admit another
		key = "bykey.remove_last_manager"
	}
	return page.Block{Kind: page.Note, ID: "last_manager", Severity: page.Alarm, Text: phrase.T(key)}
}
