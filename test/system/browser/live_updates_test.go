package browser_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"okienko/apps/web/site"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/label"
	"okienko/test/system/browser"
)

// liveOffice is the example office with its pages, on a clock that the test sets.
type liveOffice struct {
	t      *testing.T
	staff  *clustertest.Window
	server *httptest.Server
	offset atomic.Int64 // of the office's clock
	broken atomic.Bool  // a proxy answers in place of the site
}

// citizensDesk serves identity cards.
const citizensDesk = "desk-3"

// overnight is a service whose tickets outlast the day. It has another desk.
const overnight = "birth"

func openLiveOffice(t *testing.T, date string, tune ...func(*site.Config)) *liveOffice {
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}
	p.Services[slices.IndexFunc(p.Services, func(s plan.Service) bool { return s.ID == overnight })].Overnight = true

	l := &liveOffice{t: t}
	l.setClock(date, 10, 0)
	o := clustertest.Prepare(t, 1, p)
	o.Tune("m1", func(cfg *member.Config) {
		cfg.Clock = func() time.Time { return time.Now().Add(time.Duration(l.offset.Load())) }
		cfg.History, cfg.Rehearsal.OwnTime = 50*time.Millisecond, true
	})
	o.Start("m1")
	l.staff = o.Window()
	l.beginDay(date)

	cfg := site.Config{Client: o.Web().Client, Statement: site.Statement{
		Contact: "Kancelaria", Email: "urzad@lesznowola.example", Phone: "22 000 00 00", Published: "2026-11-02",
		Buildings: "https://lesznowola.example/budynki", SignLanguage: "https://lesznowola.example/pjm",
	}}
	for _, change := range tune {
		change(&cfg)
	}
	pages := site.New(cfg)

	l.server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if l.broken.Load() {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		pages.ServeHTTP(w, r)
	}))

	ctx, stop := context.WithCancel(context.Background())
	go pages.Run(ctx)
	t.Cleanup(func() {
		stop()
		l.server.Close()
	})
	return l
}

func (l *liveOffice) setClock(date string, hour, minute int) {
	when, err := time.Parse(time.RFC3339, fmt.Sprintf("%sT%02d:%02d:00+01:00", date, hour, minute))
	if err != nil {
		l.t.Fatal(err)
	}
	l.offset.Store(int64(time.Until(when)))
}

func (l *liveOffice) beginDay(date string) {
	l.setClock(date, 10, 0)
	l.staff.Until("the day is open", func(s *office.State) bool { return s.Queue.Day.Open && s.Queue.Day.Date == date })
	l.staff.Must(queue.TakeDesk{Desk: citizensDesk, Clerk: "Anna"})
}

func (l *liveOffice) issue(service plan.ServiceID, needs ...queue.Need) queue.TicketID {
	c := clustertest.Issue()
	c.Service, c.Needs = service, needs
	l.staff.Must(c)
	return c.Ticket
}

func (l *liveOffice) serve() {
	l.staff.Must(queue.StartServing{Desk: citizensDesk})
	l.staff.Must(queue.FinishServing{Desk: citizensDesk})
}

// pastMonday runs and seals a day on which the wait differs by the hour.
func (l *liveOffice) pastMonday(date, next string) {
	for i, minutes := range []int{14, 22, 9, 4, 12} {
		l.setClock(date, 11+i, 0)
		l.issue("identity-card")
		l.issue("identity-card")
		l.setClock(date, 11+i, minutes)
		for range 2 {
			l.staff.Must(queue.CallNext{Desk: citizensDesk})
			l.serve()
		}
	}
	l.staff.Must(queue.CloseDay{})
	l.setClock(next, 3, 0)
	l.staff.Until("the day is sealed", func(s *office.State) bool { return s.Queue.Day.Sealed })
	// This makes the day's summary, which would otherwise follow in the background.
	if _, err := l.staff.Figures(l.t.Context(), stats.Query{From: date, To: date}); err != nil {
		l.t.Fatal(err)
	}
}

// await returns the address of a page once the site serves it with a text.
func (l *liveOffice) await(path, text string) string {
	l.t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
		response, err := http.Get(l.server.URL + path)
		if err != nil {
			l.t.Fatal(err)
		}
		body, _ := io.ReadAll(response.Body)
		response.Body.Close()
		if strings.Contains(string(body), text) {
			return l.server.URL + path
		}
	}
	l.t.Fatalf("%s never had %q", path, text)
	return ""
}

func pageOfTicket(id queue.TicketID, lang string) string {
	return "/t/" + queue.StatusCode(id) + "?lang=" + lang
}

func noFaultsInTheDark(t *testing.T, tab *browser.Tab) {
	t.Helper()
	for _, fault := range tab.DarkModeViolations() {
		t.Errorf("%s in the dark: %s", tab.Address(), fault)
	}
}

