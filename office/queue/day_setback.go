package queue

import (
	"slices"
	"time"

	"okienko/office/feature"
)

// When the clocks go back to an earlier date, the rules cannot tell a correction from a mistake, and
// they follow the clocks (see day_return.go). Only the next hour shows which it was. So one rule
// covers every case: if the clocks jump ahead again within the hour, by as much as they went back,
// the day that they left goes on, with everybody who waits.
//
// A night never fits that rule unless the power failed within an hour of a corrected date, and came
// back on the very date that was false, at a later time.

// CorrectionTime is how long the rules wait for a wrong clock to be corrected: an hour, and some
// time for the members to believe the correction.
const CorrectionTime = time.Hour + returnTolerance

// SetBack records that log time went back while a day was open.
type SetBack struct {
	Day      OpenDay       `json:"day"` // the date and hours of that day; corrections of the clock skip fields of this name
	At       Moment        `json:"at"`  // the time to which the log went back
	By       time.Duration `json:"by"`
	Returned ReturnedDay   `json:"returned,omitzero"`
}

// ReturnedDay lists what belongs to an earlier day that a [SetBack] has brought back. Everything else
// in the state belongs to the day that the clocks left.
type ReturnedDay struct {
	Date     string     `json:"date"`
	Tickets  []TicketID `json:"tickets,omitempty"`
	Stops    []Stop     `json:"stops,omitempty"`
	Messages []Message  `json:"messages,omitempty"`

	// The earlier day's records come first in the state's lists. These fields count them.
	Late     int `json:"late,omitempty"`
	Attended int `json:"attended,omitempty"`
	Traced   int `json:"traced,omitempty"`

	LaterCarried int `json:"later_carried,omitempty"` // Day.Carried of the day that the clocks left
}

// noteSetBack records that log time is about to go back to the given moment.
func (s *State) noteSetBack(to Moment) {
	if !s.AtLevel(feature.CorrectedDates) || !s.Day.Open {
		return
	}

	recent := slices.DeleteFunc(slices.Clone(s.SetBacks), func(b SetBack) bool { return to.Since(b.At) > CorrectionTime })
	s.SetBacks = append(recent, SetBack{Day: s.Day.Again(), At: to, By: s.Now.Since(to)})
}

// noteReturn records that a past day is about to take in the current day, which the clocks have left.
func (s *State) noteReturn(past PastDay) {
	last := len(s.SetBacks) - 1
	if last < 0 || s.SetBacks[last].Day.Date != s.Day.Date {
		return
	}

	returned := ReturnedDay{
		Date:         past.Day.Date,
		Stops:        past.Stops,
		Messages:     past.Messages,
		Late:         len(past.Late),
		Attended:     len(past.Attended),
		Traced:       len(past.Traced),
		LaterCarried: s.Day.Carried,
	}
	for _, t := range past.Tickets {
		returned.Tickets = append(returned.Tickets, t.ID)
	}
	s.SetBacks = slices.Clone(s.SetBacks)
	s.SetBacks[last].Returned = returned
}

// AwaitsCorrection reports whether the open day got its date from clocks that went back within the
// last hour. The leader does not close such a day, since its hours may be false.
func (s *State) AwaitsCorrection(now Moment) bool {
	return slices.ContainsFunc(s.SetBacks, func(b SetBack) bool {
		return b.Day.Date > s.Day.Date && now.Since(b.At) <= CorrectionTime
	})
}

// correctedSetBack returns the index in s.SetBacks of the step that a jump to the date today has
// cancelled, or -1.
func (s *State) correctedSetBack(today string) int {
	return slices.IndexFunc(s.SetBacks, func(b SetBack) bool {
		return b.Day.Date == today && slices.ContainsFunc(s.RecentClockJumps, b.isCancelledBy)
	})
}

func (b SetBack) isCancelledBy(jump ClockJump) bool {
	isInTime := b.At <= jump.From && jump.From.Since(b.At) <= CorrectionTime
	return isInTime && jump.length() >= b.By-returnTolerance
}

// undoSetBacks gives the day that has just been closed the date that it had before s.SetBacks[first].
// The leader then reopens it.
func (s *State) undoSetBacks(first int) {
	for _, b := range slices.Backward(s.SetBacks[first:]) {
		if b.Returned.Date == s.Day.Date {
			s.setAsideAgain(b.Returned)
		}
		s.takeDate(FormerDay{Hours: b.Day, Open: true})
	}
	s.SetBacks = append([]SetBack(nil), s.SetBacks[:first]...)
}

// setAsideAgain moves a returned day back to s.Past, and leaves the rest of the state as it is.
func (s *State) setAsideAgain(day ReturnedDay) {
	isReturned := make(map[TicketID]bool)
	for _, id := range day.Tickets {
		isReturned[id] = true
	}
	later := PastDay{Tickets: s.filterTickets(func(t *Ticket) bool { return t.Live() || !isReturned[t.ID] })}

	// archiveDay stores what the state holds, so the later day's records are taken out meanwhile.
	s.Tickets = s.filterTickets(func(t *Ticket) bool { return !t.Live() && isReturned[t.ID] })
	s.Late, later.Late = splitAt(s.Late, day.Late)
	s.Attended, later.Attended = splitAt(s.Attended, day.Attended)
	s.Traced, later.Traced = splitAt(s.Traced, day.Traced)
	s.anonymiseEndedNeeds()
	s.archiveDay()

	s.Tickets = later.Tickets
	s.Late = later.Late
	s.Attended = later.Attended
	s.Traced = later.Traced
	s.Expected = nil
	s.Day.EndedNeeds = nil
	s.Day.Carried = min(day.LaterCarried, len(s.Tickets))
	s.Index()

	s.Stops = slices.DeleteFunc(slices.Clone(s.Stops), func(stop Stop) bool {
		return slices.ContainsFunc(day.Stops, func(old Stop) bool { return old.Service == stop.Service && old.Since == stop.Since })
	})
	s.Messages = slices.DeleteFunc(slices.Clone(s.Messages), func(m Message) bool { return slices.Contains(day.Messages, m) })
}

// splitAt returns copies of the first n elements of a list, and of the others.
func splitAt[T any](list []T, n int) (head, tail []T) {
	n = min(n, len(list))
	return append(head, list[:n]...), append(tail, list[n:]...)
}
