package member

import (
	"time"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/queue"
)

// These duties (see duty.go) open and close the business day. The plan is the office's
// configuration, and its Revision is zero until the office has one. The plan's calendar has
// entries, such as special hours or a closure, that override the usual hours.

// openEarlyBy is how long before the first tickets the day is opened, so that clerks can sign in.
const openEarlyBy = 20 * time.Minute

// dayDuty returns the command, if any, that opens or closes the business day according to the plan,
// or adjusts its hours to a new plan. A day that staff closed early stays closed. A day that they
// opened or changed is left alone until its hours are over, unless a later calendar entry changes
// it. A day closed or opened prematurely by a fast clock is corrected.
func dayDuty(s *queue.State, now time.Time, zone *time.Location) queue.Command {
	if s.Plan.Revision == 0 || zone == nil {
		return nil
	}

	date := calendar.DateOf(now, zone)
	today := date.String()

	if day, returns := s.Returning(today, queue.At(now)); returns {
		return day
	}

	// The state's day lies in the future if a clock that was ahead has opened it. Such a day is
	// ignored, so that today can be opened. Dates are in the form 2006-01-02, and so compare as
	// strings.
	isDayInFuture := s.Day.Opens > queue.At(now) && s.Day.Date > today

	// The day is open: close it, or let it follow the calendar.
	if s.Day.Open && !isDayInFuture {
		change := s.FollowCalendar(queue.At(now), zone)
		hours, _ := change.(queue.ChangeHours)     // zero if the calendar asks for no change of hours
		isExtended := hours.Closes > queue.At(now) // the calendar has moved the closing time past now
		if c := closeDuty(s, now, today); c != nil && !isExtended {
			return c
		}
		return change
	}

	// Today has been closed already.
	if d := s.Day; d.Date == today {
		// The day was closed because its hours seemed over (Over), yet they are not: the clock was
		// fast. It is opened again, unless its tickets have already moved to the history (Sealed).
		if d.Over && !d.Sealed && s.WasClosedTooSoon(d, queue.At(now)) {
			return d.Again()
		}
		return s.FollowCalendar(queue.At(now), zone)
	}

	// Today has not begun: open it if its time has come.
	day, open := queue.PlannedDay(&s.Plan, date, zone)
	if !open {
		return nil
	}

	firstTickets := day.Day().FirstTickets().Time()
	isTooEarly := now.Before(firstTickets.Add(-openEarlyBy))
	isTooLate := queue.At(now) >= day.Closes
	hasLaterDayBegun := today < s.Day.Date && !isDayInFuture
	wasClosedByStaff := s.Day.Forgone.From <= queue.At(now) && queue.At(now) < s.Day.Forgone.To
	if isTooEarly || isTooLate || hasLaterDayBegun || wasClosedByStaff {
		return nil
	}
	return day
}

// morningDuty is dayDuty for a clock that has just started, and that nothing confirms yet. It only
// opens a new day within that day's opening hours, and never ends a day that may still be going on.
func morningDuty(s *queue.State, now time.Time, zone *time.Location) queue.Command {
	if s.Plan.Revision == 0 || zone == nil || wasCutShort(s) {
		return nil
	}

	day, open := queue.PlannedDay(&s.Plan, calendar.DateOf(now, zone), zone)
	isNewWorkingDay := open && day.Date > s.Day.Date
	if !isNewWorkingDay {
		return nil
	}

	at := queue.At(now)
	areDoorsOpen := day.Day().FirstTickets() <= at && at < day.Closes
	if !areDoorsOpen {
		return nil
	}
	return dayDuty(s, now, zone)
}

// wasCutShort reports whether the log broke off before the day's last hour with people in the office, as in a power
// cut.
func wasCutShort(s *queue.State) bool {
	// s.Now is the time of the log's last command, which is where the log broke off. If another command
	// has come since the restart, the gap is recorded as a forward jump of the log's time. The log
	// then broke off where the jump over closing time began.
	brokeOff := s.Now
	for _, jump := range s.ClockJumps {
		if jump.To > s.Day.Closes && !jump.Joined { // a joined jump merges several, so it is not one gap
			brokeOff = min(brokeOff, jump.From)
		}
	}

	return s.Day.Open && s.Day.Closes.Since(brokeOff) > time.Hour && hasVisitors(s)
}

// hasVisitors reports whether closing the day would end anybody's ticket. Tickets that stay valid
// overnight do not count.
func hasVisitors(s *queue.State) (found bool) {
	s.Live(func(t queue.Ticket) { found = found || !s.Overnight(t) })
	return found
}

// closeDuty returns the command that closes the day, or nil until the plan's grace period after
// closing time is over. Visitors who are still there put that off until the overtime ends, and so
// does a date that may yet be corrected.
func closeDuty(s *queue.State, now time.Time, today string) queue.Command {
	graceEnds := s.Day.Closes.Time().Add(s.Plan.Rules.Grace())
	if now.Before(graceEnds) || s.AwaitsCorrection(queue.At(now)) {
		return nil
	}
	if hasVisitors(s) && queue.At(now) < s.OvertimeEnds(s.Day) {
		return nil
	}
	return s.ClosingOn(today)
}

// zoneDuty returns the command, if any, that gives the rules of appointments their time zone.
func zoneDuty(s *office.State, now time.Time, zone *time.Location) office.Command {
	p := &s.Queue.Plan
	staffCanBook := p.Revision > 0 && s.Queue.AtLevel(feature.BookingBeyondOffers) // staff can book even if the plan offers no times
	canBook := len(p.Appointments) > 0 || staffCanBook
	if !canBook || zone == nil || s.Bookings.Zone.Covers(p.Zone, queue.At(now)) {
		return nil
	}
	return booking.SetZone{Zone: booking.ZoneOf(zone, queue.At(now))}
}
