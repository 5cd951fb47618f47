package browser_test

import (
	"strings"
	"testing"
	"time"

	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/label"
	"okienko/test/kit/onlineoffice"
	"okienko/test/system/browser"
)

// unusualWeek has a day off, a service that moves for two days, and a name that is not translated.
func unusualWeek(p *plan.Plan) {
	tuesday := calendar.Date{Year: 2026, Month: time.November, Day: 24}
	p.Hours.Closures = []calendar.Closure{{Date: tuesday.AddDays(3), Reason: "Szkolenie"}}
	p.Desks[7].Services = append(p.Desks[7].Services, "identity-card")
	p.Appointments[0].Desks, p.Appointments[1].Online = nil, plan.None
	p.Absences = []plan.Absence{{Desk: "desk-3", From: tuesday, To: tuesday.AddDays(1)}, {Desk: "desk-4", From: tuesday, To: tuesday.AddDays(1)}}
	p.Sites[0].Name = plan.Names{PL: p.Sites[0].Name.PL}
}

func TestAServicesPageIsAccessible(t *testing.T) {
	b := newBooker(t, "pl", unusualWeek)
	b.office.Staff.Must(queue.TakeDesk{Desk: "desk-5", Clerk: "Anna"})
	for _, b.lang = range i18n.Codes() {
		b.open("/book/birth")
		b.audit("service", "book.by_phone")
		b.open(cards)
		b.audit("service-times", "servicepage.when")
		b.seesAtOnce(".suggested")
		b.reach("/", ".differences")
		b.TabTo(".days summary")
		b.Press("\r")
		b.audit("differences", "servicepage.weekly")
	}
	b.open("/tv/main")
	for _, size := range [][2]int64{{1920, 1080}, {1080, 1920}} {
		b.Resize(size[0], size[1])
		if !b.Is(`(line => line.firstChild.offsetHeight <= line.clientHeight)(document.querySelector(".ahead"))`) {
			t.Errorf("at %v the board cuts %q", size, b.Text(".ahead"))
		}
	}
	b.SaveToGallery("board-differences.uk")
}

func TestTheSearchEndsAtAServiceByKeyboardAndWithoutScript(t *testing.T) {
	b := newBooker(t, "pl")
	b.Tab = browser.Open(t).WithoutScript()
	b.open("/book")
	b.TabTo("#others summary")
	b.Press("\r")
	b.audit("other-services", "book.others")
	b.open("/book")
	b.TabTo("#q")
	b.Press("fundusze")
	b.Submit()
	b.TabTo(".choice")
	b.Submit()
	b.seesAtOnce("#today")
	b.audit("service-closed", "kiosk.closed")
}

func TestTheCalendarsEntriesAreAccessibleWithoutScript(t *testing.T) {
	b := newBooker(t, "pl")
	today := calendar.Date{Year: 2026, Month: time.November, Day: 23}
	b.Tab = browser.Open(t).WithoutScript()

	days := func(from, to int) calendar.Period { return calendar.Between(today.AddDays(from), today.AddDays(to)) }
	only := func(id plan.ServiceID) plan.Subjects { return plan.Subjects{Services: []plan.ServiceID{id}} }
	morning := calendar.Span{From: 9 * 60, To: 12 * 60}
	afternoon := calendar.Span{From: 12 * 60, To: 15 * 60}
	saturdays := calendar.Period{Days: []calendar.Range{{From: today.AddDays(-30)}}, Weekdays: []time.Weekday{time.Saturday}, Nth: []int{2}}
	why := plan.Names{PL: "Dzień wolny za święto przypadające w sobotę. Pisma można zostawić w skrzynce przy wejściu od strony parkingu."}

	b.office.Staff.Until("the level", func(s *office.State) bool { return s.Machines.Level == office.Level })
	b.office.Change(func(p *plan.Plan) {
		p.Rules.TicketsBefore = 15
		for i := range p.Services {
			p.Services[i].Quota = 120
		}
	})
	b.office.Staff.Must(queue.TakeDesk{Desk: "desk-5", Clerk: "Anna"})
	booked := b.office.Book(onlineoffice.At("30 11:00"))
	for _, e := range []plan.CalendarEntry{
		{ID: "apart", What: plan.OtherAccess, Who: only("identity-card"), When: days(1, 2), Access: plan.BothWays, TicketHours: morning, BookingHours: afternoon},
		{ID: "saturday", What: plan.OnDuty, Who: only("identity-card"), When: saturdays, Hours: morning},
		{ID: "room", What: plan.OtherRoom, Who: only("identity-card"), When: days(7, 7), Room: "12", Sentence: plan.Names{PL: "Wejście od podwórza."}},
		{ID: "season", What: plan.OfferedOnly, Who: only("eu-funds"), When: days(14, 30), Access: plan.AppointmentsOnly},
		{ID: "duty", What: plan.OnDuty, Who: only("death"), When: days(0, 0), Hours: morning},
		{ID: "off", What: plan.Closed, Who: plan.Subjects{Office: true}, When: days(0, 0), Sentence: why},
	} {
		b.office.Staff.Must(queue.SaveEntry{Entry: e})
	}
	b.office.Until("only the duty has a queue", func() bool { b.open("/"); return strings.Contains(b.Text("#status"), label.Of("hall.on_duty")) })

	for _, b.lang = range i18n.Codes() {
		b.open("/")
		b.audit("entries-now", "hall.hours")
		b.open(cards)
		var size int
		b.Eval(`performance.getEntriesByType("navigation")[0].encodedBodySize`, &size)
		if size == 0 || size > 4000 {
			t.Errorf("%s has %d bytes, want 1 to 4000", b.Address(), size)
		}
		b.audit("entries-times", "servicepage.hours")
	}

	b.open("/book?q=fundusze")
	b.audit("entries-search", "book.all_services")
	b.TabTo(".choice")
	b.Submit()
	b.audit("entries-season", "kiosk.by_appointment")
	b.open("/" + booked.Page())
	b.audit("entries-booked", "book.booked_heading")

	b.Tab = browser.Open(t)
	b.open("/tv/main")
	b.expect("hall.on_duty")
	b.SaveToGallery("board-duty.uk")
}

func TestAnotherLanguageKeepsTheFormByKeyboardAndWithoutScript(t *testing.T) {
	b := newBooker(t, "pl")
	b.Tab = browser.Open(t).WithoutScript()
	b.Resize(320, 640)
	press := func(selector string) {
		t.Helper()
		b.TabTo(selector)
		b.Submit()
	}
	b.open("/")
	press("#service-" + onlineoffice.Service)
	press(".suggested button")
	b.TabTo("#phone")
	b.Press("601234567")
	press(`.top [lang=uk]`)
	if !b.Has(`html[lang=uk] #phone[value="601234567"]`) || strings.Contains(b.Address(), "601234567") {
		t.Fatalf("%s has lost the number, or has it in its address:\n%s", b.Address(), b.Text("main"))
	}

	b.lang = "uk"
	press("#phone") // Enter in a field books, though the languages are the form's first visible buttons
	b.expect("book.booked_heading")
}
