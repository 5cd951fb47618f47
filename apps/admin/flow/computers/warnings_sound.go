package computers

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// Displays announce calls with a chime and a voice. A display without sound is not always broken:
// the office may do without sound, and a television sleeps at night. So silence counts as a fault
// only if the sound has worked before and is needed now. This file names the trouble with a
// machine's sound, and then words its warning.

// soundTrouble is what the manager should be told about a machine's sound.
type soundTrouble int

const (
	noSoundTrouble   soundTrouble = iota
	soundLost                     // it has worked, is needed now, and is silent
	voiceLost                     // likewise, but the chime still plays
	soundElsewhere                // it plays through another output than its usual one
	soundNeverWorked              // the office may be doing without sound
	soundTurnedDown               // it plays, but at a low volume
)

// soundTroubleOf returns the gravest trouble with the sound of a kiosk or display.
func (f fleet) soundTroubleOf(machine machines.Machine) soundTrouble {
	display := f.announcerReport(machine)
	if f.isSoundBroken(machine) {
		if f.hasLostVoice(display) {
			return voiceLost
		}
		return soundLost
	}

	switch {
	case f.isOutputWrong(machine):
		return soundElsewhere
	case hasLostSound(display), f.hasLostVoice(display):
		// The loss is no fault just now, as at night. It gets no notice either, since acknowledging
		// that would hide the morning's fault.
		return noSoundTrouble
	case !f.soundProblem(machine).Empty():
		return soundNeverWorked
	case isTurnedDown(display):
		return soundTurnedDown
	}
	return noSoundTrouble
}

// soundWarning returns the warning about a kiosk or display that is silent or quiet, if any.
func (f fleet) soundWarning(machine machines.Machine) []section.Warning {
	name := machine.Title()
	display := f.announcerReport(machine)
	problem := i18n.Localize(f.env.Lang, f.soundProblem(machine))

	var warning section.Warning
	switch f.soundTroubleOf(machine) {
	case noSoundTrouble:
		return nil
	case soundLost:
		warning = lostSoundWarning(machine, display, phrase.T("check.sound.alarm", "Name", name, "Trouble", problem))
		warning.Detail = soundAdvice(display)
	case voiceLost:
		warning = lostSoundWarning(machine, display, phrase.T("check.sound.voice_lost", "Name", name))
		warning.Detail = phrase.T("check.sound.voice_remedy")
	case soundElsewhere:
		warning = f.outputWarning(machine)
	case soundNeverWorked:
		window, _ := f.programs.windowReport(machine)
		text := phrase.T("attention.no_sound", "Name", name, "Trouble", problem)
		warning = section.NewNotice(missingSoundNotice(window), text, showRemedy(machine))
		warning.Detail = soundAdvice(window)
		warning.IsLongTerm = true // so that it does not displace a risk from the status line
	case soundTurnedDown:
		// This notice has no time, so acknowledging it outlasts each night, and hides no loss of sound.
		notice := machines.Notice{Kind: machines.SoundMissing, Machine: machine.ID}
		warning = section.NewNotice(notice, phrase.T("check.sound.quiet", "Name", name), showRemedy(machine))
		warning.Detail = soundAdvice(display)
	}
	return []section.Warning{warning}
}

// lostSoundWarning returns an alarm, with a button that accepts this loss of sound.
func lostSoundWarning(machine machines.Machine, display remote.Status, text phrase.Text) section.Warning {
	leave := section.Remedy{
		Label:   phrase.T("check.sound.do_leave"),
		Command: machines.AcknowledgeNotice{Notice: missingSoundNotice(display)},
	}
	return section.NewWarning("sound/"+string(machine.ID), section.Broken, text, showRemedy(machine), leave)
}
