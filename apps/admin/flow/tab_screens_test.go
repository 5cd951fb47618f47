package flow

import (
	"bytes"
	"fmt"
	"image"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	files "okienko/apps/admin/report"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/signage"
)

// withScreens returns an office with a screen of its own and two in a culture centre, in which Anna
// has only these grants. Nobody has signed in.
func withScreens(t *testing.T, grants ...plan.Grant) *guarded {
	t.Helper()
	g := guard(t)
	g.m.cfg.Folder = "/documents"
	p := &g.s.Queue.Plan
	p.Units, p.People[0].Grants = []plan.Unit{{ID: "gok", Name: plan.Names{PL: "GOK"}}}, grants
	g.s.Machines.Level = office.Level
	for _, id := range []machines.ID{"foyer", "stairs", "gate"} {
		g.s.Machines.Machines = append(g.s.Machines.Machines, machines.Machine{ID: id, Role: machines.Hall, Processes: []machines.Process{{Place: "hall-1"}}})
		unit := plan.UnitID("gok")
		if id == "gate" {
			unit = ""
		}
		g.screenSays(signage.ReportScreen{Machine: signage.ScreenID(id), Panel: signage.UsualPanel, Unit: unit, Layout: signage.ContentAlone})
	}
	return g
}

func managingScreens(t *testing.T) *guarded {
	t.Helper()
	g := withScreens(t)
	g.signInAs("zofia", pins["zofia"])
	g.press(string(section.Screens))
	return g
}

// screenSays applies a command of a screen or a member.
func (g *guarded) screenSays(c signage.Command) {
	g.t.Helper()
	if r := g.s.Signage.Apply(c, &g.s.Queue, g.now); r != nil {
		g.t.Fatalf("%T: %v", c, r)
	}
	g.tell(feed.Update{State: g.s, Now: g.now})
}

func (g *guarded) picks(list, row string) {
	g.t.Helper()
	g.tell(page.Picked{ID: list, Row: row})
	g.runIntents()
}

func (g *guarded) reads(texts ...string) {
	g.t.Helper()
	for _, text := range texts {
		if !strings.Contains(g.all()+g.tables(), text) {
			g.t.Errorf("%s lacks %q:\n%s", g.m.Page().Name, text, g.all()+g.tables())
		}
	}
}

// tables returns the page's subtitle, its bar and the cells of its tables.
func (g *guarded) tables() string {
	p := g.m.Page()
	all := []phrase.Text{p.Subtitle, p.Bar}
	for _, b := range p.Blocks() {
		for _, r := range b.Rows {
			all = append(all, r.Text)
			for _, c := range r.Cells {
				all = append(all, c.Text)
			}
		}
	}
	return i18n.LocalizeAll("en", all)
}

func (g *guarded) rowsOf(list string) (ids []string) {
	b, _ := g.m.Page().Block(list)
	for _, r := range b.Rows {
		ids = append(ids, r.ID)
	}
	return ids
}

func (g *guarded) confirmEvacuation() {
	g.t.Helper()
	g.press(alertID)
	g.picks("ready", "evacuation")
	if len(g.s.Signage.Screens) > 0 {
		g.picks("buildings", "all")
	}
	g.does(nextID)
}

func TestAnOfficeWithoutScreensCanBeEvacuated(t *testing.T) {
	g := managingScreens(t)
	g.s.Signage.Screens = nil
	g.tell(feed.Update{State: g.s, Now: g.now})
	g.press(string(section.Now))
	g.confirmEvacuation()
	g.reads("Only desks and kiosks")
	g.does("raise")
	g.reads("There are no screens there.", "Warn those who wait aloud.")
	p := &g.s.Queue.Plan
	if len(g.s.Signage.StoppingAt(p, p.Sites[0].ID, g.now)) != 1 {
		t.Errorf("got the alerts %+v, want one that stops the queue", g.s.Signage.Alerts)
	}
}

