package view_test

import (
	"fmt"
	"image"
	"image/jpeg"
	"os"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/computers"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/status/trial"
	"okienko/office"
	"okienko/office/machines"
)

// careScenes returns the pages on which computers are rolled out, inspected and upgraded.
func careScenes() map[string]flow.Model {
	kiosk := remote.Status{
		Machine: "m-2", Program: "kiosk", Version: build.String(), Started: morning.Add(-290 * time.Hour), Printer: "paper-low", Sound: remote.SoundOK, HasPlayed: true,
	}
	running := computers.Programs{Running: []remote.Status{kiosk, {Machine: "m-2", Program: remote.Watchdog, Crashes: 1}}}
	gaveUp := computers.Programs{Running: []remote.Status{{Machine: "m-2", Program: remote.Watchdog, Crashes: 5, GaveUp: true, Started: kiosk.Started}}}
	asking := kiosk
	asking.InSetUp, asking.Printer = true, ""
	jammed := kiosk
	jammed.Printer = "fault"

	h := health()
	h.Machines[1].Version = build.String()
	inspect := func(p computers.Programs, more ...flow.Msg) flow.Model {
		return window(town(), h, append([]flow.Msg{p, pick("m-2")}, more...)...)
	}

	ended, aMinuteLater := endedKiosk()
	return map[string]flow.Model{
		"machine":            inspect(running, computers.Ordered{Machine: "m-2", Action: remote.Screenshot, Picture: kioskScreen()}),
		"support-saved":      supportSaved(),
		"machine-down":       inspect(gaveUp, press("restart")),
		"out-of-order":       window(town(), h, gaveUp, pick("m-2")),
		"machine-jammed":     inspect(computers.Programs{Running: []remote.Status{jammed}}),
		"machine-set-up":     inspect(computers.Programs{Running: []remote.Status{asking}}),
		"machine-no-picture": inspect(running, computers.Ordered{Machine: "m-2", Action: remote.Screenshot, Reason: "admin.line_no_picture"}),
		"ended":              window(ended, health(), append(aMinuteLater, pick("m-2"))...),
		"ended-figures":      countedIn(ended, aMinuteLater...),
		"machines-many":      manyComputers(),
		"upgrade-none":       upToDate(),
		"roll-out":           rollOut(),
		"upgrade":            upgrade(),
		"upgrade-old-office": oldOffice(),
		"upgrade-trial":      onTrial(),
		"upgrade-gone-back":  goneBack(),
		"upgrade-end-trial":  onTrial(press("end_trial")),
		"upgrade-restart":    awaitingRestart(press("upgrade")),
		"restart-offer":      awaitingRestart(press("frame_installed")),
		"about":              keyed(press("about")),
	}
}

// endedKiosk returns an open office, with a member without a screen, and a minute in which its
// kiosk's window does not report.
func endedKiosk() (*office.State, []flow.Msg) {
	s := town()
	s.Queue.Day.Open = true
	s.Machines.Machines[1].Processes = []machines.Process{{Place: "kiosk-1"}}
	s.Machines.Machines[2] = machine("m-3", "Serwerownia", machines.Desk, true)
	service := computers.Programs{Running: []remote.Status{{Machine: "m-2", Program: remote.Service}}}
	return s, []flow.Msg{service, feed.Tick{Now: morning.Add(time.Minute)}, service}
}

func supportSaved() flow.Model {
	const path = `C:\Users\malgorzata.wisniewska\Documents\okienko-support-2026-11-23-0941.zip`
	return window(town(), health(), press("support"), computers.FileSaved{Path: path, ForSupport: true})
}

func kioskScreen() image.Image {
	f, err := os.Open("testdata/kiosk-screen.jpg")
	if err != nil {
		panic(err)
	}
	defer f.Close()
	picture, err := jpeg.Decode(f)
	if err != nil {
		panic(err)
	}
	return picture
}

func rollOut() flow.Model {
	s := town()
	s.Machines.Invitations = []machines.Invitation{{ID: code.Invitation, Places: 14, Tries: machines.Tries, Expires: morning.Add(time.Hour)}}
	return window(s, health(), press("roll_out"), choose("role", 1), write("places", "14"), press("next"),
		computers.FileSaved{Path: "/home/anna/Dokumenty/okienko-answers-desk.yaml"})
}

