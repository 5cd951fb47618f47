package site

import (
	"slices"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

const fundsPath = "/book/eu-funds" // open on Tuesdays and Thursdays

func november(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: time.November, Day: 1}.AddDays(day - 1)
}

func serviceIn(p *plan.Plan, id plan.ServiceID) *plan.Service {
	return &p.Services[slices.IndexFunc(p.Services, func(s plan.Service) bool { return s.ID == id })]
}

// adopt changes the plan, and waits for the site to hear of it.
func (w *town) adopt(change func(*plan.Plan)) {
	w.Staff.Until("the level", func(s *office.State) bool { return s.Machines.Level == office.Level })
	before := w.site.latest.Load().office
	w.Change(change)
	w.Until("the site has the plan", func() bool { return w.site.latest.Load().office != before })
}

func (w *town) shows(path, text string) seen {
	w.t.Helper()
	w.Until(path+" has "+text, func() bool { return w.resident().open(path).has(text) })
	return w.resident().open(path)
}

// cardsAtDesk8 has room 104 stand in for room 3 on some days.
func cardsAtDesk8(from, to int) func(*plan.Plan) {
	return func(p *plan.Plan) {
		p.Desks[7].Services = slices.Concat(p.Desks[7].Services, []plan.ServiceID{"identity-card"})
		p.Appointments[0].Desks = nil
		p.Absences = []plan.Absence{{Desk: "desk-3", From: november(from), To: november(to)}, {Desk: "desk-4", From: november(from), To: november(to)}}
	}
}

func TestAServicesPageNamesItsDailyLimit(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		w.adopt(func(p *plan.Plan) {
			serviceIn(p, "eu-funds").Quota, serviceIn(p, "identity-card").Quota = 10, 40
			serviceIn(p, "birth").Quota, serviceIn(p, "birth").ByAppointment = 5, true
		})
		w.shows(fundsPath, "Daily ticket limit: 10.")
		w.shows("/book/identity-card", "Daily ticket limit: 40.")
		for _, path := range []string{"/book/death", "/book/birth"} {
			if w.shows(path, `id="hours"`).has("ticket limit") {
				t.Errorf("%s names a limit, though it has none or gives no tickets", path)
			}
		}
	})
}

func TestEveryServiceHasAPage(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r := w.resident()
		for _, s := range w.site.latest.Load().office.Services {
			r.open("/book").says(200, `href="/book/`+string(s.ID)+`?`)
			p := r.open("/book/"+string(s.ID)).says(200, s.Name.EN, `id="wait"`, `id="hours"`, ", room ")
			for _, thing := range s.Bring {
				p.says(200, thing.EN)
			}
		}
		r.open("/book?q=fundusze").says(200, fundsPath).lacks("take a ticket")
		r.open(fundsPath).says(200, "Closed now", "Tuesday, 24 November</dt><dd>9:00–14:00", "room 112").lacks("<dt>today", "Wednesday")
		r.open("/book/nothing").says(404)

		w.Staff.Must(queue.TakeDesk{Desk: "desk-3", Clerk: "Anna"})
		w.Staff.Must(queue.StopService{Service: "pesel", Reason: plan.Names{PL: "Awaria"}})
		w.shows("/book/pesel", "Awaria").says(200, "no new tickets today").lacks("<dt>today")
		r.open(cardPath).says(200, "<dt>today</dt><dd>9:30–17:30").lacks("no one serving")

		w.adopt(func(p *plan.Plan) {
			serviceIn(p, "eu-funds").Exceptions = []plan.Exception{{From: november(24), To: november(44)}}
			p.Appointments[1].Online = plan.None
			p.Desks[11].Services = []plan.ServiceID{"eu-funds"}
			p.Absences = []plan.Absence{{Desk: "desk-10", From: november(23), To: november(423)}}
		})
		r.open(fundsPath).says(200, "reopens on 15 December", "Tuesday, 15 December").lacks("November")
		r.open("/book/birth").says(200, "Only staff can book", `href="tel:`, `id="hours"`)
		r.open("/book/residents-ideas").says(200, "No desk offers", "room 112").lacks("When to come", `id="wait"`)
		r.open("/book/local-plan").says(200, "Closed until further notice").lacks(`id="hours"`)
	})
}