func TestAnAlertIsConfirmedProvedAndEnded(t *testing.T) {
	g := managingScreens(t)
	g.press(string(section.Now))
	g.confirmEvacuation()
	if _, drawn := g.m.Page().Block("preview"); !drawn || len(g.s.Signage.Alerts) > 0 {
		t.Fatalf("before the confirmation: preview %v, alerts %v; want a preview and no alerts", drawn, g.s.Signage.Alerts)
	}
	if _, onEnter := g.m.Page().DefaultButton(); onEnter {
		t.Error("Enter confirms the alert")
	}
	g.does("raise")
	a := g.s.Signage.Alerts[0]
	if a.Title.PL != "Ewakuacja" || a.Text.UK == "" || a.Text.EN == "" || !a.Sound || !a.Audience.Everywhere || !a.UntilEnded() {
		t.Errorf("got the alert %+v, want an evacuation in three languages, with sound, everywhere and until it is ended", a)
	}
	g.wait(400 * time.Millisecond)
	g.screenSays(signage.AlertShown{Machine: "foyer", Alert: a.ID})
	g.screenSays(signage.AlertShown{Machine: "gate", Alert: a.ID})
	g.reads("Screens confirmed: 2 of 3", "stairs not shown", "gate after 0.4 s", "Zofia")
	if strings.Contains(g.all(), "Last screen") {
		t.Error("a last screen is named while one is missing")
	}
	if unlit := g.rowsOf("lit:" + string(a.ID)); !slices.Equal(unlit, []string{"stairs", "gate", "foyer"}) {
		t.Errorf("the screens are in the order %v, want stairs, gate, foyer", unlit)
	}

	g.press(backID)
	if g.m.tab != section.Now || g.m.screens.ShowsEmergencyPages() {
		t.Errorf("Back leads to %s, want the overview", g.m.Page().Name)
	}
	for _, s := range g.m.offeredEntries() {
		g.m.tab = s.id
		g.reads("Alert in force: Evacuation")
	}

	g.press(alertID)
	g.picks("alerts", string(a.ID))
	g.does("end")
	if g.s.Signage.Alerts[0].Ended != 0 {
		t.Error("one press ends the alert")
	}
	g.does("end")
	g.press(backID)
	if strings.Contains(g.all(), "Alert in force") {
		t.Error("the alert has not ended")
	}
	g.m.tab = section.Screens
	g.press("alerts")
	g.picks("alerts", string(a.ID))
	g.reads("did not show the alert", "stairs")
}

func TestADrillThatTurnsRealIsNotForgotten(t *testing.T) {
	g := managingScreens(t)
	g.press(alertID)
	g.picks("ready", "evacuation")
	g.picks("buildings", "all")
	g.press("drill")
	g.does(nextID)
	g.does("raise")
	if !slices.ContainsFunc(g.m.Page().Frame.Footer, func(it screen.Item) bool { return it.ID == alertID }) {
		t.Error("the drill's page has no key for a real alert")
	}
	g.confirmEvacuation()
	g.does("raise")
	g.does("end")
	g.does("end")
	g.reads("Alert in force: DRILL")
}

func TestAnAlertInOwnWordsCanStopTheCalls(t *testing.T) {
	g := managingScreens(t)
	g.press(alertID)
	g.picks("ready", "own")
	g.tell(page.Typed{ID: "title_pl", Text: "Gaz"})
	for _, id := range []string{nextID, "grave", nextID, "raise"} {
		g.does(id)
	}
	if a := g.s.Signage.Alerts[0]; !a.StopsCalls() {
		t.Errorf("got the alert %+v, want one that stops calls", a)
	}
}

func TestAnAlertIsNeverSentLater(t *testing.T) {
	g := managingScreens(t)
	g.confirmEvacuation()
	g.tell(feed.Contact{Since: g.now})
	g.does("raise")
	g.reads("The alert was NOT sent")
	g.tell(feed.Contact{Current: true})
	g.wait(time.Second)
	g.runIntents()
	if len(g.s.Signage.Alerts) > 0 {
		t.Error("it was sent when the office came back")
	}
}

func TestAnAlertWhoseAnswerIsLostIsRaisedOnce(t *testing.T) {
	g := managingScreens(t)
	g.confirmEvacuation()
	g.press("raise")
	first := g.sent[0].(feed.Send)
	g.sent = nil
	g.tell(feed.Answered{Tag: first.Tag, TimedOut: true})
	g.reads("do NOT show it")
	g.press("raise")
	g.screenSays(first.Command.(signage.Command))
	g.runIntents()
	g.reads("Screens confirmed: 0 of 3")
	if len(g.s.Signage.Alerts) != 1 || !g.m.Page().Line.Text.Empty() {
		t.Errorf("got %d alerts and the line %v, want one alert and no line", len(g.s.Signage.Alerts), g.m.Page().Line)
	}
}

