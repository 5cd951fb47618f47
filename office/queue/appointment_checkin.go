package queue

import (
	"time"

	"okienko/office/feature"
)

// The holder of an appointment checks in by taking a ticket. This file decides whether that
// check-in is on time, and therefore from when the ticket's wait counts (Ticket.Reference).

// checkIn returns the class and reference time of a new ticket. A booking that is on time waits
// from its booked time. Any other booking becomes an ordinary ticket, which waits from its arrival.
func (s *State) checkIn(c IssueTicket, at Moment) (Class, Moment) {
	switch {
	case c.Class != Booked || c.Booked == 0:
		return c.Class, at
	case s.OnTime(c.Booked, at):
		return Booked, c.Booked
	}
	return Ordinary, at
}

// OnTime reports whether an arrival at the given moment is on time for a booking of that day.
func (s *State) OnTime(booked, at Moment) bool {
	return !s.TooEarly(booked, at) && at <= s.LastCheckIn(booked)
}

// LastCheckIn returns the last moment at which an arrival keeps its booked time. Nobody can check
// in during an evacuation, so if one overlaps the time allowed for lateness, that time counts from
// the evacuation's end. After a long evacuation, everybody has at least timeToTravel.
func (s *State) LastCheckIn(booked Moment) Moment {
	last := booked.Add(s.Plan.Rules.Late())
	if s.Evacuation.Overlaps(booked, last) {
		return s.Evacuation.To.Add(max(s.Plan.Rules.Late(), s.timeAfterEvacuation()))
	}
	if s.isEvacuationLong() && s.Evacuation.To <= booked {
		return max(last, s.Evacuation.To.Add(timeToTravel))
	}
	return last
}

// LongEvacuation is the duration from which an evacuation keeps people at home, since the holders
// of appointments are then asked by mail not to come.
const LongEvacuation = 15 * time.Minute

// The minimum time that people get for arriving after an evacuation.
const (
	timeToReturn = 10 * time.Minute // for those who waited outside
	timeToTravel = time.Hour        // for those who waited at home
)

func (s *State) isEvacuationLong() bool {
	return s.AtLevel(feature.AlertsReachBookings) && s.Evacuation.To.Since(s.Evacuation.From) >= LongEvacuation
}

// timeAfterEvacuation returns for how long after the last evacuation people are still arriving.
func (s *State) timeAfterEvacuation() time.Duration {
	if s.isEvacuationLong() {
		return timeToTravel
	}
	return timeToReturn
}

// NoteEvacuation records until when emergency alerts stop calls. An until of zero means that no
// alert does so any more. An alert that begins while people are still coming back continues the
// same evacuation.
func (s *State) NoteEvacuation(until, now Moment) {
	if !s.AtLevel(feature.EvacuationExcusesLateness) {
		return
	}

	switch evacuation := &s.Evacuation; {
	case until == 0:
		evacuation.To = min(evacuation.To, now)
	case evacuation.From <= now && now <= evacuation.To.Add(s.timeAfterEvacuation()):
		evacuation.To = until
	default:
		*evacuation = Interval{now, until}
	}
}

// TooEarly reports whether it is too early to check in for a booking of that day. By default it
// never is: the wait counts from the booked time, so coming early takes nothing from the others.
func (s *State) TooEarly(booked, at Moment) bool {
	isLimited := !s.AtLevel(feature.EarlyCheckIn) || s.AtLevel(feature.EarlyCheckInLimit) && s.Plan.Rules.LimitsEarly()
	return isLimited && booked.Since(at) > s.Plan.Rules.Early()
}

// KeepHour records a booked time on a ticket that is not of class [Booked]. If the ticket was
// issued on time, its wait counts from its issue or from the booked time, whichever is earlier.
func (s *State) KeepHour(id TicketID, booked Moment) {
	setBooked := func(t *Ticket) {
		t.Booked = booked
		if len(t.Legs) == 0 && s.OnTime(booked, t.Issued) {
			t.Reference = min(t.Reference, booked)
		}
		s.noteEarlyArrival(t)
	}

	if t := s.ticket(id); t != nil {
		setBooked(t)
		s.eachUndoCopy(id, setBooked)
	}
}
