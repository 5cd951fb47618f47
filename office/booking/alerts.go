package booking

import (
	"slices"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// An alert that halts calls, such as an evacuation, cancels no appointment. But while it lasts,
// today's times in its building are not offered, and the holders who are due soon are asked by mail
// not to come. They get a second mail when it is over. A drill does neither. Nobody who was due
// during an alert or a drill counts as absent.

// A holder is warned once an alert has lasted warnAfter, and the appointment is warnAhead away.
const (
	warnAfter = queue.LongEvacuation
	warnAhead = time.Hour
)

// Halt is an alert that halts the calls in one building. Package office copies it from the alerts
// of the screens.
type Halt struct {
	Site  plan.SiteID  `json:"site"`
	From  queue.Moment `json:"from"`
	Until queue.Moment `json:"until"` // when it ends, unless somebody ends it earlier
	Drill bool         `json:"drill,omitempty"`
}

// IsExcused reports whether an alert may have kept the holder from coming at the booked time.
func (b Booking) IsExcused() bool { return b.ExcusedFor != 0 && b.ExcusedFor == b.At }

// IsWarned reports whether the holder was mailed about an alert that still lasts.
func (b Booking) IsWarned() bool { return b.WarnedFor != 0 && b.WarnedFor == b.At }

// FollowAlerts replaces the halts that are in force, and applies them to the appointments. It must
// be called before the timers fire, and again after each command.
func (s *State) FollowAlerts(q *queue.State, halts []Halt, now queue.Moment) {
	if len(halts)+len(s.Halts) == 0 || s.Empty() {
		return
	}

	recent := slices.Concat(s.Halts, halts) // the old ones may have ended since the last call
	s.Halts = halts
	excusedAny := false
	for i := range s.Bookings {
		b := &s.Bookings[i]
		if b.Phase != Booked || b.Withdrawn || !b.IsWarned() {
			b.WarnedFor = 0
		}
		if b.Phase != Booked || b.Withdrawn || b.At > now.Add(warnAhead) && !b.IsWarned() {
			continue
		}

		own := s.haltsAffecting(q, b, recent)
		if !b.IsExcused() && slices.ContainsFunc(own, func(h Halt) bool { return h.excuses(b, now) }) {
			b.ExcusedFor = b.At
			excusedAny = true
		}
		s.mailAboutAlert(b, s.haltsAffecting(q, b, halts), now)
	}

	s.HaltsAt = s.nextHaltTime(now)
	if excusedAny {
		s.excuseExpected(q)
	}
}

// haltsAffecting returns the halts in b's building that began before its holder would have been
// late.
func (s *State) haltsAffecting(q *queue.State, b *Booking, halts []Halt) (own []Halt) {
	lastCheckIn := b.At.Add(q.Plan.Rules.Late())
	for _, h := range halts {
		if h.From <= lastCheckIn && h.Site == s.siteOf(q, b) {
			own = append(own, h)
		}
	}
	return own
}

// siteOf returns the building in which b takes place.
func (s *State) siteOf(q *queue.State, b *Booking) plan.SiteID {
	return q.Plan.On(s.Zone.Date(b.At)).During(s.Zone.Hours(*b)).Place(b.Service).Site
}

// excuses reports whether b fell due during h, or was near enough for its holder to be warned.
func (h Halt) excuses(b *Booking, now queue.Moment) bool {
	lasted := min(now, h.Until)
	return b.At <= lasted || h.warns(b, lasted)
}

// warns reports whether it is time to warn the holder of b.
func (h Halt) warns(b *Booking, now queue.Moment) bool {
	return !h.Drill && now.Since(h.From) >= warnAfter && b.At.Since(now) <= warnAhead
}

// mailAboutAlert queues the warning or the all-clear that b's holder is due, if any. halts are in
// force, and affect b.
func (s *State) mailAboutAlert(b *Booking, halts []Halt, now queue.Moment) {
	isReal := func(h Halt) bool { return !h.Drill }
	warns := func(h Halt) bool { return h.warns(b, now) }

	switch {
	case s.Past(*b, now):
		b.WarnedFor = 0
	case !b.IsWarned() && s.canMailHolder(*b) && slices.ContainsFunc(halts, warns):
		b.WarnedFor = b.At
		s.queueMail(*b, AlertMail, now)
	case b.IsWarned() && !slices.ContainsFunc(halts, isReal):
		b.WarnedFor = 0

		// If the warning has not gone out, the holder needs neither mail.
		isUnsentWarning := func(m Mail) bool { return m.Kind == AlertMail && m.isWaitingFor(b.ID) }
		if slices.ContainsFunc(s.Outbox, isUnsentWarning) {
			s.dropMail(isUnsentWarning)
		} else {
			s.queueMail(*b, AllClearMail, now)
		}
	}
}

// nextHaltTime returns the next moment at which FollowAlerts may have something to do, or zero if
// no halt is in force.
func (s *State) nextHaltTime(now queue.Moment) (next queue.Moment) {
	if len(s.Halts) == 0 {
		return 0
	}

	consider := func(m queue.Moment) {
		if m > now && (next == 0 || m < next) {
			next = m
		}
	}
	for _, h := range s.Halts {
		consider(h.From.Add(warnAfter))
		consider(h.Until)
	}
	for i := range s.Bookings {
		consider(s.Bookings[i].At.Add(-warnAhead))
		consider(s.Bookings[i].At)
	}
	return next
}

// excuseExpected updates the queue's list of the business day's appointments, from which the
// statistics count those who did not come.
func (s *State) excuseExpected(q *queue.State) {
	if len(q.Expected) > 0 {
		q.Expected = s.Expected(s.Zone.Date(q.Expected[0].Booked))
	}
}

// haltOf returns the halt that is in force in the building of one of today's bookings, or false if
// there is none. A real alert comes before a drill.
func (s *State) haltOf(q *queue.State, b *Booking, now queue.Moment) (found Halt, ok bool) {
	if s.Zone.Date(b.At) != s.Zone.Date(now) {
		return Halt{}, false
	}

	for _, h := range s.Halts {
		if now < h.Until && (!ok || found.Drill) && h.Site == s.siteOf(q, b) {
			found = h
			ok = true
		}
	}
	return found, ok
}

// CheckInBy returns the deadline that b's holder is given after an alert: the last moment at which
// an arrival keeps the booked time, or the closing time if that is earlier.
func (s *State) CheckInBy(q *queue.State, b Booking) queue.Moment {
	day := q.Plan.On(s.Zone.Date(b.At))
	booked := s.Zone.TimeOfDay(b.At)
	closes := day.Service(b.Service).Hours.To
	if closes <= booked { // a manager has kept the appointment outside its service's hours
		closes = day.Doors(s.siteOf(q, &b)).To
	}

	untilClosing := time.Duration(max(0, closes-booked)) * time.Minute
	return min(q.LastCheckIn(b.At), b.At.Add(untilClosing))
}

// isHalted reports whether the schedule's day is today, and a real alert halts the calls where a
// service is served.
func (sched *schedule) isHalted(service plan.ServiceID, now queue.Moment) bool {
	return slices.ContainsFunc(sched.halts, func(h Halt) bool {
		isInForce := !h.Drill && now < h.Until
		return isInForce && sched.day.Date == sched.zone.Date(now) && h.Site == sched.day.Place(service).Site
	})
}
