package browser_test

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"okienko/apps/web/site"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/examples/lesznowola"
	"okienko/internal/brand/brandtest"
	"okienko/internal/machine/config"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/label"
	"okienko/test/system/browser"
)

// boardOffice is a liveOffice whose member and web program can be stopped.
type boardOffice struct {
	*liveOffice
	members *clustertest.Office
	plan    plan.Plan
	pages   atomic.Pointer[site.Site] // nil while the web program is dead
	cut     atomic.Bool               // the line swallows every request
	empty   atomic.Bool               // it answers with nothing, which leaves a page as it is
	still   atomic.Pointer[time.Time] // if set, the office's clock stands there
	stopWeb context.CancelFunc
}

func openBoardOffice(t *testing.T, change func(*plan.Plan)) *boardOffice {
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}

	b := &boardOffice{liveOffice: &liveOffice{t: t}, members: clustertest.Prepare(t, 1, p), plan: p}
	b.setClock("2026-11-24", 10, 0)
	b.members.Tune("m1", func(cfg *member.Config) {
		cfg.Clock = func() time.Time {
			if still := b.still.Load(); still != nil {
				return *still
			}
			return time.Now().Add(time.Duration(b.offset.Load()))
		}
		cfg.History, cfg.Rehearsal.OwnTime = 50*time.Millisecond, true
	})

	b.members.Start("m1")
	b.staff = b.members.Window()
	b.beginDay("2026-11-24")
	b.staff.Until("the office has its level", func(s *office.State) bool { return s.Machines.Level == office.Level })
	if change != nil {
		next := b.staff.State().Queue.Plan
		next.Revision++
		change(&next)
		b.staff.Must(queue.AdoptPlan{Plan: next})
	}

	b.server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch pages := b.pages.Load(); {
		case b.cut.Load():
			select {
			case <-r.Context().Done():
			case <-t.Context().Done():
			}
		case b.empty.Load():
			w.WriteHeader(http.StatusNoContent)
		case pages == nil:
			panic(http.ErrAbortHandler)
		default:
			pages.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(b.server.Close)
	b.startWeb()
	return b
}

func (b *boardOffice) startWeb() {
	pages := site.New(site.Config{Client: b.members.Web().Client})
	ctx, stop := context.WithCancel(b.t.Context())
	go pages.Run(ctx)
	b.pages.Store(pages)
	b.stopWeb = func() { b.pages.Store(nil); stop() }
}

// shows waits until a text is seen, and another is not.
func shows(tab *browser.Tab, text, not string) {
	tab.Until(fmt.Sprintf("document.body.innerText.includes(%q) && !document.body.innerText.includes(%q)", text, not))
}

var reconnecting = label.Of("hall.reconnecting")

func TestABoardIsLeftThroughFaultsAndANight(t *testing.T) {
	t.Parallel()
	b, tab := openBoardOffice(t, nil), browser.Open(t)
	b.issue("identity-card")
	b.staff.Must(queue.CallNext{Desk: citizensDesk})
	tab.Navigate(b.await("/tv/main", "B001"))
	tab.Eval(`window.left = true; window.off = -9e11; const now = Date.now; Date.now = () => now() + off`, nil) // a clock of 1998
	for _, fault := range [][2]func(){
		{func() { b.cut.Store(true) }, func() { b.cut.Store(false) }},
		{func() { b.stopWeb() }, b.startWeb},
		{func() { b.members.Stop("m1") }, func() { b.members.Start("m1") }},
	} {
		shows(tab, "B001", reconnecting)
		fault[0]()
		shows(tab, reconnecting, "B001")
		fault[1]()
	}
	shows(tab, "B001", reconnecting)
	if !tab.Is(`(off += 3600000, document.dispatchEvent(new Event("visibilitychange")), !document.body.innerText.includes("B001"))`) {
		t.Error("a device that wakes shows the numbers from before its sleep")
	}
	shows(tab, "B001", reconnecting)

	b.serve()
	b.issue("identity-card")
	b.staff.Must(queue.CloseDay{})
	shows(tab, label.Of("hall.dropped"), "B001")
	fits(t, tab, "closed")
	b.members.Stop("m1")
	shows(tab, label.Of("hall.closed"), "B002")
	b.setClock("2026-11-25", 10, 0)
	b.members.Start("m1")
	b.beginDay("2026-11-25")
	b.issue("identity-card")
	b.staff.Must(queue.CallNext{Desk: citizensDesk})
	shows(tab, "B001", label.Of("hall.closed"))
	if !tab.Is(`window.left && /10:0\d/.test(document.body.innerText)`) {
		t.Errorf("the page was loaded anew, or has not the office's time:\n%s", tab.Text("body"))
	}
}

