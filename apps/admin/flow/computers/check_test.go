package computers

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/signage"
)

// checkedOffice is a small office that was set up by the handbook an hour ago.
type checkedOffice struct {
	state   machines.State
	health  map[machines.ID]*MachineStatus
	reports map[string]*remote.Status // by machine and program
}

func byTheHandbook() *checkedOffice {
	started := noon.Add(-time.Hour)
	o := &checkedOffice{state: machines.State{Level: office.Level}, health: map[machines.ID]*MachineStatus{}, reports: map[string]*remote.Status{}}

	add := func(id machines.ID, name string, role machines.Role, keeps bool, window remote.Status, others ...string) {
		one := machines.Machine{ID: id, Name: name, Role: role, Keeps: keeps, StaysOn: keeps, Level: office.Level}
		one.Processes = []machines.Process{{Place: string(role) + "-1"}}
		o.state.Machines = append(o.state.Machines, one)
		if keeps {
			o.health[id] = &MachineStatus{ID: id, Reachable: true, Started: started, DiskFree: 50e9}
		}
		for _, program := range append(others, string(role)) {
			s := remote.Status{}
			if program == string(role) {
				s = window
			}
			s.Machine, s.Program, s.Started, s.DiskFree = id, program, started, 50e9
			o.reports[string(id)+"/"+program] = &s
		}
	}

	speaking := remote.Status{Sound: remote.SoundOK, HasPlayed: true, Voices: "pl en uk", Synthesisers: "espeak-ng"}
	kiosk := speaking
	kiosk.Printer, kiosk.Touch, kiosk.Keys, kiosk.TestTicket = "ok", remote.Passed, remote.Passed, remote.Passed

	add("a", "Zofia Nowak", machines.Admin, true, remote.Status{}, remote.Service)
	add("k", "Front door", machines.Kiosk, true, kiosk, remote.Service, remote.Watchdog)
	add("h", "Ground floor", machines.Hall, true, speaking, remote.Service, remote.Watchdog)
	add("d", "Anna Kowalska", machines.Desk, false, remote.Status{Sound: remote.SoundOK, Keys: remote.Passed})
	return o
}

func (o *checkedOffice) switchOff(id machines.ID) {
	for key, s := range o.reports {
		if s.Machine == id {
			delete(o.reports, key)
		}
	}
	if c := o.health[id]; c != nil {
		c.Reachable = false // the rest stays as it was last reported
	}
}

func (o *checkedOffice) moveOutput() {
	o.reports["h/hall"].Output = "Socket"
	o.reports["h/hall"].UsualOutput = "Television"
}

func (o *checkedOffice) losePrinter(address string) {
	o.state.Setups = []machines.Setup{{Machine: "k", Printer: address}}
	o.reports["k/kiosk"].Printer = "no-answer"
}

func (o *checkedOffice) open(t *testing.T) *manager {
	w, h, p := open(t), Health{Known: true}, Programs{}
	w.hear(o.state)
	for _, c := range o.health {
		h.Machines = append(h.Machines, *c)
	}
	for _, s := range o.reports {
		p.Running = append(p.Running, *s)
	}
	w.tell(h, p)
	return w
}

// verdicts returns a machine's check as "topic:verdict", with the topic alone if it is good.
func (w *manager) verdicts(id machines.ID) string {
	var all []string
	for _, l := range w.m.check(w.m.machineOf(signage.ScreenID(id))) {
		all = append(all, strings.TrimSuffix(l.topic+":"+string(l.verdict), ":good"))
	}
	return strings.Join(all, " ")
}

// toldOfMachines returns the causes of the warnings about faults of single machines.
func (w *manager) toldOfMachines() (causes []string) {
	for _, c := range w.m.Warnings(w.window) {
		if strings.ContainsAny(c.Cause, "./") && !strings.HasPrefix(c.Cause, "place/") {
			causes = append(causes, c.Cause)
		}
	}
	return causes
}

