package overview

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/booking"
	"okienko/office/queue"
)

// A stop ends the issuing of tickets for a department or some of its services. This file has its form,
// which may ask two further questions: whether the residents who wait are still served, and whether
// booked appointments stay valid. A stop that keeps them is called a pause.

// appointmentsChoice is the user's answer about the appointments that a stop concerns.
type appointmentsChoice string

const (
	appointmentsUnanswered appointmentsChoice = ""
	appointmentsKept       appointmentsChoice = "stand"
	appointmentsWithdrawn  appointmentsChoice = "withdrawn"
)

// addStopFields adds the fields of the stop form: the services, the duration, what happens to
// waiting residents and to appointments, and the reason.
func (pb *pageBuilder) addStopFields() {
	pb.addServiceChoice(pb.departmentServices())
	durations := append(defaultDurations(), unknownDuration)
	pb.Page.Focus = pb.addDurationChoice(durations).ID

	if pb.asksAboutServing() {
		pb.addServingChoice()
	}
	if concerned := pb.concernedAppointments(); len(concerned) > 0 {
		pb.addAppointmentsChoice(len(concerned))
	}
	pb.addTextFields("now.field_reason")
}

func (pb *pageBuilder) addServingChoice() {
	name := func(ends bool) phrase.Text {
		if ends {
			return phrase.T("now.waiting_unserved")
		}
		return phrase.T("now.waiting_served")
	}
	pb.Choice("serving", "now.field_waiting", builder.OneOf(pb.form.endsServing, pb.setter(&pb.form.endsServing), name, false, true))
}

func (pb *pageBuilder) addAppointmentsChoice(count int) {
	name := func(f appointmentsChoice) phrase.Text { return phrase.T("now.appointments." + string(f)) }
	options := builder.OneOf(pb.form.appointments, pb.setter(&pb.form.appointments), name, appointmentsKept, appointmentsWithdrawn)
	b := pb.Choice("appointments", "now.field_appointments", options)
	b.Hint = phrase.T("now.appointments_concerned", "Number", itoa(count))
	b.Error = pb.contradiction()
}

// asksAboutServing reports whether the form asks if serving stops too. It does if residents are
// waiting, or if the user has already said yes. A stop of unknown duration can only be announced as
// a delay, so it raises no such question.
func (m Model) asksAboutServing() bool {
	if m.form.duration == unknownDuration {
		return false
	}
	return m.form.endsServing || m.countChosenWaiting() > 0
}

func (m Model) endsServing() bool { return m.form.endsServing && m.asksAboutServing() }

// concernedAppointments returns the appointments that the stop would withdraw, unless the user
// keeps them.
func (m Model) concernedAppointments() []booking.Booking {
	if !m.hasDuration() {
		return nil
	}
	if m.form.duration == unknownDuration { // It may last for the rest of the day. m is a copy.
		m.form.duration = restOfDay
		m.form.endsServing = false
	}
	return m.displacedBy(m.baseStopDecision(false /* keepAppointments */))
}

// expectedSince returns the earliest booked time whose holder may still come.
func (m Model) expectedSince() queue.Moment {
	return m.now.Add(-m.office.Queue.Plan.Rules.Late())
}

// keepsAppointments reports whether the stop is a pause. A stop of unknown duration always is. Any
// other stop is a pause only if it concerns appointments and the user keeps them.
func (m Model) keepsAppointments() bool {
	if m.form.duration == unknownDuration {
		return true
	}
	return m.form.appointments == appointmentsKept && len(m.concernedAppointments()) > 0
}

// stopError returns the validation error of the stop form, if any.
func (m Model) stopError() phrase.Text {
	switch {
	case !m.hasDuration():
		return phrase.T("now.fault_until")
	case isTooLong(m.form.text):
		return phrase.T("now.fault_long")
	case len(m.concernedAppointments()) == 0:
		return phrase.Text{}
	case m.form.appointments == appointmentsUnanswered:
		return phrase.T("now.fault_appointments")
	}
	return m.contradiction()
}

// contradiction returns an error if the answer about appointments conflicts with the other answers.
func (m Model) contradiction() phrase.Text {
	nobodyIsServedToday := m.endsServing() && m.form.duration == restOfDay
	switch {
	case m.form.appointments == appointmentsWithdrawn && m.form.duration == unknownDuration:
		return phrase.T("now.fault_withdrawn_no_end")
	case m.form.appointments == appointmentsKept && nobodyIsServedToday:
		return phrase.T("now.fault_standing_unserved")
	}
	return phrase.Text{}
}
