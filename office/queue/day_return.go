package queue

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/feature"
)

// All of an office's clocks may take a wrong date from one source, so the rules cannot tell a wrong
// clock from a power cut or a night. They therefore do not guess. A day that is closed only on a
// later date is set aside: the leader leaves it unsealed for 24 hours, and Day.BrokeOff records
// where the log left it. If the clocks come back to that point, the day returns, and takes in the
// false days that were opened meanwhile.
//
// A clock that is set back is the mirror image. The current day then merely gets the earlier date,
// since its own may be the false one. Day.Former records its own date, in case that comes back
// after hours. For a date that comes back sooner, see day_setback.go.

// FormerDay is what a day was before a clock that was set back gave it an earlier date.
type FormerDay struct {
	Hours  OpenDay `json:"hours"`            // with the date
	Open   bool    `json:"open,omitempty"`   // it was open, or had been closed only because its hours seemed over
	Sealed bool    `json:"sealed,omitempty"` // as in Day
}

// returnTolerance is how much earlier than Day.BrokeOff a corrected clock may put the jump. It
// allows for a clock that is set by hand.
const returnTolerance = 15 * time.Minute

// ClosingOn is like [State.Closing] for the leader, which closes the current day by its clock. today
// is the clock's date.
func (s *State) ClosingOn(today string) CloseDay {
	c := s.Closing(s.Day.Date)
	if s.Level >= feature.ReturningDays && today > s.Day.Date {
		c.On = today
	}
	return c
}

// closeOn closes the day on the given date, which may be empty, and sets the day aside if that date
// is later than its own.
func (s *State) closeOn(today string, at Moment) []Event {
	events := s.closeDay(at)
	if !s.AtLevel(feature.ReturningDays) || today <= s.Day.Date {
		return events
	}

	for _, jump := range s.RecentClockJumps {
		passesClosing := jump.From < s.Day.Closes && s.Day.Closes <= jump.To
		leavesOvertime := s.AtLevel(feature.CorrectedDates) && s.Day.BrokeOff == 0 && s.Day.Closes <= jump.From
		if passesClosing || leavesOvertime {
			s.Day.BrokeOff = jump.From
		}
	}

	switch corrected := s.correctedSetBack(today); {
	case corrected >= 0:
		s.undoSetBacks(corrected)
	case s.isBackAtFormerDate(today, at):
		s.takeDate(*s.Day.Former)
	default:
		s.anonymiseEndedNeeds()
	}
	return events
}

// isBackAtFormerDate reports whether the day that has just been closed had a false date: the clocks
// have jumped out of it to its former date, or beyond that.
func (s *State) isBackAtFormerDate(today string, at Moment) bool {
	former := s.Day.Former
	if former == nil {
		return false
	}

	isReached := today > former.Hours.Date || today == former.Hours.Date && !former.Sealed
	return isReached && s.wasCutShort(former.Hours.Opens, at)
}

// takeDate gives a closed day its former date and hours again. Like any day that a clock has
// closed, it is reopened by the leader if those hours are not over.
func (s *State) takeDate(former FormerDay) {
	day := former.Hours.Day()
	day.Open = false
	day.Over = former.Open
	day.Expired = former.Open && s.Day.Expired
	day.Sealed = former.Sealed
	day.Closed = s.Day.Closed
	day.Carried = s.Day.Carried
	day.EndedNeeds = s.Day.EndedNeeds

	s.Day = day
	s.today = s.resolved()
}

// former returns the record of a day that is about to get an earlier date. If that happens several
// times, the first record stays.
func (d Day) former() *FormerDay {
	return cmp.Or(d.Former, &FormerDay{Hours: d.Again(), Open: d.Open || d.Over, Sealed: d.Sealed})
}

// anonymiseEndedNeeds moves the needs of the tickets that ended before the close to Day.EndedNeeds.
// Sealing would have erased them by now, and only the people who may come back still have any.
func (s *State) anonymiseEndedNeeds() {
	needs := slices.Clone(s.Day.EndedNeeds)
	for i := range s.Tickets {
		if t := &s.Tickets[i]; !t.Live() && !t.AtClose {
			needs = append(needs, t.Needs...)
			t.Needs = nil
		}
	}

	slices.Sort(needs) // so that the order does not point to the tickets
	s.Day.EndedNeeds = needs
	s.Index()
}

// wasCutShort reports whether more than a night lies between the closed day and the moment at,
// which belongs to a day that opens at nextOpens.
//
// The measure is the opening time that the log has skipped on both days. An office that cuts its
// power every evening skips minutes, or a few hours in which nobody waits. A date that is wrong by
// whole days skips a whole day.
func (s *State) wasCutShort(nextOpens, at Moment) bool {
	day := s.Day
	if day.BrokeOff == 0 || day.Sealed {
		return false
	}

	skipped := max(0, day.Closes.Since(max(day.BrokeOff, day.Opens))) + max(0, at.Since(nextOpens))
	if slices.ContainsFunc(s.Tickets, func(t Ticket) bool { return t.AtClose }) {
		return skipped > time.Hour
	}
	return skipped > day.Closes.Since(day.Opens)*2/3
}

