package computers

import (
	"strconv"

	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// Kiosks and displays report whether they can play sound (Sound), whether they have done so
// (HasPlayed), and the system's volume, which is zero if it is unknown. This file puts such a report
// into words. status_soundloss.go decides whether a silence is a fault.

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
