package site

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/virtual"
)

func TestABoardSaysWhatTheHallSays(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		const hall, desk = "/tv/ground?lang=en", "/tv/1?lang=en"
		s.get("/TV", "Accept-Language", "en").is(http.StatusOK, `lang="pl"`, `href="/tv/ground"`, `href="/tv/4"`)
		s.get("/tv/9").is(http.StatusNotFound, "Nie ma takiej tablicy", "board.js")
		s.get("/TV/GROUND").is(http.StatusOK, "Weź bilet")
		s.get(desk).is(http.StatusOK, "Closed")
		s.staff.Until("alerts are known", func(o *office.State) bool { return o.Machines.Level == office.Level })
		s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		s.issue()
		s.issue()
		s.shows(hall, `"numbers">A001, A002<`).is(http.StatusOK, " go first.", "<h2>Waiting</h2>").lacks("up to ")
		for _, step := range []struct {
			command    office.Command
			hall, desk string
		}{
			{queue.CallNext{Desk: "d1"}, `"awaited new newest"><b class="number">A001`, "Now calling"},
			{queue.Undo{Desk: "d1"}, `"requeued"><b class="number">A001`, "We will call the next person"},
			{queue.BeginBreak{Desk: "d1", What: queue.Rest, Until: queue.At(time.Now().Add(20 * time.Minute))}, "Called again later", "Break until "},
			{queue.EndBreak{Desk: "d1"}, "A001", "We will call the next person"},
			{queue.CallNext{Desk: "d1"}, `"awaited new newest"><b class="number">A001`, "Now calling"},
			{queue.ReportAbsent{Desk: "d1"}, "Called again later <b>A001", "We will call the next person"},
			{queue.CallNext{Desk: "d1"}, `"awaited new newest"><b class="number">A002`, "A002"},
			{signage.RaiseAlert{Alert: "one", Title: signage.Text{PL: "Napastnik"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 10}, "Emergency!", "Emergency!"},
			{signage.EndAlert{Alert: "one"}, "A002", "A002"},
			{queue.StartServing{Desk: "d1"}, `"served"><b class="number">A002`, "Now serving"},
			{queue.FinishServing{Desk: "d1"}, "Called again later <b>A001", "We will call the next person"},
		} {
			s.staff.Must(step.command)
			s.shows(desk, step.desk).lacks("Anna", "Napastnik")
			if _, isCall := step.command.(queue.CallNext); isCall { // only the other ticket still waits
				s.shows(hall, step.hall).lacks("A001, A002", `"numbers">`+step.hall[len(step.hall)-len("A001"):])
			}
			if p := s.shows(hall, step.hall); step.hall == "Emergency!" {
				p.is(http.StatusOK, `lang="pl">Alarm!`, `lang="uk">Тривога!`).lacks("A002", "Napastnik")
			}
		}
		var o officeJSON
		if err := json.Unmarshal([]byte(s.get("/now.json").body), &o); err != nil {
			t.Fatal(err)
		}
		d := o.Departments[0]
		if len(d.LastCalls) != 2 || d.LastCalls[0].Number != "A002" || d.LastCalls[0].Desk != 1 || *d.OpenDesks != 1 || d.Services[0].Left != nil || *d.Services[1].Left != 3 {
			t.Errorf("the JSON has %+v, want two last calls, one open desk and three tickets left", d)
		}
		for _, c := range s.staff.State().Queue.Calls {
			if c.Shown != nil {
				t.Errorf("the board has acknowledged %+v, want nothing", c)
			}
		}
		s.office.Stop("m1")
		s.until("the numbers are gone", func() bool { return !s.get(hall).has("A001") })
	})
}

func TestABoardSpeaksTheOfficesLanguage(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		n := *s.site.latest.Load()
		english := *n.office
		english.Language, n.office = "en", &english
		pages := New(s.site.cfg)
		ask := func(path string) *httptest.ResponseRecorder {
			w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, path, nil)
			r.Header.Set("Accept-Language", "pl")
			pages.ServeHTTP(w, r)
			return w
		}
		if w := ask("/tv/1/next"); w.Code != http.StatusServiceUnavailable {
			t.Errorf("a program that does not know the office yet replaces an open board by %s", w.Body)
		}
		pages.publish(n)
		for path, lang := range map[string]string{"/tv": "en", "/tv/1": "en", "/tv/1?lang=uk": "uk"} {
			if body := ask(path).Body.String(); !strings.Contains(body, `<html lang="`+lang) {
				t.Errorf("%s is not in %s:\n%s", path, lang, body)
			}
		}
	})
}

func TestAnAlertOutlastsTheOfficeByAnHour(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		s.staff.Until("alerts are known", func(o *office.State) bool { return o.Machines.Level == office.Level })
		s.staff.Must(queue.CloseDay{})
		s.staff.Must(signage.RaiseAlert{Alert: "one", Title: signage.Text{PL: "Pożar"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 10})
		s.shows("/tv/1", "Alarm!")
		for silent, alarm := range map[time.Duration]bool{50 * time.Minute: true, 70 * time.Minute: false} {
			r := httptest.NewRequest(http.MethodGet, "/tv/1/next", nil)
			r.SetPathValue("name", "1")
			v := s.site.newRequest(httptest.NewRecorder(), r)
			v.stale, v.asOf, v.cache = true, v.asOf.Add(-silent), new(sync.Map)
			if a, err := v.boardResponse(); err != nil || strings.Contains(a.HTML, "Alarm!") != alarm {
				t.Errorf("after %v: %s, %v", silent, a.HTML, err)
			}
			for key := range v.cache.Range {
				t.Errorf("%v is kept for as long as the office is silent", key)
			}
		}
	})
}

