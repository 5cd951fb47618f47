package view_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/internal/window/devicesetup/flow"
	"okienko/internal/window/pagetest"
	"okienko/office"
	"okienko/office/plan"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

func n(pl, en, uk string) plan.Names { return plan.Names{PL: pl, EN: en, UK: uk} }

// city is an office in two buildings.
var city = plan.Plan{
	Revision: 1, Name: n("Urząd Gminy Lesznowola", "Lesznowola Commune Office", "Адміністрація гміни Лешноволя"),
	Sites: []plan.Site{
		{ID: "main", Name: n("Urząd Gminy, ul. Gminna 60", "Commune Office, 60 Gminna St.", "Адміністрація гміни, вул. Ґмінна 60")},
		{ID: "annex", Name: n("Filia Mysiadło", "Mysiadło branch", "Філія Мисядло")},
	},
	Departments: []plan.Department{{ID: "c", Name: n("Referat Spraw Obywatelskich", "Citizens’ Affairs", "Відділ у справах громадян")}},
	Desks:       []plan.Desk{{ID: "d1", Number: 1, Department: "c"}, {ID: "d2", Number: 2, Department: "c"}, {ID: "d12", Number: 12, Department: "c"}},
	Halls: []plan.Hall{
		{ID: "main", Site: "main", Name: n("Główna poczekalnia", "Main waiting hall", "Головний зал очікування")},
		{ID: "up", Site: "main", Name: n("Poczekalnia na pierwszym piętrze", "First floor waiting hall", "Зал очікування на другому поверсі")},
		{ID: "annex", Site: "annex", Name: n("Poczekalnia", "Waiting hall", "Зал очікування")},
	},
	Kiosks: []plan.Kiosk{
		{ID: "entrance", Site: "main", Name: n("Biletomat przy wejściu", "Ticket kiosk at the entrance", "Талонний термінал біля входу")},
		{ID: "annex", Site: "annex", Name: n("Biletomat w filii", "Ticket kiosk of the branch", "Талонний термінал філії")},
	},
}

func planUpdate(p plan.Plan) flow.Msg {
	s := office.New()
	s.Queue.Plan = p
	return feed.Update{State: s}
}

func pick(row string) flow.Msg       { return page.Picked{Row: row} }
func press(id string) flow.Msg       { return page.Pressed{ID: id} }
func write(id, text string) flow.Msg { return page.Typed{ID: id, Text: text} }

// window returns a window connected to an office, after msgs.
func window(role string, msgs ...flow.Msg) flow.Model {
	return updated(flow.New(flow.Config{Role: role, Version: "0.3.540 (9beb424, 2026-11-20)", Languages: pagetest.Languages}), append([]flow.Msg{flow.Begin{}, feed.Contact{Current: true}}, msgs...)...)
}

func updated(m flow.Model, msgs ...flow.Msg) flow.Model {
	for _, msg := range msgs {
		m, _ = flow.Update(m, msg)
	}
	return m
}

var found = flow.Printers{Found: []flow.Printer{
	{Config: "usb:/dev/usb/lp0", Name: "EPSON TM-T20III"}, {Config: "usb:/dev/usb/lp1", Name: "Star TSP143", AccessDenied: true},
	{Config: "tcp:192.168.10.40:9100", Name: "192.168.10.40"},
}}

func kiosk(msgs ...flow.Msg) flow.Model {
	return window("kiosk", append([]flow.Msg{planUpdate(city), pick("entrance")}, msgs...)...)
}

func hall(msgs ...flow.Msg) flow.Model {
	return window("hall", append([]flow.Msg{planUpdate(city)}, msgs...)...)
}

