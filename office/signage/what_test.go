package signage_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/office/plan"
	"okienko/office/signage"
)

func TestTheOrderOfWhatIsShown(t *testing.T) {
	s := newScene(t)
	until := func(m string) change { return when(signage.Schedule{Until: at(m)}) }
	s.publish("fallback", class(signage.Fallback), priority(3), until("23 13:00"))
	s.publish("list", until("23 12:00"))
	s.publish("campaign", class(signage.Campaign), until("23 11:00"))
	s.publish("urgent", priority(1), until("23 10:00"))
	s.publish("more urgent, but not today", priority(2), when(signage.Schedule{From: at("24 00:00")}))
	s.must(signage.RaiseAlert{Alert: "gas", Title: signage.Text{PL: "Gaz"}, Audience: signage.Audience{Everywhere: true}, Minutes: 60})
	for _, c := range []struct {
		at, title string
		reason    signage.Reason
	}{
		{"23 07:59:59", "emergency", signage.Emergency}, {"23 08:00", "urgent", signage.ByPriority}, {"23 10:00", "campaign", signage.ByCampaign},
		{"23 11:00", "list", signage.ByList}, {"23 12:00", "fallback", signage.ByFallback}, {"23 13:00", "nothing", signage.Nothing},
	} {
		if got := s.shows(c.at, c.title).Reason; got != c.reason {
			t.Errorf("%s: the reason is %s, want %s", c.at, got, c.reason)
		}
		q := s.query("foyer", at(c.at))
		q.Calling = true
		if got := s.Signage.What(q).Reason; got != signage.Call && c.reason != signage.Emergency || got == signage.Call && c.reason == signage.Emergency {
			t.Errorf("%s: during a call the reason is %s", c.at, got)
		}
	}
	for moment, want := range map[string]signage.Verdict{"23 07:30": signage.Covered, "23 09:00": signage.Shown} {
		q := s.query("foyer", at(moment))
		if urgent, list := s.verdict(q, "urgent"), s.verdict(q, "list"); urgent != want || list != signage.Outranked {
			t.Errorf("%s: the verdicts are %s and %s; want %v and %v", moment, urgent, list, want, signage.Outranked)
		}
	}
}

func TestWhatIsPublishedAppearsAtOnceAndThenTakesTurns(t *testing.T) {
	s := newScene(t)
	s.publish("old")
	s.wait("23 07:03:13")
	s.publish("new", func(e *signage.Edition) { e.Seconds = 20 })
	if until := s.shows("23 07:03:13", "new").Until; until != at("23 07:03:33") {
		t.Errorf("it stays until %v", until.Time())
	}
	s.shows("23 07:03:33", "old")
	s.shows("23 07:03:43", "new")
}

func TestAChangeForOtherScreensDoesNotRestartTheRound(t *testing.T) {
	s := newScene(t)
	s.publish("a")
	s.wait("23 07:00:03")
	s.publish("b", func(e *signage.Edition) { e.Audience = signage.Audience{Screens: []signage.ScreenID{"hall"}} })
	if got := s.shows("23 07:00:04", "a"); got.Elapsed != 4*time.Second || s.verdict(s.query("foyer", s.now), "b") != signage.OtherScreens {
		t.Errorf("the slide has been on for %v", got.Elapsed)
	}
}

func TestContentGoesOnWhereACallStoppedIt(t *testing.T) {
	s := newScene(t)
	s.publish("a")
	s.publish("b")
	before := s.shows("23 07:00:05", "a")
	q := s.query("foyer", at("23 07:00:15"))
	q.Paused = signage.Pause{Rotation: before.Rotation, For: 10 * time.Second}
	if after := s.Signage.What(q); after.Slide.Edition != before.Slide.Edition || after.Elapsed != before.Elapsed || after.Until != at("23 07:00:20") {
		t.Errorf("after the call: %+v", after)
	}
	q.Paused.Rotation--
	if after := s.Signage.What(q); after.Slide.Content.Title.PL != "b" {
		t.Error("a pause of an earlier round still counts")
	}
}

