package flow_test

import (
	"slices"
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/window/devicesetup/flow"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
)

// receiveSetup delivers an office with two halls and two kiosks, which has these set-ups.
func (a *device) receiveSetup(role machines.Role, level int, setups ...machines.Setup) {
	s := office.New()
	s.Queue.Plan = plan.Plan{Revision: 1, Halls: []plan.Hall{{ID: "main"}, {ID: "upstairs"}}, Kiosks: []plan.Kiosk{{ID: "door"}, {ID: "side"}}}
	s.Machines = machines.State{Level: level, Machines: []machines.Machine{{ID: "m-2", Role: role}}, Setups: setups}
	a.tell(feed.Update{State: s}, feed.Contact{Current: true})
}

func (a *device) reports() (list []machines.Setup) {
	for _, i := range a.wish {
		if send, is := i.(feed.Send); is {
			list = append(list, send.Command.(machines.ReportSetup).Setup)
		}
	}
	return list
}

func TestADisplayReportsNoDiagonalUntilOneIsGiven(t *testing.T) {
	a := begin(t, flow.Config{Role: "hall", FromFile: flow.Settings{Hall: "main"}})
	a.receiveSetup(machines.Hall, office.Level)
	a.wantAnswers(usualHall("main"))

	for _, diagonal := range []int{0, 430} {
		a.tell(flow.RemoteSetup{Setup: machines.Setup{Hall: "main", Layout: "window", Diagonal: diagonal}})
	}
	var got []int
	for _, report := range a.reports() {
		got = append(got, report.Diagonal)
	}
	if want := []int{0, 0, 430}; !slices.Equal(got, want) {
		t.Errorf("it has reported the diagonals %v, want %v", got, want)
	}
}

func TestADisplayThatReplacesAnotherAsksNothing(t *testing.T) {
	a := begin(t, flow.Config{Role: "hall"})
	a.receiveSetup(machines.Hall, feature.DeviceSetups, machines.Setup{Machine: "m-2", Hall: "upstairs", Layout: "window", Diagonal: 215})
	a.on("")
	a.wantAnswers(flow.Settings{Hall: "upstairs", Layout: "window", Inches: 21.5, Paper: 80})
	if len(a.kept) != 1 || len(a.reports()) > 0 {
		t.Errorf("it keeps %v and reports %v, want one saved and none reported", a.kept, a.reports())
	}
}

func TestAKioskThatReplacesAnotherProposesItsAnswers(t *testing.T) {
	a := begin(t, flow.Config{Role: "kiosk"})
	a.receiveSetup(machines.Kiosk, office.Level, machines.Setup{Machine: "m-2", Kiosk: "side", Printer: "tcp:printer", Paper: 58, PrinterModel: "clone", Diagonal: 156, Mount: 850})
	a.on("printers-chosen")
	a.tell(press("next"), press("next"), press("next"))
	a.wantAnswers(flow.Settings{Kiosk: "side", Printer: "tcp:printer", Paper: 58, Layout: "hall", Inches: 43, PrinterModel: "clone", KioskInches: 15.6, Mount: 850})
	if got := a.reports(); len(got) > 0 {
		t.Errorf("it reports %+v, want nothing new", got)
	}
}

func TestAnswersAreReportedOnceTheOfficeTakesThem(t *testing.T) {
	a := begin(t, flow.Config{Role: "kiosk", Saved: flow.Settings{Kiosk: "door", Printer: "tcp:printer", PrinterModel: "clone", Mount: 850}})
	a.receiveSetup(machines.Kiosk, feature.DeviceSetups-1)
	a.receiveSetup(machines.Desk, feature.DeviceSetups)
	if got := a.reports(); len(got) > 0 {
		t.Fatalf("too early, or from a desk: %v, want none", got)
	}
	a.receiveSetup(machines.Kiosk, feature.DeviceSetups)
	a.receiveSetup(machines.Kiosk, feature.DeviceSetups)
	if got, want := a.reports(), []machines.Setup{{Machine: "m-2", Kiosk: "door", Printer: "tcp:printer", Paper: 80}}; !slices.Equal(got, want) {
		t.Errorf("it reports %v, want %v", got, want)
	}
	a.tell(feed.Answered{TimedOut: true})
	if len(a.reports()) != 2 {
		t.Errorf("after the report was lost, it has sent %v, want 2 of them", a.reports())
	}
	a.tell(feed.Answered{})
	if len(a.reports()) != 2 {
		t.Errorf("after an answer, it has sent %v, want 2 of them", a.reports())
	}
}

func TestASuccessorInheritsFieldByField(t *testing.T) {
	old := machines.Setup{Machine: "m-2", Hall: "upstairs", Layout: "window", Diagonal: 215, Monitor: 2, Rotation: "left", Loudspeaker: "old/hdmi"}
	a := begin(t, flow.Config{Role: "hall", FromFile: flow.Settings{Hall: "main"}, Saved: flow.Settings{IsNew: true, Loudspeaker: "own"}})
	a.receiveSetup(machines.Hall, office.Level, old)
	a.wantAnswers(flow.Settings{Hall: "main", Layout: "window", Inches: 21.5, Paper: 80})
	want := flow.Settings{Layout: "window", Inches: 21.5, Monitor: 2, Rotation: "left", Loudspeaker: "own"}
	if a.record() != want || a.wish[0] != (flow.UseMonitor{Number: 2}) {
		t.Errorf("it keeps %+v and asks for %+v, want %+v and monitor 2", a.record(), a.wish, want)
	}
}

func TestAModelIsInheritedOnlyWithItsPrinter(t *testing.T) {
	for printer, isSame := range map[string]bool{"tcp:old": true, "tcp:new": false} {
		a := begin(t, flow.Config{Role: "kiosk", FromFile: flow.Settings{Printer: printer}})
		a.receiveSetup(machines.Kiosk, office.Level, machines.Setup{Machine: "m-2", Printer: "tcp:old", PrinterModel: "clone", ReportsStatus: true, Mount: 850})
		if got := a.used[len(a.used)-1]; got.Mount != 850 || (got.PrinterModel == "clone") != isSame || got.ReportsStatus != isSame {
			t.Errorf("got %+v, want the old height, and the old model: %t", got, isSame)
		}
	}
}

func TestADeviceDoesNotInheritFromItself(t *testing.T) {
	a := begin(t, flow.Config{Role: "hall", Saved: usualHall("main")})
	a.receiveSetup(machines.Hall, office.Level, machines.Setup{Machine: "m-2", Hall: "main", Unit: "given-up"})
	a.wantAnswers(usualHall("main"))
}

func TestOutputsAreReportedOnlyAtTheirLevel(t *testing.T) {
	for _, level := range []int{feature.DeviceOutputs - 1, feature.DeviceOutputs} {
		a := begin(t, flow.Config{Role: "kiosk", Saved: flow.Settings{Printer: "tcp:one", PrinterModel: "clone", ReportsStatus: true, Monitor: 2, Rotation: "left", Loudspeaker: "hdmi"}})
		a.receiveSetup(machines.Kiosk, level)
		if got := office.Needs(machines.ReportSetup{Setup: a.reports()[0]}); got != level {
			t.Errorf("the report needs level %d, want %d", got, level)
		}
	}
}
