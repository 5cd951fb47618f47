package view_test

import (
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/signage"
)

// computerCheckScenes returns the checks of a kiosk that works, of one that needs mending, and of a desk that is on or off,
// and the pages that explain a quiet hall.
func computerCheckScenes() map[string]flow.Model {
	s, started := town(), morning.Add(-2*time.Hour)
	for i := range s.Machines.Machines {
		s.Machines.Machines[i].Level = office.Level
	}
	s.Machines.Setups = []machines.Setup{{Machine: "m-2"}, {Machine: "m-3", Hall: "main", Layout: "hall", Diagonal: 550}}

	check := func(id machines.ID, change func(computers.Health), running ...remote.Status) flow.Model {
		h := health()
		for i := range h.Machines {
			h.Machines[i].Started = started
		}
		change(h)
		for i := range running {
			running[i].Machine, running[i].Started, running[i].DiskFree = id, started, 86e9
		}
		return window(s, h, computers.Programs{Running: running}, pick(id), press("check"))
	}

	well, service := func(computers.Health) {}, remote.Status{Program: remote.Service}
	return map[string]flow.Model{
		"check": check("m-2", well, service, remote.Status{Program: remote.Watchdog}, remote.Status{
			Program: "kiosk", Sound: remote.SoundOK, HasPlayed: true, Voices: "pl en uk", Printer: "ok", TestTicket: remote.Passed, Touch: remote.Passed,
			Synthesisers: "rhvoice (en, pl), espeak-ng (uk)",
		}),
		"check-faults": check("m-2", func(h computers.Health) {
			h.Machines[1].MaySleep, h.Machines[1].ClockOffset, h.Machines[2].UnreachableMembers = true, 95*time.Second, []machines.ID{"m-2"}
		}, service, remote.Status{Program: "kiosk", Sound: remote.SoundOK, Voices: "pl en", Synthesisers: "rhvoice (en, pl)", Printer: "paper-out", Touch: remote.Failed}),
		"check-desk": check("m-4", well, remote.Status{Program: "desk", Sound: remote.NoSound, Keys: remote.Passed}),
		"check-quiet": check("m-3", well, service, remote.Status{Program: remote.Watchdog}, remote.Status{
			Program: "hall", Sound: remote.SoundOK, HasPlayed: true, Voices: "pl en uk", Volume: 15,
			Synthesisers: "espeak-ng (en, pl, uk)", Output: "SAMSUNG (Intel Display Audio)",
		}),
		"check-output": check("m-3", well, service, remote.Status{Program: remote.Watchdog}, remote.Status{
			Program: "hall", Sound: remote.SoundOK, HasPlayed: true, Voices: "pl en uk", Volume: 100,
			Synthesisers: "espeak-ng (en, pl, uk)", Output: "Słuchawki (Realtek Audio)", UsualOutput: "SAMSUNG (Intel Display Audio)",
		}),
		"sound-attention": withQuietHall(press(string(section.Attention))),
		"sound-settings":  withQuietHall(press("screen_settings")),
		"check-off":       check("m-4", well),
	}
}

// withQuietHall returns a window on an open office, one of whose displays is turned down and another muted.
func withQuietHall(msg flow.Msg) flow.Model {
	s, started := townWithScreens(), morning.Add(-2*time.Hour)
	s.Queue.Plan, s.Queue.Day.Open = commune(), true
	s.Signage.Screens = []signage.Screen{{ID: "s-1", Panel: signage.UsualPanel}}
	for _, id := range []machines.ID{"s-1", "m-3"} {
		s.Machines.Setups = append(s.Machines.Setups, machines.Setup{Machine: id, Hall: "main", Layout: "hall", Diagonal: 430})
	}
	return amongScreens(s, computers.Programs{Running: []remote.Status{
		{Machine: "s-1", Program: "hall", Started: started, SoundWorked: started, Sound: remote.SoundOK, Volume: 15},
		{Machine: "m-3", Program: "hall", Started: started, SoundWorked: started, Sound: remote.NoSound, Muted: true},
		{Machine: "m-2", Program: "kiosk"}, {Machine: "s-5", Program: "hall"},
	}}, msg)
}
