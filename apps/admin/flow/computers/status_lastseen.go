package computers

import (
	"math"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/queue"
)

// This file tells when a computer was last on. There are two sources: the reports of its programs,
// and the answers that its member (the process that stores a copy of the office's data) gives to
// the leader of the members.

// lastSeen returns when a machine was last heard, or zero if nobody knows. If isExact is false, the
// machine was last heard at some unknown time before the one returned. Members forget whom they
// have heard when they restart, except for kiosks and displays.
func (f fleet) lastSeen(machine machines.Machine) (at queue.Moment, isExact bool) {
	// Take the later of what this window has seen itself and what the members remember. The members
	// give a duration, counted back from when their report arrived.
	at = f.programs.seen.Last(machine.ID)
	if ago, heard := f.programs.gone[machine.ID]; heard {
		at = max(at, f.programs.at.Add(-ago.Round(time.Second)))
	}

	// A member's programs report to that member, so the leader may know a later time. A leader that
	// has never heard the member knows only how long it has tried.
	status, _ := f.memberStatus(machine.ID)
	if status.SilentFor > 0 && (status.WasHeard || at == 0) {
		return max(at, f.healthAt.Add(-status.SilentFor.Round(time.Second))), status.WasHeard
	}
	return at, at != 0
}

// seenCell says when a machine was last heard: the time, with the date unless that was today.
func (f fleet) seenCell(machine machines.Machine) page.Cell {
	if f.isOnline(machine) {
		return page.Cell{Text: phrase.T("computers.seen_now"), Tone: page.Dim, Order: math.MaxInt64}
	}
	at, isExact := f.lastSeen(machine)
	when := f.dateTime(at)
	if f.date(at) == f.date(f.now) {
		when = f.clock(at)
	}

	switch {
	case at == 0 && f.isAbsent(machine):
		return page.Cell{Text: phrase.T("computers.seen_unknown"), Tone: page.Dim}
	case at == 0:
		return page.Cell{}
	case !isExact:
		return page.Cell{Text: phrase.T("computers.seen_before", "When", when), Order: int64(at)}
	}
	return page.Cell{Text: phrase.Literal(when), Order: int64(at)}
}

// earliestStart returns when the longest-running member started, or zero if that is unknown.
func (f fleet) earliestStart() (at queue.Moment) {
	for _, c := range f.health.Machines {
		if !c.Reachable || c.Started == 0 {
			continue
		}
		if at == 0 || c.Started < at {
			at = c.Started
		}
	}
	return at
}
