package site

import (
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
	"okienko/test/kit/virtual"
)

func TestALostTimeIsNotPromisedWhileItIsMoved(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		lost, kept := w.resident().book("25 09:00"), w.resident().book("26 09:00")
		w.Change(func(p *plan.Plan) { p.Hours.Week[time.Wednesday] = calendar.Span{} })
		w.Until("the time is lost", func() bool { return lost.below("").has("no longer available") })
		lost.below("/move").says(200, "We cannot see you then")
		kept.below("/move").says(200, "It stays yours")
	})
}

func TestAServiceThatStaffBookIsListedWithoutAnInvitation(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		w.Change(func(p *plan.Plan) { p.Appointments[0].Online = plan.None })
		r := w.resident()
		w.Until("the service is listed", func() bool { return r.open("/book").has("Only staff can book") })
		if r.open("/book").has("just come") {
			t.Error("the page invites people to come without an appointment")
		}
	})
}

func TestBookingPagesSayThatAnAlertKeepsTodaysTimesAway(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const why = "for today until the alert is over"
		w := newTown(t, 1)
		booked, form := w.resident().book("25 09:00"), w.resident().hold("23 13:00")
		w.Staff.Must(signage.RaiseAlert{Alert: "fire", Title: signage.Text{PL: "Ewakuacja"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 30})

		r := w.resident()
		w.Until("the times say why today is missing", func() bool { return r.open(cardPath).has(why) })
		booked.below("/move").says(200, why)
		form.send().says(409, "There is an alert", why).lacks("no longer free")

		w.Staff.Must(signage.EndAlert{Alert: "fire"})
		w.Until("today is back", func() bool { return !r.open(cardPath).has(why) })
	})
}