// forgoneHours returns the rest of the closed day's hours if staff have closed it early. The leader
// does not open the office in those hours, even if a wrong clock has opened a later day meanwhile.
func (s *State) forgoneHours() Interval {
	if !s.AtLevel(feature.ReturningDays) || s.Day.Over || s.Day.Closed == 0 {
		return Interval{}
	}
	return Interval{From: s.Day.Closed, To: s.Day.Closes}
}

// mayReturn reports whether a number belongs to somebody who waits again if a day returns.
func (s *State) mayReturn(n number) bool {
	for _, past := range s.Past {
		if past.Day.BrokeOff == 0 {
			continue
		}
		for i := range past.Tickets {
			if t := &past.Tickets[i]; t.AtClose && t.No == n.no && t.Series == n.series {
				return true
			}
		}
	}
	return false
}

// Returning returns the command that brings back the day of a date, or false if that day was not set
// aside or would be over by now.
func (s *State) Returning(date string, now Moment) (OpenDay, bool) {
	i := s.returningIndex(date, now)
	if i < 0 {
		return OpenDay{}, false
	}
	return s.Past[i].Day.Again(), true
}

// returningIndex returns the index in s.Past of the day that [State.Returning] brings back, or -1.
//
// A correction of the clock moves Day.Closed back too. After a wrong jump, that puts the close just
// where the day broke off. If the close lands earlier, the clocks have gone back by more than they
// jumped: the day really ended, and it is the present date that is false.
func (s *State) returningIndex(date string, now Moment) int {
	return slices.IndexFunc(s.Past, func(past PastDay) bool {
		day := past.Day
		wasSetAside := day.Date == date && date < s.Day.Date && day.BrokeOff != 0
		return wasSetAside && s.WasClosedTooSoon(day, now) && min(now, day.Closed) >= day.BrokeOff.Add(-returnTolerance)
	})
}

// bringBack makes s.Past[i] the current day again, and lets all later days join it. The caller
// reopens it.
func (s *State) bringBack(i int, at Moment) {
	s.noteReturn(s.Past[i])
	s.endAttendances(at)
	for j := range s.Tickets[:s.Day.Carried] {
		s.Tickets[j].Nights = max(0, s.Tickets[j].Nights-1) // that night has not been
	}

	day := s.Past[i]
	falseDays := append(slices.Clone(s.Past[i+1:]), PastDay{
		Day: s.Day, Tickets: s.Tickets, Late: s.Late, Attended: s.Attended, Traced: s.Traced,
	})
	for _, other := range falseDays {
		day.join(other)
	}

	s.Past = append([]PastDay(nil), s.Past[:i]...)
	s.Day = day.Day
	s.Day.Former = nil
	s.Tickets = day.Tickets
	s.Late = day.Late
	s.Attended = day.Attended
	s.Arranged = day.Arranged
	s.Traced = day.Traced

	for _, counter := range day.Counters {
		s.setLastNumber(counter.Series, max(counter.Last, s.lastNumber(counter.Series)))
	}
	for _, block := range day.Blocks {
		if !slices.ContainsFunc(s.Blocks, block.overlaps) {
			s.Blocks = append(s.Blocks, block)
		}
	}
	s.Index()
	s.restoreStopsAndMessages(day.Stops, day.Messages, at)
}

// join adds the records of a false day to p.
func (p *PastDay) join(other PastDay) {
	// The office forgets its answers after a day, so a retry may have issued a ticket again.
	isReissued := make(map[TicketID]bool)
	for _, t := range other.Tickets {
		isReissued[t.ID] = true
	}
	own := slices.DeleteFunc(slices.Clone(p.Tickets), func(t Ticket) bool { return isReissued[t.ID] })

	// Sorting puts the tickets that were carried over to the false day back in their places.
	p.Tickets = append(own, other.Tickets...)
	slices.SortStableFunc(p.Tickets, func(a, b Ticket) int { return cmp.Compare(a.Issued, b.Issued) })

	p.Day.EndedNeeds = slices.Concat(p.Day.EndedNeeds, other.Day.EndedNeeds)
	p.Late = slices.Concat(p.Late, other.Late)
	p.Attended = slices.Concat(p.Attended, other.Attended)
	p.Traced = slices.Concat(p.Traced, other.Traced)
}

// overlaps reports whether two blocks have a number in common.
func (b Block) overlaps(other Block) bool {
	return b.Series == other.Series && b.From <= other.To && other.From <= b.To
}
