package site

import (
	"testing"

	"okienko/office/plan"
	"okienko/test/kit/virtual"
)

func TestResidentsReadTheRulesOfBooking(t *testing.T) {
	t.Parallel()
	for _, isLimited := range []bool{false, true} {
		virtual.Test(t, func(t *testing.T) {
			w := newTown(t, 1, func(p *plan.Plan) {
				p.Rules.LimitEarly = isLimited
				for i := range p.Appointments {
					p.Appointments[i].Horizon = 14
				}
			})
			r := w.resident()
			r.open(cardPath).says(200, "We book up to 14 days ahead")
			booked := r.open("/"+w.Book(novemberAt("24 10:15")).Page()).says(200, "After 10:25")
			if isLimited {
				booked.says(200, "You cannot check in before 9:45")
			} else {
				booked.lacks("cannot check in")
			}
		})
	}
}
