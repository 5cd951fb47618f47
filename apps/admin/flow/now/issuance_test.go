package now

import (
	"fmt"
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/forecast"
	"okienko/office/queue"
)

func TestTheOverviewSaysThatItIsTooLateForTickets(t *testing.T) {
	w := watch(t)
	if l := w.line("civil"); i18n.Say("en", l.Word) == "no tickets" {
		t.Fatalf("in the morning: %+v", l)
	}
	for n := 0; ; n++ {
		c := queue.IssueTicket{Ticket: queue.TicketID(fmt.Sprintf("f%031x", n)), Service: "id-card", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl"}
		if r := w.office.Do(c).Answer.Refusal; r != nil {
			if r.Code != queue.TooLate {
				t.Fatalf("ticket %d: %+v", n, r)
			}
			break
		}
	}
	w.hear()
	w.tell(feed.Tick{Now: w.queue().Now.Add(time.Minute)}) // a new forecast is due
	l := w.line("civil")
	if word, wait := i18n.Say("en", l.Word), i18n.Say("en", l.Wait); l.Light != page.TooLong || word != "no tickets" || wait != "Only with priority" {
		t.Errorf("the light is %d, %q, and the wait %q", l.Light, word, wait)
	}
	w.pick(departmentsID, "civil")
	w.wantText("The kiosk gives no ordinary tickets here.")
	if b, _ := w.m.Page().Block(servicesID); !b.Rows[0].Warn {
		t.Errorf("the service says %+v", b.Rows[0])
	}
}

func TestTheOverviewSaysThatAQuotaIsUsedUp(t *testing.T) {
	w := watch(t, "kiosk issues passport", "kiosk issues passport")
	if said := i18n.Say("en", w.line("civil").Wait); said != "No tickets for 1 of 2 services" {
		t.Errorf("the row says %q", said)
	}
}

func TestWhatIsSaidOfRefusedTickets(t *testing.T) {
	refused := func(c queue.Code) forecast.Offer {
		return forecast.Offer{Refusal: &queue.Refusal{Code: c}, First: &queue.Refusal{Code: c}}
	}
	open, favour := forecast.Offer{}, forecast.Offer{Refusal: &queue.Refusal{Code: queue.TooLate}}
	for want, offers := range map[string][]forecast.Offer{
		"":                               {open, refused(queue.ServiceIsClosed), refused(queue.ServiceIsStopped)},
		"No tickets for 2 of 3 services": {open, favour, refused(queue.ServiceIsStopped)},
		"Only with priority":             {favour, refused(queue.TooLate)},
		"Too late for today":             {refused(queue.TooLate), refused(queue.QuotaUsed)},
		"No tickets left today":          {refused(queue.QuotaUsed)},
	} {
		var i issuance
		for _, o := range offers {
			i.add(o)
		}
		if said := i18n.Say("en", i.notice()); said != want {
			t.Errorf("%q instead of %q", said, want)
		}
	}
}
