package site

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"okienko/apps/web/abuse"
	"okienko/cluster"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/onlineoffice"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

const (
	asksForTime       = "<h2>Book a time"
	asksForAnotherDay = "Choose another day"
	asksForDetails    = "Check and book"
	isBooked          = "Your appointment is booked"
)

func TestBookMoveAndCancelWithoutAnyData(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r := w.resident()
		r.open("/book").says(200, "What is it about?", `href="`+cardPath+`?lang=en"`)
		r.open("/book?q=DOWOD").says(200, "Identity card").lacks("PESEL")
		r.open("/book?q=citizens").says(200, "PESEL", "/book/pesel")
		r.open("/book?q=%3Cb%3Ezzz").says(200, "We found no such service", "You can also call us", `value="<b>zzz"`)
		r.open(cardPath).says(200, asksForTime, "Identity card", "One passport photo", "Later days").suggests(novemberAt("23 10:45"))
		r.open(cardPath+"?from=2026-12-21").says(200, "Earlier days", "23 December").lacks("Later days", "24 November <span", "24 November</h2>")
		day := r.open(cardPath+"/2026-11-24").says(200, "open><summary>Tuesday, 24 November", ">8:30<", ">15:15<")
		contact := day.send().says(200, asksForTime).pick(novemberAt("24 09:00"))
		contact.says(200, "Tuesday, 24 November 2026, 9:00", " today.", `autocomplete="tel"`).lacks(`name="mail"`)
		booked := contact.send()
		w.calendarIs("24 09:00 booked")
		code := w.Staff.State().Bookings.Bookings[0].Code
		booked.says(200, isBooked, code[:3]+"</span> <span>"+code[3:], qrOf(booking.ScanText(code)).Path, "Come at 8:55", "After 9:10").lacks("8:30", "waiting list")
		booked.below("/visit.ics").says(200, "DTSTART:20261124T080000Z", "SEQUENCE:0", phrase.Code(code))

		w.Book(novemberAt("25 12:00"))
		chosen := fmt.Sprint("/move?at=", int64(novemberAt("24 09:15")))
		booked.below("/move/2026-11-24").says(200, "Your time now is Tuesday, 24 November, 9:00", chosen).lacks(fmt.Sprint(int64(novemberAt("24 09:00"))), "<form")
		booked.below(fmt.Sprint("/move?at=", int64(novemberAt("25 12:00")))).says(409, "no longer free")
		move := booked.below(chosen).says(200, "Move the appointment?", "Move to Tuesday, 24 November, 9:15")
		move.pick(novemberAt("25 12:00")).says(409, "no longer free", "<h2>Wednesday, 25 November").
			moveTo(novemberAt("25 12:15")).says(200, "We moved your appointment", "25 November 2026, 12:15")

		cancel := booked.below("/cancel").says(200, "Cancel this appointment?")
		booked.below("").says(200, isBooked)
		for range 2 {
			cancel.send().says(200, "The appointment is cancelled")
		}
		booked.below("/visit.ics").says(200, "STATUS:CANCELLED", "SEQUENCE:2")
		move.pick(novemberAt("24 09:15")).says(200, "The appointment is cancelled")
		w.calendarIs("25 12:00 booked", "25 12:15 cancelled")
	})
}

func TestBookingWithMail(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail()
		r := w.resident()
		wrong := r.hold("24 09:00").send("mail", `"><i>`, "phone", "12")
		wrong.says(422, `href="#mail"`, `href="#phone"`, `value="12"`, "7 days after")
		if strings.Contains(wrong.body, "<i>") {
			t.Error("what was typed became markup")
		}
		if got := wrong.Header.Get("Cache-Control"); got != "no-store" {
			t.Errorf("the browser may keep what was typed: %s, want %q", got, "no-store")
		}
		waiting := wrong.send("mail", "typo@example.org", "phone", "+48601234567")
		waiting.says(200, "Check your e-mail", "typo@example.org")
		link := w.resident().open(w.ConfirmPath(waiting.token())).says(200, "Confirm your appointment")
		waiting.below("").says(200, "Check your e-mail") // opening the link did nothing
		for range 2 {
			link.send().says(200, "Your appointment is confirmed")
		}

		waiting.below("").says(200, isBooked, "Join the waiting list")
		if d, _ := w.site.booker.drafts.get(waiting.token().ID()); d.hasContact() || strings.Contains(w.log.String(), "example.org") {
			t.Errorf("what was typed outlives the form: in the draft %+v, or in the log: %s", d, w.log.String())
		}
	})
}

