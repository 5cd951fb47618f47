package site

import (
	"strings"
	"testing"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

func TestDistantTimesSayThatOneMayComeToday(t *testing.T) {
	t.Parallel()
	for notice, isFar := range map[int]bool{30: false, 2 * 24 * 60: true, 5 * 24 * 60: true} {
		virtual.Test(t, func(t *testing.T) {
			var desk plan.DeskID
			w := newTown(t, 1, func(p *plan.Plan) {
				desk = p.OffersOf("identity-card")[0].Desks[0]
				for i := range p.Appointments {
					p.Appointments[i].Notice, p.Appointments[i].Horizon = notice, 4 // the longest notice leaves no time free
				}
			})
			check := func(when string, want bool) {
				t.Helper()
				time.Sleep(5 * time.Second) // virtual: the site hears of the change
				body := w.resident().open(cardPath + "?lang=en").says(200).body
				if got := strings.Contains(body, "Come without an appointment"); got != want {
					t.Errorf("%s, with %d minutes' notice: invites is %v, want %v", when, notice, got, want)
				}
			}
			check("nobody serves", false)
			w.Staff.Must(queue.TakeDesk{Desk: desk, Clerk: "Anna"})
			check("a clerk serves", isFar)
			w.Staff.Must(queue.StopService{Service: "identity-card"})
			check("tickets are stopped", false)
		})
	}
}
