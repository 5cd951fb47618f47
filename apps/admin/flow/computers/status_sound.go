package computers

import (
	"slices"
	"strconv"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Displays announce calls with a chime and a voice. A display without sound is not always broken:
// the office may do without sound, and a television sleeps at night. So silence counts as a fault
// only if the sound has worked before and is needed now.

// wakeUpTimeout is how long a television may take to wake up, and its computer to find the sound.
const wakeUpTimeout = 2 * time.Minute

// minUsualVolume is the system's volume, in per cent, below which only an amplifier makes calls fill a hall.
const minUsualVolume = 30

// hasOutput reports whether a program can play at least its chime.
func hasOutput(s remote.Status) bool { return s.Sound == remote.SoundOK || s.Sound == remote.NoVoice }

// isTurnedDown reports whether a display's volume is low. It is false for a kiosk, whose listener
// stands next to it.
func isTurnedDown(s remote.Status) bool {
	isLow := s.Volume > 0 && s.Volume < minUsualVolume
	return s.Program == string(machines.Hall) && hasOutput(s) && isLow
}

// soundState returns the state of a program's sound in a few words.
func soundState(s remote.Status) phrase.Text {
	switch {
	case s.Sound == remote.NoSound && s.Muted:
		return phrase.T("check.sound.state_muted")
	case s.Sound == remote.SoundOK && s.Volume > 0:
		return phrase.T("check.sound.state_volume", "Percent", strconv.Itoa(s.Volume))
	case s.Sound == "", s.Sound == remote.SoundOK && !s.HasPlayed:
		return phrase.Text{}
	}
	return phrase.T("admin.sound." + string(s.Sound))
}

// soundAdvice returns why a kiosk or display is silent or quiet, with the remedy. It is empty if it is neither.
func soundAdvice(s remote.Status) phrase.Text {
	switch {
	case s.Sound == remote.NoSound && s.Muted:
		return phrase.T("check.sound.muted")
	case s.Sound == remote.NoSound: // it may be muted all the same: earlier releases do not report that
		return phrase.T("check.sound.none")
	case isTurnedDown(s):
		return phrase.T("check.sound.low", "Percent", strconv.Itoa(s.Volume))
	}
	return phrase.Text{}
}

// SystemSound describes the volume that is set in the display's operating system, and warns if calls may go unheard.
func (d Display) SystemSound() (_ phrase.Text, warn bool) {
	if advice := soundAdvice(d.Status); !advice.Empty() {
		return advice, true
	}
	if d.Status.Volume == 0 {
		return phrase.Text{}, false
	}
	return phrase.T("check.sound.volume", "Percent", strconv.Itoa(d.Status.Volume)), false
}

// soundProblem returns why a kiosk or display that is meant to speak cannot. The text is empty if
// it can.
func (f fleet) soundProblem(machine machines.Machine) phrase.Text {
	if f.isSoundBroken(machine) { // this also finds a display on a clerk's computer, where windowReport returns the desk
		return soundState(f.announcerReport(machine))
	}

	s, _ := f.programs.windowReport(machine)
	speaks := isPublic(s.Program) && !s.InSetUp && !f.isMute(machine)
	if !speaks || s.Sound == remote.SoundOK {
		return phrase.Text{}
	}
	return soundState(s)
}

// announcerReport returns the report of a machine's display, or an empty one if it has none that announces calls.
func (f fleet) announcerReport(machine machines.Machine) remote.Status {
	s, runs := f.programs.report(machine.ID, string(machines.Hall))
	if !runs || s.InSetUp || f.isMute(machine) {
		return remote.Status{}
	}
	return s
}

// outputWorked returns when a program's sound output last began to work, with a voice (SoundWorked)
// or only as a chime (ChimeWorked). It is zero if the sound has never worked.
func outputWorked(s remote.Status) queue.Moment { return max(s.SoundWorked, s.ChimeWorked) }

// hasLostSound reports whether a program is silent although its sound has worked before. The program notes that on its own
// disk, so no restart makes it forget.
func hasLostSound(s remote.Status) bool { return s.Sound == remote.NoSound && outputWorked(s) != 0 }

// hasLostVoice reports whether a display only chimes, although it has spoken before and its hall is set to speak.
func (f fleet) hasLostVoice(s remote.Status) bool {
	return s.Sound == remote.NoVoice && s.SoundWorked != 0 && f.hours.HasSpokenCalls(s.Machine)
}

// missingSoundNotice returns the notice for one period without sound. A notice is identified by its
// time, which here is when the sound last began to work. So acknowledging it hides the problem
// until the sound has worked and failed again.
func missingSoundNotice(s remote.Status) machines.Notice {
	n := machines.Notice{Kind: machines.SoundMissing, Machine: s.Machine, At: outputWorked(s)}
	if s.Sound == remote.NoVoice { // only a working voice ends that period
		n.At = s.SoundWorked
	}
	return n
}

// isSoundBroken reports whether a display has lost its sound or its voice while its hall needs it,
// or is muted shortly before the hall needs it. It is false once a manager has acknowledged this
// loss.
func (f fleet) isSoundBroken(machine machines.Machine) bool {
	report := f.announcerReport(machine)
	hasLoss := hasLostSound(report) || f.hasLostVoice(report)
	if !hasLoss || !f.contact.Current || slices.Contains(f.acknowledged, missingSoundNotice(report)) {
		return false
	}

	// Unlike a television's sleep, muting does not end by itself, so it is reported in time to fix it.
	if report.Muted {
		return f.hours.ShouldSound(machine.ID, f.now) || f.hours.SoundsSoon(machine.ID, f.now)
	}

	earlier := f.now.Add(-wakeUpTimeout)
	if f.hasLostVoice(report) { // a voice can be slow to start with its computer
		return report.Started <= earlier && f.hours.ShouldSound(machine.ID, f.now)
	}

	// A television that is waking up has no sound for a while. So silence is a fault only after
	// wakeUpTimeout has passed since each of these: the program's start, its last report of working
	// sound, and the start of the hours in which sound is needed.
	mayBeWaking := max(report.Started, f.programs.hadOutput[machine.ID]) > earlier
	return !mayBeWaking && f.hours.ShouldSound(machine.ID, earlier) && f.hours.ShouldSound(machine.ID, f.now)
}

// soundWarning returns the warning about a kiosk or display that is silent or quiet, if any.
func (f fleet) soundWarning(machine machines.Machine) []section.Warning {
	display := f.announcerReport(machine)
	problem := i18n.Localize(f.env.Lang, f.soundProblem(machine))

	var warning section.Warning
	switch {
	case f.isSoundBroken(machine):
		text := phrase.T("check.sound.alarm", "Name", machine.Title(), "Trouble", problem)
		advice := soundAdvice(display)
		if f.hasLostVoice(display) {
			text = phrase.T("check.sound.voice_lost", "Name", machine.Title())
			advice = phrase.T("check.sound.voice_remedy")
		}
		leave := section.Remedy{
			Label:   phrase.T("check.sound.do_leave"),
			Command: machines.AcknowledgeNotice{Notice: missingSoundNotice(display)},
		}
		warning = section.NewWarning("sound/"+string(machine.ID), section.Broken, text, showRemedy(machine), leave)
		warning.Detail = advice
	case f.isOutputWrong(machine):
		warning = f.outputWarning(machine)
	case hasLostSound(display), f.hasLostVoice(display):
		// The loss is no fault just now, as at night. It gets no notice, since acknowledging that would hide the morning's fault.
		return nil
	case problem != "": // an office may do without sound
		s, _ := f.programs.windowReport(machine)
		text := phrase.T("attention.no_sound", "Name", machine.Title(), "Trouble", problem)
		warning = section.NewNotice(missingSoundNotice(s), text, showRemedy(machine))
		warning.Detail = soundAdvice(s)
		warning.IsLongTerm = true // so that it does not displace a risk from the status line
	case isTurnedDown(display):
		// This notice has no time, so acknowledging it outlasts each night, and hides no loss of sound.
		notice := machines.Notice{Kind: machines.SoundMissing, Machine: machine.ID}
		warning = section.NewNotice(notice, phrase.T("check.sound.quiet", "Name", machine.Title()), showRemedy(machine))
		warning.Detail = soundAdvice(display)
	default:
		return nil
	}
	return []section.Warning{warning}
}