func TestFourthBookingOfOneContact(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		for _, at := range []string{"24 09:00", "24 09:15", "24 09:30"} {
			w.resident().book(at, "phone", "601234567").says(200, isBooked)
		}
		w.resident().book("24 09:45", "phone", "601 234 567").says(422, `href="#phone"`, `value="601 234 567"`, "Book without it").
			send("phone", "").says(200, isBooked)
		w.calendarIs("24 09:00 booked", "24 09:15 booked", "24 09:30 booked", "24 09:45 booked")
	})
}

func TestWaitingList(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail()
		r := w.resident()
		booked := w.confirm(r.book("27 09:00", "mail", "resident@example.org"))
		booked.send("do", "wait").says(200, "You are on the waiting list")
		propose := func(at string) seen {
			w.Staff.Must(booking.Move{Booking: w.Book(novemberAt(at)).ID(), At: novemberAt("30" + at[2:]), ByStaff: true})
			return booked.below("").says(200, "An earlier time is free", at[:2]+" November, "+at[3:])
		}
		first := propose("24 11:00")
		first.send("do", "decline").says(200, "27 November 2026", "You are on the waiting list").lacks("An earlier time is free")
		w.Book(novemberAt("24 11:00"))
		second := propose("25 12:00")
		first.send("do", "decline").says(200, "25 November, 12:00")
		first.send("do", "accept").says(409, "no longer free", "27 November 2026")
		second.send("do", "accept").says(200, "We moved", "25 November 2026, 12:00").send("do", "leave").says(200, "Join the waiting list")
	})
}

func TestRepeatedFormsBookOnce(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		twice := func(click func() seen) (pages [2]seen) {
			var clicks sync.WaitGroup
			for i := range pages {
				clicks.Go(func() { pages[i] = click() })
			}
			clicks.Wait()
			return pages
		}
		day := w.resident().open(cardPath + "/2026-11-24")
		tabs := twice(func() seen { return day.pick(novemberAt("24 09:00")).says(200, asksForDetails) })
		again := tabs[1].below("/time")
		again.pick(novemberAt("24 10:00")).says(200, "10:00")
		form := tabs[0].send("phone", "601234567").says(200, "changed in another window", "10:00", `value="601234567"`)
		twice(func() seen { return form.send("phone", "601234567").says(200, isBooked) })

		for _, back := range []seen{day, again} {
			back.pick(novemberAt("24 11:00")).says(200, "We did not book a second", "10:00")
		}
		tabs[1].send().says(200, isBooked)
		w.calendarIs("24 10:00 booked")
	})
}

func TestHoldThatRanOutKeepsWhatWasTyped(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		patient, unlucky, leaving := w.resident().hold("24 09:00"), w.resident().hold("24 10:00"), w.resident().hold("24 11:00")
		leaving.below("/cancel").send().says(200, "We released the time")
		leaving.below("").says(404, "There is no such appointment")
		w.pass(booking.HoldFor)
		w.calendarIs()
		w.resident().hold("24 10:00")

		patient.send("phone", "601234567").says(200, "The time to book ran out").suggests(novemberAt("24 09:00")).
			pick(novemberAt("24 09:00")).says(200, `value="601234567"`)
		offer := unlucky.send("phone", "602000000").says(200, "The time to book ran out").suggests(novemberAt("24 10:15"))
		offer.pick(novemberAt("24 10:15")).says(200, `value="602000000"`)
	})
}

