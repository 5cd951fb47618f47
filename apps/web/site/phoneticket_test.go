package site

import (
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// phoneStage returns an office whose display shows a code.
func phoneStage(t *testing.T) (*stage, queue.PhoneCode) {
	s := newStage(t, 1, stagePlan(func(p *plan.Plan) { p.Rules.PhoneTickets = true }))
	s.staff.Until("the office has its level", func(s *office.State) bool { return s.Machines.Level == office.Level })
	code := queue.NewPhoneCode("seed", 1)
	s.staff.Must(queue.ShowPhoneCode{Hall: "ground", Digest: code.Digest()})
	return s, code
}

func (s *stage) scan(code queue.PhoneCode) (served, string) {
	p := s.get("/q/" + string(code) + "?lang=en")
	return p, p.Request.URL.Path + "?lang=en"
}

func (s *stage) choose(path, service string, headers ...string) served {
	return s.read(s.request(http.MethodPost, path, "service="+service, headers...))
}

func (s *stage) hasTickets(n int) {
	s.t.Helper()
	s.staff.Must(queue.PassTime{})
	if got := len(s.staff.State().Queue.Tickets); got != n {
		s.t.Errorf("the office has %d tickets, not %d", got, n)
	}
}

func TestAPhoneTakesOneTicketHoweverOftenItAsks(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s, code := phoneStage(t)
		p, path := s.scan(code)
		p.is(http.StatusOK, "Dokumenty", "Dowód osobisty", "Podatek", "priority")
		s.get(path + "&service=tax")
		s.choose(path, "tax", "Sec-Fetch-Site", "cross-site").is(http.StatusForbidden)
		s.hasTickets(0)
		var tabs sync.WaitGroup
		for range 4 {
			tabs.Go(func() {
				if p := s.choose(path, "tax").is(http.StatusOK, "B001", "Give up"); !strings.HasPrefix(p.Request.URL.Path, "/t/") {
					t.Errorf("the form leads to %s, want a ticket's page", p.Request.URL)
				}
			})
		}
		tabs.Wait()
		s.choose(path, "pay").is(http.StatusOK, "You already have a ticket", "B001")
		s.get(path).is(http.StatusOK, "You already have a ticket").lacks("Podatek")
		s.hasTickets(1)
	})
}

func TestAPhoneIsToldWhyItGetsNoTicket(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s, code := phoneStage(t)
		_, path := s.scan(code)
		s.staff.Must(queue.StopService{Service: "tax", Reason: plan.Names{PL: "Awaria <systemu>"}})
		s.choose(path, "tax").is(http.StatusConflict, "cannot issue a ticket")
		s.shows(path, "Awaria <systemu>").lacks(`value="tax"`)
		s.choose(path, "nothing").is(http.StatusConflict)
		s.get("/q/SHORT").is(http.StatusNotFound)
		s.get("/q/" + string(code) + "/BKDF-GHJT").is(http.StatusNotFound)
		unknown, other := s.scan(queue.NewPhoneCode("never shown", 1))
		unknown.is(http.StatusGone, "no longer valid")
		s.choose(other, "pay").is(http.StatusGone, "no longer valid")
		s.hasTickets(0)

		off := s.staff.State().Queue.Plan
		off.Revision, off.Rules.PhoneTickets = off.Revision+1, false
		s.staff.Must(queue.AdoptPlan{Plan: off})
		s.choose(path, "pay").is(http.StatusGone, "kiosk")
	})
}

func TestOneAddressMakesABurstAndLeavesTheKioskOpen(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s, _ := phoneStage(t)
		var last served
		for n := 0; n < 200 && (n == 0 || last.StatusCode == http.StatusOK); n++ {
			code := queue.NewPhoneCode("seed", queue.Moment(2+n/5))
			s.staff.Must(queue.ShowPhoneCode{Hall: "ground", Digest: code.Digest()})
			_, path := s.scan(code)
			last = s.choose(path, "pay")
			time.Sleep(time.Second)
		}
		last.is(http.StatusConflict, "Take one at the kiosk")
		s.staff.Must(queue.IssueTicket{Ticket: clustertest.NewTicket(), Service: "pay", Class: queue.Ordinary, Lang: "pl", Source: queue.FromKiosk})
		s.staff.Must(queue.EndBurst{Cancel: true})
		if got := s.staff.State().Queue.CountWaiting(); got != 1 {
			t.Errorf("after the burst was cancelled %d wait, want the one from the kiosk", got)
		}
	})
}

func TestAPhoneListsTheDisplacedTileOutOfSeason(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s, code := phoneStage(t)
		p := s.staff.State().Queue.Plan
		p.Revision++
		p.Services = slices.Clone(p.Services)
		p.Services[2].Displaces = "passport"
		s.staff.Must(queue.AdoptPlan{Plan: p})
		past := calendar.Date{Year: 1999, Month: time.May, Day: 4}
		season := plan.CalendarEntry{ID: "season", What: plan.OfferedOnly, When: calendar.Between(past, past)}
		season.Who.Services = []plan.ServiceID{"tax"}
		s.staff.Must(queue.SaveEntry{Entry: season})

		offer, err := s.office.Web().Client.PhoneOffer(t.Context(), code)
		if err != nil || offer.Menu[1].Service != "passport" {
			t.Errorf("got the menu %+v and %v, want the passport in the place of the tax", offer.Menu, err)
		}
	})
}
