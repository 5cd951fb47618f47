package computers

import (
	"strings"

	"okienko/internal/sys/version"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
)

// After an upgrade, an office can go back to the previous release during a trial of some days. This
// file draws a [trialState]: the notes on the page of the upgrade, and the page on which the manager
// confirms that the trial should end early.

// endTrial is the command that ends the trial, by giving the office this program's feature level.
var endTrial = machines.RaiseLevel{Level: office.Level}

// canEndTrial reports whether the manager may end the trial now. She may not while an open window
// still runs the previous release, since that window would stop.
func (f fleet) canEndTrial(state trialState) bool {
	hasBegun := state.phase == trialRunning || state.phase == trialOverdue
	return hasBegun && f.upgradeGroups().isFinished()
}

// rollbackBlock returns a paragraph that says whether, and until when, the office can go back.
func (f fleet) rollbackBlock(state trialState) page.Block {
	block := page.Block{Kind: page.Body, ID: "going_back"}
	switch state.phase {
	case trialAhead:
		block.Text = phrase.T("admin.upgrade_back_trial")
	case trialRunning:
		block.Text = phrase.T("admin.upgrade_trial", "Date", f.date(state.ends), "Time", f.clock(state.ends))
	case trialOverdue:
		block.Text = phrase.T("admin.upgrade_trial_ending")
	case trialStopped:
		block.Text = phrase.T("admin.upgrade_back_stopped")
	case trialSkipped:
		block.Text = phrase.T("admin.upgrade_back_open")
	case trialOver:
		block.Text = phrase.T("admin.upgrade_back_closed")
	}
	return block
}

// stoppedNote names the computers that have gone back. It offers both ways on, since the technician
// may want the old release everywhere, or may have gone back only to try something.
func (f fleet) stoppedNote(rolledBack []machines.Machine) page.Block {
	names := strings.Join(builder.Map(rolledBack, machines.Machine.Title), "; ") // a name may have a comma
	previous := version.Short(f.oldestVersion(rolledBack[0]))
	newest := version.Short(f.newestVersion())

	return page.Block{
		Kind:  page.Note,
		ID:    "stopped",
		Glyph: "info",
		Text:  phrase.T("admin.upgrade_stopped", "Names", names),
		Hint:  phrase.T("admin.upgrade_stopped_ways", "Previous", previous, "Version", newest),
	}
}

// trialNote returns the paragraph of rollbackBlock as a note, with a button that opens endTrialPage.
func (pb *pageBuilder) trialNote(state trialState) page.Block {
	note := pb.rollbackBlock(state)
	note.Kind = page.Note
	note.Glyph = "clock"
	if previous := pb.health.Trial.Previous; previous != "" {
		note.Hint = phrase.T("admin.upgrade_previous", "Version", version.Short(previous))
	}

	// The button is disabled for a person who has no right to send the command.
	button := page.Button(string(endingTrial), phrase.T("admin.upgrade_end_trial"), "")
	button = pb.restricted(button, endTrial)
	note.Items = append(note.Items, pb.Bind(button, func() { pb.show(endingTrial) }))
	return note
}

// endTrialPage asks the manager to confirm that the trial should end now.
func (pb *pageBuilder) endTrialPage() {
	pb.page.Title = phrase.T("admin.upgrade_end_title")
	pb.buttons(pb.backTo(upgrading))

	// While the page was open, the trial may have ended or a computer may have gone back.
	state := pb.trialState()
	if !pb.canEndTrial(state) {
		pb.Add(pb.rollbackBlock(state))
		return
	}

	pb.Body(phrase.T("admin.upgrade_end_effect"))
	confirm := pb.dangerButton("admin.upgrade_end_now", func() {
		pb.sendWithNotice(upgrading, phrase.T("admin.upgrade_trial_ended"), endTrial)
	})
	pb.buttons(pb.restrictedWithReason(confirm, endTrial))
}