// scenes returns a model for each page to be checked, by the name of its golden file.
func scenes() map[string]flow.Model {
	searching := found
	searching.More = true
	onPaper := func(msgs ...flow.Msg) flow.Model {
		return kiosk(append([]flow.Msg{found, pick("usb:/dev/usb/lp0")}, msgs...)...)
	}

	withUnits := city
	withUnits.Units = []plan.Unit{
		{ID: "gok", Name: n("Gminny Ośrodek Kultury", "Culture Centre", "Центр культури")},
		{ID: "cs", Site: "annex", Name: n("Centrum Sportu", "Sports Centre", "Спортивний центр")},
	}
	noHall := city
	noHall.Halls = nil

	byFile := flow.New(flow.Config{Role: "hall", Languages: pagetest.Languages, FromFile: flow.Settings{Hall: "main", Layout: "hall"}})
	withoutPIN := flow.New(flow.Config{Role: "kiosk", Languages: pagetest.Languages, NeedsPIN: true})
	noDesktop := updated(flow.New(flow.Config{Role: "kiosk", Languages: pagetest.Languages, OwnsOutputs: true}),
		flow.Begin{}, feed.Contact{Current: true}, planUpdate(city), pick("entrance"), pick("none"), flow.Change{}, pick("none"), flow.Monitors{Count: 2})
	loudspeakers := flow.Outputs{Loudspeakers: []flow.Loudspeaker{
		{ID: "socket", Name: "Built-in Audio: Analog Stereo Output", InUse: true}, {ID: "hdmi", Name: "Built-in Audio: Digital Stereo (HDMI 2) Output"},
	}}

	return map[string]flow.Model{
		"diagonal":         updated(noDesktop, write("inches", "55")),
		"height":           updated(noDesktop, press("next"), write("height", "100")),
		"outputs":          updated(noDesktop, press("outputs"), loudspeakers),
		"staff-pin":        updated(withoutPIN, flow.Begin{}, feed.Contact{Current: true}, planUpdate(city), pick("entrance"), pick("none"), write("pin", "48")),
		"connecting":       window("hall"),
		"no-answer":        window("hall", flow.Waited{}, flow.Waited{}, flow.Waited{}),
		"trouble":          window("kiosk", feed.Contact{Trouble: feed.PortTaken}),
		"forming":          window("hall", planUpdate(plan.Plan{})),
		"no-hall":          window("hall", planUpdate(noHall)),
		"by-file":          updated(byFile, flow.Begin{}, feed.Contact{Current: true}, planUpdate(city), flow.Change{}),
		"kiosks":           window("kiosk", planUpdate(city)),
		"printers-none":    kiosk(),
		"printers":         kiosk(searching, write("address", "192.168.1.4")),
		"printers-nothing": kiosk(press("search"), flow.Printers{}),
		"printers-again":   kiosk(pick("none"), flow.Change{}, write("address", "a b"), press("next")),
		"paper":            onPaper(flow.Monitors{Count: 2}),
		"paper-done":       onPaper(press("test"), flow.Tested{Condition: "busy"}, press("model"), flow.Tested{Condition: "ok"}),
		"paper-failed":     onPaper(press("test"), flow.Tested{Condition: "no-answer"}),
		"units":            window("hall", planUpdate(withUnits), pick("(none)"), press("next")),
		"halls":            hall(),
		"showing":          hall(pick("main"), flow.Monitors{Count: 2}),
		"showing-inches":   hall(pick("main"), pick("window"), write("inches", "big"), press("next")),
		"desks":            hall(pick("main"), pick("desk"), press("next")),
	}
}

func inLanguage(m flow.Model, lang string) flow.Model {
	for m.Page().Lang != lang {
		m = updated(m, press(page.LanguageID))
	}
	return m
}

func TestPictures(t *testing.T) {
	for name, m := range scenes() {
		w := pagetest.Open(t, widgets.Day, 1100, 720)
		for _, lang := range pagetest.Languages {
			w.CheckGolden(t, name+"-"+lang, inLanguage(m, lang).Page())
		}
		w = pagetest.Open(t, widgets.Contrast, 1100, 720)
		w.CheckGolden(t, name+"-contrast", updated(m, press(page.ContrastID)).Page())
	}
}

// Pages fit the minimum window size and portrait panels.
func TestPagesFit(t *testing.T) {
	for name, m := range scenes() {
		for _, size := range []fyne.Size{{Width: 1100, Height: 720}, {Width: 1000, Height: 680}, {Width: 1080, Height: 1920}, {Width: 720, Height: 1280}} {
			w := pagetest.Open(t, widgets.Day, size.Width, size.Height)
			for _, lang := range pagetest.Languages {
				w.Check(t, name+" "+lang, inLanguage(m, lang).Page())
			}
		}
	}
}

func TestANarrowKioskShowsTheExampleOfAnAddress(t *testing.T) {
	w := pagetest.Open(t, widgets.Day, 720, 1280)
	w.Show(scenes()["printers-none"].Page())
	if !w.ShowsText("Albo wpisz adres, na przykład 192.168.1.40") {
		t.Error("the label is cut")
	}
	golden.Screen(t, "printers-narrow", w.Canvas, w.Screenshot)
}

// TestUpright compares the fullest page on a portrait kiosk with its golden file.
func TestUpright(t *testing.T) {
	w := pagetest.Open(t, widgets.Day, 1080, 1920)
	w.CheckGolden(t, "printers-upright", scenes()["printers"].Page())
}

func TestTheFocusMovesToAPrinterThatTheSearchHasFound(t *testing.T) {
	w := pagetest.Open(t, widgets.Day, 1100, 720)
	m := kiosk(press("search"))
	w.Show(m.Page())
	m = updated(m, flow.Printers{Found: found.Found[1:]})

	for _, want := range []flow.Msg{page.Picked{ID: "printers", Row: "tcp:192.168.10.40:9100"}, press("next")} {
		w.Show(m.Page())
		w.Sent = nil
		w.Press("Enter")
		if len(w.Sent) != 1 || w.Sent[0] != want {
			t.Fatalf("Enter sends %+v, want %+v", w.Sent, want)
		}
		m = updated(m, want)
	}
}
