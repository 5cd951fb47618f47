package overview

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A stop ends the issuing of tickets for a department or some of its services, for a while or for the
// rest of the day. Its form may ask two further questions: whether the residents who wait are still
// served, and whether booked appointments stay valid. This file names the kind of stop that the
// answers amount to. stop_form.go asks the questions, and stop.go makes the commands.

// stopKind says what a stop does besides ending the tickets.
type stopKind int

const (
	plainStop   stopKind = iota // those who wait are served, and appointments are withdrawn
	pausingStop                 // appointments stay valid, although they may be delayed
	closingStop                 // nobody is served: a calendar entry closes the services
)

// appointmentsChoice is the user's answer about the appointments that a stop concerns.
type appointmentsChoice string

const (
	appointmentsUnanswered appointmentsChoice = ""
	appointmentsKept       appointmentsChoice = "stand"
	appointmentsWithdrawn  appointmentsChoice = "withdrawn"
)

// stopRequest is what the manager has entered in the stop form.
type stopRequest struct {
	services     serviceSet
	duration     time.Duration // or noDuration, unknownDuration or restOfDay
	until        queue.Moment  // the end of duration; 0 unless that is a length of time
	reason       plan.Names    // which residents will read
	endsServing  bool          // the residents who wait are not served meanwhile
	appointments appointmentsChoice
}

// stopRequest reads the stop form.
func (m Model) stopRequest() stopRequest {
	f := m.form
	return stopRequest{
		services:     m.servicesOf(f.services),
		duration:     f.duration,
		until:        m.until(),
		reason:       f.text,
		endsServing:  f.endsServing && f.duration != unknownDuration, // such a stop can only be announced as a delay
		appointments: f.appointments,
	}
}

// kind returns the kind of stop that r asks for. concerned is the number of appointments that fall
// into the stop. If it is zero, the answer about appointments does not count.
func (r stopRequest) kind(concerned int) stopKind {
	keepsAppointments := concerned > 0 && r.appointments == appointmentsKept
	if keepsAppointments || r.duration == unknownDuration {
		return pausingStop // even if serving stops too, since a closure would withdraw the appointments
	}
	return r.withdrawingKind()
}

// withdrawingKind returns the kind of stop that r asks for if no appointment is kept.
func (r stopRequest) withdrawingKind() stopKind {
	if r.endsServing {
		return closingStop
	}
	return plainStop
}

// inputError returns the first thing that is missing from r or wrong with it, or empty text.
func (r stopRequest) inputError(concerned int) phrase.Text {
	if r.duration == noDuration {
		return phrase.T("now.fault_until")
	}
	if isTooLong(r.reason) {
		return phrase.T("now.fault_long")
	}
	if concerned == 0 {
		return phrase.Text{}
	}
	if r.appointments == appointmentsUnanswered {
		return phrase.T("now.fault_appointments")
	}
	return r.contradiction()
}

// contradiction returns an error if the answer about appointments conflicts with the other answers.
func (r stopRequest) contradiction() phrase.Text {
	nobodyIsServedToday := r.endsServing && r.duration == restOfDay
	switch {
	case r.appointments == appointmentsWithdrawn && r.duration == unknownDuration:
		return phrase.T("now.fault_withdrawn_no_end")
	case r.appointments == appointmentsKept && nobodyIsServedToday:
		return phrase.T("now.fault_standing_unserved")
	}
	return phrase.Text{}
}

// countConcerned counts the appointments that r would withdraw unless the user keeps them. A stop of
// unknown duration counts like one for the rest of the day, since it may last that long.
func (m Model) countConcerned(r stopRequest) int {
	if r.duration == noDuration {
		return 0
	}
	if r.duration == unknownDuration {
		r.duration = restOfDay
	}
	withdrawing := m.decisionToStop(r, r.withdrawingKind())
	return len(m.withdrawnBy(stopTickets, withdrawing.commands))
}
