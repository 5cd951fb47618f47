// Package erasure removes the staff's names from the file of a past business day, once the office
// may no longer keep them. Every statistic that names nobody stays unchanged.
//
// Each member (a computer that stores the office's data) erases its own copy of the file. Members
// of different releases must produce the same bytes, so what this package does for a given step
// must never change.
package erasure

import (
	"slices"
	"strings"
	"time"

	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/queue"
	"okienko/office/stats"
)

// Erase returns a copy of d that is erased up to step, or d itself if it is erased that far
// already. The result does not depend on which steps were applied before. zone is the time zone of
// d.Arranged.
//
// For example, after the step [history.Names] a day still says how long desk 3 was open and who
// changed the settings, but not who sat at the desk. After [history.Trail], the record of that
// change is gone too.
func Erase(d history.Day, step history.Erased, zone *time.Location) history.Day {
	if step <= d.Erased {
		return d
	}

	isErased := func(e queue.Traced) bool { return step >= history.Trail || isDailyWork(e) }
	trail := slices.DeleteFunc(slices.Clone(d.Traced), isErased)

	// Attended says who sat at which desk and when. Totals by desk and hour replace it, so they are
	// computed before it is erased.
	hours := stats.DeskHours(d, zone)

	d = d.Nameless()
	d.Erased = step
	d.Traced = trail
	d.Attended = nil
	d.DeskHours = hours

	for i := range d.Tickets { // Nameless has copied them
		ticket := &d.Tickets[i]
		ticket.Machine = "" // a computer is often one person's
		for j := range ticket.Moves {
			ticket.Moves[j].Machine = ""
		}
	}
	return d
}

// isDailyWork reports whether an entry of the audit trail shows who worked where, and when. Its
// About is a path such as "desk/d1". A failed sign-in does not count: it is a matter of security,
// and is kept longer.
func isDailyWork(e queue.Traced) bool {
	topic, _, _ := strings.Cut(e.About, "/")
	switch topic {
	case "desk", "help", "ticket", "booking":
		return true
	case "person":
		hasFailed := e.To == audittrail.WrongPIN || e.To == audittrail.Locked
		return strings.HasSuffix(e.About, "/sign_in") && !hasFailed
	}
	return false
}
