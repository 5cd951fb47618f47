package public

import (
	"cmp"
	"time"

	"okienko/office/queue"
)

// The risk is judged from a service's [staffing] (staff), which says whether its tickets are being
// called and when its hours end. A service is unattended if no desk calls and none is on a break.

// Risk says whether the day may end before somebody is called. The zero value is no risk.
type Risk string

// The risks.
const (
	MayNotReach Risk = "may_not_reach" // the wait may pass closing time, or nobody is expected at the desks
	NotToday    Risk = "not_today"     // the hours are over, and the last clerk who might call has left
)

// merge returns the risk of a department whose services have the risks r and other. If they are two
// different risks, the milder one is returned.
func (r Risk) merge(other Risk) Risk {
	if r == "" || other == "" || r == other {
		return cmp.Or(r, other)
	}
	return MayNotReach
}

// restartTimeout is how long after its last heartbeat a desk's window may still be restarting.
const restartTimeout = 15 * time.Minute

// risk returns the risk of somebody who expects to be called by the moment call.
func (staff staffing) risk(call, now queue.Moment) Risk {
	if !staff.dayIsOpen || staff.staysForAll { // staysForAll: a clerk has promised to serve everybody who waits
		return ""
	}

	unattended := !staff.isCalling && !staff.onBreak
	isCalledAtOnce := call <= now && staff.isCalling && !staff.busy && !staff.stop.Interrupted
	switch {
	case staff.hasEnded(now) && staff.mayBeHelped: // another department may still call, so nobody is sent home
		return MayNotReach
	case staff.hasEnded(now):
		return NotToday
	case unattended && (staff.stopped || staff.advice.Cause == Absence): // nobody is at the desks, or expected there
		return MayNotReach
	case call > staff.closes && (!isCalledAtOnce || staff.endsSharp):
		// A free desk still calls at once after hours, unless a closure or an absence ended them.
		return MayNotReach
	}
	return ""
}

// hasEnded reports whether a service's hours are over on an open day, and the last clerk who called
// it has left.
func (staff staffing) hasEnded(now queue.Moment) bool {
	unattended := !staff.isCalling && !staff.onBreak
	mayBeRestarting := now.Since(staff.lastHeard) < restartTimeout
	return staff.dayIsOpen && !staff.staysForAll && unattended && now >= staff.closes && !mayBeRestarting
}

// latestCall returns the end of a wait that begins at now.
func latestCall(r queue.Range, now queue.Moment) queue.Moment {
	return now.Add(time.Duration(r.To) * time.Minute)
}
