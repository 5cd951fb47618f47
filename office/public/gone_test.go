package public_test

import (
	"testing"

	"okienko/office/forecast"
	"okienko/office/public"
	"okienko/office/queue"
)

func TestWhoeverIsReportedGoneIsPromisedNoFurtherCall(t *testing.T) {
	for _, wasAbsent := range []bool{false, true} {
		d := open(t, nil)
		id := d.issue("id-card", queue.Ordinary)
		d.must(seat, callNext)
		if wasAbsent {
			d.must(queue.ReportAbsent{Desk: "d1"})
		}
		d.must(queue.ReportAbsent{Desk: "d1", Gone: id})
		f := new(forecast.Forecast)
		answers := public.Ask(&d.state.Queue, f, d.now)
		ticket, _ := d.state.Queue.Ticket(id)
		standing := answers.StandingOf(ticket).With(f, d.now)
		if standing.Step() != public.StepMissed || len(answers.Absent()) > 0 {
			t.Errorf("after an absence: %t: got %v, and %v to be called again, want a missed call", wasAbsent, standing.Step(), answers.Absent())
		}
	}
}
