package flow_test

import (
	"reflect"
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/internal/window/devicesetup/flow"
	"okienko/office"
	"okienko/office/plan"
)

// device is a program being set up.
type device struct {
	t    *testing.T
	m    flow.Model
	used []flow.Settings
	kept []flow.Settings
	wish []flow.Intent // all other intents
}

func begin(t *testing.T, cfg flow.Config) *device {
	t.Helper()
	cfg.Machine = "m-2"
	if cfg.Saved == (flow.Settings{}) {
		cfg.Saved.IsNew = true // as without a file
	}
	a := &device{t: t, m: flow.New(cfg)}
	a.tell(flow.Begin{})
	return a
}

func (a *device) tell(msgs ...flow.Msg) {
	for _, msg := range msgs {
		var do []flow.Intent
		a.m, do = flow.Update(a.m, msg)
		for _, i := range do {
			switch i := i.(type) {
			case flow.Apply:
				a.used = append(a.used, i.Settings)
			case flow.Save:
				a.kept = append(a.kept, i.Settings)
			default:
				a.wish = append(a.wish, i)
			}
		}
	}
}

// record returns what was saved last.
func (a *device) record() flow.Settings {
	if len(a.kept) == 0 {
		return flow.Settings{}
	}
	return a.kept[len(a.kept)-1]
}

// receivePlan delivers an update from a connected office.
func (a *device) receivePlan(p plan.Plan) {
	s := office.New()
	s.Queue.Plan = p
	a.tell(feed.Update{State: s}, feed.Contact{Current: true})
}

// on checks which page is shown; "" is the program's own screen.
func (a *device) on(want string) {
	a.t.Helper()
	if got := a.m.Page().Name; got != want || a.m.IsAsking() != (want != "") {
		a.t.Errorf("on page %q, want %q", got, want)
	}
	if waits := want == "" || want == "connecting" || want == "forming"; a.m.NeedsSetUp() == waits {
		a.t.Errorf("on page %q the manager is told that it needs setting up: %t", want, waits)
	}
}

// wantAnswers checks the answers in effect.
func (a *device) wantAnswers(want flow.Settings) {
	a.t.Helper()
	if len(a.used) == 0 || !reflect.DeepEqual(a.used[len(a.used)-1], want) {
		a.t.Errorf("it is %+v, want %+v", a.used, want)
	}
}

func named(pl string) plan.Names { return plan.Names{PL: pl} }

// town has a hall, a kiosk and two desks.
func town() plan.Plan {
	return plan.Plan{
		Revision: 1, Name: named("Urząd"), Sites: []plan.Site{{ID: "main", Name: named("Ratusz")}},
		Departments: []plan.Department{{ID: "usc", Name: named("Stan cywilny")}},
		Desks:       []plan.Desk{{ID: "d2", Number: 2, Department: "usc"}, {ID: "d1", Number: 1, Department: "usc"}},
		Halls:       []plan.Hall{{ID: "main", Site: "main", Name: named("Parter")}},
		Kiosks:      []plan.Kiosk{{ID: "entrance", Site: "main", Name: named("Wejście")}},
	}
}

// city has another building with a hall and a kiosk of its own.
func city() plan.Plan {
	p := town()
	p.Sites = append(p.Sites, plan.Site{ID: "annex", Name: named("Filia")})
	p.Halls = append(p.Halls, plan.Hall{ID: "annex", Site: "annex", Name: named("Parter")})
	p.Kiosks = append(p.Kiosks, plan.Kiosk{ID: "annex", Site: "annex", Name: named("Wejście")})
	return p
}

func pick(row string) flow.Msg { return page.Picked{Row: row} }
func press(id string) flow.Msg { return page.Pressed{ID: id} }

func usualHall(id plan.HallID) flow.Settings {
	return flow.Settings{Hall: id, Layout: "hall", Paper: 80, Inches: 43}
}

func TestTheOnlyHallIsChosenAutomatically(t *testing.T) {
	a := begin(t, flow.Config{Role: "hall"})
	a.on("connecting")
	a.receivePlan(plan.Plan{})
	a.on("forming")
	a.receivePlan(town())
	a.on("")
	a.wantAnswers(usualHall("main"))
	if len(a.kept) != 1 || a.kept[0].Hall != "main" {
		t.Errorf("for the next start it keeps %+v, want the hall main", a.kept)
	}
}

