package view_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/screens"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/signage/slide"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/text/towns"
	"okienko/internal/ui/page"
	"okienko/internal/window/pagetest"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/signage"
	"okienko/widgets"
)

// townWithScreens has five screens in three units, a source that fails, and a week of plays.
func townWithScreens() *office.State {
	s := town()
	s.Queue.Plan.Units = []plan.Unit{
		{ID: "gok", Name: plan.Names{PL: "Gminny Ośrodek Kultury", EN: "Culture Centre", UK: "Будинок культури"}},
		{ID: "cs", Name: plan.Names{PL: "Centrum Sportu", EN: "Sports Centre", UK: "Спортивний центр"}},
	}

	add := func(id machines.ID, name string, unit plan.UnitID) {
		one := machine(id, name, machines.Hall, false)
		one.Processes = []machines.Process{{Place: "hall-1"}}
		s.Machines.Machines = append(s.Machines.Machines, one)
		s.Signage.Screens = append(s.Signage.Screens, signage.Screen{
			ID: signage.ScreenID(id), Panel: signage.UsualPanel, Settings: signage.Settings{Unit: unit, Layout: signage.ContentAlone},
		})
	}
	add("s-1", "Wejście główne", "")
	add("s-2", "Foyer", "gok")
	add("s-3", "Biblioteka", "gok")
	add("s-4", "Pływalnia", "cs")
	add("s-5", "Hala sportowa", "cs")

	for i, o := range (towns.Town{Area: signage.Area{Code: "1418032"}}).Sources()[1:3] {
		o.ID = signage.SourceID(o.Format)
		at := morning.Add(-2 * time.Minute)
		one := signage.Source{Origin: o, Answered: at, Tries: []signage.Try{{At: at}}}
		if i == 1 {
			one.Answered, one.Failing = at.Add(-10*time.Minute), at.Add(-5*time.Minute)
			one.Tries = []signage.Try{{At: one.Answered}, {At: one.Failing, Failure: signage.TooSlow}, {At: at, Failure: signage.Unreachable}}
		}
		s.Signage.Sources = append(s.Signage.Sources, one)
	}

	for i, label := range []string{"Koncert andrzejkowy", "Budżet obywatelski 2027: głosowanie trwa do końca listopada", ""} {
		s.Signage.Plays = append(s.Signage.Plays, signage.Record{
			Edition: signage.EditionID{Item: signage.ItemID(label), Unit: "gok", Label: label},
			Counts: []signage.Count{{
				Period: calendar.DateOf(morning.Time(), warsaw).String(), Screen: "s-2", Tally: signage.Tally{Times: 1240 - 300*i, Seconds: 14903 - 3000*i, Cut: 2 * i},
			}},
		})
	}
	return s
}

// amongScreens returns a window on the tab about screens, one of which fell silent a minute ago.
func amongScreens(s *office.State, msgs ...flow.Msg) flow.Model {
	running := []remote.Status{
		{Machine: "s-1", Program: "hall", Reason: signage.ByList, Showing: "Godziny pracy urzędu"},
		{Machine: "s-2", Program: "hall", Reason: signage.ByList, Showing: "Koncert andrzejkowy", Started: morning.Add(-50 * time.Hour), Sound: remote.SoundOK},
		{Machine: "s-3", Program: "hall", Reason: signage.Nothing, FilesMissing: 2},
		{Machine: "s-4", Program: "hall", Reason: signage.Dark},
		{Machine: "s-5", Program: "hall"},
	}

	m := flow.New(flow.Config{Languages: pagetest.Languages, Zone: warsaw, Self: "m-1", Folder: "/home/anna/Dokumenty"})
	msgs = append([]flow.Msg{
		feed.Update{State: s, Now: morning.Add(-time.Minute)}, feed.Contact{Current: true}, health(), computers.Programs{Running: running},
		feed.Tick{Now: morning}, computers.Programs{Running: running[:4]}, press("tab_screens"),
	}, msgs...)

	for _, msg := range msgs {
		var intents []flow.Intent
		m, intents = flow.Update(m, msg)
		for _, i := range intents {
			if d, ok := i.(screens.DrawAlert); ok {
				m, _ = flow.Update(m, screens.AlertDrawn{Image: slide.Alert(d.Alert, slide.Params{Days: plan.Days{Plan: d.Plan}, Screen: d.Screen, Zone: d.Zone, Now: d.Alert.From})})
			}
		}
	}
	return m
}

