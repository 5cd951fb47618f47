package computers

import (
	"okienko/internal/status/trial"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Each release of Okienko supports a feature level, which is the version of the log's rules. An
// office can go back to the previous release only until it takes the new level. So once every
// computer is upgraded, the office first stays at the old level for some days, called the trial.
//
// This file names the phase of that trial. upgrade_trial_page.go draws it.

// trialPhase says how far an upgrade is from its point of no return.
type trialPhase int

const (
	trialAhead   trialPhase = iota // some computer has yet to be upgraded
	trialRunning                   // all are upgraded, and the manager may end the trial early
	trialOverdue                   // its time is up, and the office is about to take the new level
	trialStopped                   // a computer has gone back to the previous release
	trialSkipped                   // the level will rise as soon as all computers are upgraded
	trialOver                      // the office has the new level, and cannot go back
)

// trialState is all that the pages show about the trial.
type trialState struct {
	phase      trialPhase
	ends       queue.Moment       // set in trialRunning and trialOverdue
	rolledBack []machines.Machine // set in trialStopped: the computers that have gone back
}

// trialFacts is what the state of the trial is derived from.
type trialFacts struct {
	level     int          // the feature level at which the office runs now
	report    trial.Status // what the office's members last said about the trial
	computers []machines.Machine
	now       queue.Moment
}

// state derives the state of the trial. The members' report may be a few seconds old, so it counts
// only where the office's level and the computers' levels agree with it.
func (f trialFacts) state() trialState {
	newLevel := newestLevel(f.computers)
	if f.level >= newLevel {
		return trialState{phase: trialOver}
	}

	// Only an office that comes from the previous release gets a trial.
	skipsRelease := f.level < newLevel-1
	if skipsRelease || f.report.Skipped {
		return trialState{phase: trialSkipped}
	}

	// Before a trial has begun, a computer with the old release is merely not upgraded yet.
	old := withOldRelease(f.computers)
	if len(old) > 0 && f.report.Stopped {
		return trialState{phase: trialStopped, rolledBack: old}
	}
	if len(old) > 0 || f.report.Ends == 0 {
		return trialState{phase: trialAhead}
	}

	if f.now >= f.report.Ends {
		return trialState{phase: trialOverdue, ends: f.report.Ends}
	}
	return trialState{phase: trialRunning, ends: f.report.Ends}
}

// newestLevel returns the highest feature level that this program or any computer supports. This
// program may be among the last to be upgraded.
func newestLevel(computers []machines.Machine) int {
	newest := office.Level
	for _, computer := range computers {
		newest = max(newest, computer.Level)
	}
	return newest
}

// withOldRelease returns the computers whose programs do not support this program's level.
func withOldRelease(computers []machines.Machine) []machines.Machine {
	var old []machines.Machine
	for _, computer := range computers {
		if trial.BlocksLevelRise(computer) {
			old = append(old, computer)
		}
	}
	return old
}

// trialState returns the state of the trial, from what this window knows about the office.
func (f fleet) trialState() trialState {
	facts := trialFacts{level: f.office.level, report: f.health.Trial, computers: f.list, now: f.now}
	return facts.state()
}