func TestDraftsAreErased(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var all drafts
		for range 2 {
			all.edit("id", func(d *draft) { d.Phone += "6" })
			time.Sleep(draftLifetime - time.Second)
		}
		if d, _ := all.get("id"); d.Phone != "66" {
			t.Errorf("a draft in use has %q, want %q", d.Phone, "66")
		}
		time.Sleep(2 * time.Second)
		if _, kept := all.get("id"); kept {
			t.Error("a draft is kept for ever")
		}
	})
}

func TestOfficeChangesBetweenTwoPages(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		booked := w.resident().book("25 09:00")
		day, form, other := w.resident().open(cardPath), w.resident().hold("24 09:00"), w.resident().hold("26 09:00")
		w.Change(func(p *plan.Plan) {
			p.Appointments[0].Hours[time.Tuesday] = calendar.Span{}
			p.Services[slices.IndexFunc(p.Services, func(s plan.Service) bool { return s.ID == onlineoffice.Service })].Name.EN = "New card"
		})
		w.Until("the site has the new name", func() bool { return booked.below("").has("New card") })
		booked.below("").says(200, "is booked")
		form.send().says(409, "no longer free", "New card").suggests(novemberAt("25 08:30"))

		w.Change(func(p *plan.Plan) { p.Appointments, p.Hours.Week[time.Wednesday] = nil, calendar.Span{} })
		w.Until("the site offers nothing", func() bool { return day.by.open("/book").has("We do not take appointments online") })
		day.pick(novemberAt("27 09:00")).says(404, "cannot be booked online now", "22 000 00 00")
		other.send().says(404, "cannot be booked online now")
		booked.below("").says(200, "This time is no longer available", "ask the office what to do", "22 000 00 00")
		booked.below("/move").says(409, "We cannot see you at your old time")
		booked.below("/cancel").send().says(200, "The appointment is cancelled")
	})
}

func TestOddAddressesAndForms(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r := w.resident()
		r.open(cardPath+"/2027-02-30").says(404, "There is no such date").suggests(novemberAt("23 10:45"))
		r.open(cardPath+"/2026-11-28").says(200, "We take no appointments for that day").suggests(novemberAt("30 10:00"))
		r.open(cardPath+"/9999-12-31?from=x").says(200, "That day has no free times", "23 December")
		r.open("/book/nothing").says(404, "Choose a service")
		for _, path := range []string{"", "/time", "/move/2026-11-24", "/contact", "/check", "/cancel", "/confirm/x", "/visit.ics"} {
			r.open("/b/"+strings.Repeat("A", 26)+path).says(404, "There is no such appointment")
			r.open("/b/%2e%2e%2f"+path).says(404, "There is no such appointment")
		}
		days := r.open(cardPath)
		for _, at := range []string{"0", "-9223372036854775808", "9223372036854775807", fmt.Sprint(int64(novemberAt("24 09:01")))} {
			days.send("at", at).says(409, "no longer free")
		}
		days.send("at", "soon").says(200, asksForTime)
		days.send("token", "short").says(400)
		days.send("at", fmt.Sprint(int64(novemberAt("24 09:00"))), honeypot, "x").says(429, "as if a program")
		w.Book(novemberAt("25 09:00"))
		w.calendarIs("25 09:00 booked")
	})
}

func TestAnEvacuationMakesNobodyLate(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r, token := w.resident(), w.Book(novemberAt("23 10:15"))
		w.Staff.Must(signage.RaiseAlert{Alert: "fire", Title: signage.Text{PL: "Ewakuacja"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 30})
		w.pass(35 * time.Minute)
		w.Until("the page names no last minute", func() bool { return !r.open("/" + token.Page()).has("10:25") })
		r.open("/"+token.Page()).says(200, isBooked, "The alert in the building is over", "at the kiosk by 11:30").lacks("Your time has passed")
		w.pass(50 * time.Minute)
		r.open("/" + token.Page()).lacks("Your time has passed")
		w.pass(10 * time.Minute)
		w.Until("the page says that it is late", func() bool { return r.open("/" + token.Page()).has("Your time has passed") })
	})
}

