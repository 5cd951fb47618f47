package signage_test

import (
	"reflect"
	"testing"

	"okienko/office/feature"
	"okienko/office/signage"
)

const address = "https://warnings.example/api"

// withSource adds the source "imgw", and an item that shows it.
func (s *scene) withSource(f signage.Format, k signage.Kind, alertFrom signage.Level, changes ...change) *scene {
	s.must(signage.SetSource{Origin: signage.Origin{ID: "imgw", Name: "IMGW-PIB", Format: f, Address: address, AlertFrom: alertFrom}})
	s.publish("fed", append(changes, func(e *signage.Edition) { e.Content.Kind, e.Content.Source = k, "imgw" })...)
	return s
}

func (s *scene) answer(moment string, failure signage.Failure, d *signage.Data) {
	s.t.Helper()
	s.now = at(moment)
	s.must(signage.LeaseSources{Machine: "m1"})
	s.must(signage.ReportSource{Machine: "m1", Source: "imgw", Address: address, Failure: failure, Data: d})
}

func TestNoWarningsIsNotTheSameAsNoAnswer(t *testing.T) {
	s := newScene(t).withSource(signage.IMGWWarnings, signage.Warnings, signage.Advice)
	says := func(moment string, want signage.Credit) {
		t.Helper()
		want.Name = "IMGW-PIB"
		want.IMGW = true
		if s.shows(moment, "fed").Slide.Credit != want {
			t.Errorf("%s: %+v, want %+v", moment, s.shows(moment, "fed").Slide.Credit, want)
		}
	}
	says("23 07:00", signage.Credit{Silent: at("23 07:00")})
	s.answer("23 09:05", "", &signage.Data{})
	says("23 09:06", signage.Credit{Answered: at("23 09:05")})
	says("23 09:20", signage.Credit{Answered: at("23 09:05"), Silent: at("23 09:05")}) // on a screen that is cut off
	s.answer("23 09:10", signage.TooSlow, nil)
	s.answer("23 09:15", signage.Declined, nil)
	says("23 09:16", signage.Credit{Answered: at("23 09:05"), Silent: at("23 09:10")})
	s.answer("23 10:42", "", nil)
	says("23 10:43", signage.Credit{Answered: at("23 10:42")})
}

func TestWhatWasTypedStandsInForAStaleSource(t *testing.T) {
	s := newScene(t).withSource(signage.GIOSAir, signage.Air, signage.Advice, func(e *signage.Edition) { e.Content.Data.Air = &signage.AirReport{At: at("23 09:00"), Index: 1} })
	s.answer("23 08:30", "", &signage.Data{Air: &signage.AirReport{At: at("23 08:00"), Index: 4}})
	for moment, want := range map[string]int{"23 10:59": 4, "23 11:00": 1} {
		if slide := s.shows(moment, "fed").Slide; slide.Content.Data.Air.Index != want || (slide.Credit.Name != "") != (want == 4) {
			t.Errorf("%s: index %d, credited to %q", moment, slide.Content.Data.Air.Index, slide.Credit.Name)
		}
	}
	s.shows("23 12:00", "nothing")
	s.refused(signage.RemoveSource{Source: "imgw"}, signage.SourceInUse)
}

func TestOneMachineAsksAtATime(t *testing.T) {
	s := newScene(t).withSource(signage.Feed, signage.News, signage.Advice)
	s.must(signage.LeaseSources{Machine: "m1"})
	s.refused(signage.LeaseSources{Machine: "m2"}, signage.LeaseTaken)
	s.now = s.now.Add(signage.LeaseTime)
	s.must(signage.LeaseSources{Machine: "m2"})
	s.refused(signage.ReportSource{Machine: "m1", Source: "imgw", Address: address}, signage.LeaseTaken)
	s.refused(signage.ReportSource{Machine: "m2", Source: "imgw", Address: address + "/old"}, signage.UnknownSource)
	s.refused(signage.LeaseSources{Machine: "m1", Release: true}, signage.LeaseTaken)
	s.must(signage.LeaseSources{Machine: "m2", Release: true})
	s.must(signage.LeaseSources{Machine: "m1"})
}

func warnings(levels ...signage.Level) *signage.Data {
	d := &signage.Data{}
	for _, l := range levels {
		d.Warnings = append(d.Warnings, signage.Warning{ID: string(rune('a' + l)), Title: signage.Text{PL: "Burze"}, Level: l, From: at("23 14:00"), Until: at("23 22:00")})
	}
	return d
}