func TestTheCrisisRoleRaisesADrillInItsUnitFromALockedWindow(t *testing.T) {
	g := withScreens(t, plan.Grant{Role: plan.Crisis, Units: []plan.UnitID{"gok"}})
	g.press(alertID)
	g.reads("Sign in to raise an alert")
	g.signInAs("anna", pins["anna"])
	g.picks("ready", "own")
	g.does(nextID)
	g.reads("Type what is happening.")
	g.write("title_pl", "  Próba ")
	g.does(nextID)
	g.does("drill")
	g.tell(page.Chose{ID: "duration", Option: 4})
	g.picks("audience", "screen:gate")
	g.reads("You may not")
	g.picks("audience", "screen:gate")
	g.does(nextID)
	g.does("raise")
	a := g.s.Signage.Alerts[0]
	if !a.Drill || a.Title != (signage.Text{PL: "Próba"}) || len(g.s.Signage.Reached(a.Audience)) != 2 || a.Until.Time().UTC().Hour() != 0 {
		t.Errorf("got the alert %+v, want a drill on two screens until midnight", a)
	}
	g.does(lockID)
	g.reads("Sign in to see or end the alert")
	g.signInAs("anna", pins["anna"])
	g.press(backID)
	if g.m.Page().Name != "screens" || len(g.m.Page().Frame.NavItems) != 1 {
		t.Errorf("got page %s and the sidebar %v, want only the screens", g.m.Page().Name, g.m.Page().Frame.NavItems)
	}
}

func TestATechnicianLooksAfterAScreen(t *testing.T) {
	g := withScreens(t, plan.Grant{Role: plan.Technician})
	g.signInAs("anna", pins["anna"])
	if _, offered := g.m.Page().Item(alertID); offered || g.m.Page().Name != "screens" {
		t.Fatalf("got page %s, with an alert offered: %v; want the screens and no alert", g.m.Page().Name, offered)
	}
	g.s.Machines.Machines[1].Role = machines.Desk // a clerk's computer drives it
	g.tell(feed.Update{State: g.s, Now: g.now}, computers.Programs{Running: []remote.Status{
		{Machine: "foyer", Program: "desk"},
		{Machine: "foyer", Program: "hall", Member: "a", Reason: signage.ByList, Showing: "Concert"},
		{Machine: "gate", Program: "hall", FilesMissing: 2},
	}})
	g.reads("shows: Concert", "2 files missing", "not known")
	g.picks("screens", "foyer")
	g.press("computer")
	if own, _ := g.m.Page().Item("restart"); !own.Off {
		t.Errorf("got the button %+v, want that the clerk's window cannot be restarted", own)
	}
	g.press("display_restart")
	g.press("display_picture")
	g.press("display_restart")
	if want := (computers.Order{Order: remote.Order{Machine: "foyer", Program: "hall", Action: remote.Screenshot, Text: "foyer"}, Via: "a"}); len(g.sent) != 1 || g.sent[0] != want {
		t.Errorf("got intents %v, want only %v", g.sent, want)
	}
	g.tell(computers.Ordered{Machine: "foyer", Action: remote.Screenshot, Picture: image.NewGray(image.Rect(0, 0, 2, 1))})
	if _, shown := g.m.Page().Block("screen"); !shown {
		t.Error("the screen's picture is not shown")
	}
}

func TestASilentScreenIsAnAlarmOnlyInItsLitHours(t *testing.T) {
	g := managingScreens(t)
	hour := calendar.TimeOfDay(g.now.Time().UTC().Hour() * 60)
	lit := signage.Schedule{Parts: []signage.DayPart{{From: hour, To: hour + 60}}}
	g.screenSays(signage.SetScreen{Screen: "gate", Settings: signage.Settings{Lit: lit}})
	others := []remote.Status{{Machine: "foyer", Program: "hall"}, {Machine: "stairs", Program: "hall"}}
	g.tell(computers.Programs{Running: append(others, remote.Status{Machine: "gate", Program: "hall"})})
	g.wait(time.Minute)
	g.tell(computers.Programs{Running: others})
	g.reads("gate does not answer")
	if !g.isListed("fault/gate") {
		t.Error("a silent screen raises no alarm during its hours")
	}
	g.wait(time.Hour)
	g.tell(computers.Programs{Running: others})
	if g.isListed("fault/gate") {
		t.Error("a silent screen raises an alarm after its hours")
	}
}

