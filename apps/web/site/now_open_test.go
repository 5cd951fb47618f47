package site

import (
	"strings"
	"testing"

	"okienko/cluster/clustertest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// inOrder checks that the page has the texts, each after the one before.
func (p seen) inOrder(texts ...string) seen {
	p.t.Helper()
	rest := unbroken(p.body)
	for _, text := range texts {
		_, after, found := strings.Cut(rest, unbroken(text))
		if !found {
			p.t.Errorf("%s lacks %q, or has it too early:\n%s", p.Request.URL, text, p.body)
			break
		}
		rest = after
	}
	return p
}

func (w *town) passUntil(at string) { w.pass(novemberAt(at).Since(w.site.booker.office.Now())) }

func TestTheFirstPageSaysWhetherTheOfficeIsOpen(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		w.Staff.Must(queue.TakeDesk{Desk: "desk-3", Clerk: "Anna"})
		w.resident().open("/").inOrder("Open now", "Today 9:30–17:30", `id="book"`).lacks("until 17:30", "We open")

		// Somebody still waits after closing time.
		ticket := clustertest.Issue()
		ticket.Service = "identity-card"
		w.Staff.Must(ticket)
		w.passUntil("23 17:40")
		w.shows("/", "We open tomorrow").says(200, "Closed now", "Today 9:30–17:30").lacks("Open now", "1 person")
	})
}

func TestTheOfficeIsNotCalledOpenBeforeItsHoursOrDuringABreak(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		w.adopt(func(p *plan.Plan) { p.Rules.TicketsBefore = 30 })
		w.enter(plan.CalendarEntry{ID: "lunch", What: plan.Closed, Who: wholeOffice, When: novemberDays(23, 23), During: oClock(12, 13)})
		w.passUntil("23 12:15")
		w.shows("/", `headline">Break until 13:00`).says(200, "Today 9:30–12:00, 13:00–17:30").lacks("Open now")
		w.passUntil("24 07:45")
		w.shows("/", "We open today at 8:00").lacks("Open now")
		w.passUntil("24 08:05")
		w.shows("/", "Open now")
	})
}

func TestASaturdaysDutyIsStatedOnce(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		w.enter(plan.CalendarEntry{ID: "duty", What: plan.OnDuty, Who: only("death"), When: novemberDays(28, 28), Hours: oClock(9, 13)})
		status, _, _ := strings.Cut(w.residentAt("28 10:00").open("/").body, `id="offer"`)
		if got := strings.Count(status, "Register a death"); got != 1 {
			t.Errorf("the duty is named %d times, want once:\n%s", got, status)
		}
	})
}

func TestEveryServiceIsALinkByDayAndByNight(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		for _, page := range []seen{w.resident().open("/"), w.residentAt("23 22:00").open("/")} {
			for _, s := range w.site.latest.Load().office.Services {
				page.says(200, `href="/book/`+string(s.ID)+`?lang=en">`+s.Name.EN)
			}
		}
	})
}

func TestAServicesPageBeginsWithRoomHoursTimesAndDocuments(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		r := w.resident()
		r.open(cardPath).
			inOrder("Identity card</span></h1>", "room 3", "today 9:30–17:30", `class="suggested"`, "What to bring", "One passport photo", "<details").
			inOrder("Other times", `id="wait"`, `id="hours"`)
		r.open(fundsPath).inOrder("room 112", "closed today", "Next open: Tuesday, 24 November, 9:00–14:00")
		w.residentAt("23 19:00").open(cardPath).says(503, "closed for the rest of today", "Next open: Tuesday, 24 November, 8:00–16:00", "One passport photo")

		w.Staff.Must(queue.StopService{Service: "identity-card", Pause: true, NoEnd: true, Reason: plan.Names{EN: "The register is down."}})
		w.shows(cardPath, "The register is down.").inOrder("room 3", "The register is down.", `class="suggested"`)
	})
}

func TestTheListOfDaysNamesAClosedDay(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		w.enter(plan.CalendarEntry{ID: "off", What: plan.Closed, Who: wholeOffice, When: novemberDays(25, 25), Sentence: plan.Names{EN: "Training"}})
		w.resident().open(cardPath).
			inOrder("<summary>Tuesday, 24 November", "Wednesday, 25 November: closed (Training)", "<summary>Thursday, 26 November").
			lacks("Saturday, 28 November")
	})
}