func TestABoardWithoutScript(t *testing.T) {
	t.Parallel()
	b, tab := openBoardOffice(t, nil), browser.Open(t).WithoutScript()
	b.await("/tv", "tv/3")
	tab.Navigate(b.server.URL + "/tv")
	tab.TabTo(`a[href$="/tv/3"]`)
	tab.Submit()
	b.issue("identity-card")
	b.staff.Must(queue.CallNext{Desk: citizensDesk})
	seen := func(condition string) { // unlike Until, it outlasts a reload
		clustertest.Eventually(t, condition, func() bool { return tab.IsLoadedWith(condition) })
	}
	seen(`document.body.innerText.includes("B001")`)
	b.empty.Store(true)
	seen(`!document.body.innerText.includes("B001") && document.body.innerText.includes("` + reconnecting + `")`)
}

// overflows lists the texts that leave the screen, their row or their tile.
const overflows = `document.fonts.ready.then(() => {
	const faults = [], texts = document.createTreeWalker(document.querySelector("#current"), NodeFilter.SHOW_TEXT);
	for (let text; text = texts.nextNode();) {
		const e = text.parentElement, range = document.createRange();
		if (!text.data.trim() || e.closest(".unseen, .office") || !e.checkVisibility({visibilityProperty: true})) continue;
		range.selectNode(text);
		const r = range.getBoundingClientRect(), leading = .22 * parseFloat(getComputedStyle(e).fontSize);
		for (const box of [".number", "li .figure", "li", "ul", ".greeting", ".only", ".waits", ".screen"].map(s => e.closest(s)?.getBoundingClientRect())) {
			if (box && (r.left < box.left - 1 || r.right > box.right + 1 || r.top + leading < box.top || r.bottom - leading > box.bottom)) faults.push(text.data);
		}
	}
	const page = document.documentElement;
	return page.scrollHeight > innerHeight || page.scrollWidth > innerWidth ? ["it scrolls"] : faults;
})`

// fits tries a board on televisions and tablets, both ways up.
func fits(t *testing.T, tab *browser.Tab, name string) {
	t.Helper()
	for _, size := range [][2]int64{{1080, 1920}, {1024, 768}, {800, 1280}, {960, 460}, {1920, 1080}} {
		var faults []string
		tab.Resize(size[0], size[1])
		tab.Eval(overflows, &faults)
		if len(faults) > 0 {
			t.Errorf("%s at %v: no room for %q", name, size, faults)
		}
		if folder := flag.Lookup("gallery").Value.String(); folder != "" {
			if err := os.WriteFile(filepath.Join(folder, fmt.Sprintf("board-%s.%d.png", name, size[0])), tab.Screenshot(), 0o644); err != nil {
				t.Error(err)
			}
		}
	}
	for _, fault := range tab.DarkModeViolations() { // all of axe-core; a board has one look
		t.Errorf("%s: %s", name, fault)
	}
}

