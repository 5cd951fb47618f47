package site

import (
	"encoding/json"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"okienko/apps/web/notify"
	"okienko/apps/web/webpush"
	"okienko/apps/web/webpush/pushtest"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

// pushStage is a stage whose site notifies through a stand-in.
type pushStage struct {
	*stage
	service  *pushtest.Service
	notifier *notify.Notifier
}

func newPushStage(t *testing.T, p plan.Plan) pushStage {
	service := pushtest.Start(t)
	n, err := notify.Open(t.TempDir(), service.Services(), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	return pushStage{newStage(t, 1, p, func(s *Site) { s.cfg.Notifier = n }), service, n}
}

func (s pushStage) push(address, what, key string, sub webpush.Subscription, headers ...string) served {
	s.t.Helper()
	form := url.Values{"do": {what}, "key": {key}, "endpoint": {sub.Endpoint}, "p256dh": {sub.Key}, "auth": {sub.Secret}}
	return s.read(s.request(http.MethodPost, address, form.Encode(), headers...))
}

type pocket struct {
	*pushtest.Phone
	t testing.TB
}

func (s pushStage) pocket(address string) pocket {
	s.t.Helper()
	p := pocket{s.service.Subscribe(s.notifier.Key()), s.t}
	s.push(address, "on", s.notifier.Key(), p.Subscription).is(http.StatusOK, `"on":true,"works":true`)
	return p
}

// shows checks the very next notification.
func (p pocket) shows(text string) pushtest.Delivery {
	p.t.Helper()
	d, n := p.Next(), notify.Notification{}
	if err := json.Unmarshal(d.Text, &n); err != nil || !strings.Contains(unbroken(n.Title+"\n"+n.Body), unbroken(text)) {
		p.t.Fatalf("the phone shows %s, want %q: %v", d.Text, text, err)
	}
	return d
}

func (s pushStage) forgets(id queue.TicketID, p pocket) {
	s.t.Helper()
	s.until("the phone is forgotten", func() bool {
		kept, _ := s.notifier.Subscribed(public.KeyOf(id), p.Endpoint)
		return !kept
	})
	if p.Unread() > 0 {
		s.t.Errorf("the phone was also told %s", p.Next().Text)
	}
}

func TestAPhoneInAPocketFollowsAVisit(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	t.Parallel()
	s := newPushStage(t, stagePlan())
	s.staff.Until("alerts are known", func(o *office.State) bool { return o.Machines.Level == office.Level })
	id, path := s.issue()
	p, companion := s.pocket(path+"/push"), s.pocket("/t/"+queue.ShortCode(id)+"/push?lang=pl")
	p.shows("Ticket A001\nNotifications are on.")
	companion.shows("Bilet A001\nPowiadomienia działają.")
	s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
	p.shows("Come back, it is nearly your turn.\n")
	companion.shows("Wracaj, zbliża się Twoja kolej.")
	s.get(path).is(http.StatusOK, `id="soon"`)
	s.push(path+"/push", "off", "", companion.Subscription).is(http.StatusOK, `"on":false`)

	s.staff.Must(queue.CallNext{Desk: "d1"})
	if d := p.shows("It is your turn. Go to room 12, first floor, desk 1."); d.TTL != callLifetime {
		t.Errorf("a call may arrive %v late", d.TTL)
	}
	for _, step := range []struct {
		command office.Command
		text    string
	}{
		{queue.Recall{Desk: "d1"}, "It is your turn."},
		{queue.ReportAbsent{Desk: "d1"}, "We will call it again."},
		{signage.RaiseAlert{Alert: "one", Title: signage.Text{PL: "Pożar"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 10}, "Do not set out"},
		{signage.EndAlert{Alert: "one"}, "We will call it again."},
		{queue.CallTicket{Desk: "d1", Ticket: id}, "It is your turn."},
	} {
		s.staff.Must(step.command)
		p.shows(step.text)
	}
	s.staff.Must(queue.StartServing{Desk: "d1"})
	s.staff.Must(queue.FinishServing{Desk: "d1"})
	s.forgets(id, p)
	s.forgets(id, companion)
	s.push(path+"/push", "on", s.notifier.Key(), p.Subscription).is(http.StatusConflict, `"on":false`)
}

func TestAPhoneIsForgottenWithItsTicket(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	t.Parallel()
	s := newPushStage(t, stagePlan())
	for _, end := range []func(queue.TicketID, string, pocket){
		func(_ queue.TicketID, path string, _ pocket) { s.do(path, "give-up") },
		func(id queue.TicketID, _ string, p pocket) {
			s.staff.Must(queue.CancelTicket{Ticket: id})
			p.shows("has cancelled this ticket")
		},
		func(_ queue.TicketID, _ string, p pocket) {
			s.staff.Must(queue.CloseDay{})
			p.shows("We will not call you today.")
		},
	} {
		id, path := s.issue()
		p := s.pocket(path + "/push")
		p.shows("Notifications are on.")
		end(id, path, p)
		s.forgets(id, p)
	}
}

func TestSubscriptionsThatAreRefused(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	t.Parallel()
	s := newPushStage(t, stagePlan())
	_, path := s.issue()
	s.get(path).is(http.StatusOK, `rel="manifest"`, `data-scope="`+path+`"`)
	s.get(path+"/manifest").is(http.StatusOK, `"display":"standalone"`, `"name":"Ticket A001"`, `"start_url":"`+path+`?lang=en"`)
	key, address := s.notifier.Key(), path+"/push"
	p := s.service.Subscribe(key)
	s.push(address, "on", key, pushtest.Start(t).Subscribe(key).Subscription).is(http.StatusBadRequest, `"on":false`)
	s.push(address, "on", key, webpush.Subscription{Endpoint: p.Endpoint}).is(http.StatusBadRequest)
	s.push(address, "on", "of another machine", p.Subscription).is(http.StatusConflict, key)
	s.push(address, "on", key, p.Subscription, "Sec-Fetch-Site", "cross-site").is(http.StatusForbidden)
	s.push("/t/AAAA-AAAA/push", "on", key, p.Subscription).is(http.StatusNotFound)
	p.Status.Store(http.StatusForbidden)
	s.push(address, "on", key, p.Subscription).is(http.StatusBadGateway, `"on":false`)
	s.until("one address is stopped", func() bool {
		return s.push(address, "on", key, p.Subscription).StatusCode == http.StatusTooManyRequests
	})
}

func TestNoNotificationsWithoutHTTPS(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	t.Parallel()
	s := newPushStage(t, stagePlan(func(p *plan.Plan) { p.StatusAddress = "http://queue.example.pl/t/" }))
	_, path := s.issue()
	s.get(path).is(http.StatusOK, `data-address=""`).lacks(`rel="manifest"`)
	s.push(path+"/push", "ask", "", webpush.Subscription{}).is(http.StatusNotFound)
}

func waitingFor(from int) public.Ticket {
	return public.Ticket{Phase: queue.Waiting, Ahead: 3, Wait: public.Wait{Known: true, Range: queue.Range{From: from, To: 2 * from}}}
}

func TestWhatIsNews(t *testing.T) {
	now := queue.At(time.Date(2026, 11, 23, 10, 0, 0, 0, time.UTC))
	postponed := waitingFor(5)
	postponed.Postponed = now.Add(time.Minute)
	for name, c := range map[string]struct {
		ticket     public.Ticket
		told, want string
	}{
		"a long wait":              {waitingFor(15), versionWaiting, versionWaiting},
		"ten minutes":              {waitingFor(10), versionWaiting, versionSoon},
		"much later after all":     {waitingFor(30), versionSoon, versionWaiting},
		"more time was asked for":  {postponed, versionWaiting, versionWaiting},
		"next":                     {public.Ticket{Phase: queue.Waiting, Wait: waitingFor(15).Wait}, versionWaiting, versionSoon},
		"next, after a long visit": {public.Ticket{Phase: queue.Waiting, Wait: waitingFor(60).Wait}, versionWaiting, versionWaiting},
		"nobody serves":            {public.Ticket{Phase: queue.Waiting, Unstaffed: true}, versionWaiting, versionWaiting},
		"an early appointment":     {public.Ticket{Phase: queue.Waiting, Booked: now.Add(time.Hour)}, versionWaiting, versionWaiting},
		"a call was undone":        {waitingFor(20), versionCall + "1", versionWaiting},
		"an old call":              {public.Ticket{Phase: queue.Called, Call: public.Call{At: now.Add(-3 * time.Minute)}}, versionSoon, versionSoon},
		"missed":                   {public.Ticket{Phase: queue.Missed}, versionCall + "1", versionMissed},
		"kept overnight":           {public.Ticket{Phase: queue.Waiting, KeptToNext: true}, versionSoon, versionKept},
	} {
		if got := notificationVersion(&c.ticket, c.told, now); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
	for _, unheard := range []*snapshot{nil, {stale: true}} {
		if tell, ended := unheard.nextNotification(notify.Subscriber{Ticket: "any"}); tell != nil || ended {
			t.Errorf("without the office: %v, ended: %v, want neither", tell, ended)
		}
	}
}

func TestAWaveringForecastSaysComeBackOnce(t *testing.T) {
	for seed := range uint64(200) {
		chance, told, times := rand.New(rand.NewPCG(seed, 0)), versionWaiting, 0
		for left := 90; left >= 0; left-- {
			ticket := waitingFor(max(0, left+chance.IntN(15)-7) / 5 * 5)
			if mark := notificationVersion(&ticket, told, 0); mark != told {
				told, times = mark, times+1
			}
		}
		if told != versionSoon || times != 1 {
			t.Fatalf("seed %d: told %d times, last %q, want once, that it is soon", seed, times, told)
		}
	}
}