func TestAScreenMovesToTheOfficesOwnUnit(t *testing.T) {
	g := managingScreens(t)
	g.picks("screens", "foyer")
	g.press("screen_settings")
	g.picks("unit", "=")
	g.does(nextID)
	if g.s.Signage.Screens[0].Settings.Unit != "" {
		t.Errorf("got the settings %+v, want no unit", g.s.Signage.Screens[0].Settings)
	}
}

func TestAStepBackLosesNothingUnasked(t *testing.T) {
	g := managingScreens(t)
	backLeadsTo := func(names ...string) {
		t.Helper()
		for _, want := range names {
			g.press(backID)
			if g.m.Page().Name != want {
				t.Fatalf("back leads to %s, want %s", g.m.Page().Name, want)
			}
		}
	}
	g.picks("screens", "foyer")
	g.press("screen_settings")
	backLeadsTo("screens")
	g.press("screen_settings")
	g.tell(page.Chose{ID: "brightness", Option: 1})
	g.write("Monday", "7-20")
	backLeadsTo("screen_settings", "screens")

	g.press(alertID)
	g.picks("ready", "own")
	g.write("title_pl", "Gaz")
	g.press(nextID)
	backLeadsTo("alert_choose")
	g.picks("ready", "own")
	if title, _ := g.m.Page().Block("title_pl"); title.Value != "Gaz" {
		t.Errorf("the title is %q, want Gaz", title.Value)
	}
}

func TestSettingsGoToAWholeUnit(t *testing.T) {
	g := managingScreens(t)
	g.picks("screens", "foyer")
	g.press("screen_settings")
	g.write("tags", "door, door; hall")
	g.tell(page.Chose{ID: "layout", Option: 1}, page.Chose{ID: "brightness", Option: 1}, page.Chose{ID: "volume", Option: 2})
	g.picks("versions", "easy")
	g.press("still")
	g.tell(page.Chose{ID: "lit", Option: 1})
	g.write("Monday", "7-12, 15-20")
	g.press("like_monday")
	g.write("Saturday", "late")
	g.write("Sunday", "")
	g.press(nextID)
	g.reads("Type hours like this")
	g.write("Saturday", "18-2")
	g.does("same")
	if g.s.Signage.Screens[1].Settings.Still {
		t.Error("one press changes the unit")
	}
	g.does("same")
	day := []signage.DayPart{{From: 7 * 60, To: 12 * 60}, {From: 15 * 60, To: 20 * 60}}
	foyer := signage.Settings{
		Unit: "gok", Layout: signage.Beside, Tags: []string{"door", "hall"}, Variants: []signage.Variant{"pl", "en", "uk"}, Brightness: 50, Volume: 100, Still: true,
		Lit: signage.Schedule{Week: [][]signage.DayPart{nil, day, day, day, day, day, {{From: 18 * 60, To: 2 * 60}}}},
	}
	stairs := foyer
	stairs.Layout, stairs.Tags = signage.ContentAlone, nil
	for i, want := range []signage.Settings{foyer, stairs, {Layout: signage.ContentAlone}} {
		if got := g.s.Signage.Screens[i]; !reflect.DeepEqual(got.Settings, want) {
			t.Errorf("%s has %+v, want %+v", got.ID, got.Settings, want)
		}
	}
	g.reads("Settings saved.")
}

