package office_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/office/advice"
	"okienko/office/feature"
	"okienko/office/forecast"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// inOutage returns an office in which six residents have waited 25 minutes for identity cards, with which the cash desk helps.
// stop is a scenario's line that was played after they came.
func inOutage(t *testing.T, stop string) *officetest.Script {
	t.Helper()
	s := officetest.NewScript()
	play(t, s, "the office opens\ndesk 2 is left\nadopt plan 2 where cash helps civil after 10 min\nat 9:00\n"+strings.Repeat("kiosk issues id-card\n", 6)+stop+"\nat 9:25\ntime passes")
	return s
}

func play(t *testing.T, s *officetest.Script, lines string) {
	t.Helper()
	if _, err := s.Run(lines); err != nil {
		t.Fatal(err)
	}
}

const (
	cardOutage = "pause id-card for an unknown time because Awaria"
	cardPause  = "desk 1 pauses id-card until 11:00"
)

func TestOnlyAStopThatDelaysPausesHelp(t *testing.T) {
	for stop, want := range map[string]bool{
		cardOutage: true,
		cardPause:  true,
		cardPause + "\nat 9:01\ndesk 1 calls A002": true,
		cardPause + "\nat 9:01\ndesk 1 calls next": false,
		"desk 1 pauses id-card until 9:20":         false,
		"desk 1 pauses id-card":                    false,
		"stop id-card because Brak miejsc":         false,
		"desk 3 pauses tax until 11:00":            false,
	} {
		q := &inOutage(t, stop).State.Queue
		if got := !q.Serves("d4", "id-card", q.Now); got != want {
			t.Errorf("%q: help is paused: %t, want %t", stop, got, want)
		}
		if !q.CanPickManually("d4", "id-card", q.Now) {
			t.Errorf("%q: the helper cannot call by hand", stop)
		}
	}
}

func TestChosenHelpGoesOnInAPause(t *testing.T) {
	s := inOutage(t, cardPause)
	s.Do(queue.SetDeskToday{Desk: "d4", Helps: []plan.DepartmentID{"civil"}})
	q := &s.State.Queue
	if next, _ := q.Next("d4", q.Now); next.Service != "id-card" {
		t.Errorf("got %+v next, want a ticket for identity cards", next)
	}
}

func TestHelpGoesOnInAnOutageBelowItsLevel(t *testing.T) {
	q := &inOutage(t, cardOutage).State.Queue
	q.Level = feature.DelayPausesHelp - 1
	if !q.Serves("d4", "id-card", q.Now) {
		t.Error("help is paused, want the rule of the previous release")
	}
}

func TestTheHelpersQueueFollowsThePause(t *testing.T) {
	cashQueue := func(stop string) (ahead int, ends queue.Moment) {
		q := &inOutage(t, stop+"\nat 9:24\nkiosk issues pay\nkiosk issues pay").State.Queue
		f := forecast.OfService(q, "pay", q.Now)
		cash, _ := f.Service("pay")
		return q.AheadOfNew("pay", queue.Ordinary, q.Now), cash.Ordinary.Ends
	}
	aheadInOutage, endsInOutage := cashQueue(cardOutage)
	aheadHelping, endsHelping := cashQueue("stop id-card")
	if aheadInOutage != 2 || aheadHelping <= 2 {
		t.Errorf("got %d ahead in an outage and %d while helping, want 2 and more", aheadInOutage, aheadHelping)
	}
	if endsInOutage >= endsHelping {
		t.Errorf("a new visit ends at %v in an outage and %v while helping, want it sooner in an outage", endsInOutage, endsHelping)
	}
}

func TestTheForecastResumesHelpWhenThePauseEnds(t *testing.T) {
	lastCall := func(until string) time.Duration {
		q := &inOutage(t, "desk 1 pauses id-card until "+until).State.Queue
		f := forecast.OfService(q, "id-card", q.Now)
		cards, _ := f.Service("id-card")
		return cards.Ordinary.Ends.Since(q.Now)
	}
	if soon, late := lastCall("9:26"), lastCall("14:00"); soon >= late {
		t.Errorf("got %v if help returns at once and %v if not, want it to shorten the wait", soon, late)
	}
}

func TestNoHelpIsAdvisedInAnOutage(t *testing.T) {
	for stop, want := range map[string]bool{cardOutage: false, "stop id-card": true} {
		s := inOutage(t, stop+"\ndesk 1 is left")
		q := &s.State.Queue
		q.Plan.Departments[1].CanHelp = []plan.DepartmentID{"civil"}
		got := slices.ContainsFunc(advice.Options(q, q.Now), func(o advice.Option) bool { return o.Helps == "civil" })
		if got != want {
			t.Errorf("%q: help is advised: %t, want %t", stop, got, want)
		}
	}
}