func TestDayOfTheAppointment(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r, token := w.resident(), w.Book(novemberAt("23 10:15"))
		r.open("/"+token.Page()).says(200, isBooked).lacks("Your time has passed")
		w.pass(30 * time.Minute)
		w.Until("the page says that it is late", func() bool { return r.open("/" + token.Page()).has("Your time has passed") })
		ticket := w.Arrive(token)
		r.open("/"+token.Page()+"/cancel").says(200, "You have a ticket", `href="/t/`+queue.StatusCode(ticket))
		w.Staff.Must(queue.CancelTicket{Ticket: ticket})
		w.Until("the page says that the ticket has ended", func() bool { return r.open("/" + token.Page()).has("no longer valid") })
		r.open("/"+token.Page()).says(200, "Book another").lacks("See your place")
		w.pass(24 * time.Hour)
		r.open("/"+token.Page()).says(404, "the appointment is over")
	})
}

func onlyOn(day time.Weekday, hours string, horizon int) func(*plan.Plan) {
	return func(p *plan.Plan) {
		o := &p.Appointments[0]
		o.Hours, o.Horizon = calendar.Week{}, horizon
		o.Hours[day], _ = calendar.ParseSpan(hours)
	}
}

func TestNoFreeTimes(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, onlyOn(time.Tuesday, "09:00-09:15", 3))
		days := w.resident().open(cardPath)
		w.resident().hold("24 09:00")
		for status, p := range map[int]seen{200: w.resident().open(cardPath), 409: days.pick(novemberAt("24 09:00"))} {
			p.says(status, "There are no free times now", "We book 3 days ahead", "22 000 00 00", "Check whether you can come")
		}
	})
}

func TestNobodyIsToldToCallWithoutANumber(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, onlyOn(time.Sunday, "09:00-09:15", 3), func(p *plan.Plan) { p.Sites[0].Phone = "" })
		r := w.resident()
		r.site = New(Config{Client: w.site.cfg.Client})
		go r.site.Run(t.Context())
		w.Until("the site is ready", r.site.Ready)
		for _, p := range []seen{
			r.open(cardPath).says(200, "no free times"), r.open("/book/nothing").says(404), r.open("/book/birth").send(honeypot, "x").says(429),
		} {
			p.lacks("Call", "call")
		}
	})
}

func TestTwoHundredWantTheLastPlace(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 3, onlyOn(time.Tuesday, "09:00-09:15", 15))
		sites := []*Site{w.siteAt("m1"), w.siteAt("m2"), w.siteAt("m3")}
		pages, start := make([]seen, 200), make(chan struct{})
		var crowd sync.WaitGroup
		for i := range pages {
			r := w.resident()
			r.site = sites[i%3]
			day := r.open(cardPath+"/2026-11-24").says(200, ">9:00<")
			crowd.Go(func() {
				<-start
				pages[i] = day.pick(novemberAt("24 09:00"))
			})
		}
		close(start)
		crowd.Wait()
		won := 0
		for _, p := range pages {
			if p.StatusCode == http.StatusOK {
				won++
				p.send().says(200, isBooked)
				continue
			}
			p.says(409, "no longer free", "<h2>Tuesday, 1 December").lacks("24 November <span", "24 November</h2>")
		}
		if won != 1 {
			t.Errorf("%d people have the place, want 1", won)
		}
		w.calendarIs("24 09:00 booked")
	})
}

func TestWithoutAMajorityNothingIsPromised(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 3)
		r := w.resident()
		days, contact := r.open(cardPath), r.hold("24 09:00")
		w.Drop("m2")
		w.Drop("m3")
		w.site.booker.waitTimeout = 300 * time.Millisecond
		w.Until("the member knows that it is alone", func() bool {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			_, err := w.site.cfg.Client.Booking(ctx, contact.token().ID())
			return err != nil
		})
		w.site.booker.freeTimes.clear()
		for _, p := range []seen{r.open(cardPath), days.pick(novemberAt("24 10:00")), contact.send("phone", "601234567"), contact.below("")} {
			p.says(503, "We cannot reach the office now", "22 000 00 00", "Try again").lacks("booked")
		}
		if log := w.log.String(); strings.Contains(log, string(contact.token())) || strings.Contains(log, "601234567") {
			t.Errorf("the log has a token or a number: %s", log)
		}

		w.Start("m2")
		w.site.booker.waitTimeout = stageTimeout
		w.untilServing()
		contact.below("/contact").says(200, `value="601234567"`).send().says(200, isBooked)
		w.calendarIs("24 09:00 booked")
	})
}

