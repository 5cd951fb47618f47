package site

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/virtual"
)

func TestOfficeNowAsPageJSONAndEmbed(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		desk, frame := s.listen("/events?lang=en"), s.listen("/embed/events?lang=en")
		s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		s.issue()
		s.issue()
		desk.tells("queues", "2 people")
		frame.tells("queues", "2 people")
		s.staff.Must(queue.StopService{Service: "passport", Reason: plan.Names{PL: "Awaria", EN: "Breakdown"}})
		s.shows("/?lang=en", "Breakdown").
			is(http.StatusOK, "Paszport</a></li></ul><p>no new tickets today</p>", "<p>2 people · ", "Open now", "no one serving").lacks("A001", "Anna", "Book an appointment")
		s.get("/", "Accept-Language", "uk").is(http.StatusOK, "Установа сьогодні")

		p := s.shows("/now.json", "wait_minutes")
		var o officeJSON
		if err := json.Unmarshal([]byte(p.body), &o); err != nil {
			t.Fatal(err)
		}
		if d := o.Departments[0]; !o.Current || d.ID != "civil" || d.Waiting != 2 || d.Status != public.Open || d.Until.IsZero() || d.Services[1].Reason != "Awaria" {
			t.Errorf("the JSON is %s, want the civil registry, open, with two waiting", p.body)
		}
		if p.Header.Get("Access-Control-Allow-Origin") != "*" {
			t.Error("other sites cannot read the JSON")
		}
		s.staff.Must(queue.CloseDay{})
		desk.tells("status", "Closed now")
	})
}

func TestServicesWithOneAnswerShareALine(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan(func(p *plan.Plan) {
			p.Departments[0].Short = plan.Names{PL: "Dokumenty"}
			p.Services = append(p.Services, plan.Service{ID: "address", Department: "civil", Name: plan.Names{PL: "Meldunek"}, Series: "A", Minutes: 10})
			p.Menu = append(p.Menu, plan.MenuItem{Service: "address"})
			p.Desks[0].Services = append(p.Desks[0].Services, "address")
		}))
		s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		s.staff.Must(queue.TakeDesk{Desk: "d3", Clerk: "Ewa"})
		const next = `</a></li><li><a id="service-`
		s.shows("/?lang=en", "Paszport"+next+"address").is(http.StatusOK, ">Dokumenty</h3>")
		s.staff.Must(queue.StopService{Service: "passport"})
		s.shows("/?lang=en", "Paszport</a></li></ul><p>no new tickets today").is(http.StatusOK, next+"address").lacks("Paszport" + next)
	})
}

func TestNoPageLeadsIntoABuildingUnderAlert(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		s.staff.Until("alerts are known", func(o *office.State) bool { return o.Machines.Level == office.Level })
		s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		_, called := s.issue()
		_, waiting := s.issue()
		s.staff.Must(queue.CallNext{Desk: "d1"})
		phone := s.listen(waiting + "/events")
		s.staff.Must(signage.RaiseAlert{
			Alert: "one", Title: signage.Text{PL: "Napastnik"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 10,
		})
		phone.tells("standing", "Do not set out")
		for _, path := range []string{"/", "/embed", called, waiting} {
			s.shows(path+"?lang=en", "Do not set out").lacks("Napastnik", "Open now", "Your turn is", "Go to")
		}
		s.shows("/now.json", `"status":"alert"`).lacks(`"status":"open"`, "wait_minutes")
		s.staff.Must(signage.EndAlert{Alert: "one"})
		phone.tells("standing", "Your turn is")
		s.shows("/?lang=en", "Open now")
	})
}

func TestNoPageAnnouncesADrillAsARealAlert(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		s.staff.Until("alerts are known", func(o *office.State) bool { return o.Machines.Level == office.Level })
		_, ticket := s.issue()
		paths := []string{"/", "/embed", "/book/passport", ticket}
		alert := signage.RaiseAlert{
			Alert: "drill", Title: signage.Text{PL: "Ewakuacja"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 10, Drill: true,
		}

		s.staff.Must(alert)
		for _, path := range paths {
			s.shows(path+"?lang=en", "safety drill").lacks("There is an alert", "Do not set out")
		}

		alert.Alert = "fire"
		alert.Drill = false
		s.staff.Must(alert)
		for _, path := range paths {
			s.shows(path+"?lang=en", "Do not set out").lacks("safety drill")
		}
	})
}

func TestPagesLiveUnderTheOfficesWebAddress(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan(func(p *plan.Plan) { p.StatusAddress = "https://town.example/queue/t/" }))
		_, path := s.issue()
		for _, prefix := range []string{"/queue", ""} { // a proxy may cut it off
			s.get(prefix+path).is(http.StatusOK, `href="/queue/assets/`, `href="/queue`+path+`?lang=uk"`, `action="/queue`+path+`?lang=en"`)
		}
		s.do("/queue"+path, "postpone").is(http.StatusOK, "Please be back by")
		s.get("/robots.txt").is(http.StatusOK, "Disallow: /queue/t/\n", "Disallow: /queue/b/\n")
	})
}

