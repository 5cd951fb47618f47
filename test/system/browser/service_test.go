package browser_test

import (
	"testing"
	"time"

	"okienko/internal/text/i18n"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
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
		b.TabTo("#facts summary")
		b.Press("\r")
		b.audit("service-times", "servicepage.when")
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
	b.Picture("board-differences.uk")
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
	b.seesAtOnce("#hours dd")
	b.audit("service-closed", "kiosk.closed")
}
