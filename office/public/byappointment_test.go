package public_test

import (
	"testing"

	"okienko/office"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

func TestThoseWhoHaveBookedAreServedOnlyIfAClerkReturns(t *testing.T) {
	type steps = []office.Command
	allDay := queue.Interval{From: at(8, 0), To: at(16, 0)}
	noTickets := []queue.Opening{{Service: "id-card", Opens: allDay.From, Closes: allDay.To, NoTickets: queue.IntervalsOf(allDay)}}
	leaveForDay := queue.LeaveDesk{Desk: "d1", NotToday: true, NoTickets: true}
	for name, c := range map[string]struct {
		steps steps
		want  bool
	}{
		"she serves":           {nil, true},
		"she is out until one": {steps{queue.LeaveDesk{Desk: "d1", Until: at(13, 0), NoTickets: true}}, true},
		"a colleague has come": {steps{leaveForDay, seatOther}, true},
		"she has gone home":    {steps{leaveForDay}, false},
		"her break has no end before the close": {
			steps{queue.BeginBreak{Desk: "d1", What: queue.Rest, Until: at(20, 0), NoTickets: true}}, false,
		},
	} {
		d := open(t, noTickets, func(p *plan.Plan) {
			p.Services[0].ByAppointment = true
			p.Appointments = []plan.Offer{{ID: "id", Minutes: 15, Services: []plan.ServiceID{"id-card"}, WhenOpen: true}}
		})
		d.must(append(steps{seat}, c.steps...)...)
		q := &d.state.Queue
		if got := public.Ask(q, new(forecast.Forecast), q.Now).Service("id-card", queue.Ordinary); got.ByAppointment != c.want {
			t.Errorf("%s: got %+v, want appointments served: %t", name, got.Offer, c.want)
		}
	}
}