func TestNoUnansweredCallIsLeftOut(t *testing.T) {
	v := request{lang: "en"}
	for n := 1; n < 70; n++ {
		calls := slices.Repeat([]public.Shown{{Number: "B001", Stage: public.Served}}, 9)
		for i := range n {
			calls = append(calls, public.Shown{Number: fmt.Sprintf("A%03d", i), Stage: public.Awaited})
		}
		seen := map[string]bool{}
		for turn := range (n + 29) / 30 {
			var s boardScreen
			v.addCalls(&s, calls, public.Hall{}, turn)
			for _, c := range s.Calls {
				seen[c.Number] = true
			}
		}
		delete(seen, "B001")
		if len(seen) != n {
			t.Errorf("%d of %d are shown, want all", len(seen), n)
		}
	}
}

func TestBoardsHaveALimitOfTheirOwn(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan(), func(site *Site) { site.limits.officeOfAddress, site.limits.boardsOfAddress = 0, 1 })
		s.get("/tv/1/next").is(http.StatusOK)
		held := []quota{{streamGroup{page: "board"}, 1}}
		s.until("its place is free again", func() bool { return s.site.streams.take(held) })
		s.site.limits.boards, s.site.times.hold = 1, time.Hour
		s.get("/tv/1/next").is(http.StatusTooManyRequests)
	})
}

// The browser of a television of 2020 is Chromium 68. These lists have only what is older; look a word up before
// you add it.
const (
	oldProperties = `align-content align-items animation background border border-color border-radius border-top border-width bottom box-sizing clip
		color content cursor display fill flex flex-direction flex-wrap font-display font-family font-size font-weight height justify-content left
		line-height list-style margin margin-bottom margin-left margin-right margin-top max-width min-height min-width object-fit
		outline outline-offset overflow overflow-wrap padding padding-top position right src text-align text-decoration text-overflow top transform
		visibility -webkit-text-size-adjust white-space width word-spacing min-aspect-ratio max-aspect-ratio orientation`
	oldSelectors = `root not last-child focus hover before font-face keyframes media`
	oldFunctions = `var url rect calc not rotate`
	oldUnits     = `px em rem vw vh s ms deg`
	oldMethods   = `getElementById getAttribute now max min abs random querySelector parse reload abort open send indexOf then call addEventListener
		request`
)

func TestTheBoardUsesOnlyWhatAnOldTelevisionKnows(t *testing.T) {
	read := func(name, leftOut string) string {
		text, err := assetFiles.ReadFile("assets/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return regexp.MustCompile(leftOut).ReplaceAllString(string(text), "")
	}
	style, script := read("board.css", `(?s)/\*.*?\*/|--[a-z-]+|#[0-9a-f]{6}`), read("board.js", `//.*|"[^"\n]*"`)
	for _, c := range [][3]string{
		{style, `([a-z-]+): `, oldProperties}, {style, `[:@]([a-z-]+)`, oldSelectors}, {style, `([a-z-]+)\(`, oldFunctions},
		{style, `\d([a-z]+)`, oldUnits}, {script, `\.(\w+)\(`, oldMethods},
	} {
		for _, found := range regexp.MustCompile(c[1]).FindAllStringSubmatch(c[0], -1) {
			if !slices.Contains(strings.Fields(c[2]), found[1]) {
				t.Errorf("%q may be too new", found[0])
			}
		}
	}
	newer := regexp.MustCompile("\\b(let|const|class|async|await|of|yield|import|fetch|Promise|Audio\\w*)\\b|=>|`|\\?\\.|\\?\\?|\\.\\.\\.|\\*\\*|catch \\{|[|&]{2}=|,\\s*\\)")
	if found := newer.FindAllString(script, -1); found != nil {
		t.Errorf("board.js is not silent ES5: %q, want none", found)
	}
}

func TestABoardsRowsAreThoseOfTheHall(t *testing.T) {
	v, hall := request{lang: "pl"}, public.Hall{Floor: plan.Names{PL: "parter"}}
	for want, c := range map[boardText]public.Shown{
		"":                          {Stage: public.Awaited, Call: public.Call{Floor: hall.Floor, Elsewhere: true}},
		"poddasze":                  {Stage: public.Awaited, Call: public.Call{Floor: plan.Names{PL: "poddasze"}}},
		"Wezwany numer":             {Stage: public.Answered, Call: public.Call{Stay: true}},
		"Po powrocie: stanowisko 3": {Stage: public.ComeBack, Call: public.Call{Desk: 3}},
	} {
		if got := v.boardCall(c, hall); got.Note+got.Place != want {
			t.Errorf("got %+v, want %q", got, want)
		}
	}
}
