package computers

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// Each machine is marked as staying on or as switched off at times. Among the machines that store
// the office's data (their Keeps field is set), the mark decides which have a vote, and the office
// works only while most voters are on. So either change of the mark can leave the office unable to
// survive a failure. voters.go predicts the effect, and the pages here warn of it.

// staysOnCheck adds the check box for the mark.
func (pb *pageBuilder) staysOnCheck(machine machines.Machine) {
	box := pb.Add(page.Block{Kind: page.Check, ID: staysOnID, Text: phrase.T("admin.do_stays_on"), On: machine.StaysOn})
	if pb.env.Forbids(machines.MarkStaysOn{}) != nil {
		box.Off = true
		return
	}

	pb.OnPress(staysOnID, pb.withSelected(machine, func() { pb.toggleStaysOn(machine) }))
}

// toggleStaysOn changes a machine's mark. A change that can take a vote away opens a confirmation
// page instead.
func (m *Model) toggleStaysOn(machine machines.Machine) {
	switch {
	case machine.Keeps && machine.StaysOn:
		m.show(markingOff)
	case machine.Keeps && m.wouldVoteAlone(machine):
		m.show(markingOn)
	default:
		m.send(machines.MarkStaysOn{Machine: machine.ID, StaysOn: !machine.StaysOn}, overview)
	}
}

// markOffPage says what the office will depend on once a computer is marked as switched off at
// times.
func (pb *pageBuilder) markOffPage() {
	machine, _ := pb.selected()
	pb.page.Title = phrase.T("computers.title_mark", "Name", machine.Title())

	voters, names := pb.votersWithout(machine)
	lead := phrase.T("computers.mark_lead")
	note := page.Block{Kind: page.Note, ID: "after", Severity: page.Warning}
	switch voters {
	case enoughVoters:
		note.Severity = page.Info
		note.Glyph = "check"
		note.Text = phrase.T("computers.mark_leaves_enough")
	case oneVoter:
		note.Text = phrase.T("computers.mark_leaves_one", "Name", names[0])
	case oneOfTwoVoters:
		note.Text = phrase.T("computers.mark_leaves_two", "Names", strings.Join(names, ", "))
	case unmarkedVoters:
		lead = phrase.T("computers.mark_lead_needed")
		note.Text = phrase.T("computers.mark_leaves_three")
	case noOtherVoter:
		lead = phrase.T("computers.mark_lead_needed")
		note.Severity = page.Alarm
		note.Text = phrase.T("computers.mark_leaves_none")
	}

	pb.Heading(lead)
	pb.Add(note)
	if voters != noOtherVoter && pb.isIndispensable(machine) { // it must stay on until another has taken its vote
		pb.Note(page.Warning, phrase.T("computers.mark_wait")).ID = "needed"
	}

	pb.Body(phrase.T("computers.mark_undo"))
	mark := func() { pb.send(machines.MarkStaysOn{Machine: machine.ID, StaysOn: false}, overview) }
	pb.buttons(pb.backTo(overview), pb.dangerButton("computers.do_mark", mark))
}

// markOnPage warns that the mark will leave a computer with the only vote.
func (pb *pageBuilder) markOnPage() {
	machine, _ := pb.selected()
	pb.page.Title = phrase.T("computers.title_mark_on", "Name", machine.Title())
	pb.Note(page.Warning, phrase.T("computers.mark_leaves_one", "Name", machine.Title())).ID = "after"
	pb.Body(phrase.T("computers.mark_on_three"))
	pb.buttons(pb.backTo(overview), pb.nextButton("admin.do_save", "check", func() {
		pb.send(machines.MarkStaysOn{Machine: machine.ID, StaysOn: true}, overview)
	}))
}
