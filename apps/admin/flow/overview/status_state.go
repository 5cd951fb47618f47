package overview

import (
	"slices"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// A department's row says first of all whether it works as usual, and otherwise why not. This file
// names that state, from the facts in a [departmentStatus].

// departmentState says what keeps a department from working as usual. Its value is the last part of
// a catalogue key.
type departmentState string

const (
	working     departmentState = ""
	closed      departmentState = "closed"     // the day is closed, or no service issues tickets
	absent      departmentState = "absent"     // absences close its services
	nobodyCalls departmentState = "nobody"     // people wait, and are not being called
	noTickets   departmentState = "no_tickets" // the queue is too long for new tickets today
	onBreak     departmentState = "break"      // nobody serves, and a clerk is on a break
	middayBreak departmentState = "midday"     // a planned break in its hours
	unstaffed   departmentState = "empty"      // nobody serves
)

// idleAfter is how long a department may leave somebody waiting and handle no ticket, before it counts
// as not calling.
const idleAfter = 10 * time.Minute

// stateAt returns the most pressing reason why the department does not work as usual.
func (status *departmentStatus) stateAt(now queue.Moment, day *queue.Day) departmentState {
	if status.isUnnoticed {
		return nobodyCalls
	}

	// An absence or a planned break explains why nobody is called.
	isAwaited := status.isAwaited(now, day)
	if status.isAbsent && !isAwaited {
		return absent
	}
	if !day.Open {
		return closed
	}
	if status.breakEnds != 0 && !status.isOffered {
		return middayBreak
	}

	// Those who wait come before those who have yet to take a ticket.
	if isAwaited && status.mayCall && (!status.isServed || status.isIdle(now)) {
		return nobodyCalls
	}
	if !status.isOffered {
		return closed
	}
	if status.issuance.isCutOff() {
		return noTickets
	}

	if status.isServed {
		return working
	}
	if status.hasClerkOnBreak {
		return onBreak
	}
	return unstaffed
}

// isAwaited reports whether somebody expects a call. Residents who have come before their appointment
// or before the opening do not yet.
func (status *departmentStatus) isAwaited(now queue.Moment, day *queue.Day) bool {
	return slices.ContainsFunc(status.inTurn, func(t *queue.Ticket) bool {
		return !t.IsEarly(now) && !day.Of(t.Service).BeforeOpening().Has(now)
	})
}

// isIdle reports whether somebody has waited for idleAfter, while the department has handled no ticket.
func (status *departmentStatus) isIdle(now queue.Moment) bool {
	hasLongWait := len(status.inTurn) > 0 && now.Since(status.inTurn[0].Reference) >= idleAfter
	return hasLongWait && status.idleSince <= now.Add(-idleAfter)
}

// idleSince returns the moment from which the services count as idle: the last time that a desk handled
// one of their tickets, the opening, or the end of a planned break. During a break it lies in the future.
func (m Model) idleSince(services []plan.ServiceID) queue.Moment {
	day := &m.office.Queue.Day
	since := day.Opens
	for _, id := range services {
		since = max(since, m.recent.lastServed[id])
		for _, b := range day.BreaksOf(id) {
			if b.From <= m.now {
				since = max(since, b.To)
			}
		}

		// The time in which tickets are issued before the opening counts like a break.
		if early := day.Of(id).BeforeOpening(); !early.IsZero() && early.From <= m.now {
			since = max(since, early.To)
		}
	}
	return since
}

// breakEnd returns the earliest end of the planned breaks that the services are in now, or zero.
func breakEnd(day *queue.Day, services []plan.ServiceID, now queue.Moment) (end queue.Moment) {
	for _, id := range services {
		for _, b := range day.BreaksOf(id) {
			if b.Has(now) && (end == 0 || b.To < end) {
				end = b.To
			}
		}
	}
	return end
}
