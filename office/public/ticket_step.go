package public

import (
	"okienko/office/forecast"
	"okienko/office/queue"
)

// Step is what the holder of a ticket should do now. Every channel puts it into the same words,
// through package queuetext.
type Step string

// The steps. test/faults/guidance/standings.md has their texts.
const (
	StepAlert     Step = "alert"     // follow the staff
	StepWait      Step = "wait"      // and heed Ticket.Risk and Ticket.Advice
	StepGo        Step = "go"        // to the desk
	StepStay      Step = "stay"      // the clerk comes
	StepServed    Step = "served"    // nothing: the visit is under way
	StepReport    Step = "report"    // go to Ticket.ReturnTo, or say that you are back
	StepNextDay   Step = "next_day"  // come on the next working day with this ticket
	StepNotToday  Step = "not_today" // book, or come for a new ticket
	StepMissed    Step = "missed"    // ask to be put back
	StepDone      Step = "done"      // nothing, or go to Ticket.AskAt if you were not served
	StepGaveUp    Step = "gave_up"   // nothing, or ask to be put back
	StepCancelled Step = "cancelled" // ask the staff
)

// Step returns the next step of the ticket's holder.
func (t *Ticket) Step() Step {
	switch {
	case t.Alert:
		return StepAlert
	case t.KeptToNext, t.Risk == NotToday && t.Overnight:
		return StepNextDay
	case t.Risk == NotToday:
		return StepNotToday
	case t.Phase == queue.Called && t.Call.Stay:
		return StepStay
	}
	return stepOf[t.Phase]
}

// stepOf has the step for each phase, where nothing else takes precedence.
var stepOf = map[queue.Phase]Step{
	queue.Waiting:   StepWait,
	queue.Called:    StepGo,
	queue.Serving:   StepServed,
	queue.Parked:    StepReport,
	queue.Missed:    StepMissed,
	queue.Finished:  StepDone,
	queue.Left:      StepGaveUp,
	queue.Cancelled: StepCancelled,
}

// A call is near if its earliest expected time is within NearWithin minutes, and far from FarFrom minutes on. The gap
// keeps a wavering forecast from ringing a phone again and again.
const (
	NearWithin = 10
	FarFrom    = 30
)

// Near reports whether it is time for a waiting holder who has stepped out to come back. Whoever is
// next may be called at any moment, so that counts as near unless the expected wait is long.
func (t *Ticket) Near() bool {
	switch {
	case t.Step() != StepWait || t.Postponed != 0 || t.Advice.Given() || t.Stop.Interrupted:
		return false
	case t.Ahead == 0 && t.Booked == 0 && !t.Unstaffed:
		return t.EarliestCallMinutes() < FarFrom
	}
	return t.Wait.Known && t.EarliestCallMinutes() <= NearWithin
}

// Standing is a reading of one ticket, from which [Standing.With] computes what its holder is told.
// It holds no reference to the state.
type Standing struct{ reading *ticketReading }

// Standing reads a ticket in any phase, as [Read] does for the web.
func (answers Answers) Standing(t queue.Ticket) Standing {
	ahead := 0
	if t.Phase == queue.Waiting {
		ahead = answers.lines.Ahead(t.ID)
	}
	return Standing{new(answers.readTicket(&t, ahead))}
}

// StandingOf is like [Answers.Standing], but leaves out the people ahead, who are too costly to
// count for a whole list.
func (answers Answers) StandingOf(t queue.Ticket) Standing {
	return Standing{new(answers.readTicket(&t, 0))}
}

// With returns what the holder sees. The forecast and the time may be newer than the reading.
func (s Standing) With(f *forecast.Forecast, now queue.Moment) Ticket {
	if s.reading == nil {
		return Ticket{}
	}
	return s.reading.withForecast(f, now)
}
