package member

import (
	"slices"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A resident counts on a confirmed appointment, so a member returns the appointments in its
// replacedData without being asked. It leaves three things to a person:
//
//   - Data from a public computer, which somebody may have tampered with.
//   - Data that is older than booking.KeepFor. Since then, an appointment may have been moved to an
//     earlier day, attended or cancelled, and erased. It would look lost.
//   - The calendar, because an outdated closure would withdraw appointments.

// maxReturnsPerRound limits the commands of one round of duties, so that the other duties go on.
const maxReturnsPerRound = 20

// addComing replaces r.Coming by the earlier appointments that are still lost, and by those of the
// state old. member is the ID of this member.
func (r *replacedData) addComing(earlier, coming []booking.Returned, old *office.State, member string) {
	automatic := make(map[booking.ID]queue.Moment)

	// The office may have forgotten that this computer was marked as public.
	if entry, known := old.Machines.Machine(machines.ID(member)); !known || entry.Trusted() {
		for _, b := range coming {
			automatic[b.Booking] = old.Queue.Now
		}
	}

	// An earlier appointment is as old as the data that it came from.
	for _, b := range earlier {
		automatic[b.Booking] = r.Automatic[b.Booking]
	}

	r.Coming = slices.Concat(earlier, coming)
	r.Automatic = automatic
}

// duties returns the commands that bring this member's lost appointments back, and that report
// whether its lost calendar waits for a person. The member must be current.
func (k replacedReporter) duties() (due []office.Command) {
	k.setDateOnce()
	r := k.m.replaced.Load()
	if r.At == 0 || r.Undated || k.m.fsm.lastIndex.Load() < r.snapshotIndex {
		return nil
	}

	hasLostChanges := !r.Calendar.IsZero() && k.lostChanges().Count() > 0
	now := queue.At(k.m.officeTime())
	var stillLost []booking.Returned
	k.m.fsm.withState(func(s *office.State) {
		if r.hasExpired(s.Queue.Certain(now)) {
			return
		}

		// An appointment whose day seems over is kept, since the clock may be wrong.
		stillLost = s.Bookings.Lacking(r.Coming, min(now, r.Until))

		report := booking.AwaitCalendar{Of: r.Until}
		calendarWaits := hasLostChanges && !r.isCalendarDeclined(&s.Machines)
		if calendarWaits {
			report.Until = r.At.Add(cluster.ReplacedFor)
		}

		// A restored office may be at an older level, until its lost computers are removed. Its rules
		// would withdraw appointments by the outdated calendar, so both then wait for a person.
		canWait := s.Machines.Level >= feature.AutomaticReturns
		if canWait && s.Bookings.Heeds(report, s.Queue.Now) {
			due = append(due, report)
		}
		if k.m.isTrusted() && (canWait || !calendarWaits) {
			due = append(due, r.returnCommands(s, stillLost, max(now, s.Queue.Now))...)
		}
	})

	// A copy that the office no longer needs must not outlive the erasure of its original.
	if len(stillLost) < len(r.Coming) {
		k.update(r, func(r *replacedData) { r.keepOnly(stillLost) })
	}
	return due
}

// returnCommands returns the commands for those lost appointments that may return by themselves.
func (r *replacedData) returnCommands(s *office.State, lost []booking.Returned, now queue.Moment) (due []office.Command) {
	list := slices.DeleteFunc(s.Bookings.Lacking(lost, now), func(b booking.Returned) bool {
		isOld := now.Since(r.Automatic[b.Booking]) >= booking.KeepFor
		needsLevel := office.Needs(booking.ReturnBookings{Bookings: []booking.Returned{b}})
		return isOld || needsLevel > s.Machines.Level
	})

	commands := booking.ReturnCommands(list)
	for _, c := range commands[:min(len(commands), maxReturnsPerRound)] {
		due = append(due, c)
	}
	return due
}

// keepOnly forgets the saved appointments that are not in list.
func (r *replacedData) keepOnly(list []booking.Returned) {
	automatic := make(map[booking.ID]queue.Moment)
	for _, b := range list {
		automatic[b.Booking] = r.Automatic[b.Booking]
	}
	r.Coming = list
	r.Automatic = automatic
}

// isCalendarDeclined reports whether a person has declined the lost calendar. Management records that
// as a notice that is dated just after the newest replaced data.
func (r *replacedData) isCalendarDeclined(s *machines.State) bool {
	return slices.ContainsFunc(s.Acknowledged, func(n machines.Notice) bool {
		return n.Kind == machines.DataReplaced && n.At > r.Until
	})
}

// isCalendarReport reports whether a member says in e that its own lost calendar waits. Even a public
// member may say so, although no window may. That only puts off the review of returned appointments.
func isCalendarReport(e office.Envelope) bool {
	_, isReport := e.Command.(booking.AwaitCalendar)
	return isReport && e.Own
}