// upgrade is an office in which the manager's computer and one desk have the new version.
func upgrade() flow.Model {
	s, h := town(), health()
	s.Machines.Level = office.Level - 1
	h.Machines[0].Version, s.Machines.Machines[3].Version = build.String(), build.String()
	s.Queue.Day.Open, s.Queue.Day.Closes = true, morning.Add(5*time.Hour)
	for i := range s.Machines.Machines {
		s.Machines.Machines[i].Processes = []machines.Process{{Place: "desk-1"}}
	}
	return window(s, h, press("upgrade"))
}

// oldOffice has skipped a release, and its display and one desk were off during the upgrade.
func oldOffice() flow.Model {
	s := town()
	s.Machines.Level = trial.PreviousLevel - 2
	for i := range s.Machines.Machines {
		s.Machines.Machines[i].Level = office.Level
		s.Machines.Machines[i].Processes = []machines.Process{{Place: "desk-1"}}
	}
	s.Machines.Machines[2].Level = s.Machines.Level
	s.Machines.Machines[3].Level = s.Machines.Level
	return window(s, health())
}

const previousVersion = "0.2.2745"

// goneBack is an office whose kiosk has gone back to the previous version during the trial.
func goneBack() flow.Model {
	s, h := town(), health()
	s.Machines.Level = trial.PreviousLevel
	for i := range h.Machines {
		s.Machines.Machines[i].Level = office.Level
		h.Machines[i].Version = build.String()
	}
	s.Machines.Machines = s.Machines.Machines[:len(h.Machines)]
	s.Machines.Machines[1].Level = trial.PreviousLevel
	h.Machines[1].Version = previousVersion
	h.Trial = trial.Status{Stopped: true}
	return window(s, h, press("upgrade"))
}

// onTrial is an office that was upgraded last night.
func onTrial(then ...flow.Msg) flow.Model {
	s, h := town(), health()
	s.Machines.Level = trial.PreviousLevel
	for i := range s.Machines.Machines {
		s.Machines.Machines[i].Level = office.Level
	}
	for i := range h.Machines {
		h.Machines[i].Version = build.String()
	}
	h.Trial = trial.Status{Began: morning.Add(-15 * time.Hour), Ends: morning.Add(6 * time.Hour), Previous: previousVersion}
	return window(s, h, append([]flow.Msg{press("upgrade")}, then...)...)
}

// awaitingRestart is an office in which only this window still runs the old version.
func awaitingRestart(then flow.Msg) flow.Model {
	const next = "0.3.2400"
	s, h := town(), health()
	for i := range h.Machines {
		h.Machines[i].Version = next
	}
	own := remote.Status{Machine: "m-1", Program: "admin", Version: build.String(), Installed: next}
	return window(s, h, computers.Programs{Running: []remote.Status{own}}, feed.Installed{Version: next}, then)
}

func upToDate() flow.Model {
	s, h := town(), health()
	s.Machines.Support = "Informatyka gminy, tel. 22 555 01 00"
	for i := range h.Machines {
		h.Machines[i].Version = build.String()
	}
	return window(s, h, press("upgrade"))
}

// manyComputers has desks that are on and off, and a kiosk that has repaired its data.
func manyComputers() flow.Model {
	s, h := town(), health()
	h.Machines[1].Repaired = morning.Add(-26 * time.Hour)
	p := computers.Programs{Gone: map[machines.ID]time.Duration{"m-4": time.Hour, "m-5": 70 * time.Hour}, Running: []remote.Status{
		{Machine: "m-2", Program: "kiosk", Started: morning.Add(-26 * time.Hour), Printer: "ok", Sound: remote.SoundOK, HasPlayed: true, StaffPIN: remote.HasPIN},
	}}
	for room := 101; room < 131; room++ {
		one := machine(machines.ID(fmt.Sprint("m-", room)), fmt.Sprint("Pokój ", room), machines.Desk, false)
		one.Addresses = nil
		s.Machines.Machines = append(s.Machines.Machines, one)
		p.Running = append(p.Running, remote.Status{Machine: one.ID, Program: "desk", Address: fmt.Sprint("192.168.10.", room)})
	}
	return window(s, h, p, pick("m-2"))
}
