package booking

import (
	"cmp"
	"slices"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/queue"
)

// A clock that jumps ahead by mistake must not destroy appointments, and all of an office's clocks
// may have their date from the same wrong source. So after a forward jump over a working day,
// each appointment whose time passes is copied, with its needs and its mail. The
// appointment itself ends as usual, and the copy stays hidden. If the date is corrected, the copy
// brings the appointment back. If the new date proves right, the copy is erased.

// A jump is believed once clerks have called somebody on ClockJumpWorkDays days, since they would have seen a wrong date. In
// an office where nobody calls, it is believed after ClockJumpDays days on which a computer was on.
const (
	ClockJumpWorkDays = 3
	ClockJumpDays     = 30
)

// ClockJump is a forward jump of the clock over a working day that may still turn out to be a mistake.
// It is separate from [queue.ClockJump], which decides how far the log's time may be set back.
type ClockJump struct {
	From        queue.Moment `json:"from"`                // the time before the jump
	Days        int          `json:"days,omitempty"`      // how many days have ended since the jump
	WorkDays    int          `json:"work_days,omitempty"` // on how many of these days a clerk called somebody
	CalledToday bool         `json:"called_today,omitempty"`

	Bookings []Booking `json:"bookings,omitempty"` // the hidden copies
	Outbox   []Mail    `json:"outbox,omitempty"`
}

// FollowClock records a step of the log's time: it notices jumps, makes the hidden copies, and
// restores them if the time goes back. It must be called for each step, before any timer fires.
func (s *State) FollowClock(q *queue.State, from, to queue.Moment) {
	switch {
	case to < from:
		s.restoreHidden(q, to)
		s.reviewSoon(q, to)
	case s.Zone.Date(from) != s.Zone.Date(to):
		s.countDay()
		mayNeedCopies := q.AtLevel(feature.ClockJumpsHideBookings) && len(s.Bookings) > 0
		if mayNeedCopies && s.skipsWorkingDay(q, from, to) {
			s.ClockJumps = append(s.ClockJumps, ClockJump{From: from})
		}
	}

	if n := len(s.ClockJumps); n > 0 {
		s.copyPassed(&s.ClockJumps[n-1], to)
	}
}

// NoteCall records that a clerk has called somebody today.
func (s *State) NoteCall() {
	for i := range s.ClockJumps {
		s.ClockJumps[i].CalledToday = true
	}
}

// countDay ends a day, and erases the copies of the jumps that are now believed.
func (s *State) countDay() {
	for i := range s.ClockJumps {
		jump := &s.ClockJumps[i]
		jump.Days++
		if jump.CalledToday {
			jump.WorkDays++
		}
		jump.CalledToday = false
	}

	isBelieved := func(jump ClockJump) bool { return jump.WorkDays >= ClockJumpWorkDays || jump.Days >= ClockJumpDays }
	s.ClockJumps = slices.DeleteFunc(s.ClockJumps, isBelieved)
}

// skipsWorkingDay reports whether a whole working day lies between from and to. The skipped parts
// of the first and the last day count too, since a date that is one day ahead jumps from noon to
// noon.
func (s *State) skipsWorkingDay(q *queue.State, from, to queue.Moment) bool {
	first := s.Zone.Date(from)
	last := s.Zone.Date(to)
	if !first.Before(last) {
		return false
	}
	if to.Since(from) > year {
		return true
	}

	for d := first.AddDays(1); d.Before(last); d = d.AddDays(1) {
		if openingHours(q, d).Minutes() > 0 {
			return true
		}
	}

	left := openingHours(q, first)
	reached := openingHours(q, last)
	restOfFirst := max(0, left.To-max(left.From, s.Zone.TimeOfDay(from)))
	startOfLast := max(0, min(reached.To, s.Zone.TimeOfDay(to))-reached.From)
	skipped := restOfFirst + startOfLast

	// A working day is as long as the first day, or as the last if the first is closed.
	workingDay := cmp.Or(left.To-left.From, reached.To-reached.From)
	return skipped > 0 && skipped >= workingDay
}

// openingHours returns the span that covers the opening hours of all buildings on a date.
func openingHours(q *queue.State, d calendar.Date) calendar.Span {
	spans := []calendar.Span{q.Plan.On(d).Site("").Hours}
	for _, site := range q.Plan.Sites {
		spans = append(spans, q.Plan.On(d).Site(site.ID).Hours)
	}
	return calendar.Cover(spans...)
}

