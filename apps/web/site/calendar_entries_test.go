package site

import (
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

const boardPath = "/tv/main?lang=en"

var wholeOffice = plan.Subjects{Office: true}

func only(services ...plan.ServiceID) plan.Subjects { return plan.Subjects{Services: services} }

func novemberDays(from, to int) calendar.Period {
	return calendar.Between(november(from), november(to))
}

func fromNovember(day int) calendar.Period { return calendar.Between(november(day), calendar.Date{}) }

func oClock(from, to calendar.TimeOfDay) calendar.Span {
	return calendar.Span{From: 60 * from, To: 60 * to}
}

// enter saves entries, and waits for the site to hear of each.
func (w *town) enter(entries ...plan.CalendarEntry) {
	w.Staff.Until("the level", func(s *office.State) bool { return s.Machines.Level == office.Level })
	for _, e := range entries {
		before := w.site.latest.Load().office
		w.Staff.Must(queue.SaveEntry{Entry: e})
		w.Until("the site has the entry", func() bool { return w.site.latest.Load().office != before })
	}
}

// residentAt comes later, when all members are off.
func (w *town) residentAt(at string) *resident {
	n, r := *w.site.latest.Load(), w.resident()
	n.stale, r.site = true, New(Config{Client: clockOnly{at: novemberAt(at)}})
	r.site.publish(n)
	return r
}

func TestPagesTellOfADutyOnAClosedDay(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const duty, sentence = "closed, except Register a death, 9:00–14:00", "Dzień <b>wolny"
		w := newTown(t, 1)
		w.enter(
			plan.CalendarEntry{ID: "duty", What: plan.OnDuty, Who: only("death"), When: novemberDays(23, 24), Hours: oClock(9, 14)},
			plan.CalendarEntry{ID: "off", What: plan.Closed, Who: wholeOffice, When: novemberDays(23, 24), Sentence: plan.Names{PL: "Dzień <b>wolny"}},
		)
		w.shows("/", "Today 9:00–14:00").says(200, "Limited service", duty, sentence, `"hint">Register a death – open 9:00–14:00`).lacks("Closed now", "no new tickets", "Today: closed")
		r := w.resident()
		for _, path := range []string{"/", "/embed", boardPath, "/book/pesel"} {
			if body := r.open(path).body; strings.Contains(body, sentence) || !strings.Contains(body, `<bdi lang="pl">Dzień &lt;b&gt;wolny</bdi>`) {
				t.Errorf("%s does not have her sentence escaped and marked: %s", path, body)
			}
		}
		r.open("/embed").says(200, duty)
		r.open(boardPath).says(200, "Limited service", duty)
		r.open("/book/death").says(200, "<dt>today</dt><dd>9:00–14:00")
		r.open("/book/pesel").says(200, "Closed now", sentence).lacks("<dt>today", "<dt>Tuesday, 24")
		w.residentAt("24 06:00").open("/").says(200, "Closed now", duty, "We open tomorrow")
		w.residentAt("24 10:00").open("/").lacks("Closed now")
	})
}

func TestPagesGiveTheReasonForTodaysDayOff(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, func(p *plan.Plan) { p.Hours.Closures = []calendar.Closure{{Date: november(24), Reason: "Szkolenie"}} })
		w.enter(plan.CalendarEntry{ID: "off", What: plan.Closed, Who: wholeOffice, When: novemberDays(26, 26), Sentence: plan.Names{PL: "Szkolenie"}})
		for _, at := range []string{"24 10:00", "26 19:00"} {
			r := w.residentAt(at)
			r.open("/").says(200, `Closed now</p><p>Szkolenie`)
			r.open("/embed").says(200, "Szkolenie")
			r.open(boardPath).says(200, "Szkolenie")
		}
		w.residentAt("25 19:00").open("/embed").lacks("Szkolenie")
	})
}

func TestNobodyIsSentForATicketThatIsNotGiven(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(*plan.Plan){
		"Come without an appointment": func(*plan.Plan) {},
		"You need an appointment":     func(p *plan.Plan) { serviceIn(p, "identity-card").ByAppointment = true },
		"The kiosk gives no tickets":  func(p *plan.Plan) { p.Menu = []plan.MenuItem{{Service: "death"}} },
	} {
		virtual.Test(t, func(t *testing.T) {
			w := newTown(t, 1)
			w.Staff.Must(queue.TakeDesk{Desk: "desk-3", Clerk: "Anna"})
			for _, horizon := range []int{20, 1} { // the first time is far off, and then there is none
				w.adopt(func(p *plan.Plan) {
					p.Appointments[0].Notice, p.Appointments[0].Horizon = 3*24*60, horizon
					change(p)
				})
				if p := w.shows(cardPath, want); want != "Come without an appointment" {
					p.lacks("without an appointment", "take a ticket")
				}
			}
			if want == "You need an appointment" {
				w.shows("/", "<p>by appointment only")
			}
		})
	}
}

func TestAnOfficeThatServesOnlyAppointmentsIsNotClosed(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		w.enter(plan.CalendarEntry{ID: "booked", What: plan.OtherAccess, Who: wholeOffice, When: novemberDays(23, 60), Access: plan.AppointmentsOnly})
		w.shows("/now.json", `"by_appointment":true`).lacks(`"status":"open"`)
		r := w.resident()
		r.open("/").says(200, "<p>by appointment only").lacks("Closed now", "We open")
		r.open(boardPath).says(200, "By appointment only").lacks("take a ticket")
		r.open("/book").says(200, "By appointment only").lacks("without an appointment")
		r.open(cardPath).says(200, "<dt>today</dt><dd>9:30–17:30")
	})
}