func TestSeveralHallsAreAsked(t *testing.T) {
	a := begin(t, flow.Config{Role: "hall"})
	a.receivePlan(city())
	a.on("halls")
	b, _ := a.m.Page().Block("halls")
	if len(b.Rows) != 3 || b.Rows[1].Detail.Literal != "Filia" {
		t.Errorf("it offers %+v, want three rows, the second in Filia", b.Rows)
	}
	a.tell(pick("annex"))
	a.on("showing")
	a.tell(pick("window"), page.Typed{ID: "inches", Text: "55,5"}, press("next"))
	a.on("")
	a.wantAnswers(flow.Settings{Hall: "annex", Layout: "window", Paper: 80, Inches: 55.5})
}

func TestADisplayOverADesk(t *testing.T) {
	a := begin(t, flow.Config{Role: "hall"})
	a.receivePlan(city())
	a.tell(pick("main"), pick("desk"), press("next"))
	a.on("desks")
	a.tell(press("back"))
	a.on("showing")
	a.tell(press("next"), pick("2"))
	a.on("")
	if got := a.used[len(a.used)-1]; got.Layout != "desk" || got.Desk != 2 {
		t.Errorf("it is %+v, want the layout desk, at desk 2", got)
	}
}

// The next start needs no input.
func TestAnswersSurviveARestart(t *testing.T) {
	a := begin(t, flow.Config{Role: "hall", Saved: usualHall("annex")})
	a.on("")
	a.wantAnswers(usualHall("annex"))
	a.receivePlan(city())
	a.on("")
	if len(a.used) != 1 {
		t.Errorf("it begins anew: %+v, want 1 of them", a.used)
	}
	a.tell(feed.Contact{}) // a lost contact asks nothing
	a.on("")
}

// The display asks again, unless only one hall remains.
func TestARemovedHallIsAskedForAgain(t *testing.T) {
	for _, cfg := range []flow.Config{{Saved: usualHall("cellar")}, {FromFile: flow.Settings{Hall: "cellar"}}} {
		cfg.Role = "hall"
		a := begin(t, cfg)
		a.receivePlan(city())
		a.on("halls")
		a.receivePlan(town()) // while somebody reads
		a.on("halls")
		a.tell(pick("main"), press("next"))
		a.wantAnswers(usualHall("main"))
		a.receivePlan(town())
		a.on("")
		a = begin(t, cfg)
		a.receivePlan(town())
		a.on("")
		a.wantAnswers(usualHall("main"))
		none := town()
		none.Halls = nil
		a.receivePlan(none)
		a.on("no-hall")
		a.receivePlan(town())
		a.on("")
	}
}

func TestTheMachineFileDecides(t *testing.T) {
	a := begin(t, flow.Config{Role: "hall", FromFile: flow.Settings{Hall: "annex", Layout: "overflow", Inches: 32}, Saved: usualHall("main")})
	a.receivePlan(city())
	a.wantAnswers(flow.Settings{Hall: "annex", Layout: "overflow", Paper: 80, Inches: 32})
	a.tell(flow.Change{})
	a.on("by-file")
	a.tell(press("back"))
	a.on("")

	a = begin(t, flow.Config{Role: "hall", FromFile: flow.Settings{Hall: "annex"}})
	a.receivePlan(city())
	a.tell(flow.Change{}) // the file does not set the layout
	a.on("showing")
	a.tell(pick("window"), press("next"))
	a.wantAnswers(flow.Settings{Hall: "annex", Layout: "window", Paper: 80, Inches: 43})
	a.receivePlan(city())
	a.wantAnswers(flow.Settings{Hall: "annex", Layout: "window", Paper: 80, Inches: 43})
}

func TestAKioskAsksForItsPrinter(t *testing.T) {
	a := begin(t, flow.Config{Role: "kiosk"})
	a.receivePlan(plan.Plan{})
	a.on("forming")
	a.receivePlan(town())
	a.on("printers")
	a.tell(press("next"))
	a.on("printers") // nothing was typed
	a.tell(pick("none"))
	a.on("")
	a.wantAnswers(flow.Settings{Kiosk: "entrance", Printer: "none", Layout: "hall", Paper: 80, Inches: 43})
	a.tell(flow.Change{}, page.Typed{ID: "address", Text: " 10.0.0.9 "}, page.Chose{ID: "paper", Option: 1}, press("next"), press("next"), press("next"))
	a.wantAnswers(flow.Settings{Kiosk: "entrance", Printer: "tcp:10.0.0.9", Layout: "hall", Paper: 58, Inches: 43, KioskInches: 21.5, Mount: 800})
}

func TestTheQuestionsReopenInTheLanguageThatStaffWereReading(t *testing.T) {
	a := begin(t, flow.Config{Role: "kiosk", Languages: []string{"pl", "en"}, FollowsOfficeLang: true})
	a.receivePlan(town())
	a.tell(pick("none"), flow.Change{Lang: "en"})
	a.receivePlan(town())
	if got := a.m.Page().Lang; got != "en" {
		t.Errorf("they are in %q, want en", got)
	}
}