func TestASourceFromAPresetTellsItsState(t *testing.T) {
	g := managingScreens(t)
	g.press("sources")
	g.press("source_add")
	g.picks("source_kinds", "warnings")
	g.write("place", "")
	g.does(nextID)
	g.reads("choose the place")
	g.press("more")
	g.write("code", "1418032")
	g.write("point", "52,08 20,93")
	g.picks("alert_from", "=2")
	g.picks("unit", "=gok")
	g.does(nextID)
	s := g.s.Signage.Sources[0]
	if s.Format != signage.IMGWWarnings || s.Unit != "gok" || s.Area != (signage.Area{Code: "1418032", Latitude: 52.08, Longitude: 20.93}) || s.AlertFrom != signage.Orange {
		t.Errorf("got the source %+v, want IMGW's warnings for the unit, the area and the level chosen", s.Origin)
	}
	g.picks("source_list", string(s.ID))
	g.screenSays(signage.LeaseSources{Machine: "a"})
	told := signage.ReportSource{Machine: "a", Source: s.ID, Address: s.Address}
	g.screenSays(told)
	g.reads("Answered at " + phrase.Clock(g.now.Time().In(g.m.cfg.Zone)) + ": no warnings.")
	for _, told.Failure = range signage.Failures() {
		g.screenSays(told)
		if strings.Contains(g.all(), "screens.") {
			t.Errorf("%s has no text:\n%s", told.Failure, g.all())
		}
	}
	g.reads("No answer since", "Give a public address")

	told.Failure, told.Data = "", &signage.Data{Notes: []signage.Note{{Key: "feeds.note_unread_event", Pairs: []string{"Title", "Bal"}}}}
	g.screenSays(told)
	g.reads("See the notes.", "“Bal” was left out")

	told.Data = &signage.Data{Warnings: []signage.Warning{{ID: "1", Title: signage.Text{PL: "Burze"}, Level: signage.Red, From: g.now}}}
	g.screenSays(told)
	g.reads("Warning: Burze")
	g.press(alertID)
	g.picks("alerts", string(s.ID)+"/1")
	g.does("end")
	g.does("end")
	if g.s.Signage.Alerts[0].Ended == 0 {
		t.Error("the warning has not ended")
	}
	g.press(backID)
	g.does("remove")
	g.does("remove")
	if len(g.s.Signage.Sources) > 0 || g.m.Page().Name != "sources" {
		t.Errorf("got the sources %v and page %s, want none and the list of sources", g.s.Signage.Sources, g.m.Page().Name)
	}
}

func TestAnEditorAddsASourceInHerUnit(t *testing.T) {
	g := withScreens(t, plan.Grant{Role: plan.Editor, Units: []plan.UnitID{"gok"}})
	g.signInAs("anna", pins["anna"])
	g.press(string(section.Screens))
	g.press("sources")
	g.press("source_add")
	g.picks("source_kinds", "events")
	g.write("address", "ftp://gok.example/events")
	g.does(nextID)
	g.reads("Paste an address")
	g.write("name", "GOK")
	g.write("address", " webcal://gok.example/events.ics ")
	g.does(nextID)
	if s := g.s.Signage.Sources[0]; s.Unit != "gok" || s.Address != "https://gok.example/events.ics" {
		t.Errorf("got the source %+v, want the unit and the address entered", s.Origin)
	}
}

func TestOnlyWhoMayChangeASourceSeesItsWholeAddress(t *testing.T) {
	for unit, sees := range map[plan.UnitID]bool{"gok": true, "": false} {
		g := withScreens(t, plan.Grant{Role: plan.Editor, Units: []plan.UnitID{"gok"}})
		g.s.Signage.Sources = []signage.Source{{Origin: signage.Origin{
			ID: "s", Unit: unit, Name: "Kalendarz", Format: signage.ICalendar, Address: "https://me:s3cret@cal.example/s3cret/basic.ics?key=s3cret",
		}}}
		g.signInAs("anna", pins["anna"])
		g.press(string(section.Screens))
		g.press("sources")
		g.picks("source_list", "s")
		for range 2 {
			if shown := fmt.Sprint(g.m.Page()); strings.Contains(shown, "s3cret") != sees || !strings.Contains(shown, "cal.example") {
				t.Errorf("source of unit %q: got the page %s, want its host, and its secret shown: %v", unit, shown, sees)
			}
			g.m, _ = Update(g.m, page.Pressed{ID: "source_form"})
		}
	}
}