// screensScenes returns the pages about screens, alerts, sources and plays.
func screensScenes() map[string]flow.Model {
	calm, alerted := townWithScreens(), townWithScreens()
	from := morning.Add(-12 * time.Second)
	alerted.Signage.Alerts = []signage.Alert{{
		ID: "a", Title: signage.Text{PL: "Ewakuacja", EN: "Evacuation", UK: "Евакуація"}, Audience: signage.Audience{Everywhere: true}, From: from, Until: from.Add(signage.MaxAlertTime),
		Level: signage.Red,
		Lit:   []signage.Lit{{Screen: "s-1", At: from + 110}, {Screen: "s-3", At: from + 180}, {Screen: "s-2", At: from + 240}, {Screen: "s-4", At: from + 620}},
	}}

	row := func(list, id string) flow.Msg { return page.Picked{ID: list, Row: id} }
	foyer, evacuation := row("screens", "s-2"), row("ready", "evacuation")
	centre := row("buildings", "/gok")
	calm.Machines.Level, alerted.Machines.Level = office.Level, office.Level

	return map[string]flow.Model{
		"alert-building":  amongScreens(calm, press("alert"), evacuation),
		"screens":         amongScreens(calm),
		"screens-alerted": amongScreens(alerted),
		"screen":          amongScreens(calm, foyer, press("computer")),
		"screen-silent":   amongScreens(calm, row("screens", "s-5")),
		"screen-settings": amongScreens(calm, foyer, press("screen_settings")),
		"alert-own":       amongScreens(calm, press("alert"), row("ready", "own"), write("title_pl", "Gaz"), press("next")),
		"screen-hours":    amongScreens(calm, foyer, press("screen_settings"), choose("lit", 1), write("Friday", "do 20"), press("next")),
		"alert-choose":    amongScreens(alerted, press("alert")),
		"alert-words":     amongScreens(calm, press("alert"), evacuation, centre, press("alert_words")),
		"alert-prepare":   amongScreens(calm, press("alert"), evacuation, centre),
		"alert-audience":  amongScreens(calm, press("alert"), evacuation, centre, row("audience", "unit:cs")),
		"alert-not-sent":  amongScreens(calm, press("alert"), evacuation, centre, press("next"), feed.Contact{Since: morning}, press("raise")),
		"alert-proof":     amongScreens(alerted, press("alert"), row("alerts", "a")),
		"alerts":          amongScreens(alerted, press("alerts")),
		"sources":         amongScreens(calm, press("sources")),
		"source":          amongScreens(calm, press("sources"), row("source_list", "rso")),
		"source-add":      amongScreens(calm, press("sources"), press("source_add")),
		"source-form":     amongScreens(calm, press("sources"), press("source_add"), row("source_kinds", "warnings"), page.Typed{ID: "place", Text: "Lesznowola"}, press("more")),
		"plays":           amongScreens(calm, press("plays")),
	}
}

// A source's table has changed its shape, and has a row that may be a total.
func TestCautionsAboutAChangedSource(t *testing.T) {
	s := townWithScreens()
	s.Machines.Level = office.Level
	source := signage.Source{Origin: signage.Origin{ID: "gok", Name: "Sekcje ośrodka kultury", Format: signage.Spreadsheet, Address: "https://example.org/sekcje.csv"}, Answered: morning, SeenShape: []string{"sekcja"}}
	source.Data.Table = meaning.Analysed(signage.Grid{Typed: true, Header: []string{"Sekcja", "Osoby"}, Rows: [][]string{{"Chór", "10"}, {"Teatr", "20"}, {"Taniec", "30"}}})
	s.Signage.Sources = []signage.Source{source}
	s.Signage.Items = []signage.Item{{ID: "i", Version: signage.Version{Live: &signage.Edition{Content: signage.Content{Kind: signage.Chart, Shape: signage.Shares, Source: "gok"}}}}}
	checkScenes(t, "", map[string]flow.Model{
		"screens-reshaped": amongScreens(s),
		"source-reshaped":  amongScreens(s, press("sources"), press("source_form")),
	}, "source-reshaped", "screens-reshaped")
}

func TestPagesAboutScreens(t *testing.T) {
	scenes := screensScenes()
	maps.Copy(scenes, approvalScenes(t))
	maps.Copy(scenes, callOffScenes(t))
	checkScenes(t, "", scenes, "screens", "alert-proof", "source", "calloff-one-day", "calloff-withdrawn")
}

// A held Enter neither raises an alert nor leaves the question.
func TestOnlyItsOwnKeyRaisesAnAlert(t *testing.T) {
	m, w, raised := amongScreens(townWithScreens()), pagetest.Open(t, widgets.Day, 1366, 768), 0
	w.Show(m.Page())
	for _, key := range []string{"F1", "Enter", "Enter", "Enter", "Enter", "Enter", "Space", "F7", "F7"} {
		w.Sent = nil
		w.Press(key)
		for _, msg := range w.Sent {
			var intents []flow.Intent
			m, intents = flow.Update(m, msg)
			if slices.ContainsFunc(intents, func(i flow.Intent) bool { _, sends := i.(feed.Send); return sends }) {
				raised++
			}
		}
		w.Show(m.Page())
		if (raised == 1) != (key == "F7") {
			t.Fatalf("after %s, on %s, %d alerts are raised", key, m.Page().Name, raised)
		}
	}
}