func TestAnOfficeSetUpByTheHandbookHasNoFault(t *testing.T) {
	o := byTheHandbook()
	o.health["a"].FastStartup = true // as Windows comes
	o.reports["d/desk"].Sound = remote.NoSound
	w := o.open(t)
	if told := w.toldOfMachines(); told != nil {
		t.Errorf("got the concerns %q, want none", told)
	}
	for id, want := range map[machines.ID]string{
		"a": "graphics sleep clock disk start:unknown network",
		"k": "graphics sound voice printer touch keypad sleep clock disk start:unknown network",
		"h": "graphics sound voice sleep clock disk start:unknown network",
		"d": "graphics sound:optional keys clock disk network",
	} {
		if got := w.verdicts(id); got != want {
			t.Errorf("%s: got %q, want %q", id, got, want)
		}
	}
}

func TestEachFindingNamesItsRemedy(t *testing.T) {
	type o = *checkedOffice
	for _, c := range []struct {
		id      machines.ID
		topic   string
		verdict verdict
		says    string
		change  func(o)
	}{
		{"k", "graphics", faulty, "graphics driver", func(o o) { o.reports["k/watchdog"].Crashes = 1 }},
		{"h", "graphics", unknown, "Switch it on", func(o o) { o.reports["h/watchdog"].NoMonitor = true }},
		{"h", "sound", unknown, "button below", func(o o) { o.reports["h/hall"].HasPlayed = false }},
		{"d", "sound", unknown, "played nothing", func(o) {}},
		{"h", "sound", faulty, "Unmute it", func(o o) { o.reports["h/hall"].Sound, o.reports["h/hall"].Muted = remote.NoSound, true }},
		{"h", "sound", unknown, "only 15%. Turn it up", func(o o) { o.reports["h/hall"].Volume = 15 }},
		{"h", "sound", unknown, "80%", func(o o) { o.reports["h/hall"].Volume, o.reports["h/hall"].HasPlayed = 80, false }},
		{"k", "sound", good, "15%", func(o o) { o.reports["k/kiosk"].Volume = 15 }},
		{"h", "sound", faulty, "Connect a loudspeaker", func(o o) { o.reports["h/hall"].Sound = remote.NoSound }},
		{"h", "sound", good, "Output: “Television”", func(o o) { o.reports["h/hall"].Output = "Television" }},
		{"h", "sound", unknown, "“Socket” instead of “Television”", func(o o) { o.moveOutput() }},
		{"h", "size", unknown, "Screen settings", func(o o) { o.state.Setups = []machines.Setup{{Machine: "h", Layout: "hall"}} }},
		{"h", "size", good, "55”", func(o o) { o.state.Setups = []machines.Setup{{Machine: "h", Layout: "hall", Diagonal: 550}} }},
		{"k", "size", unknown, "diagonal and height are not", func(o o) { o.state.Setups = []machines.Setup{{Machine: "k"}} }},
		{"k", "size", unknown, "The height is not", func(o o) { o.state.Setups = []machines.Setup{{Machine: "k", Diagonal: 215}} }},
		{"k", "size", good, "21.5”. The lower edge is 90 cm", func(o o) { o.state.Setups = []machines.Setup{{Machine: "k", Diagonal: 215, Mount: 900}} }},
		{"k", "printer", faulty, "at 10.0.0.9:9100", func(o o) { o.losePrinter("tcp:10.0.0.9:9100") }},
		{"k", "printer", faulty, "its power and cable", func(o o) { o.losePrinter("usb:/dev/usb/lp0") }},
		{"h", "voice", faulty, "for: Ukrainian. Add it", func(o o) { o.reports["h/hall"].Voices = "pl en" }},
		{"h", "voice", faulty, "computer. In use: Paulina", func(o o) { o.reports["h/hall"].Voices, o.reports["h/hall"].Synthesisers = "pl", "Paulina" }},
		{"h", "voice", faulty, "Polish, English", func(o o) { o.reports["h/hall"].Voices, o.reports["h/hall"].Sound = "", remote.NoVoice }},
		{"h", "voice", good, "In use: rhvoice (en, pl, uk).", func(o o) { o.reports["h/hall"].Synthesisers = "rhvoice (en, pl, uk)" }},
		{"h", "voice", unreported, "not reported", func(o o) { o.reports["h/hall"].Voices = "" }},
		{"k", "printer", faulty, "put in a new roll", func(o o) { o.reports["k/kiosk"].Printer = "paper-out" }},
		{"k", "printer", faulty, "staff menu", func(o o) { o.reports["k/kiosk"].Printer = "no-printer" }},
		{"k", "printer", faulty, "try again", func(o o) { o.reports["k/kiosk"].TestTicket = remote.Failed }},
		{"k", "printer", unknown, "button below", func(o o) { o.reports["k/kiosk"].TestTicket = "" }},
		{"k", "printer", unknown, "comes out", func(o o) { o.reports["k/kiosk"].Printer, o.reports["k/kiosk"].TestTicket = "unknown", remote.Passed }},
		{"k", "touch", faulty, "Calibrate", func(o o) { o.reports["k/kiosk"].Touch = remote.Failed }},
		{"k", "touch", unknown, "Touch test", func(o o) { o.reports["k/kiosk"].Touch = "" }},
		{"k", "keypad", unknown, "press one", func(o o) { o.reports["k/kiosk"].Keys = "" }},
		{"d", "keys", faulty, "choose another", func(o o) { o.reports["d/desk"].Keys = remote.Failed }},
		{"d", "keys", unknown, "by hand", func(o o) { o.reports["d/desk"].Keys = remote.Forbidden }},
		{"a", "sleep", faulty, "Turn off sleep", func(o o) { o.health["a"].MaySleep = true }},
		{"a", "sleep", unreported, "not reported", func(o o) { o.state.Machines[0].Level = 13 }},
		{"a", "sleep", unknown, "sleep is off", func(o o) { o.health["a"].LeavesSleep = true }},
		{"h", "sleep", unknown, "sleep is off", func(o o) { o.state.Machines[2].StaysOn = false }},
		{"k", "sleep", faulty, "Fast Startup", func(o o) { o.health["k"].FastStartup, o.state.Night.Machine = true, "a" }},
		{"a", "sleep", good, "not fall asleep", func(o o) { o.health["a"].FastStartup, o.state.Night.Machine = true, "a" }},
		{"k", "clock", faulty, "set the time", func(o o) { o.health["k"].ClockOffset = time.Minute }},
		{"d", "clock", faulty, "set the time", func(o o) { o.reports["d/desk"].ClockOff = -time.Minute }},
		{"d", "disk", faulty, "Delete", func(o o) { o.reports["d/desk"].DiskFree = 1e6 }},
		{"a", "disk", faulty, "disk checked", func(o o) { o.health["a"].Repaired = noon.Add(-time.Hour) }},
		{"a", "start", faulty, "Install its package", func(o o) { delete(o.reports, "a/service") }},
		{"a", "start", unknown, "BIOS", func(o o) { o.health["a"].Started = noon }},
		{"a", "start", unreported, "is starting", func(o o) { delete(o.reports, "a/service"); o.health["a"].Started = noon }},
		{"k", "start", faulty, "okienko-watchdog", func(o o) { delete(o.reports, "k/watchdog") }},
		{"k", "network", faulty, "to it: Ground floor. Open its TCP port", func(o o) { o.health["h"].UnreachableMembers = []machines.ID{"k"} }},
		{"h", "network", faulty, "to “Front door”. Open", func(o o) { o.health["h"].UnreachableMembers = []machines.ID{"k"} }},
		{"k", "graphics", faulty, "Answer the question", func(o o) { o.reports["k/kiosk"].InSetUp = true }},
		{"k", "network", faulty, "its firewall", func(o o) { o.health["k"].Reachable = false }},
		{"k", "network", faulty, "its power", func(o o) { o.switchOff("k") }},
		{"k", "network", unreported, "for: Ground floor. Keep", func(o o) { o.switchOff("h") }},
		{"k", "network", unreported, "for: Ground floor. Keep", func(o o) { o.state.Machines[2].Level = 13 }},
		{"k", "network", unreported, "wait", func(o o) { o.health["k"].Started = noon.Add(-90 * time.Second) }},
		{"a", "network", unknown, "No other", func(o o) { o.state.Machines = o.state.Machines[:1] }},
	} {
		o := byTheHandbook()
		c.change(o)
		w := o.open(t)
		m := w.m
		if told := w.toldOfMachines(); c.verdict == faulty && len(told) != 1 {
			t.Errorf("%s of %s: got the concerns %q, want one for %q", c.topic, c.id, told, c.says)
		}
		lines := m.check(m.machineOf(signage.ScreenID(c.id)))
		l := lines[slices.IndexFunc(lines, func(l checkLine) bool { return l.topic == c.topic })]
		if text := i18n.Localize("en", l.text); l.verdict != c.verdict || !strings.Contains(text, c.says) {
			t.Errorf("%s of %s: got %s %q, want %s with %q", c.topic, c.id, l.verdict, text, c.verdict, c.says)
		}
	}
}

