package queue

import "time"

// A desk's window sends a heartbeat ([TakeDesk] with Still) every few minutes. When the heartbeats
// stop, the desk becomes silent and no longer counts as open. A window that is closed says so in a
// last heartbeat, and the desk is then silent at once.

// SilentAfter is the heartbeat timeout after which a desk counts as unattended, because its
// computer has failed or lost contact.
const SilentAfter = 5 * time.Minute

// heartbeatDeadline returns when the desk's heartbeat times out. It is 0 if the desk's window sends
// none, or has timed out already.
func (d *Desk) heartbeatDeadline() Moment {
	if d.Heard == 0 || d.Silent != 0 {
		return 0
	}
	return d.Heard.Add(SilentAfter)
}

// silentSince returns when the desk's heartbeat timed out, or 0 if it has not.
func (d *Desk) silentSince() Moment {
	if d.Silent == 0 {
		return 0
	}
	return d.Silent.Add(SilentAfter)
}

// silenceClosed marks a desk whose window is closing. A window that the clerk has left behind on
// another computer does not count.
func (s *State) silenceClosed(d *Desk, at Moment) {
	if d.Machine != "" && !d.On(s.By.Machine) {
		return
	}
	d.Heard = at
	d.Silent = at
	d.Watch = Watch{}
}

// expireHeartbeats marks the desks whose heartbeat has timed out. If the log itself stalled, no
// heartbeat could arrive, so the timeout restarts.
func (s *State) expireHeartbeats(at Moment) {
	for i := range s.Desks {
		desk := &s.Desks[i]
		// A window at which nobody is signed in has a heartbeat of its own, the Watch.
		if desk.Watch.deadline() <= at {
			desk.Watch = Watch{}
		}

		switch due := desk.heartbeatDeadline(); {
		case due == 0 || due > at: // no heartbeat is expected, or it is not late yet
		case at.Since(due) > ClockTolerance: // this timer fires late, so the log itself has stalled
			desk.Heard = at
		default: // the window has stopped; Silent keeps the time of its last heartbeat
			desk.Silent = desk.Heard
		}
	}
}
