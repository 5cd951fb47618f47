package computers

import (
	"slices"
	"time"

	"okienko/internal/status/remote"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A display that has played sound before and is silent now may be broken, or its television may
// only be asleep. This file tells the two apart, by the display's report and by the hours in which
// its hall needs the calls.

// wakeUpTimeout is how long a television may take to wake up, and its computer to find the sound.
const wakeUpTimeout = 2 * time.Minute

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

// hasLostSound reports whether a program is silent although its sound has worked before. The program notes that on its own
// disk, so no restart makes it forget.
func hasLostSound(s remote.Status) bool { return s.Sound == remote.NoSound && outputWorked(s) != 0 }

// hasLostVoice reports whether a display only chimes, although it has spoken before and its hall is set to speak.
func (f fleet) hasLostVoice(s remote.Status) bool {
	return s.Sound == remote.NoVoice && s.SoundWorked != 0 && f.hours.HasSpokenCalls(s.Machine)
}

// outputWorked returns when a program's sound output last began to work, with a voice (SoundWorked)
// or only as a chime (ChimeWorked). It is zero if the sound has never worked.
func outputWorked(s remote.Status) queue.Moment { return max(s.SoundWorked, s.ChimeWorked) }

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