func TestProofOfPlayAsFiguresAndCSV(t *testing.T) {
	g := managingScreens(t)
	today := calendar.DateOf(g.now.Time(), time.UTC)
	old := today.AddDays(-100)
	old.Day = 10
	sum := signage.EditionID{Item: "1", Unit: "gok", Label: "=SUM(A1)"}
	g.screenSays(signage.ReportPlays{Machine: "foyer", Batch: "1", Plays: []signage.Play{
		{Edition: sum, Date: today, Tally: signage.Tally{Times: 10, Seconds: 90, Cut: 1}},
		{Edition: sum, Date: old, Tally: signage.Tally{Times: 500, Seconds: 6000}},
	}})
	g.press("plays")
	g.screenSays(signage.ReportPlays{Machine: "gate", Batch: "2", Plays: []signage.Play{
		{Edition: signage.EditionID{Item: "2"}, Date: today, Tally: signage.Tally{Times: 3, Seconds: 30}},
	}})
	g.reads("13 2.0 1 =SUM(A1) 10 1.5 1 Children’s work 3 0.5 0")
	g.picks("by", "=1")
	g.write("from", old.String())
	g.reads("13 2.0 1 foyer 10 1.5 1 gate 3 0.5 0")
	g.reads("Choose whole months")
	g.write("from", old.AddDays(-9).String())
	g.reads("513 102.0 1 foyer 510 101.5 1 gate 3 0.5 0")

	g.press("plays_save")
	dialog := g.sent[0].(page.ChooseFile)
	g.tell(page.FileChosen{ID: dialog.ID, Path: "/documents/plays.csv"})
	save := g.sent[1].(saving.Save)
	var file bytes.Buffer
	if err := files.CSV(&file, save.Document, "pl", func(t phrase.Text) string { return i18n.Localize("pl", t) }); err != nil {
		t.Fatal(err)
	}
	if want := today.String() + ";'=SUM(A1);foyer;GOK;10;1,5;1\r\n"; dialog.Folder != "/documents" || save.Format != saving.CSV || !strings.Contains(file.String(), want) {
		t.Errorf("%s in %s lacks %q:\n%s", save.Format, dialog.Folder, want, &file)
	}
	g.tell(saving.Saved{ID: save.ID, Path: save.Path})
	g.reads("/documents/plays.csv")
}

func TestAnAlertOvertakesSettingsWhoseAnswerIsLate(t *testing.T) {
	g := managingScreens(t)
	g.picks("screens", "foyer")
	for _, id := range []string{"screen_settings", "still", "same", "same"} {
		g.press(id)
	}
	late := g.sent[0].(feed.Send)
	g.sent = nil
	g.tell(feed.Answered{Tag: late.Tag, TimedOut: true})
	g.write("tags", "typed meanwhile")
	for _, want := range []int{1, 2} {
		g.confirmEvacuation()
		g.does("raise")
		if len(g.s.Signage.Alerts) != want {
			t.Fatalf("alert %d waits:\n%s", want, g.all())
		}
		g.press("end")
		g.press("end")
		g.sent = nil // this is never answered
	}
	g.press(backID)
	g.sent = []Intent{late}
	g.runIntents()
	if !g.s.Signage.Screens[0].Settings.Still || !g.s.Signage.Screens[1].Settings.Still {
		t.Errorf("got the screens %+v, want both without motion", g.s.Signage.Screens)
	}
	g.reads("Settings saved.", "typed meanwhile")
}

func TestTheSearchFindsScreensAndSourcesAndLosesNoSettings(t *testing.T) {
	g := managingScreens(t)
	g.screenSays(signage.SetSource{Origin: signage.Origin{ID: "s", Name: "Imprezy", Format: signage.ICalendar, Address: "https://gok.example/a.ics"}})
	find := func(text string) {
		g.tell(page.Pressed{ID: findID}, page.Typed{ID: page.SearchID, Text: text}, page.Picked{ID: page.SearchID})
	}
	find("imprezy")
	g.reads("gok.example")
	find("stairs")
	g.press("screen_settings")
	g.write("tags", "first floor")
	find("proof of play")
	g.reads("stairs", "first floor", "Save or discard")
}

func TestAHiddenLinkIsKeptOrPastedWhole(t *testing.T) {
	const hint = "https://cal.example/…basic.ics"
	for typed, saved := range map[string]bool{hint: true, hint + "x": false, "https://cal.example/new/basic.ics": true} {
		g := managingScreens(t)
		g.s.Signage.Sources = []signage.Source{{
			Origin: signage.Origin{ID: "s", Name: "Kalendarz", Format: signage.ICalendar, Address: hint},
			Link:   signage.Link{To: []string{"age1"}, Box: []byte("box")},
		}}
		g.tell(feed.Update{State: g.s, Now: g.now})
		g.press("sources")
		g.picks("source_list", "s")
		g.press("source_form")
		g.tell(page.Typed{ID: "address", Text: typed})
		g.press(nextID)
		g.runIntents()
		source, _ := g.s.Signage.Source("s")
		if field, _ := g.m.Page().Block("address"); field.Error.Empty() != saved || (source.Address == typed) != saved || source.Link.Sealed() != (source.Address == hint) {
			t.Errorf("%s: got the source %+v and the fault %v, want it saved: %v", typed, source, field.Error, saved)
		}
	}
}
