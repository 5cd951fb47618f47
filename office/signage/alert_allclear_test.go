package signage_test

import (
	"testing"

	"okienko/office/plan"
	"okienko/office/signage"
)

func TestAnAllClearFollowsOnlyTheLastAlert(t *testing.T) {
	s := newScene(t)
	raise := func(id signage.AlertID) {
		s.must(signage.RaiseAlert{
			Alert: id, Title: signage.Text{PL: "!"}, Level: signage.Red, Sound: true, Minutes: 600,
			Audience: signage.Audience{Everywhere: true}, Sites: []plan.SiteID{"annex"},
		})
	}
	end := func(id signage.AlertID) {
		s.must(signage.EndAlert{Alert: id, AllClear: signage.AllClear{Title: signage.Text{PL: "Koniec"}}})
	}
	stopped := func(site plan.SiteID) bool { return len(s.Signage.StoppingAt(&s.Queue.Plan, site, s.now)) > 0 }
	raise("fire")
	raise("gas")
	if !stopped("annex") || stopped("main") {
		t.Error("the queue stops in the wrong building")
	}
	end("fire")
	if all := s.shows("23 07:00", "emergency").Alerts; len(all) != 1 || all[0].ID != "gas" {
		t.Errorf("with one alert left: %+v", all)
	}
	end("gas")
	if all := s.shows("23 07:00", "emergency").Alerts; len(all) != 1 || !all[0].AllClear || !all[0].Sound || stopped("annex") {
		t.Errorf("with none left: %+v", all)
	}
	if len(s.shows("23 07:01", "nothing").Alerts) != 1 || len(s.shows("23 07:10", "nothing").Alerts) != 0 {
		t.Error("the all-clear is not shown at 07:01, or still at 07:10")
	}
	raise("smoke")
	s.must(signage.EndAlert{Alert: "smoke"})
	end("smoke")
	s.shows("23 07:00", "nothing")
}

func TestAnAllClearDoesNotOutliveADangerThatGotNone(t *testing.T) {
	for _, byHand := range []bool{true, false} {
		s := newScene(t)
		for _, id := range []signage.AlertID{"fire", "gas"} {
			s.must(signage.RaiseAlert{Alert: id, Title: signage.Text{PL: "!"}, Level: signage.Red, Minutes: 3, Audience: signage.Audience{Everywhere: true}})
		}
		s.must(signage.EndAlert{Alert: "fire", AllClear: signage.AllClear{Title: signage.Text{PL: "Koniec"}}})
		s.wait("23 07:01")
		if byHand {
			s.must(signage.EndAlert{Alert: "gas"})
		}
		if all := s.shows("23 07:04", "nothing").Alerts; len(all) > 0 {
			t.Errorf("ended by hand: %t, shown: %s", byHand, all[0].ID)
		}
	}
}

func TestAnAllClearDoesNotDenyAnOfficialWarning(t *testing.T) {
	for level, want := range map[signage.Level]int{signage.Orange: 2, signage.Red: 1} {
		s, all := newScene(t), signage.Audience{Everywhere: true}
		s.Signage.Alerts = []signage.Alert{
			{ID: "storm", Source: "imgw", Level: level, Audience: all, From: s.now, Until: at("23 12:00")},
			{ID: "fire/clear", AllClear: true, Text: signage.Text{PL: "Nie ma zagrożenia."}, Audience: all, From: s.now, Until: at("23 07:10")},
		}
		if shown := s.shows("23 07:00", "emergency").Alerts; len(shown) != want || shown[0].Text.PL != "" {
			t.Errorf("level %d: %d alerts, the first says %q; want %d and none", level, len(shown), shown[0].Text.PL, want)
		}
	}
}

func TestAnAllClearKeepsItsTenMinutesBesideWarningsAndOutages(t *testing.T) {
	s := newScene(t)
	s.publish("w", warningUntil("23 09:00"))
	s.publish("o", outage("23 06:00", "24 06:00"))
	s.Signage.Alerts = []signage.Alert{{ID: "fire/clear", AllClear: true, Audience: signage.Audience{Everywhere: true}, From: s.now, Until: at("23 07:10")}}
	for when, want := range map[string]int{"23 07:00": 1, "23 07:02": 1, "23 07:09:50": 1, "23 07:10": 0} {
		if got := s.Signage.What(s.query("foyer", at(when))).Alerts; len(got) != want {
			t.Errorf("%s: %d alerts, want %d", when, len(got), want)
		}
	}
}