func TestAStormIsOnTheScreensBeforeTheFirstDrop(t *testing.T) {
	s := newScene(t).withSource(signage.IMGWWarnings, signage.Warnings, signage.Orange)
	s.answer("23 08:00", "", warnings(signage.Yellow, signage.Orange))
	if len(s.Signage.Alerts) != 1 || len(s.shows("23 11:59", "fed").Alerts) != 0 {
		t.Fatalf("the alerts are %+v", s.Signage.Alerts)
	}
	s.shows("23 12:00", "emergency")
	s.answer("23 12:05", signage.Unreachable, nil)
	if band := s.shows("23 12:10", "fed").Alerts; len(band) != 1 {
		t.Errorf("the band has %v, want 1 of them", band)
	}
	s.answer("23 13:00", "", warnings(signage.Yellow))
	if band := s.shows("23 13:00", "fed").Alerts; len(band) != 0 {
		t.Errorf("it was called off, and the band has %v; want none", band)
	}
}

func TestAWarningThatWasEndedByHandStaysEnded(t *testing.T) {
	s := newScene(t).withSource(signage.IMGWWarnings, signage.Warnings, signage.Yellow)
	s.answer("23 15:00", "", warnings(signage.Red))
	s.must(signage.EndAlert{Alert: s.Signage.Alerts[0].ID})
	s.answer("23 15:01", "", warnings(signage.Red))
	s.shows("23 15:01", "fed")
}

func TestScreensThatHaveNotShownAnAlertAreNamed(t *testing.T) {
	s := newScene(t)
	everywhere := signage.Audience{Everywhere: true}
	s.must(signage.RaiseAlert{Alert: "fire", Title: signage.Text{PL: "Pożar"}, Audience: everywhere, Minutes: 30})
	s.must(signage.RaiseAlert{Alert: "drill", Title: signage.Text{PL: "Próba"}, Level: signage.Red, Drill: true, Audience: everywhere, Minutes: 30})
	if first := s.shows("23 07:00", "emergency").Alerts[0]; first.Drill {
		t.Error("a drill hides a fire")
	}
	s.must(signage.AlertShown{Machine: "hall", Alert: "fire"})
	s.must(signage.AlertShown{Machine: "hall", Alert: "fire"})
	fire, _ := s.Signage.Alert("fire")
	if unlit := s.Signage.Unlit(fire); len(fire.Lit) != 1 || len(unlit) != 1 || unlit[0].ID != "foyer" {
		t.Errorf("lit are %v, and not %v", fire.Lit, unlit)
	}
}

func TestAWarningThatOneAnswerLackedComesBack(t *testing.T) {
	s := newScene(t).withSource(signage.IMGWWarnings, signage.Warnings, signage.Yellow)
	s.answer("23 15:00", "", warnings(signage.Red))
	s.answer("23 15:05", "", warnings())
	s.answer("23 15:10", "", warnings(signage.Red))
	s.shows("23 15:10", "emergency")
}

func TestAClockThatRanAheadStopsNeitherAlertsNorSources(t *testing.T) {
	s := newScene(t).withSource(signage.IMGWWarnings, signage.Warnings, signage.Yellow)
	storm := &signage.Data{Warnings: []signage.Warning{{ID: "a", Level: signage.Red, From: at("23 08:00"), Until: at("25 00:00")}}}
	s.answer("24 07:00", "", storm)
	s.must(signage.RaiseAlert{Alert: "fire", Title: signage.Text{PL: "Pożar"}, Audience: signage.Audience{Everywhere: true}, Minutes: 30})
	s.wait("23 07:01")
	if alerts := s.shows("23 07:01", "emergency").Alerts; len(alerts) != 2 || alerts[1].Until != at("25 00:00") {
		t.Errorf("the alerts are %+v", alerts)
	}
	if due := s.Signage.Sources[0].Due(); due != at("23 07:06") {
		t.Errorf("the source is next asked at %v", due.Time())
	}
	s.shows("23 07:31", "fed")
}