func TestAServicesPageWordsItsEntries(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w, cards, monthly := newTown(t, 1), only("identity-card"), fromNovember(23)
		monthly.Weekdays, monthly.Nth = []time.Weekday{time.Saturday}, []int{2}
		ticket := "/t/" + queue.StatusCode(w.Arrive(w.Book(novemberAt("23 11:00")))) + "?lang=en"
		w.adopt(func(p *plan.Plan) { p.Rules.TicketsBefore = 20 })
		w.enter(
			plan.CalendarEntry{ID: "apart", What: plan.OtherAccess, Who: cards, When: novemberDays(24, 24), Access: plan.BothWays, TicketHours: oClock(8, 11), BookingHours: oClock(12, 16)},
			plan.CalendarEntry{ID: "meeting", What: plan.Closed, Who: cards, When: novemberDays(25, 25), During: oClock(9, 10)},
			plan.CalendarEntry{ID: "lunch", What: plan.Closed, Who: cards, When: novemberDays(25, 25), During: oClock(12, 13)},
			plan.CalendarEntry{ID: "room", What: plan.OtherRoom, Who: cards, When: novemberDays(26, 26), Room: "77", Sentence: plan.Names{EN: "Use the side door."}},
			plan.CalendarEntry{ID: "note", What: plan.OnlySentence, Who: cards, When: novemberDays(23, 23), Sentence: plan.Names{PL: "Tylko gotówka."}},
			plan.CalendarEntry{ID: "saturday", What: plan.OnDuty, Who: cards, When: monthly, Hours: oClock(9, 13), Access: plan.AppointmentsOnly},
			plan.CalendarEntry{ID: "week", What: plan.OtherHours, Who: only("pesel"), When: fromNovember(31), Closes: 14 * 60},
			plan.CalendarEntry{ID: "season", What: plan.OfferedOnly, Who: only("eu-funds"), When: novemberDays(40, 50)},
		)
		r := w.resident()
		r.open(cardPath).says(200, "Hours of service", "tickets 8:00–11:00, appointments 12:00–16:00", "Tickets from 7:40", "8:00–9:00, 10:00–12:00, 13:00–16:00",
			"On this day: room 77", "Thursday, 26 November: Use the side door.", "The second Saturday of each month", "open 9:00–13:00, by appointment only")
		r.open("/book/pesel").says(200, "From 1 December: ", "When to come without").lacks("side door", "Saturday")
		r.open(fundsPath).says(200, "Only on these days: 10 December – 20 December", "<dt>Thursday, 10 December")
		r.open("/book?q=fundusze").says(200, "Only on these days: 10 December")
		r.open("/").lacks("external funds")
		r.open(ticket).says(200, `lang="pl">Tylko gotówka.`).lacks("side door")
		r.book("26 09:00").says(200, "room 77", "Use the side door.").lacks("gotówka", "further notice")
		w.residentAt("24 06:00").open("/").says(200, "We open today at 8:00. Tickets from 7:40.")
		w.residentAt("24 06:00").open(fundsPath).lacks("<dt>today")
	})
}

func TestAClosureWithoutAnEndPromisesNoDay(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r := w.resident()
		booked := r.book("30 11:00")
		w.enter(plan.CalendarEntry{ID: "flood", What: plan.Closed, Who: wholeOffice, When: fromNovember(23), WithdrawUntil: november(25), Sentence: plan.Names{EN: "A flood."}})
		w.shows("/", "Closed now")
		for _, path := range []string{"/", "/embed", boardPath, cardPath, fundsPath} {
			r.open(path).says(200, "Closed until further notice", "A flood.").lacks("We open", "reopens", "midnight", "or good", "without an appointment")
		}
		r.open("/book?q=fundusze").says(200, "Closed until further notice")
		r.open("/now.json").lacks(`"status":"open"`, "reopens_on")
		booked.below("").says(200, "Your time stands for now", "A flood.")
	})
}

func TestAClosureForGoodPromisesNoFurtherNotice(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r := w.resident()
		w.enter(plan.CalendarEntry{ID: "merged", What: plan.Closed, Who: wholeOffice, When: fromNovember(23), Sentence: plan.Names{EN: "We have merged."}})
		w.shows("/", "Closed now")
		for _, path := range []string{"/", "/embed", boardPath, cardPath, fundsPath, "/book?q=fundusze"} {
			r.open(path).says(200, "Permanently closed").lacks("We open", "reopens", "further notice")
		}
	})
}

func TestAWithdrawnVisitsPagesTellAClosureWithoutAnEnd(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		booked := w.resident().book("25 11:00")
		w.enter(plan.CalendarEntry{ID: "ill", What: plan.Closed, Who: wholeOffice, When: fromNovember(23), WithdrawUntil: november(27), Sentence: plan.Names{EN: "Write to us."}})
		w.shows("/", "Closed now")
		for _, path := range []string{"", "/move"} {
			booked.below(path).says(200, "Until further notice: closed.", "Write to us.").lacks("Reason", "midnight")
		}
	})
}
