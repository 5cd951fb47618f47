package queue

import (
	"slices"

	"okienko/office/feature"
)

// A day that is over stays in the state until it is sealed, which means that its file in the
// history has been written and is final. If the next day opens first, the old day waits in
// State.Past.

// PastDay is a business day that is over but not yet sealed.
type PastDay struct {
	Day     Day      `json:"day"`
	Tickets []Ticket `json:"tickets"`
	Late    []Late   `json:"late,omitempty"` // tickets of earlier days that were reported on this day

	Attended []Attendance  `json:"attended,omitempty"` // the clerks' periods at their desks
	Arranged Arrangement   `json:"arranged,omitzero"`  // the day's departments, services and desks
	Traced   []Traced      `json:"traced,omitempty"`   // the audit trail
	Expected []Appointment `json:"expected,omitempty"` // the appointments for which nobody checked in

	// These are stored only for a day that may return; see day_return.go.
	Counters []Counter `json:"counters,omitempty"`
	Blocks   []Block   `json:"blocks,omitempty"`
	Stops    []Stop    `json:"stops,omitempty"`    // those without an end time, which the next day clears
	Messages []Message `json:"messages,omitempty"` // likewise
}

// Today returns the current business day so far as a PastDay. It shares slices with s and is valid
// only until s changes.
func (s *State) Today() PastDay {
	day := PastDay{
		Day:      s.Day,
		Tickets:  s.Tickets,
		Late:     s.Late,
		Attended: s.Attended,
		Arranged: s.Arranged,
		Traced:   s.Traced,
		Expected: s.Expected,
	}
	if !s.Day.Open {
		day.Tickets = s.endedTickets() // overnight tickets belong to the next day
	}
	return day
}

// archiveDay saves the current day in s.Past before its tickets are removed, unless it is sealed, or
// is empty and cannot return.
func (s *State) archiveDay() {
	if !s.KeepsPast || s.Day.Sealed || s.Day.Date == "" {
		return
	}

	day := s.Today()
	if day.Day.BrokeOff != 0 {
		day.Counters = slices.Clone(s.Counters)
		day.Blocks = s.Blocks
		day.Stops = slices.DeleteFunc(slices.Clone(s.Stops), func(stop Stop) bool { return stop.Until != 0 })
		day.Messages = slices.DeleteFunc(slices.Clone(s.Messages), func(m Message) bool { return m.Until != 0 })
	}

	mayReturn := day.Day.BrokeOff != 0 && s.AtLevel(feature.CorrectedDates)
	if mayReturn || len(day.Tickets)+len(day.Late)+len(day.Traced)+len(day.Expected) > 0 {
		s.Past = append(s.Past, day)
	}
}

// Unsealed returns the oldest day that is over but not sealed. The current day counts once it is
// closed; the caller must check whether its date has passed.
func (s *State) Unsealed() (PastDay, bool) {
	switch {
	case len(s.Past) > 0:
		return s.Past[0], true
	case s.Day.Date != "" && !s.Day.Open && !s.Day.Sealed:
		return s.Today(), true
	}
	return PastDay{}, false
}

// ForgetUnsealed removes the day that [State.Unsealed] returns, once it is sealed. Overnight
// tickets and the calls on the displays remain.
func (s *State) ForgetUnsealed() {
	if sealed, _ := s.Unsealed(); sealed.Day.Date >= s.Overtaken.Date {
		s.Overtaken = Overtaken{}
	}

	if len(s.Past) > 0 {
		s.Past = s.Past[1:]
		if len(s.Past) == 0 {
			s.Past = nil
		}
		return
	}

	s.learn()
	s.Tickets = s.carriedTickets()
	s.Late = nil
	s.Reported = nil
	s.Attended = nil
	s.Arranged = Arrangement{}
	s.Traced = nil
	s.Expected = nil
	s.Day.EndedNeeds = nil
	s.Day.Sealed = true
	s.Index()
}