func TestAReshapedTableIsNotChartedUntilItIsSeen(t *testing.T) {
	s := newScene(t).withSource(signage.Spreadsheet, signage.Chart, signage.Advice)
	gives := func(moment, heading string, sums []signage.Sum, want signage.Kind) {
		t.Helper()
		g := signage.Grid{Header: []string{"Cel", heading}, Rows: [][]string{{"Drogi", moment}, {"Razem", moment}}, Typed: true, Sums: sums}
		s.answer(moment, "", &signage.Data{Table: g})
		if got := s.shows(moment, "fed").Slide.Content.Kind; got != want {
			t.Errorf("%s, with %q and the sums %v: a %s, want a %s", moment, heading, sums, got, want)
		}
	}
	total := []signage.Sum{{Row: 1}}
	gives("23 09:00", "Wydatki do 30.06 (zł)", total, signage.Chart)
	gives("23 09:10", "Wydatki do 30.09 (zł)", total, signage.Chart)
	gives("23 09:20", "Wydatki do 30.09 (zł)", nil, signage.Table)
	gives("23 09:30", "Wydatki do 30.09 (zł)", total, signage.Chart)
	gives("23 09:40", "Dochody (zł)", total, signage.Table)
	gives("23 09:50", "Dochody (zł)", total, signage.Table)
	s.must(signage.SetSource{Origin: signage.Origin{ID: "imgw", Name: "Skarbnik", Format: signage.Spreadsheet, Address: address}})
	gives("23 10:00", "Dochody (zł)", total, signage.Chart)
}

func TestASelectionIsStoredFromItsLevelAndOutlastsSaving(t *testing.T) {
	s := newScene(t)
	s.level = feature.SpreadsheetSelection - 1
	s.withSource(signage.Spreadsheet, signage.Table, signage.Advice)
	header := []string{"Opłata", "Kwota"}
	d := signage.Data{Table: signage.Grid{Header: header, Rows: [][]string{{"Woda", "5"}}, Caption: "Netto\nPoufne", Outline: signage.Outline{Headings: header}}}
	s.answer("23 09:00", "", &d)
	o := s.Signage.Sources[0].Origin
	if o.Selection != nil {
		t.Fatalf("below its level the source has %+v, want no selection", o.Selection)
	}
	s.level = feature.SpreadsheetSelection
	selected := s.Signage.Sources[0].Selected()
	selected.Lines, o.Selection = signage.Choice{Shown: []string{"Netto"}, Hidden: []string{"Poufne"}}, &selected
	s.must(signage.SetSource{Origin: o})
	if got, due := s.shows("23 09:01", "fed").Slide.Content.Data.Table.Caption, s.Signage.Sources[0].Due(); got != "Netto" || due != 0 {
		t.Errorf("the caption is %q and the source is due at %d, want the hidden line gone and the sheet read at once", got, due)
	}
	o.Selection, o.Reading.Decimal = nil, ","
	s.must(signage.SetSource{Origin: o})
	if got := s.Signage.Sources[0].Selected(); !reflect.DeepEqual(got, selected) {
		t.Errorf("after a correction: got %+v, want %+v", got, selected)
	}
	s.answer("23 09:02", "", &d)
	o.Reading.Sheet = "2028"
	s.must(signage.SetSource{Origin: o})
	if got := s.Signage.Sources[0].Selected().Columns; len(got.Shown) > 0 {
		t.Errorf("after choosing another sheet: got %+v, want its columns left open", got)
	}
}

func TestAFeedAsksForItsEncodingWithoutFailing(t *testing.T) {
	news := &signage.Data{News: []signage.Story{{Title: "Wie"}}}
	report := signage.ReportSource{Machine: "m1", Source: "imgw", Address: address, Data: news, Sample: []byte("\x9c")}
	for level, wantsQuestion := range map[int]bool{feature.FeedEncodingQuestions - 1: false, feature.FeedEncodingQuestions: true} {
		s := newScene(t).withSource(signage.Feed, signage.News, signage.Advice)
		s.level = level
		s.must(signage.LeaseSources{Machine: "m1"})
		refusal := s.do(report)

		source, _ := s.Signage.Source("imgw")
		isAsking := len(source.Sample) > 0 && source.Failing == 0 && len(source.Data.News) == 1
		if isAsking != wantsQuestion || (refusal == nil) != wantsQuestion {
			t.Errorf("level %d: got %+v, %v, want the question: %v", level, source, refusal, wantsQuestion)
		}
	}
}
