package signage_test

import (
	"testing"

	"okienko/office/feature"
	"okienko/office/signage"
)

func TestOnlyItsOwnUnitRetractsAnEdition(t *testing.T) {
	for name, c := range map[string]struct {
		first, then signage.ApproveItem
		foyer, hall string
	}{
		"retracted":       {signage.ApproveItem{For: culture, Retracts: true}, signage.ApproveItem{For: townHall}, "new", ""},
		"kept":            {signage.ApproveItem{For: culture}, signage.ApproveItem{For: townHall}, "new", "a"},
		"by another unit": {signage.ApproveItem{For: townHall, Retracts: true}, signage.ApproveItem{For: culture, Retracts: true}, "a", "new"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t)
			s.publish("a")
			s.submit("new")
			c.first.Ref = s.ref("a")
			s.must(c.first)
			s.wantPublished(c.foyer, c.hall)
			c.then.Ref = s.ref("a")
			s.must(c.then)
			s.wantPublished("new", "new")
		})
	}
}

func TestAnEarlierEditionDoesNotOutlastItsCorrection(t *testing.T) {
	endless := when(signage.Schedule{})
	until := func(end string) change { return when(signage.Schedule{Until: at(end)}) }
	for name, c := range map[string]struct {
		level      int
		was, is    change
		now, later string // in the hall
	}{
		"no end":               {16, endless, endless, "a", "a"},
		"its end is known":     {16, endless, until("25 00:00"), "a", ""},
		"shortened":            {16, until("28 00:00"), until("25 00:00"), "a", ""},
		"prolonged":            {16, until("25 00:00"), until("28 00:00"), "a", ""},
		"ends before it began": {16, when(signage.Schedule{From: at("26 00:00")}), until("25 00:00"), "", ""},
		"in an older log":      {15, endless, until("25 00:00"), "a", "a"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t)
			s.level = c.level
			s.publish("a", c.was)
			s.submit("new", c.is)
			s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
			s.wantPublished("new", c.now)
			if slide := s.Signage.What(s.query("hall", at("26 10:00"))).Slide; (slide != nil) != (c.later != "") {
				t.Errorf("three days later the hall shows %+v, want %q", slide, c.later)
			}
		})
	}
}

func TestADeletedItemIsErasedAlone(t *testing.T) {
	s := newScene(t)
	s.level = feature.ErasingDeletedItems - 1
	s.publish("scan", gallery("ab"))
	s.publish("crest", picture("a"))
	s.must(signage.DeleteItem{Ref: s.ref("scan")})
	s.refused(signage.EndConsent{Item: "scan"}, signage.WrongPhase)
	s.level = feature.ErasingDeletedItems
	s.refused(signage.EndConsent{Item: "crest"}, signage.WrongPhase)
	s.must(signage.EndConsent{Item: "scan"})
	s.holds("crest:a")
}
