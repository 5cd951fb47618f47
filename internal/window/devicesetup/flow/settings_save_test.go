package flow_test

import (
	"slices"
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/internal/window/devicesetup/flow"
	"okienko/office/machines"
)

// walkOff is two minutes without input.
var walkOff = slices.Repeat([]flow.Msg{flow.Waited{}}, 12)

// abandon leaves a change of the settings while the office is out of reach, and checks them then and after a restart.
func abandon(t *testing.T, cfg flow.Config, want flow.Settings, msgs ...flow.Msg) {
	t.Helper()
	a := begin(t, cfg)
	a.kept = []flow.Settings{cfg.Saved}
	a.receivePlan(city())
	a.tell(slices.Concat([]flow.Msg{flow.Change{}, feed.Contact{}}, msgs)...)
	cfg.Saved = a.record()
	begin(t, cfg).wantAnswers(want)
	a.tell(walkOff...)
	a.on("")
	a.wantAnswers(want)
}

func TestAnUnfinishedChangeNeverReplacesAWorkingPrinter(t *testing.T) {
	working := flow.Settings{Kiosk: "entrance", Printer: "tcp:one", PrinterModel: "clone", ReportsStatus: true, Paper: 80, Layout: "hall", Inches: 43}
	other, narrow, measured := working, working, working
	other.Printer, other.PrinterModel, other.ReportsStatus = "tcp:two", "", false
	narrow.Paper, measured.KioskInches = 58, 21.5
	one, two, test, next := pick("tcp:one"), pick("tcp:two"), press("test"), press("next")
	printed, off := flow.Tested{Condition: "ok"}, flow.Tested{Condition: "no-answer"}
	for name, c := range map[string]struct {
		msgs []flow.Msg
		want flow.Settings
	}{
		"another is touched":         {[]flow.Msg{two}, working},
		"another is off":             {[]flow.Msg{two, test, off, next}, working},
		"its ticket is not approved": {[]flow.Msg{two, test, printed}, working},
		"another model is tried":     {[]flow.Msg{one, test, printed, press("model"), printed}, working},
		"its own is off":             {[]flow.Msg{one, test, off, next}, working},
		"back to its own":            {[]flow.Msg{two, one, next}, working},
		"none, and a measure":        {[]flow.Msg{pick("none"), next}, measured},
		"its own answers late":       {[]flow.Msg{one, test, two, printed, next}, working},
		"another roll":               {[]flow.Msg{one, page.Chose{ID: "paper", Option: 1}, next}, narrow},
		"its ticket is approved":     {[]flow.Msg{two, test, printed, next}, other},
	} {
		t.Run(name, func(t *testing.T) { abandon(t, flow.Config{Role: "kiosk", Saved: working}, c.want, c.msgs...) })
	}
}

func TestAnUnfinishedChangeLeavesADisplayItsCalls(t *testing.T) {
	cfg := flow.Config{Role: "hall", Saved: usualHall("main")}
	abandon(t, cfg, usualHall("main"), pick("(none)"))
	abandon(t, cfg, usualHall("annex"), pick("annex"), pick("desk"), press("next"))
}

func TestAChoiceOfOutputsIsKeptUnlessItFails(t *testing.T) {
	a := begin(t, flow.Config{Role: "hall", OwnsOutputs: true})
	a.receivePlan(town())
	a.tell(flow.Change{}, press("outputs"), flow.Outputs{Rotation: "inverted"})
	for i, msg := range []flow.Msg{press("turn"), pick("hdmi"), press("turn"), pick("gone")} {
		a.tell(msg)
		a.tell(flow.Outputs{Asked: a.wish[len(a.wish)-1].(flow.SetOutputs), Failed: i >= 2})
	}
	a.tell(flow.RemoteSetup{Setup: machines.Setup{Hall: "main", Layout: "window", Diagonal: 430}})
	if got := a.record(); got.Rotation != "left" || got.Loudspeaker != "hdmi" || got.Layout != "window" {
		t.Errorf("got %+v, want left and hdmi, with the layout from Management", got)
	}
}

func TestAKioskKeepsItsPlaceIfItsFileNamesAnUnknownOne(t *testing.T) {
	a := begin(t, flow.Config{Role: "kiosk", FromFile: flow.Settings{Kiosk: "m-2"}})
	a.receivePlan(city())
	a.tell(pick("annex"), pick("none"))
	a.receivePlan(city())
	if got := a.used[len(a.used)-1].Kiosk; got != "annex" {
		t.Errorf("it is %s, want annex", got)
	}
}

func TestAKioskLeftInItsFirstSetUpLetsNoResidentChooseThePIN(t *testing.T) {
	a := begin(t, flow.Config{Role: "kiosk", NeedsPIN: true})
	a.receivePlan(town())
	a.tell(pick("tcp:one"), press("next"))
	a.tell(walkOff[1:]...)
	a.on("staff-pin")
	a.tell(flow.Waited{})
	a.on("")
	if len(a.used) != 1 || a.used[0].Printer != "tcp:one" {
		t.Errorf("it works with %+v, want tcp:one", a.used)
	}
}

func TestAKioskLeftWithoutAPrinterWorksAndAsksForNoPIN(t *testing.T) {
	cfg := flow.Config{Role: "kiosk", NeedsPIN: true}
	a := begin(t, cfg)
	a.tell(walkOff...) // waiting for the office does not count
	a.receivePlan(town())
	a.tell(walkOff[1:]...)
	a.on("printers")
	a.tell(flow.Waited{})
	if len(a.used) != 1 || a.used[0].Printer != flow.NoPrinter {
		t.Fatalf("it works with %+v, want no printer", a.used)
	}
	cfg.Saved = a.record()
	for _, kiosk := range []*device{a, begin(t, cfg)} { // also after a restart
		kiosk.receivePlan(town())
		kiosk.on("")
		kiosk.tell(flow.Change{}, pick("tcp:one"), press("next"))
		kiosk.on("diagonal")
	}
}

func TestAKioskLeftWithoutAPlaceWaitsForItAndAsksForNoPIN(t *testing.T) {
	for idle, want := range map[int]string{len(walkOff) - 1: "staff-pin", len(walkOff): ""} {
		a := begin(t, flow.Config{Role: "kiosk", NeedsPIN: true})
		a.receivePlan(city())
		a.tell(walkOff[:idle]...)
		restarted := begin(t, flow.Config{Role: "kiosk", NeedsPIN: true, Saved: a.record()})
		restarted.receivePlan(city())
		for _, kiosk := range []*device{a, restarted} {
			kiosk.on("kiosks")
			kiosk.tell(pick("annex"), pick("none"))
			kiosk.on(want)
		}
	}
}
