package site

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"okienko/apps/web/abuse"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/test/kit/virtual"
)

func TestHerOwnUnfinishedChoiceNeverBlocksAResident(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).takingUpTo(5)
		r := w.resident()
		button := fmt.Sprintf(`value="%d"`, int64(novemberAt("24 09:00")))

		first := r.timesFor(5).pick(novemberAt("24 09:00")).says(200, asksForDetails)
		w.resident().timesFor(5).lacks(button)
		for _, at := range []string{"24 09:00", "24 13:00", "24 09:00", "25 09:00"} {
			r.timesFor(5).says(200, button).pick(novemberAt(at)).says(200, asksForDetails)
			w.calendarIs(at + " held")
		}
		first.send("phone", "601234567").says(200, "We kept what you typed")
	})
}

func TestAMistypedAddressDoesNotCostAResidentHerDay(t *testing.T) {
	t.Parallel()
	for name, expires := range map[string]bool{"at once": false, "after it has expired": true} {
		t.Run(name, func(t *testing.T) {
			virtual.Test(t, func(t *testing.T) {
				w := newTown(t, 1, onlyOn(time.Wednesday, "09:00-11:00", 3)).withMail()
				r := w.resident()
				r.book("25 09:00", "mail", "typo@example.org").says(200, "typo@example.org")
				if expires {
					w.Staff.Until("the link has gone out", func(s *office.State) bool { return s.Bookings.LastSent != 0 })
					w.pass(booking.ConfirmFor)
					w.calendarIs()
				}
				r.hold("25 10:00").says(200, asksForDetails).send("mail", "resident@example.org").says(200, "resident@example.org")

				// Only one booking is overlooked, so a robot cannot fill the day.
				r.open(cardPath).pick(novemberAt("25 10:30")).says(429).lacks(asksForDetails)
			})
		})
	}
}

func TestGivingUpATimeCountsAgainstNoLimit(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		r := newTown(t, 1).resident()
		for n := range abuse.PerAddressUnproved + 1 {
			r.browser = fmt.Sprint("browser ", n)
			r.hold("24 09:00").below("/cancel").send().says(200, "We released the time")
		}
	})
}

func TestAHoldEndsOnlyIfItIsHersAndInTheWay(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r := w.resident()
		tabs := []seen{r.hold("24 09:00"), r.hold("25 09:00")}

		neighbour := *r
		neighbour.browser = "another telephone on the same network"
		neighbour.open(cardPath).pick(novemberAt("24 09:00")).says(409, "no longer free")

		for _, tab := range tabs {
			tab.send().says(200, isBooked)
		}
		r.open(cardPath).pick(novemberAt("24 09:00")).says(409, "no longer free")
		w.calendarIs("24 09:00 booked", "25 09:00 booked")
	})
}

func TestReplacingHoldsGainsNoPlaces(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r := w.resident()
		var forms []seen
		for _, day := range []string{"24", "25", "26", "27", "30"} {
			forms = append(forms, r.hold(day+" 11:00"), r.hold(day+" 13:00"))
		}

		booked := 0
		for _, form := range forms {
			if form.send().has(isBooked) {
				booked++
			}
		}
		if booked == 0 || booked > abuse.PerAddressUnproved {
			t.Errorf("one address has booked %d times, want 1 to %d", booked, abuse.PerAddressUnproved)
		}
	})
}

func TestAVisitThatBeginsSoonGetsItsCodeAtOnce(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail()
		form := w.resident().hold("23 10:45")
		form.lacks("confirmation link")
		form.send("mail", "resident@example.org").says(200, isBooked, "Identity card", "We also e-mail you the code")

		text := served{body: w.Mail.Await(1)[0].Text}
		if !text.has("Your code") || text.has("Identity card") {
			t.Errorf("the mail must have the code, but not the service:\n%s", text.body)
		}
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
