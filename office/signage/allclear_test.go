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
			Alert: id, Title: signage.Words{PL: "!"}, Level: signage.Red, Sound: true, Minutes: 600,
			Audience: signage.Audience{Everywhere: true}, Sites: []plan.SiteID{"annex"},
		})
	}
	end := func(id signage.AlertID) {
		s.must(signage.EndAlert{Alert: id, AllClear: signage.AllClear{Title: signage.Words{PL: "Koniec"}}})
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
		t.Error("it is no band for ten minutes")
	}
	raise("smoke")
	s.must(signage.EndAlert{Alert: "smoke"})
	end("smoke")
	s.shows("23 07:00", "nothing")
}