func TestTheCheckOfAComputerThatDoesNotAnswerSaysOnlyWhy(t *testing.T) {
	for _, one := range byTheHandbook().state.Machines {
		off, blocked := byTheHandbook(), byTheHandbook()
		off.switchOff(one.ID)
		windows := map[string]*manager{"network cable": off.open(t), "no contact": byTheHandbook().open(t)}
		windows["no contact"].tell(feed.Contact{Since: noon}, Programs{})
		if one.Keeps { // the watchdog reports only to the member that nobody can reach
			blocked.health[one.ID].Reachable = false
			delete(blocked.reports, string(one.ID)+"/"+remote.Watchdog)
			windows["firewall"] = blocked.open(t)
		}
		for cause, w := range windows {
			lines := w.m.check(one)
			if len(lines) != 1 || !strings.Contains(i18n.Localize("en", lines[0].text), cause) || checkSummary(lines).Severity != page.Warning {
				t.Errorf("%s: got %v under %v, want a warning and one line with %q", one.Name, lines, checkSummary(lines).Text, cause)
			}
			if alarm := i18n.Localize("en", w.m.faultText(one, w.m.faultOf(one))); cause == "firewall" && !strings.Contains(alarm, cause) {
				t.Errorf("%s: got the alarm %q, want the same cause as in its check", one.Name, alarm)
			}
		}
	}
}