func TestAudiences(t *testing.T) {
	s := newScene(t)
	s.must(signage.SetScreen{Screen: "foyer", Settings: signage.Settings{Unit: "culture", Layout: signage.ContentAlone, Tags: []string{"parter", "dzieci"}}})
	for want, a := range map[string]signage.Audience{
		"[hall foyer]": {Everywhere: true},
		"[hall]":       {Units: []plan.UnitID{"", "sport"}},
		"[foyer]":      {Everywhere: true, Tags: []string{"dzieci", "parter"}},
		"[]":           {Screens: []signage.ScreenID{"foyer"}, Tags: []string{"parter", "piętro"}},
	} {
		var ids []signage.ScreenID
		for _, screen := range s.Signage.Reached(a) {
			ids = append(ids, screen.ID)
		}
		if got := fmt.Sprint(ids); got != want {
			t.Errorf("%+v reaches %s, want %s", a, got, want)
		}
	}
}

func TestADarkScreenWakesOnlyForAnEmergency(t *testing.T) {
	s := newScene(t)
	s.publish("a")
	s.must(signage.SetScreen{Screen: "foyer", Settings: signage.Settings{Layout: signage.ContentAlone, Lit: signage.Schedule{Parts: parts(8*60, 21*60)}}})
	if until := s.shows("23 07:00", "dark").Until; until != at("23 08:00") {
		t.Errorf("it is dark until %v", until.Time())
	}
	s.shows("23 08:00", "a")
	s.wait("23 23:00")
	s.must(signage.RaiseAlert{Alert: "fire", Title: signage.Text{PL: "Pożar"}, Audience: signage.Audience{Everywhere: true}, Minutes: 5})
	s.shows("23 23:00", "emergency")
	s.shows("23 23:05", "dark")
}

func TestAnItemWaitsForItsFiles(t *testing.T) {
	s := newScene(t)
	s.publish("poster", picture("a"), priority(1))
	s.publish("text")
	q := s.query("foyer", s.now)
	q.Has = func(signage.File) bool { return false }
	if got := s.Signage.What(q).Slide.Content.Title.PL; got != "text" || s.verdict(q, "poster") != signage.FileMissing {
		t.Errorf("it shows %q, and the poster is %s; want %q and %v", got, s.verdict(q, "poster"), "text", signage.FileMissing)
	}
}

func TestAScreenFetchesAWeekAhead(t *testing.T) {
	s := newScene(t)
	s.publish("in six days", picture("a"), when(signage.Schedule{From: at("29 07:00")}))
	s.publish("in eight days", picture("b"), when(signage.Schedule{From: at("2026-12-01 07:00")}))
	s.publish("over", picture("c"), when(signage.Schedule{Until: s.now}))
	s.publish("now", picture("d"), picture("a"))
	if got := s.Signage.FilesFor(s.query("foyer", s.now).Screen, s.now); !slices.Equal(got, []signage.File{file("d"), file("a")}) {
		t.Errorf("the screen fetches %v", got)
	}
	if got := s.Signage.Files(); len(got) != 4 {
		t.Errorf("members keep %v, want 4 of them", got)
	}
}

func TestVariantsAndPages(t *testing.T) {
	s := newScene(t)
	s.publish("Cennik", func(e *signage.Edition) {
		e.Content.Kind, e.Content.Title.UK, e.Content.Title.EN = signage.Table, "Ціни", "Prices"
		e.Content.Data.Table = signage.Grid{Header: []string{"co"}, Rows: slices.Repeat([][]string{{strings.Repeat("słowo ", 10)}}, 13)}
	})
	item, _ := s.Signage.Item("Cennik")
	screen := s.query("foyer", s.now).Screen
	screen.Settings.Variants = []signage.Variant{signage.Polish, signage.Ukrainian}
	rows := map[signage.Variant]int{}
	for _, slide := range s.Signage.Preview(item, screen, s.now) {
		n := len(slide.Content.Data.Table.Rows)
		rows[slide.Variant] += n
		if slide.Pages < 2 || slide.Length < time.Duration(n)*4*time.Second {
			t.Errorf("page %d of %d has %d rows of ten words, and stays for %v", slide.Page, slide.Pages, n, slide.Length)
		}
	}
	if got := fmt.Sprint(rows); got != "map[pl:13 uk:13]" {
		t.Errorf("rows by variant: got %s, want %q", got, "map[pl:13 uk:13]")
	}
}