func TestBoardsFitAndAreAccessible(t *testing.T) {
	t.Parallel()
	b, tab := openBoardOffice(t, func(p *plan.Plan) {
		p.Colour, p.Crest = "#00843d", plan.Crest(brandtest.Identities()["tall"].Crest)
		p.Hours.Closures = append(slices.Clone(p.Hours.Closures), calendar.Closure{Date: calendar.Date{Year: 2026, Month: time.November, Day: 26}, Reason: "Remont"})
	}), browser.Open(t)
	look := func(name, path, text string) {
		t.Helper()
		tab.Navigate(b.await(path, text))
		fits(t, tab, name)
	}

	began := time.Now().Add(time.Duration(b.offset.Load()))
	b.still.Store(&began) // or calls would count as answered while a slow machine looks
	look("welcome", "/tv/main", label.Of("hall.welcome"))

	b.issue("identity-card")
	b.staff.Must(queue.CallNext{Desk: citizensDesk})
	b.staff.Must(queue.StartServing{Desk: citizensDesk})
	b.staff.Must(queue.FinishServing{Desk: citizensDesk})
	look("recent", "/tv/main?lang=uk", `class="recent"`)
	look("desk-free", "/tv/3?lang=uk", label.In("uk", "hall.desk", "Number", "3"))

	for i, d := range b.plan.Desks {
		if d.ID != citizensDesk {
			b.staff.Must(queue.TakeDesk{Desk: d.ID, Clerk: fmt.Sprint("Clerk ", i)})
		}
		for range 2 + i%3*2 {
			b.issue(d.Services[0])
		}
		b.staff.Must(queue.CallNext{Desk: d.ID})
		switch d.Number {
		case 1:
			b.staff.Must(queue.StartServing{Desk: d.ID})
		case 2:
			b.staff.Must(queue.ReportAbsent{Desk: d.ID})
			look("recent-calls", "/tv/main", "calls few")
		case 4:
			b.still.Store(new(began.Add(90 * time.Second)))
		case 5:
			for _, lang := range []string{"uk", "en", "pl"} {
				look("hall-"+lang, "/tv/main?lang="+lang, `"awaited"`)
			}
			var capital float64 // of Plex, in heights of the screen
			tab.Eval(`.698 * parseFloat(getComputedStyle(document.querySelector(".awaited .number")).fontSize) / innerHeight`, &capital)
			if mm := capital * 685; mm < 61 {
				t.Errorf("on 55 inches a number is %.0f mm high: under 0.7 degrees from five metres", mm)
			}
			look("desk", "/tv/3", label.Of("hall.now"))
		case 6:
			for _, other := range b.plan.Desks[i+1:] {
				b.issue(other.Services[0])
			}
			look("half", "/tv/main", "parts half")
		case 9:
			look("some", "/tv/main", "calls some")
		}
	}
	look("many", "/tv/main", "calls many")

	long := b.staff.State().Queue.Plan
	long.Revision++
	long.Name.PL = "Urząd Miasta i Gminy Konstancin-Jeziorna, Biuro Obsługi Mieszkańców"
	long.Departments = slices.Clone(long.Departments)
	for i := range long.Departments {
		d := &long.Departments[i]
		d.Name.PL, d.Short = "Referat Gospodarki Nieruchomościami, Geodezji i Planowania Przestrzennego", plan.Names{}
	}
	long.Desks = slices.Clone(long.Desks)
	for i := range long.Desks[:10] { // as in a vehicle hall
		long.Desks[i].Room, long.Desks[i].Floor = "1", long.Desks[0].Floor
	}
	b.staff.Must(queue.AdoptPlan{Plan: long})
	look("long", "/tv/main", "Konstancin")
	shows(tab, label.Of("hall.head_desk"), label.Of("answer.desk", "Number", "3"))
	look("desk-long", "/tv/3", "Konstancin")

	b.staff.Must(signage.RaiseAlert{Alert: "one", Title: signage.Text{PL: "Pożar"}, Level: signage.Red, Drill: true, Audience: signage.Audience{Everywhere: true}, Minutes: 10})
	look("alarm", "/tv/main?lang=uk", label.In("uk", "board.alarm"))

	tab.Navigate(b.server.URL + "/tv")
	tab.Audit("boards")
}