func TestNoFaultIsSaidOnlyOfACompleteCheck(t *testing.T) {
	o := byTheHandbook()
	o.reports["k/kiosk"].Printer = ""
	if got := checkSummary(o.open(t).m.check(o.state.Machines[1])).Text.Key; got != "check.some_unheard" {
		t.Errorf("got %s before the printer is reported, want that the check is not complete", got)
	}
}

func TestMembersThatCannotCallEachOtherAreNotCalledProtected(t *testing.T) {
	o := byTheHandbook()
	o.health["h"].UnreachableMembers = []machines.ID{"k"}
	w := o.open(t)
	w.m.health.TolerableFailures = 1
	if got := w.m.protectionText(); !got.Empty() {
		t.Errorf("got %v, want no promise", got)
	}
}

func TestANewComputerIsStartingUntilItsMemberHasAnswered(t *testing.T) {
	o := byTheHandbook()
	o.state.Machines[2].Joined, o.health["h"].Reachable = noon, false
	w := o.open(t)
	w.m.startedAt = noon.Add(-time.Hour)
	if state, isBroken := w.m.stateText(o.state.Machines[2]); state.Key != "computers.state_starting" || isBroken {
		t.Errorf("got %v and broken: %t, want that it is starting", state, isBroken)
	}
}

func TestADisplayThatAnnouncesNothingNeedsNoSound(t *testing.T) {
	for _, setup := range []machines.Setup{{Machine: "h", Layout: "desk", Desk: 1}, {Machine: "h", Layout: "information"}} {
		o := byTheHandbook()
		o.state.Setups, o.reports["h/hall"].Sound = []machines.Setup{setup}, remote.NoSound
		if got, want := o.open(t).verdicts("h"), "graphics size:unknown sleep clock disk start:unknown network"; got != want {
			t.Errorf("%s: got %q, want %q", setup.Layout, got, want)
		}
	}
}