func TestOfficeNowIsAccessible(t *testing.T) {
	t.Parallel()
	l := openLiveOffice(t, "2026-11-09")
	l.pastMonday("2026-11-09", "2026-11-10")
	l.beginDay("2026-11-16")
	l.pastMonday("2026-11-16", "2026-11-17")
	l.beginDay("2026-11-23")
	l.pastMonday("2026-11-23", "2026-11-24")
	tab := browser.Open(t)
	for _, lang := range i18n.Codes() {
		tab.Navigate(l.await("/?lang="+lang, `id="quiet"`))
		tab.Audit("now-closed." + lang)
		tab.Navigate(l.server.URL + "/embed?lang=" + lang)
		tab.Audit("embed-closed." + lang)
	}
	plain := browser.Open(t).WithoutScript()
	plain.Navigate(l.server.URL + "/quiet/tuesday?lang=en")
	plain.ClickAndLoad(".weekdays a")
	if says, want := plain.Text(".quiet strong"), label.In("en", "quiet.come", "Hours", "14:00–15:00"); !strings.Contains(says, want) {
		t.Errorf("on Monday: %s, want %q", says, want)
	}
	tab.Navigate(plain.Address())
	tab.Audit("quiet.en")
	noFaultsInTheDark(t, tab)
	l.beginDay("2026-11-24")
	for _, service := range []plan.ServiceID{"identity-card", "identity-card", "residence", "birth"} {
		l.issue(service)
	}
	l.staff.Must(queue.StopService{Service: "pesel", Reason: plan.Names{PL: "Awaria rejestru", EN: "The register is down", UK: "Збій реєстру"}})
	l.await("/", "Awaria rejestru")
	for _, lang := range i18n.Codes() {
		for name, path := range map[string]string{
			"now": "/?", "embed": "/embed?", "statement": "/accessibility?", "code-wrong": "/t/?code=B1&", "not-found": "/nothing?",
			"code": "/t/?", "code-unknown": "/t/?code=AAAA-AAAA&",
		} {
			tab.Navigate(l.server.URL + path + "lang=" + lang)
			tab.Audit(name + "." + lang)
		}
		tab.Navigate(l.server.URL + "/?lang=" + lang)
		tab.Eval(`document.getElementById("follow").click()`, nil)
		tab.Until(`document.querySelector(".notice")`)
		tab.Audit("now-not-current." + lang)
	}

	tab.Navigate(l.server.URL + "/?lang=en")
	noFaultsInTheDark(t, tab)
	tab.TabTo("#service-identity-card")
	l.issue("identity-card")
	tab.UntilText(label.In("en", "common.people", "Count", "4"))
	if !tab.Has("#service-identity-card:focus") {
		t.Error("an update has taken the focus from a service's link")
	}
	tab.TabTo("#follow")
	tab.Press(browser.Space)
	tab.UntilText(label.In("en", "site.not_current"))
}

// spies records what the page does to be noticed.
const spies = `
	window.rung = []; window.announced = 0;
	navigator.vibrate = (pattern) => rung.push("vibration " + pattern.length);
	const start = OscillatorNode.prototype.start;
	OscillatorNode.prototype.start = function (at) { rung.push("tone"); start.call(this, at); };
	new MutationObserver(() => announced++).observe(document.getElementById("standing"), { childList: true });`

func TestTicketPageRingsOnceAndSurvivesALostLine(t *testing.T) {
	t.Parallel()
	l, tab := openLiveOffice(t, "2026-11-24"), browser.Open(t)
	id := l.issue("identity-card")
	tab.Navigate(l.await(pageOfTicket(id, "en"), "B001"))
	tab.Until(`document.getElementById("reload").hidden`)
	tab.Eval(spies, nil)
	tab.TabTo("#sound")
	tab.Press(browser.Space)
	tab.Until(`rung.includes("vibration 1")`)
	tab.Eval("rung = []", nil)

	l.staff.Must(queue.ShowMessage{Hall: "main", Text: plan.Names{PL: "Winda nie jedzie"}})
	tab.Until(`document.getElementById("messages").textContent == "Winda nie jedzie"`)
	l.staff.Must(queue.ClearMessage{Hall: "main"})
	tab.Until(`document.getElementById("messages").textContent == ""`)

	l.staff.Must(queue.CallNext{Desk: citizensDesk})
	tab.Until(fmt.Sprintf(`rung.includes("tone") && rung.includes("vibration 5") && document.title.startsWith(%q)`, "B001: "+label.StartIn("en", 4, "answer.turn")))
	tab.Eval("rung = []; announced = 0", nil)

	l.broken.Store(true)
	l.server.CloseClientConnections()
	tab.UntilText(label.In("en", "site.not_current", "Time", "10:…"))
	l.broken.Store(false)
	tab.Until(`!document.querySelector(".notice")`)
	if tab.Is("rung.length || announced") {
		t.Error("the same call was told again after reconnecting")
	}
}

func TestTicketPageByKeyboardWithoutScriptOnASlowLine(t *testing.T) {
	t.Parallel()
	l, tab := openLiveOffice(t, "2026-11-24"), browser.Open(t).WithoutScript().OnSlowLine()
	l.issue("identity-card")
	id := l.issue("identity-card")
	address := l.await(pageOfTicket(id, "en"), "B002")
	tab.Navigate(l.server.URL + "/?lang=en")
	tab.TabTo("#find")
	tab.Submit()
	tab.TabTo("#code")
	tab.Press(strings.ToLower(queue.ShortCode(id)))
	tab.Submit()
	if !strings.Contains(tab.Text("#standing"), label.In("en", "answer.ahead", "Count", "1")) || tab.Has("#give-up") {
		t.Fatalf("the typed code leads to:\n%s", tab.Text("main"))
	}

	tab.Navigate(address)
	tab.Audit("ticket-without-script.en")
	l.staff.Must(queue.CallNext{Desk: citizensDesk})
	l.await(pageOfTicket(id, "en"), label.In("en", "answer.next"))
	for _, step := range [][2]string{
		{"#reload a", label.In("en", "answer.next")},
		{"#give-up", label.In("en", "site.give_up_title", "Number", "B002")},
		{".danger", label.In("en", "standing.gave_up")},
	} {
		tab.TabTo(step[0])
		tab.Submit()
		if !strings.Contains(tab.Text("main"), step[1]) {
			t.Fatalf("%s leads to:\n%s", step[0], tab.Text("main"))
		}
	}
}