// The printer is tested before the kiosk adopts it.
func TestAPrinterIsFoundAndTried(t *testing.T) {
	a := begin(t, flow.Config{Role: "kiosk"})
	a.receivePlan(town())
	if len(a.wish) != 1 || a.wish[0] != (flow.FindPrinters{}) {
		t.Errorf("without being asked it looks for %+v, want only attached printers", a.wish)
	}
	a.tell(press("search"), press("search"), flow.Printers{More: true, Found: []flow.Printer{{Config: "tcp:10.0.0.9:9100", Name: "10.0.0.9"}}}, flow.Printers{})
	if len(a.wish) != 2 || a.wish[1] != (flow.FindPrinters{Network: true}) {
		t.Errorf("it looks for %+v, want a search of the network", a.wish)
	}
	a.tell(pick("tcp:10.0.0.9:9100"))
	a.on("printers-chosen")
	a.tell(page.Chose{ID: "paper", Option: 1}, press("test"))
	if try := a.wish[2]; try != (flow.TestTicket{Printer: "tcp:10.0.0.9:9100", Paper: 58, Office: "Urząd", Lang: "pl"}) {
		t.Errorf("it tries %+v, want a test on that printer, 58 mm wide", try)
	}
	a.tell(flow.Tested{Condition: "ok"}, press("next"))
	a.on("")
	a.wantAnswers(flow.Settings{Kiosk: "entrance", Printer: "tcp:10.0.0.9:9100", Layout: "hall", Paper: 58, Inches: 43})
}

func TestAFoundPrinterIsProposedOnlyToAKioskWithoutOne(t *testing.T) {
	found := flow.Printers{Found: []flow.Printer{{Config: "usb:locked", AccessDenied: true}, {Config: "tcp:new"}}}
	for name, c := range map[string]struct {
		before []flow.Msg
		want   string
	}{
		"a new kiosk":              {nil, "tcp:new"},
		"a typed address":          {[]flow.Msg{page.Typed{ID: "address", Text: "own"}}, "tcp:own"},
		"a chosen printer":         {[]flow.Msg{pick("tcp:own"), press("search")}, "tcp:own"},
		"no printer, on purpose":   {[]flow.Msg{pick("none"), flow.Change{}}, "none"},
		"no printer, and a search": {[]flow.Msg{pick("none"), flow.Change{}, press("search")}, "tcp:new"},
	} {
		a := kioskAfter(t, flow.Config{}, c.before...)
		a.tell(found, press("next"))
		if got := a.record().Printer; got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// TestAnAddressByTouch: a kiosk has no keyboard.
func TestAnAddressByTouch(t *testing.T) {
	a := begin(t, flow.Config{Role: "kiosk"})
	a.receivePlan(town())
	for _, key := range []string{"1", "0", ".", "0", ".", "0", ".", "8", "erase", "9"} {
		a.tell(press("key_" + key))
	}
	a.tell(press("next"))
	if got := a.used[len(a.used)-1].Printer; got != "tcp:10.0.0.9" {
		t.Errorf("it prints on %q, want %q", got, "tcp:10.0.0.9")
	}
}

// An abandoned question gives way to the residents' screen.
func TestAQuestionThatIsLeftOpen(t *testing.T) {
	wait := func(a *device, n int) {
		for range n {
			a.tell(flow.Waited{})
		}
	}
	a := begin(t, flow.Config{Role: "kiosk"})
	a.receivePlan(town())
	a.tell(pick("none"), flow.Change{})
	wait(a, 11)
	a.tell(press("key_1"))
	wait(a, 11)
	a.on("printers")
	wait(a, 1)
	a.on("")
	a.wantAnswers(flow.Settings{Kiosk: "entrance", Printer: "none", Layout: "hall", Paper: 80, Inches: 43})
}

func TestWhichKioskItIs(t *testing.T) {
	a := begin(t, flow.Config{Role: "kiosk"})
	a.receivePlan(city())
	a.on("kiosks")
	a.tell(pick("annex"), press("back"))
	a.on("kiosks")
	a.tell(pick("annex"), pick("none"))
	if got := a.used[len(a.used)-1]; got.Kiosk != "annex" {
		t.Errorf("it is %+v, want the kiosk annex", got)
	}
	// A kiosk with a printer issues tickets, whichever of the plan's kiosks it is.
	a = begin(t, flow.Config{Role: "kiosk", FromFile: flow.Settings{Printer: "tcp:10.0.0.9"}})
	a.receivePlan(city())
	a.on("")
	if got := a.used[len(a.used)-1]; got.Kiosk != "m-2" {
		t.Errorf("it is %+v, want the kiosk m-2", got)
	}
}