// closedOnFriday is an office after its hours.
func closedOnFriday() cluster.Public {
	var week calendar.Week
	for day := time.Monday; day <= time.Friday; day++ {
		week[day] = calendar.Span{From: 8 * 60, To: 16 * 60}
	}
	return cluster.Public{
		At: queue.At(time.Date(2026, time.November, 6, 17, 30, 0, 0, time.UTC)),
		Setup: &public.Setup{Office: public.Office{
			Zone: "Europe/Warsaw", Sites: []public.Site{{ID: "house"}},
			Departments: []public.Department{{ID: "tax", Site: "house"}}, Services: []public.Service{{ID: "tax", Bookable: true}},
			Days: plan.Days{Plan: &plan.Plan{
				Hours:       calendar.Calendar{Week: week},
				Sites:       []plan.Site{{ID: "house"}},
				Departments: []plan.Department{{ID: "tax", Site: "house"}},
				Services:    []plan.Service{{ID: "tax", Department: "tax"}},
				Desks:       []plan.Desk{{ID: "1", Number: 1, Department: "tax", Services: []plan.ServiceID{"tax"}}},
			}},
		}},
		Live: &public.Live{Day: queue.Day{Date: "2026-11-06"}, Queues: []public.Queue{{Department: "tax", Offer: public.Offer{Status: public.Closed}}}},
	}
}

func fridayEvening(t *testing.T, path string) served {
	site := New(Config{})
	site.onPublic(cluster.Public{}, closedOnFriday())
	return recorded(t, site, httptest.NewRequest(http.MethodGet, path, nil))
}

func TestAPageLeftOpenOvernightDropsYesterday(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		site, friday := New(Config{}), closedOnFriday()
		site.onPublic(cluster.Public{}, friday)
		server := virtual.Serve(t, site)
		page := (&stage{t: t, url: server.URL, client: server.Client()}).listen("/events?lang=en")
		page.tells("week", "Saturday, 7 November")
		sunday := friday
		sunday.At = friday.At.Add(36 * time.Hour)
		site.onPublic(friday, sunday)
		if week := page.tells("week", "Saturday, 14 November").Parts["week"]; strings.Contains(week, "Saturday, 7 November") {
			t.Errorf("on Sunday the days are %s, want no Saturday, 7 November", week)
		}
	})
}

func recorded(t *testing.T, site *Site, r *http.Request) served {
	w := httptest.NewRecorder()
	site.ServeHTTP(w, r)
	p := served{w.Result(), t, w.Body.String()}
	p.Request = r
	return p
}

func TestAClosedOfficeSaysWhenToCome(t *testing.T) {
	t.Parallel()
	fridayEvening(t, "/?lang=en").is(http.StatusOK, "As of 18:30", "We open on Monday, 9 November at 8:00.", "Independence Day", `href="/book?lang=en"`).
		lacks("The best time to come")
}

func TestOnlyTheEmbedMayBeFramed(t *testing.T) {
	t.Parallel()
	for path, want := range map[string]string{"/embed": "*", "/": "'none'", "/t/": "'none'", "/accessibility": "'none'", "/nothing": "'none'"} {
		p := fridayEvening(t, path)
		if got := p.Header.Get("Content-Security-Policy"); !strings.HasSuffix(got, "frame-ancestors "+want) {
			t.Errorf("%s: %s, want it to end with %s", path, got, "frame-ancestors "+want)
		}
		if !p.has(`href="/accessibility?lang=pl"`) || p.Header.Get("Set-Cookie") != "" {
			t.Errorf("%s lacks the statement, or sets a cookie", path)
		}
	}
	fridayEvening(t, "/embed").lacks("<form")
}

func TestAPauseWithoutEndNamesNoTime(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		p := stagePlan()
		p.Hours.Week[(time.Now().Weekday()+3)%7] = calendar.Span{From: 480, To: 960} // a next opening that could be named
		s := newStage(t, 1, p)
		s.staff.Until("such pauses are known", func(o *office.State) bool { return o.Machines.Level == office.Level })
		for _, service := range p.Services {
			s.staff.Must(queue.StopService{Service: service.ID, Pause: true, NoEnd: true, Reason: plan.Names{PL: "Awaria " + string(service.ID)}})
		}
		s.shows("/?lang=en", "Awaria "+string(p.Services[len(p.Services)-1].ID)).
			is(http.StatusOK, "new tickets paused").lacks("no new tickets today", "tickets from", "tomorrow", "We open")
		s.shows("/now.json", `"paused"`).lacks("tickets_from")
	})
}
