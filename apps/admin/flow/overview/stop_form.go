package overview

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
)

// This file draws the form in which the manager stops the issuing of tickets. [stopRequest] says what
// its answers mean.

// addStopFields adds the fields of the stop form: the services, the duration, what happens to
// waiting residents and to appointments, and the reason.
func (pb *pageBuilder) addStopFields() {
	r := pb.stopRequest()
	pb.addServiceChoice(pb.wholeDepartment().ids)
	durations := append(defaultDurations(), unknownDuration)
	pb.Page.Focus = pb.addDurationChoice(durations).ID

	// The question about serving stays once it is answered, even if the last resident has left.
	mayEndServing := r.duration != unknownDuration && countWaiting(&pb.office.Queue, r.services.ids...) > 0
	if mayEndServing || r.endsServing {
		pb.addServingChoice()
	}
	if concerned := pb.countConcerned(r); concerned > 0 {
		pb.addAppointmentsChoice(concerned, r.contradiction())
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

func (pb *pageBuilder) addAppointmentsChoice(count int, contradiction phrase.Text) {
	name := func(f appointmentsChoice) phrase.Text { return phrase.T("now.appointments." + string(f)) }
	options := builder.OneOf(pb.form.appointments, pb.setter(&pb.form.appointments), name, appointmentsKept, appointmentsWithdrawn)
	b := pb.Choice("appointments", "now.field_appointments", options)
	b.Hint = phrase.T("now.appointments_concerned", "Number", itoa(count))
	b.Error = contradiction
}
