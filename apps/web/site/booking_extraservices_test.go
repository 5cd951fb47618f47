package site

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/onlineoffice"
	"okienko/test/kit/virtual"
)

// newCombiningTown has two services of one desk with a paper in common, and waits until the site combines them.
func newCombiningTown(t *testing.T, changes ...func(*plan.Plan)) *town {
	w := newTown(t, 1, append(changes, func(p *plan.Plan) {
		for i := range p.Services {
			switch s := &p.Services[i]; s.ID {
			case onlineoffice.Service:
				s.Name.EN, s.Bring = "Card", []plan.Names{{PL: "Paszport"}, {PL: "Fotografia"}}
			case "pesel":
				s.Name.EN, s.Bring = "Number", []plan.Names{{PL: "paszport."}, {PL: "Wniosek"}}
			}
		}
	})...)
	return w.offeringFurther(2)
}

func (w *town) offeringFurther(services int) *town {
	w.Until("the site knows the further services", func() bool {
		s, _ := w.site.latest.Load().office.Service(onlineoffice.Service)
		return len(s.Addable) == services
	})
	return w
}

func TestTwoServicesShareOneAppointment(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newCombiningTown(t).withMail()
		r := w.resident()
		r.open("/book/property-tax").says(200).lacks(`name="also"`)
		times := r.open(cardPath).says(200, `name="also" value="pesel"`).send("also", "pesel")
		times.says(200, "Card + Number", "Remove: Number", `value="pesel.residence"`, "also=pesel&lang=uk", "also=pesel&from=").
			lacks(fmt.Sprint(int64(novemberAt("24 15:15"))))
		waiting := times.pick(novemberAt("24 09:00")).send("mail", "typo@example.org")
		w.ConfirmPath(waiting.token())
		waiting = waiting.below("/address").send("mail", "resident@example.org")
		w.MailTo("resident@example.org", "/confirm/")
		booked := w.confirm(waiting).says(200, isBooked, "Card + Number", "about 30 minutes")
		file, mail := booked.below("/visit.ics").says(200, "DTEND:20261124T083000Z"), w.Mail.Await(3)[2]
		for _, text := range []string{times.body, booked.body, strings.ReplaceAll(file.body, "\r\n ", ""), mail.Text, mail.Event.Props.Get("DESCRIPTION").Value} {
			for _, paper := range []string{"aszport", "Fotografia", "Wniosek"} {
				if got := strings.Count(text, paper); got != 1 {
					t.Errorf("%q stands %d times, want once:\n%s", paper, got, text)
				}
			}
		}
		if !strings.Contains(mail.Text, "Service: Card\nService: Number\nLength: about 30 minutes") {
			t.Errorf("the mail lacks a service or the length:\n%s", mail.Text)
		}
		booked.below("/move?also=").says(200, "Card + Number").lacks(`name="also"`)
		booked.moveTo(novemberAt("23 12:00")).says(200, "We moved", "Card + Number", "about 30 minutes")
		w.pass(110 * time.Minute)
		w.Until("staff know the time", func() bool { return w.Staff.Now() >= novemberAt("23 11:49") })
		ticket := "/t/" + queue.StatusCode(w.Arrive(booked.token()))
		w.Until("the ticket has a page", func() bool { return r.open(ticket).StatusCode == 200 })
		r.open(ticket+"?lang=en").says(200, "Card + Number", "Wniosek")
	})
}

func TestEachTabBooksTheServicesThatItShows(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w, at := newCombiningTown(t), novemberAt("24 09:00")
		times := w.resident().open(cardPath)
		forOne := times.pick(at)
		timesForOne := forOne.below("/time")
		forTwo := times.send("also", "pesel").pick(at).says(200, "Card + Number") // after the back button
		forOne.send().says(200, "changed in another window", "Card + Number")
		timesForOne.pick(at).says(200, "about 15 minutes")
		forTwo.send().says(200, "changed in another window").lacks("Card + Number")
		w.calendarIs("24 09:00 held")

		times.send("also", "pesel").pick(at)
		w.pass(booking.HoldFor)
		w.calendarIs()
		forTwo.send().says(200, "ran out", "Card + Number").send("also", "").pick(at).send().says(200, isBooked, "about 15 minutes")
	})
}

func TestAServiceThatCannotBeAddedIsNotDroppedInSilence(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const refused = "cannot be booked together"
		w := newCombiningTown(t)
		r := w.resident()
		for _, odd := range []string{"birth", "nothing", onlineoffice.Service, "pesel.birth"} {
			r.open(cardPath+"?also="+odd).says(409, refused)
		}
		r.timesFor(5).send("also", "pesel").says(409, "too many people", `value="4" aria-pressed="true"`)
		times, form := r.open(cardPath+"?also=pesel"), r.open(cardPath+"?also=pesel").pick(novemberAt("24 09:00"))
		w.Change(func(p *plan.Plan) { p.Appointments[0].Services = p.Appointments[0].Services[:2] })
		w.offeringFurther(1)
		times.pickFirst().says(409, refused)
		form.send().says(409, refused).pickFirst().send().says(200, isBooked, "about 15 minutes")
	})
}

func TestFurtherServicesCountTowardsTheLimits(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newCombiningTown(t, func(p *plan.Plan) { p.Appointments[0].Minutes = 5 })
		r := w.resident()
		r.open(cardPath+"?also=pesel").pick(novemberAt("24 09:00")).send().says(200, isBooked)
		r.open(cardPath+"?also=pesel&people=4").pick(novemberAt("25 09:00")).says(429, "your network")
		r.open(cardPath+"?also=pesel&people=2").pick(novemberAt("25 09:00")).says(200, asksForDetails)
	})
}