// faultyOffice is a real office behind a member that lags, or a line that loses answers.
type faultyOffice struct {
	bookingOffice
	loses bool
	lag   int // replies still to come from before the last command
	view  booking.View
	err   error
}

func (o *faultyOffice) DoWithDeadline(ctx context.Context, c office.Command, keep func([]byte) error) (office.Answer, error) {
	answer, err := o.bookingOffice.DoWithDeadline(ctx, c, keep)
	if o.loses {
		return office.Answer{}, cluster.ErrNoAnswer
	}
	o.lag = 3
	return answer, err
}

func (o *faultyOffice) Booking(ctx context.Context, id booking.ID) (booking.View, error) {
	o.lag--
	if o.lag < 0 {
		o.view, o.err = o.bookingOffice.Booking(ctx, id)
	}
	return o.view, o.err
}

func TestLaggingMemberAndLostAnswer(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		faulty := &faultyOffice{bookingOffice: w.site.booker.office}
		w.site.booker.office = faulty
		w.resident().book("24 09:00").says(200, isBooked).moveTo(novemberAt("24 10:00")).says(200, "2026, 10:00").
			below("/cancel").send().says(200, "The appointment is cancelled")

		form := w.resident().hold("25 09:00")
		faulty.loses = true
		form.send().says(503, "We do not know whether that worked", "Do not book it a second time", `href="/`+form.token().Page()+`?lang=en&next=`)
		form.below("").says(200, isBooked)
	})
}

func TestRobotThatWantsEverySlot(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, onlyOn(time.Tuesday, "09:00-12:00", 58)) // nine days of 12 places
		grab := func(next func() *resident, refusal string) (got int) {
			for {
				p := next().holdAny()
				if p.StatusCode != http.StatusOK {
					p.says(429, "We cannot take your booking online now", refusal, "22 000 00 00")
					return got
				}
				p.send().says(200, isBooked)
				got++
			}
		}
		lazy, busy, subscriber := w.resident(), w.resident(), 0
		busy.proves = true
		got := []int{
			grab(func() *resident { return lazy }, "your network"),
			grab(func() *resident {
				subscriber++
				busy.address = fmt.Sprintf("[2001:db8::%x]:1", subscriber)
				return busy
			}, "your network"),
			grab(w.resident, "Unusually many"),
			grab(func() *resident { r := w.resident(); r.proves = true; return r }, "Unusually many"),
		}
		if want := []int{abuse.PerAddressUnproved, abuse.PerAddress, 3, 10}; !slices.Equal(got, want) {
			t.Errorf("the robot got %v places, want %v: 24 in all", got, want)
		}
		if strings.Count(w.log.String(), "daily limit") != 1 {
			t.Errorf("the log does not warn once: %s", w.log.String())
		}
		w.Staff.Must(booking.BookByStaff{Booking: booking.Token("caller").ID(), Service: onlineoffice.Service, At: novemberAt("24 09:00").Add(56 * 24 * time.Hour)})

		for _, method := range []string{http.MethodPost, http.MethodGet} {
			for n := 0; lazy.request(method, "/b/unknown", nil).StatusCode != http.StatusTooManyRequests; n++ {
				if n == 1000 {
					t.Fatalf("a flood of %s is served", method)
				}
			}
		}
	})
}

func TestBookingScriptIsSmall(t *testing.T) {
	if size := len(loadAssets().files["booking.js"].plain); size == 0 || size > 4000 {
		t.Errorf("booking.js has %d bytes, want 1 to 4000", size)
	}
}
