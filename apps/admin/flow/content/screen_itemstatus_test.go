package content_test

import (
	"slices"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestOnTheScreenIsSaidOnlyOnceTheScreenHasReportedIt(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.ReportScreens("foyer", "library")
	publish(w, "Koncert")
	w.WantText("Koncert opublikowane")
	w.Advance(time.Minute)
	w.ReportScreens("foyer", "library")
	w.WantText("Koncert na ekranach")
	equal(t, "while only another unit's screen is dead", statusLine(w), "")
	w.Advance(5 * time.Second)
	w.ReportScreens("library")
	equal(t, "during a restart", statusLine(w), "")
	w.Advance(time.Minute)
	w.ReportScreens("library")
	w.WantText("Koncert na 1 z 2")
	equal(t, "later", statusLine(w), "Ekran „Foyer” nie odpowiada od 23 listopada, 10:43. Sprawdź zasilanie i kabel sieciowy.")
	w.Advance(time.Minute)
	w.ReportScreens()
	w.WantText("Koncert ekran nie działa")
	w.Press("why")
	w.WantText("Ekran nie odpowiada.")
	for _, v := range w.State.Signage.Screens {
		v.Settings.Lit.Parts = []signage.DayPart{{From: 16 * 60, To: 20 * 60}}
		w.ApplyCommand(signage.SetScreen{Screen: v.ID, Settings: v.Settings})
	}
	equal(t, "outside the screens' hours", statusLine(w), "")
}

func TestAUnitsScreenMayBeOffWhileTheUnitIsClosed(t *testing.T) {
	morning := []signage.DayPart{{From: 7 * 60, To: 12 * 60}}
	for name, c := range map[string]struct {
		opens, closes   calendar.TimeOfDay
		lit             []signage.DayPart
		warned, advised bool
	}{
		"open":                      {opens: 8, closes: 18, warned: true},
		"not open yet":              {opens: 12, closes: 18},
		"lit before its unit opens": {opens: 12, closes: 18, lit: morning, warned: true},
		"only the screen has hours": {lit: morning, warned: true},
		"no hours are known":        {warned: true, advised: true},
	} {
		w := contenttest.Open(t, true)
		today := &w.State.Queue.Plan.Units[0].Hours.Week[time.Monday]
		today.From, today.To = c.opens*60, c.closes*60
		w.State.Signage.Screens[1].Settings.Lit.Parts = c.lit
		w.State.Machines.Machines[2].Processes = []machines.Process{{Place: "hall-1"}}
		w.Restart()
		w.ReportScreens("foyer", "library", "pool")
		w.Advance(2 * time.Minute)
		w.ReportScreens("foyer", "pool")
		got := []bool{isWarned(w, contenttest.Editor, "„Biblioteka” nie"), isWarned(w, manager, "Biblioteka: program")}
		w.Press(string(section.Attention))
		fault, _ := w.Model.Page().Block("fault/library")
		equal(t, name, append(got, fault.Hint.Key == "screens.give_hours"), []bool{c.warned, c.warned, c.advised})
	}
}

func TestANoticeWithoutAScreenProposesToStandBesideTheQueue(t *testing.T) {
	w := contenttest.Open(t, false)
	w.ApplyCommand(signage.SetScreen{Screen: "pool", Settings: signage.Settings{Brightness: 50}})
	settings := func() signage.Settings {
		v, _ := w.State.Signage.Screen("pool")
		return v.Settings
	}
	w.Press("tab_content")
	equal(t, "proposed without a notice", w.HasControl("beside:pool"), false)
	publish(w, "Witamy")
	w.WantText("bez ekranu", "tylko kolejkę", "mniej miejsca")
	equal(t, "the layout after publishing", settings().Layout, signage.QueueAlone)
	w.Press("beside:pool")
	equal(t, "the settings", settings(), signage.Settings{Layout: signage.Beside, Brightness: 50})
	equal(t, "shown", w.ShownTitle("pool"), "Witamy")
	equal(t, "proposed once the notice has a screen", w.HasControl("beside:pool"), false)
}

func TestAnEditorIsToldWhoCanMakeRoomBesideTheQueue(t *testing.T) {
	w := as(t, contenttest.Editor)
	for _, id := range []signage.ScreenID{"foyer", "library"} {
		w.State.Signage.Screens = slices.Clone(w.State.Signage.Screens)
		i := slices.IndexFunc(w.State.Signage.Screens, func(v signage.Screen) bool { return v.ID == id })
		w.State.Signage.Screens[i].Settings.Layout = signage.QueueAlone
	}
	publish(w, "Witamy")
	w.WantText("tylko kolejkę", "Może to zmienić informatyk.")
	equal(t, "proposed", w.HasControl("beside:foyer"), false)
}

func TestTickingAScreenUnticksItsUnit(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Ferie")
	w.TickScreens("screen:library")
	w.WantText("Na 1 ekranie: Biblioteka.")
}

func TestANoticeThatClosesChangesTheUnitsHoursUntilItIsTakenDown(t *testing.T) {
	w := as(t, contenttest.Editor)
	p := w.State.Queue.Plan
	p.Units = slices.Clone(p.Units)
	for d := range p.Hours.Week {
		p.Hours.Week[d].From, p.Hours.Week[d].To = 8*60, 16*60
	}
	p.Units[0].Hours.Week = p.Hours.Week
	p.Revision++
	w.ApplyCommand(queue.AdoptPlan{Plan: p})

	open := func() (all []bool) {
		isOpen := func(unit plan.UnitID, at queue.Moment) bool {
			return w.Draws[len(w.Draws)-1].On(calendar.DateOf(at.Time(), contenttest.Zone)).Unit(unit).Includes(at.Time().In(contenttest.Zone))
		}
		for _, at := range []queue.Moment{w.Now, w.Now.Add(day), w.Now.Add(2 * day)} {
			all = append(all, isOpen("gok", at))
		}
		return append(all, isOpen("", w.Now))
	}

	w.Press("closed_today")
	w.Type("title", "Remont")
	w.Press("publish")
	equal(t, "open on three days, and the office", open(), []bool{false, true, true, true})

	const usual = "08:00-16:00"
	for typed, want := range map[string][]string{
		"piątek 15-18":              {usual, "08:00-15:00"},
		"Friday 15-18":              {usual, "08:00-15:00"},
		"27.11 15:00":               {usual, "08:00-15:00"},
		"27.11 8-10":                {usual, "10:00-16:00"},
		"27.11 12-13":               {usual, "08:00-12:00, 13:00-16:00"},
		"27.11 17-19":               {usual, usual},
		"26.11 14:00 - 27.11 10:00": {"08:00-14:00", "10:00-16:00"},
	} {
		w.Press("edit")
		w.Type("at", typed)
		w.Press("publish")
		shown := w.Draws[len(w.Draws)-1]
		thursday := calendar.DateOf(w.Now.Time(), contenttest.Zone).AddDays(3)
		equal(t, typed, []string{shown.On(thursday).Unit("gok").Hours.String(), shown.On(thursday.AddDays(1)).Unit("gok").Hours.String()}, want)
	}

	w.Press("edit")
	w.Type("at", "w każdy wtorek o 17", "until", "30.12")
	w.Press("publish")
	w.WantText("Wpisz, kiedy jest nieczynne")

	w.Type("at", "23-24.11")
	w.Press("publish")
	equal(t, "closed for two days", open(), []bool{false, false, true, true})
	w.Press("withdraw")
	equal(t, "taken down", open(), []bool{true, true, true, true})
}

func TestTheEditorSaysHowLongAPageStays(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "E-booki")
	w.Press("part_more")
	for typed, want := range map[string]string{"": "10", "5": "10", "30": "30"} {
		w.Type("seconds", typed)
		b, _ := w.Model.Page().Block("seconds")
		equal(t, "the hint for "+typed, b.Hint, phrase.T("editor.seconds_hint", "Seconds", want))
	}
}