// copyPassed copies into jump the appointments whose day was not over before the jump and whose
// time has now come, along with their unsent messages.
func (s *State) copyPassed(jump *ClockJump, now queue.Moment) {
	copied := byID(jump.Bookings)
	added := make(map[ID]bool)
	for i := 0; i < len(s.Bookings) && s.Bookings[i].At <= now; i++ {
		if b := &s.Bookings[i]; b.Phase == Booked && copied[b.ID] == nil && !s.Past(*b, jump.From) {
			jump.Bookings = append(jump.Bookings, *b)
			added[b.ID] = true
		}
	}

	for _, m := range s.Outbox {
		if added[m.Booking] && m.By == "" { // no machine is sending it yet
			jump.Outbox = append(jump.Outbox, m)
		}
	}
}

// dropOutdatedCopies erases the copy of an appointment that has since been checked in, moved, amended or cancelled.
func (s *State) dropOutdatedCopies() {
	if len(s.ClockJumps) == 0 {
		return
	}

	live := byID(s.Bookings)
	for i := range s.ClockJumps {
		s.ClockJumps[i].take(func(hidden Booking) bool {
			b := live[hidden.ID]
			return b != nil && (b.Phase != Booked || b.At != hidden.At || b.Edits != hidden.Edits)
		})
	}
}

// restoreHidden runs when the clock is set back to now. It brings back the appointments that lie
// ahead again, and forgets the jumps that the correction has undone.
func (s *State) restoreHidden(q *queue.State, now queue.Moment) {
	for i := range slices.Backward(s.ClockJumps) { // the oldest copy is the most complete, so it is put back last
		jump := &s.ClockJumps[i]
		isUndone := !s.skipsWorkingDay(q, jump.From, now)
		bookings, outbox := jump.take(func(b Booking) bool { return isUndone || b.At > now })
		s.putBack(bookings, outbox)
		if isUndone {
			s.ClockJumps = slices.Delete(s.ClockJumps, i, i+1)
		}
	}
}

// putBack replaces appointments with their copies, and queues those of their messages that can still be sent.
func (s *State) putBack(bookings []Booking, outbox []Mail) {
	restored := byID(bookings)
	s.Bookings = slices.DeleteFunc(s.Bookings, func(b Booking) bool { return restored[b.ID] != nil })
	s.Bookings = append(s.Bookings, bookings...)
	slices.SortStableFunc(s.Bookings, func(a, b Booking) int { return cmp.Compare(a.At, b.At) })

	for _, m := range outbox {
		canText := m.SMS && s.SMS.On()
		canMail := !m.SMS && s.Server.Address != ""
		if canText || canMail {
			s.Outbox = append(s.Outbox, m)
		}
	}

	slices.SortStableFunc(s.Outbox, func(a, b Mail) int { return cmp.Compare(a.No, b.No) })
	s.Outbox = slices.CompactFunc(s.Outbox, func(a, b Mail) bool { return a.No == b.No })
	s.Index()
}

// take removes the copies that match from j, with their messages, and returns both.
func (j *ClockJump) take(match func(Booking) bool) (bookings []Booking, outbox []Mail) {
	bookings, j.Bookings = partition(j.Bookings, match)
	taken := byID(bookings)
	outbox, j.Outbox = partition(j.Outbox, func(m Mail) bool { return taken[m.Booking] != nil })
	return bookings, outbox
}

func partition[T any](all []T, match func(T) bool) (matching, others []T) {
	for _, item := range all {
		if match(item) {
			matching = append(matching, item)
		} else {
			others = append(others, item)
		}
	}
	return matching, others
}

func byID(bookings []Booking) map[ID]*Booking {
	index := make(map[ID]*Booking, len(bookings))
	for i := range bookings {
		index[bookings[i].ID] = &bookings[i]
	}
	return index
}

// onlyHidden returns the hidden copies whose original appointments have been erased.
func (s *State) onlyHidden() (hidden []Booking) {
	if len(s.ClockJumps) == 0 {
		return nil
	}

	known := byID(s.Bookings)
	for _, j := range s.ClockJumps {
		for i, b := range j.Bookings {
			if known[b.ID] == nil {
				hidden = append(hidden, b)
				known[b.ID] = &j.Bookings[i]
			}
		}
	}
	return hidden
}

// erasingTime returns the time against which the retention periods of appointments and
// accessibility needs are checked.
//
// Newer logs keep copies of what expires after a jump of the clock (see [ClockJump]), so now is safe to
// use. Older logs keep none, so they use [queue.State.Certain].
func erasingTime(q *queue.State, now queue.Moment) queue.Moment {
	if q.ClockJumpsOnlyHide() {
		return now
	}
	return q.Certain(now)
}