func TestEventsAndCountdownsLeaveWhenTheyAreOver(t *testing.T) {
	s := newScene(t)
	s.publish("events", func(e *signage.Edition) {
		e.Content.Kind = signage.Events
		e.Content.Data.Events = []signage.Event{{Title: "a", From: at("23 09:00"), Until: at("23 10:00")}, {Title: "b", From: at("23 11:00"), Until: at("23 12:00")}}
	})
	s.publish("countdown", class(signage.Fallback), func(e *signage.Edition) { e.Content.Kind, e.Content.At = signage.Countdown, at("23 14:00") })
	if left := s.shows("23 10:00", "events").Slide.Content.Data.Events; len(left) != 1 || left[0].Title != "b" {
		t.Errorf("the events are %v", left)
	}
	s.shows("23 12:00", "countdown")
	s.shows("23 14:00", "nothing")
}

func TestEveryKindOfEndHoldsToTheMillisecondAndSaysWhy(t *testing.T) {
	const moment = "23 09:15:42"
	end := at(moment)
	for name, c := range map[string]struct {
		ends change
		why  signage.Verdict
	}{
		"schedule":  {when(signage.Schedule{Until: end}), signage.Expired},
		"consent":   {consentUntil(moment), signage.ConsentEnded},
		"countdown": {func(e *signage.Edition) { e.Content.Kind, e.Content.At = signage.Countdown, end }, signage.Expired},
		"last event": {func(e *signage.Edition) {
			e.Content.Kind, e.Content.Data.Events = signage.Events, []signage.Event{{Title: "a", From: end - 1, Until: end}}
		}, signage.Expired},
		"event without an end": {func(e *signage.Edition) {
			e.Content.Kind, e.Content.Data.Events = signage.Events, []signage.Event{{Title: "a", From: end.Add(-time.Hour), Until: end.Add(-time.Hour)}}
		}, signage.Expired},
		"last warning": {func(e *signage.Edition) {
			e.Content.Kind, e.Content.Data.Warnings = signage.Warnings, []signage.Warning{{Until: end}}
		}, signage.NoData},
	} {
		s := newScene(t)
		s.publish("a", c.ends)
		if last := s.Signage.What(s.query("foyer", end-1)); last.Slide == nil || last.Until != end {
			t.Errorf("%s: just before its end the screen shows %+v", name, last)
		}
		s.shows(moment, "nothing")
		if s.verdict(s.query("foyer", end), "a") != c.why {
			t.Errorf("%s: the verdict is %s, want %s", name, s.verdict(s.query("foyer", end), "a"), c.why)
		}
	}
}

func TestWhyNamesWhatKeepsAnItemOffWhateverItsSchedule(t *testing.T) {
	s := newScene(t)
	s.publish("a")
	s.save("draft", "draft", signage.Submitted)
	for reason, settings := range map[signage.Reason]signage.Settings{
		signage.QueueOnly: {Layout: signage.QueueAlone},
		signage.Dark:      {Layout: signage.ContentAlone, Lit: signage.Schedule{Parts: parts(8*60, 9*60)}},
	} {
		q := s.query("foyer", s.now)
		q.Screen.Settings = settings
		want := []signage.ItemVerdict{{Item: "a", Verdict: signage.Covered}, {Item: "draft", Verdict: signage.NotPublished}}
		if why := s.Signage.Why(q); why.Reason != reason || !slices.Equal(why.Items, want) {
			t.Errorf("on a screen that is %s: %+v", reason, why)
		}
	}
}
