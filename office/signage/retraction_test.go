package signage_test

import (
	"testing"

	"okienko/office/signage"
)

func begins(moment string) change { return func(p *signage.Post) { p.Content.At = at(moment) } }

func TestACorrectedFactLeavesTheScreensOfOtherUnits(t *testing.T) {
	five, six, undated := begins("28 17:00"), begins("28 18:00"), func(*signage.Post) {}
	says := func(text string) change { return func(p *signage.Post) { p.Content.Text.PL = text } }
	in := func(place string) change { return func(p *signage.Post) { p.Content.Place = place } }
	typed := func(words string) change { return func(p *signage.Post) { p.Content.Timing.AsTyped = words } }
	concert := says("Koncert 17 maja o 17.00")
	for name, c := range map[string]struct {
		level   int
		was, is change
		hall    string
	}{
		"moved":             {16, five, six, ""},
		"date removed":      {16, five, undated, ""},
		"reworded":          {16, five, five, "a"},
		"date added":        {16, undated, six, "a"},
		"moved in the text": {16, concert, says("Koncert 17 maja o 18.00"), ""},
		"cancelled":         {16, concert, says("ODWOŁANY Koncert 17 maja o 17.00"), ""},
		"another place":     {16, in("park"), in("szkoła"), ""},
		"place added":       {16, undated, in("park"), "a"},
		"hour rewritten":    {16, concert, says("17 maja, godz. 17: koncert"), "a"},
		"price added":       {16, concert, says("Koncert 17 maja o 17.00, bilety 20 zł"), "a"},
		"weekly hour moved": {16, typed("w soboty 11:00"), typed("w soboty 12:00"), ""},
		"in an older log":   {15, five, six, "a"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t)
			s.level = c.level
			s.publish("a", c.was)
			s.submit("new", c.is)
			s.hangs("a", "a")
			s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
			s.hangs("new", c.hall)
			s.must(signage.ApproveItem{Ref: s.ref("a"), For: townHall})
			s.hangs("new", "new")
		})
	}
}

func TestAWarningLeavesOtherUnitsWhenItsUnitEndsIt(t *testing.T) {
	open := func(p *signage.Post) { p.Content.Timing.Ending = signage.FurtherNotice }
	tanker := func(hour string) change {
		return func(p *signage.Post) { open(p); p.Content.Text.PL = "Beczkowóz o " + hour }
	}
	until := func(end string) change { return when(signage.Schedule{Until: at(end)}) }
	for name, c := range map[string]struct {
		was, is    change
		title      string
		now, later string // in the hall
	}{
		"all-clear":            {open, until("25 00:00"), "new", "", ""},
		"reworded":             {open, open, "new", "a", "a"},
		"a detail changed":     {tanker("9"), tanker("11"), "a", "a", "a"},
		"its end is known":     {open, until("25 00:00"), "a", "a", ""},
		"shortened":            {until("28 00:00"), until("25 00:00"), "new", "a", ""},
		"prolonged":            {until("25 00:00"), until("28 00:00"), "new", "a", ""},
		"ends before it began": {when(signage.Schedule{From: at("26 00:00")}), until("25 00:00"), "new", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t)
			s.publish("a", c.was)
			s.submit(c.title, c.is)
			s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
			s.hangs(c.title, c.now)
			if slide := s.Signage.What(s.query("hall", at("26 10:00"))).Slide; (slide != nil) != (c.later != "") {
				t.Errorf("three days later the hall shows %+v, want %q", slide, c.later)
			}
		})
	}
}

func TestOnlyAnItemsOwnUnitRetractsATime(t *testing.T) {
	s := newScene(t)
	s.publish("a", begins("28 17:00"))
	s.submit("new", begins("28 18:00"))
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: townHall})
	s.hangs("a", "new")
}

func TestAListLosesOnlyItsMovedEvent(t *testing.T) {
	list := func(title, second string) change {
		return func(p *signage.Post) {
			p.Content.Kind = signage.Events
			p.Content.Data.Events = []signage.Event{
				{Title: title, From: at("27 10:00"), Until: at("27 10:00")}, {Title: "reading", From: at(second), Until: at(second)},
			}
		}
	}
	s := newScene(t)
	s.publish("a", list("fair", "28 17:00"))
	s.submit("new", list("unapproved", "28 18:00"))
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	if got := s.Signage.What(s.query("hall", s.now)).Slide.Content.Data.Events; len(got) != 1 || got[0].Title != "fair" {
		t.Errorf("the hall lists %+v, want only the fair", got)
	}
}

func TestADeletedItemIsErasedAlone(t *testing.T) {
	s := newScene(t)
	s.level = signage.RetractionLevel - 1
	s.publish("scan", gallery("ab"))
	s.publish("crest", picture("a"))
	s.must(signage.DeleteItem{Ref: s.ref("scan")})
	s.refused(signage.EndConsent{Item: "scan"}, signage.WrongPhase)
	s.level = signage.RetractionLevel
	s.refused(signage.EndConsent{Item: "crest"}, signage.WrongPhase)
	s.must(signage.EndConsent{Item: "scan"})
	s.holds("crest:a")
}
