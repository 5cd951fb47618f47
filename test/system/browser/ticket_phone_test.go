package browser_test

import (
	"net/http"
	"strings"
	"testing"

	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/label"
	"okienko/test/system/browser"
)

const takeCard = `button[value="identity-card"]`

func (l *liveOffice) givesPhoneTickets(on bool) {
	l.staff.Until("the office has its level", func(s *office.State) bool { return s.Machines.Level == office.Level })
	p := l.staff.State().Queue.Plan
	p.Revision, p.Rules.PhoneTickets, p.StatusAddress = p.Revision+1, on, "https://kolejka.lesznowola.example/t/"
	l.staff.Must(queue.AdoptPlan{Plan: p})
}

// showCode returns the path in a display's new code.
func (l *liveOffice) showCode() string {
	l.givesPhoneTickets(true)
	code := queue.NewPhoneCode("seed", 1)
	l.staff.Must(queue.ShowPhoneCode{Hall: l.staff.State().Queue.Plan.Halls[0].ID, Digest: code.Digest()})
	return "/" + plan.PhonePath + string(code)
}

func TestEveryPageOfATicketOnThePhone(t *testing.T) {
	t.Parallel()
	l, tab := openLiveOffice(t, "2026-11-24"), browser.Open(t)
	code := l.showCode()
	l.issue("identity-card")
	for _, lang := range i18n.Codes() {
		tab.Navigate(l.await(code+"?lang="+lang, `value="identity-card"`))
		tab.Audit("phone." + lang)
	}
	noFaultsInTheDark(t, tab)
	audit := func(name, key string, status, want int) {
		t.Helper()
		if text := tab.Text("main"); status != want || !strings.Contains(text, label.In("en", key)) {
			t.Fatalf("%s answers %d, want %d with %s:\n%s", name, status, want, key, text)
		}
		tab.Audit("phone-" + name + ".en")
	}
	code += "?lang=en"
	scan := func() int { return tab.Navigate(l.server.URL + code) }

	scan()
	audit("ticket", "site.give_up", tab.ClickAndLoad(takeCard), http.StatusOK)
	audit("taken", "phone.taken", tab.Back(), http.StatusOK)

	scan()
	l.staff.Must(queue.StopService{Service: "identity-card", Reason: plan.Names{PL: "Awaria rejestru", EN: "The register is down"}})
	l.await(code, "The register is down")
	audit("refused", "phone.refused", tab.ClickAndLoad(takeCard), http.StatusConflict)

	l.staff.Must(signage.RaiseAlert{
		Alert: "one", Title: signage.Text{PL: "Pożar"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 10,
	})
	audit("alert", "standing.alert_advice", tab.Navigate(l.await(code, `role="alert"`)), http.StatusOK)

	l.setClock("2026-11-24", 10, 30)
	audit("old", "phone.old", scan(), http.StatusGone)
	l.givesPhoneTickets(false)
	audit("off", "phone.off", scan(), http.StatusGone)
}

func TestATicketOnThePhoneByKeyboardWithoutScript(t *testing.T) {
	t.Parallel()
	l, tab := openLiveOffice(t, "2026-11-24"), browser.Open(t).WithoutScript()
	tab.Navigate(l.await(l.showCode()+"?lang=uk", `value="identity-card"`))
	tab.TabTo(takeCard)
	tab.Submit()
	l.staff.Until("there is a ticket", func(s *office.State) bool { return len(s.Queue.Tickets) == 1 })
	if ticket := l.staff.State().Queue.Tickets[0]; ticket.Lang != "uk" || !strings.Contains(tab.Text("#number"), ticket.Number()) {
		t.Errorf("for %+v the page says:\n%s", ticket, tab.Text("main"))
	}
}
