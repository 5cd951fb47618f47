package computers

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// When the system's default sound output moves from the television to an empty socket, a display
// plays without an error and the hall hears nothing. So a display reports both its present output
// and its usual one. The warning ends when the usual output returns, or when somebody confirms the
// new one in the check.

// hasOtherOutput reports whether a display that announces calls plays through another output than
// its usual one. It is false for a kiosk and for a display on a clerk's computer, since people plug
// headphones in there.
func (f fleet) hasOtherOutput(machine machines.Machine) bool {
	s := f.announcerReport(machine)
	areKnown := s.Output != "" && s.UsualOutput != ""
	return machine.Role == machines.Hall && hasOutput(s) && areKnown && s.Output != s.UsualOutput
}

// isOutputWrong reports whether a display has another output while its hall needs the calls. At
// other times that is normal, because a television in standby takes its output away.
func (f fleet) isOutputWrong(machine machines.Machine) bool {
	if !f.hasOtherOutput(machine) || !f.contact.Current {
		return false
	}

	earlier := f.now.Add(-wakeUpTimeout)
	hadTimeToWake := f.announcerReport(machine).Started <= earlier && f.hours.ShouldSound(machine.ID, earlier)
	return hadTimeToWake && f.hours.ShouldSound(machine.ID, f.now)
}

// checkOutput returns the finding of checkSound with the output's name, or else says that the
// output has changed.
func (f fleet) checkOutput(machine machines.Machine, s remote.Status, isDesk bool) finding {
	switch {
	case f.isOutputWrong(machine):
		return outputChanged.because("check.sound.other_output", "Output", s.Output, "Usual", s.UsualOutput)
	case f.hasOtherOutput(machine):
		return unknown.because("check.sound.other_output_idle", "Output", s.Output, "Usual", s.UsualOutput)
	}

	found := checkSound(s, isDesk)
	if s.Output != "" {
		found.text = phrase.T("check.sound.named", "Finding", i18n.Localize(f.env.Lang, found.text), "Output", s.Output)
	}
	return found
}

// outputWarning returns the warning about a display whose output is wrong.
func (f fleet) outputWarning(machine machines.Machine) section.Warning {
	s := f.announcerReport(machine)
	text := phrase.T("check.sound.output_changed", "Name", machine.Title())
	warning := section.NewWarning("output/"+string(machine.ID), section.Risk, text, remedy("attention.do_check", checkItem(machine.ID)))
	warning.Detail = phrase.T("check.sound.outputs", "Output", s.Output, "Usual", s.UsualOutput)
	return warning
}

// keepOutputButton adds the button that makes a display's present output its usual one.
func (pb *pageBuilder) keepOutputButton(machine machines.Machine) {
	order := pb.newOrder(machine, remote.KeepOutput)
	order.Text = pb.announcerReport(machine).Output

	keep := pb.Button(string(remote.KeepOutput), phrase.T("check.do_keep_output"), func() { pb.requestAndWait(order) })
	pb.buttons(pb.restricted(keep, pb.rightFor(machine, remote.KeepOutput)))
}
