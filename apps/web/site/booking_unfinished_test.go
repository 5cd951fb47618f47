package site

import (
	"net/http"
	"testing"
	"time"

	"okienko/apps/web/abuse"
	"okienko/office/plan"
	"okienko/test/kit/virtual"
)

func TestGivingUpATimeCountsAgainstNoLimit(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		r := newTown(t, 1).resident()
		for range abuse.PerAddressUnproved + 1 {
			r.hold("24 09:00").below("/cancel").send().says(200, "We released the time")
		}
	})
}

func TestAHeldTimeBelongsToTheSecretAndNotToTheNetwork(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r := w.resident()
		twin := r.open(cardPath) // another telephone with the same address, browser and language
		form := r.hold("24 09:00")

		twin.pick(novemberAt("24 09:00")).says(409, "no longer free")
		form.send("do", "back").suggests(novemberAt("24 09:00"))
		form.send().says(200, isBooked)
		w.calendarIs("24 09:00 booked")
	})
}

func TestAPageThatWasOpenedByCodeAsksForItAgain(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const asksAgain = "we ask for the code again"
		w := newTown(t, 1)
		code := w.bookingOf(w.resident().book("24 09:00", "phone", "601234567").token()).Code
		find := func(form seen) seen {
			time.Sleep(time.Second)
			return form.send("code", code, "day", "24.11", "contact", "601234567").says(200, isBooked)
		}

		first := find(w.resident().open("/b/"))
		find(w.resident().open("/b/"))
		first.below("").says(200, isBooked)

		for range maxPasses {
			find(w.resident().open("/b/"))
		}
		again := find(first.below("").says(200, asksAgain))

		again.by.site = w.siteAt() // as after a restart
		again.by.request(http.MethodPost, "/"+again.token().Page()+"/cancel", nil).says(200, asksAgain)
		find(again.below("").says(200, asksAgain))
	})
}

func TestNoPagePromisesATicketAfterClosing(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const promise = "ordinary ticket"
		w := newTown(t, 1, func(p *plan.Plan) { p.Rules.LateMinutes = 45 })
		missed := "/" + w.Book(novemberAt("23 10:15")).Page()
		r := w.resident()
		r.book("24 09:00").says(200, "After 9:45 you join the ordinary queue")
		r.book("25 15:15").says(200, "Come at").lacks("ordinary queue")

		w.pass(time.Hour)
		w.Until("the page says that it is late", func() bool { return r.open(missed).has(promise) })
		w.pass(8*time.Hour + 20*time.Minute)
		w.Until("the page promises no ticket", func() bool { return !r.open(missed).has(promise) })
		r.open(missed).says(200, "Your time has passed", `id="move"`)
	})
}

func TestAWeekdayWithoutBookingHoursIsNotCalledFull(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, onlyOn(time.Tuesday, "09:00-09:15", 15))
		w.Book(novemberAt("24 09:00"))
		w.resident().open(cardPath+"/2026-11-24").says(200, "That day has no free times")
		w.resident().open(cardPath+"/2026-11-25").says(200, "We take no appointments for that day")
	})
}