func TestTheCheckHasAKioskTryItsPrinter(t *testing.T) {
	o := byTheHandbook()
	o.reports["k/kiosk"].Member = "h"
	w := o.open(t)
	w.press("check")
	if _, offered := w.page().Item("test"); offered {
		t.Error("the manager's computer is offered a test that it cannot make")
	}
	w.tell(section.Open{NavItem: section.Computers, Item: checkItem("k")})
	if _, exists := w.page().Item(w.page().Focus); !exists {
		t.Errorf("the focus starts on %q, want a button", w.page().Focus)
	}
	w.press("test")
	if got, _ := w.last().(Order); got.Action != remote.Test || got.Machine != "k" || got.Program != "kiosk" || got.Via != "h" {
		t.Fatalf("got %+v, want a test at the kiosk", w.last())
	}
	w.tell(Ordered{Machine: "k", Action: remote.Test})
	w.on(checking)
	if w.page().Line.Text.Key != "check.line_tested.kiosk" {
		t.Errorf("got the line %v, want that the test has begun", w.page().Line)
	}
}

func TestANewSoundOutputCanBeConfirmed(t *testing.T) {
	o := byTheHandbook()
	check := section.Open{NavItem: section.Computers, Item: checkItem("h")}
	w := o.open(t)
	w.tell(check)
	if _, offered := w.page().Item("keep_output"); offered {
		t.Error("an output that has not changed can be confirmed")
	}

	o.moveOutput()
	w = o.open(t)
	w.tell(check)
	w.press("keep_output")
	want := remote.Order{Machine: "h", Program: "hall", Action: remote.KeepOutput, Text: "Socket"}
	if got, _ := w.last().(Order); got.Order != want {
		t.Errorf("got %+v, want %+v", w.last(), want)
	}
}

func TestTheWarningAboutANetworkPrinterNamesItsAddress(t *testing.T) {
	o := byTheHandbook()
	o.losePrinter("tcp:10.0.0.9:9100")
	warnings := o.open(t).m.faultWarning(o.state.Machines[1])
	if len(warnings) != 1 || !strings.Contains(i18n.Localize("en", warnings[0].Detail), "10.0.0.9:9100") {
		t.Errorf("got %+v, want one warning with the address", warnings)
	}
}

func TestTheFileForSupportHasTheChecksWithoutNames(t *testing.T) {
	o := byTheHandbook()
	o.health["a"].UnreachableMembers = []machines.ID{"k"}
	w := o.open(t)
	w.window.Lang = "pl"
	w.press(supportID)
	got := w.last().(SaveSupportFile).Checks
	if !strings.Contains(got, "k (kiosk)\n  graphics  good") || !strings.Contains(got, "FAULTY    These cannot connect to it: a.") {
		t.Errorf("got %s, want the kiosk's check in English", got)
	}
	for _, one := range o.state.Machines {
		if strings.Contains(got, one.Name) {
			t.Errorf("the file names %q", one.Name)
		}
	}
	if w.m.list[0].Name != "Zofia Nowak" {
		t.Errorf("the list now calls a computer %q", w.m.list[0].Name)
	}
}

func TestOnlyAKiosksCheckSaysHowToOpenTheStaffMenu(t *testing.T) {
	for id, want := range map[machines.ID]bool{"k": true, "a": false} {
		w := byTheHandbook().open(t)
		w.m.open(checkItem(id))
		if got := strings.Contains(w.textOf("staff_menu"), "upper corners"); got != want {
			t.Errorf("%s: got the gesture: %t, want %t", id, got, want)
		}
	}
}

func TestAMissingVoiceCanBeAcceptedBesideOtherVoices(t *testing.T) {
	o := byTheHandbook()
	o.reports["h/hall"].Voices = "pl en"
	got := o.open(t).concern("check.voice.named/h").Risks
	if want := []machines.Notice{{Kind: machines.VoiceMissing, Machine: "h"}}; !slices.Equal(got, want) {
		t.Errorf("got the risks %v, want %v", got, want)
	}
}