func TestPagesNameTheRoomOfTheVisitsDay(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const usual, other = "room 3", "room 104"
		w := newTown(t, 1).withMail()
		ticket := "/t/" + queue.StatusCode(w.Arrive(w.Book(novemberAt("23 11:00")))) + "?lang=en"
		w.adopt(cardsAtDesk8(25, 25))
		w.shows(ticket, usual)
		r := w.resident()
		r.open(cardPath).says(200, "On this day: "+other, usual)
		waiting := r.hold("25 09:00").says(200, other).send("mail", "resident@example.org").says(200, other)
		booked := w.confirm(waiting)
		booked.says(200, other).lacks(usual)
		booked.below("/cancel").says(200, other)
		booked.below("/visit.ics").says(200, "104")
		booked.moveTo(novemberAt("26 09:00")).says(200, usual).lacks(other)

		w.adopt(cardsAtDesk8(23, 26))
		w.shows(ticket, other).lacks(usual)
		r.open("/").says(200, "Today to 26 November: Identity card – ")
	})
}

func TestAnotherBuildingIsNamedWithItsAddress(t *testing.T) {
	t.Parallel()
	var s office.State
	s.Queue.Plan = stagePlan(func(p *plan.Plan) {
		p.Sites = append(p.Sites, plan.Site{ID: "annex", Name: plan.Names{PL: "Filia"}, Address: "Polna 2"})
		p.Departments[1].Site = "annex"
		p.Absences = []plan.Absence{{Desk: "d4", From: november(24), To: november(24)}}
	})
	v := request{lang: "pl", snapshot: snapshot{office: new(public.OfficeOf(&s)), days: plan.Days{Plan: &s.Queue.Plan}}}
	for day, want := range map[int]string{23: "pokój 12", 24: "Filia, Polna 2, pokój 12"} {
		if got := v.venueOn("pay", november(day)).Brief; unbroken(got) != unbroken(want) {
			t.Errorf("on %d November: got %q, want %q", day, got, want)
		}
	}
}

func TestTheFirstPageAndTheBoardSayWhatDiffers(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, func(p *plan.Plan) { p.Appointments = p.Appointments[:1] })
		r := w.resident()
		r.open("/").says(200, "<li>Money from external funds – closed", "<li>Money from external funds – open 9:00–14:00").lacks(`"differences"`)
		r.open("/tv/main").says(200).lacks(`"ahead"`)

		w.Staff.Must(queue.ChangeHours{Date: "2026-11-23", Opens: novemberAt("23 09:30"), Closes: novemberAt("23 12:00")})
		w.shows("/tv/main?lang=en", "Today: open 9:30–12:00")
		w.adopt(func(p *plan.Plan) {
			serviceIn(p, "identity-card").Exceptions = []plan.Exception{{From: november(27), To: november(27), Hours: calendar.Span{From: 8 * 60, To: 12 * 60}}}
		})
		r.open("/").says(200, `"differences"><li>Today: open 9:30–12:00</li><li>Friday, 27 November: Identity card – open 8:00–12:00`,
			`<dd class="hint">Identity card – open 8:00–12:00`)
	})
}

func TestYesterdaysViewSaysNothingOfYesterday(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		w.Staff.Must(queue.ChangeHours{Date: "2026-11-23", Opens: novemberAt("23 09:30"), Closes: novemberAt("23 12:00")})
		w.shows("/", "Today: open")
		n, r := *w.site.latest.Load(), w.resident()
		n.stale, r.site = true, New(Config{Client: clockOnly{at: novemberAt("24 06:00")}})
		r.site.publish(n)
		r.open("/").says(200, "We open today at 8:00").lacks("12:00")
		r.open("/book?q=fundusze").says(503, fundsPath)
		r.open(fundsPath).says(200, "<dt>today</dt><dd>9:00–14:00").lacks(`id="wait"`)
		r.open(cardPath).says(503, "You cannot book online now", "<dt>today</dt><dd>8:00–16:00").lacks(`id="wait"`)
	})
}

// clockOnly is the client of an office whose members are off.
type clockOnly struct {
	Client
	at queue.Moment
}

func (c clockOnly) Now() queue.Moment { return c.at }
