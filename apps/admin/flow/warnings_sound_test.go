package flow

import (
	"slices"
	"testing"
	"time"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The causes of the display's red entry and of its white one.
const soundFault, soundNotice = "sound/h", "sound_missing/h"

// soundingOffice is open, and has a display whose sound has worked since yesterday.
type soundingOffice struct {
	*smallOffice
	display *remote.Status
}

func withSound(t *testing.T) soundingOffice {
	o := soundingOffice{smallOffice: byTheHandbook(t)}
	o.display = &o.programs.Running[3]
	o.display.Started = o.now.Add(-24 * time.Hour)
	o.display.SoundWorked = o.display.Started
	o.s.Machines.Setups = []machines.Setup{{Machine: "h", Hall: string(o.s.Queue.Plan.Halls[0].ID), Layout: "hall"}}
	o.setHours(-60, 60)
	o.pass(0)
	return o
}

// span returns the hours between two times, given in minutes from now.
func (o soundingOffice) span(from, to calendar.TimeOfDay) calendar.Span {
	now := calendar.TimeOf(o.now.Time().In(o.m.env().Zone))
	return calendar.Span{From: now + from, To: now + to}
}

func (o soundingOffice) setHours(from, to calendar.TimeOfDay) {
	o.s.Queue.Plan.Hours.Week[o.now.Time().Weekday()] = o.span(from, to)
	o.s.Queue.Plan.Revision++
}

func (o soundingOffice) pass(d time.Duration) {
	o.wait(d)
	o.tell(feed.Update{State: o.s, Now: o.now}, o.health, o.programs)
}

func (o soundingOffice) mute() {
	o.display.Sound, o.display.Muted, o.display.Volume = remote.NoSound, true, 0
}

// wantListed checks the entry about the display's sound, which may be none, and that its row is red only with the fault.
func (o soundingOffice) wantListed(want string) {
	o.t.Helper()
	for _, cause := range []string{soundFault, soundNotice} {
		if got := o.isListed(cause); got != (cause == want) {
			o.t.Errorf("got %s listed: %t, want only %q", cause, got, want)
		}
	}
	if card := o.m.computers.Card(o.m.env()); card.Warn != (want == soundFault) {
		o.t.Errorf("got the computers' card %+v beside %q, want it red only for the fault", card, want)
	}
}

func TestAMutedHallIsRedAtOnce(t *testing.T) {
	for _, role := range []machines.Role{machines.Hall, machines.Desk} {
		o := withSound(t)
		o.mute()
		o.s.Machines.Machines[3].Role = role
		o.programs.Running = append(o.programs.Running, remote.Status{Machine: "h", Program: "desk"})
		o.pass(time.Second)
		o.wantListed(soundFault)
		const want = "Display: muted, so calls cannot be heard."
		if s := o.m.Page().Frame.Status; s.Severity != page.Alarm || o.status() != want {
			t.Errorf("%s: got the status %+v, want %q in red", role, s, want)
		}
	}
}

func TestAChangedSoundOutputIsReportedOnlyWhileCallsAreNeeded(t *testing.T) {
	type o = soundingOffice
	for name, c := range map[string]struct {
		want   bool
		change func(o)
	}{
		"in opening hours":         {true, func(o) {}},
		"the usual output is back": {false, func(o o) { o.display.Output = "Television" }},
		"it has never played":      {false, func(o o) { o.display.UsualOutput = "" }},
		"after closing":            {false, func(o o) { o.setHours(-60, -10) }},
		"in the first minute":      {false, func(o o) { o.setHours(0, 60) }},
		"it has just started":      {false, func(o o) { o.display.Started = o.now }},
		"it is muted as well":      {false, o.mute},
		"at a kiosk":               {false, func(o o) { o.s.Machines.Machines[3].Role, o.display.Program = machines.Kiosk, "kiosk" }},
		"on a clerk's computer":    {false, func(o o) { o.s.Machines.Machines[3].Role = machines.Desk }},
		"on an information screen": {false, func(o o) { o.s.Machines.Setups = []machines.Setup{{Machine: "h", Layout: "information"}} }},
	} {
		t.Run(name, func(t *testing.T) {
			o := withSound(t)
			o.display.Output, o.display.UsualOutput = "Headphones", "Television"
			c.change(o)
			o.pass(time.Second)
			if got := o.isListed("output/h"); got != c.want || o.isListed("check.sound.other_output") {
				t.Errorf("got the warning: %t, want %t, and never a second one", got, c.want)
			}
		})
	}
}

func TestAMutedHallIsToldShortlyBeforeItOpens(t *testing.T) {
	type o = soundingOffice
	for name, c := range map[string]struct {
		want   string
		change func(o)
	}{
		"twenty minutes before":     {soundFault, func(o) {}},
		"before the day has begun":  {soundFault, func(o o) { o.s.Queue.Day.Open = false }},
		"in its first minute":       {soundFault, func(o o) { o.setHours(0, 60) }},
		"an hour before":            {"", func(o o) { o.setHours(60, 120) }},
		"after closing":             {"", func(o o) { o.setHours(-60, -10) }},
		"on a closed day":           {"", func(o o) { o.s.Queue.Plan.Hours.Week[o.now.Time().Weekday()] = calendar.Span{} }},
		"in quiet hours":            {"", func(o o) { o.s.Queue.Plan.Halls[0].QuietHours = o.span(-30, 10) }},
		"it opens with quiet hours": {"", func(o o) { o.s.Queue.Plan.Halls[0].QuietHours = o.span(20, 40) }},
		"its television sleeps":     {"", func(o o) { o.display.Muted = false }},
		"its screen stays dark": {"", func(o o) {
			hours := o.span(40, 60)
			lit := signage.Schedule{Parts: []signage.DayPart{{From: hours.From, To: hours.To}}}
			o.s.Signage.Screens = []signage.Screen{{ID: "h", Settings: signage.Settings{Lit: lit}}}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			o := withSound(t)
			o.mute()
			o.setHours(20, 60)
			c.change(o)
			o.pass(time.Second)
			o.wantListed(c.want)
		})
	}
}

func TestTheListOfScreensNamesAMutedHall(t *testing.T) {
	for opensIn, want := range map[calendar.TimeOfDay]bool{20: true, 60: false} {
		o := withSound(t)
		o.s.Signage.Screens = []signage.Screen{{ID: "h"}}
		o.mute()
		o.setHours(opensIn, 120)
		o.pass(time.Second)
		o.press(string(section.Screens))
		table, _ := o.m.Page().Block("screens")
		if cell := table.Rows[0].Cells[0]; (cell.Text.Key == "check.sound.state_muted") != want {
			t.Errorf("%d minutes before opening: got %+v, want muted: %t", opensIn, cell, want)
		}
	}
}

// The report lacks the muting and the volume, as it does from the previous release.
func TestATelevisionGetsTwoMinutesToWakeUp(t *testing.T) {
	for name, begin := range map[string]func(soundingOffice){
		"after it went off":  func(soundingOffice) {},
		"after a restart":    func(o soundingOffice) { o.report(); o.display.Started = o.now },
		"as its hall opens":  func(o soundingOffice) { o.report(); o.setHours(0, 60) },
		"as quiet hours end": func(o soundingOffice) { o.report(); o.s.Queue.Plan.Halls[0].QuietHours = o.span(-60, 0) },
	} {
		t.Run(name, func(t *testing.T) {
			o := withSound(t)
			o.display.Sound = remote.NoSound
			begin(o)
			o.pass(time.Minute)
			o.wantListed("")
			o.pass(time.Minute)
			o.wantListed(soundFault)
			o.display.Sound = remote.SoundOK
			o.pass(time.Second)
			o.wantListed("")
		})
	}
}

func TestANewWindowKnowsThatSoundHasStopped(t *testing.T) {
	o := withSound(t)
	o.display.Sound = remote.NoSound
	o.m = New(Config{Languages: []string{"en"}, Self: "a"})
	o.tell(feed.Tick{Now: o.now}, feed.Contact{Current: true})
	o.pass(time.Second)
	o.wantListed(soundFault)
}

func TestOrdinarySilenceIsNoFault(t *testing.T) {
	type o = soundingOffice
	for name, c := range map[string]struct {
		want   string
		change func(o)
	}{
		"it never had a loudspeaker": {soundNotice, func(o o) { o.display.SoundWorked = 0 }},
		"it hangs over a desk":       {"", func(o o) { o.s.Machines.Setups[0].Layout = "desk" }},
		"it only informs":            {"", func(o o) { o.s.Machines.Setups[0] = machines.Setup{Machine: "h", Layout: "information"} }},
		"it is being set up":         {"", func(o o) { o.display.InSetUp = true }},
		"quiet hours":                {"", func(o o) { o.s.Queue.Plan.Halls[0].QuietHours = o.span(-30, 30) }},
		"before opening":             {"", func(o o) { o.setHours(30, 60) }},
		"just after closing":         {"", func(o o) { o.setHours(-60, 1) }},
		"the day was closed early":   {"", func(o o) { o.s.Queue.Day.Open = false }},
		"its own hours are over": {"", func(o o) {
			hours := o.span(-60, -30)
			lit := signage.Schedule{Parts: []signage.DayPart{{From: hours.From, To: hours.To}}}
			o.s.Signage.Screens = []signage.Screen{{ID: "h", Settings: signage.Settings{Lit: lit}}}
		}},
		"only another hall is open": {"", func(o o) {
			p := &o.s.Queue.Plan
			p.Halls = append(p.Halls, plan.Hall{ID: "annex", Site: p.Sites[0].ID})
			p.Desks[0].Halls = []plan.HallID{"annex"}
			o.s.Machines.Setups[0].Hall = "annex"
			for i, s := range p.Services {
				if slices.Contains(p.Desks[0].Services, s.ID) {
					p.Services[i].Hours[o.now.Time().Weekday()] = o.span(-60, -30)
				}
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			o := withSound(t)
			o.display.Sound = remote.NoSound
			c.change(o)
			o.report()
			o.wantListed(c.want)
		})
	}
}

func TestADisplayIsLeftSilentUntilItHasSoundedAgain(t *testing.T) {
	o := withSound(t)
	o.mute()
	o.pass(time.Second)
	o.press(string(section.Attention))
	o.does(soundFault + ":1")
	o.report()
	o.wantListed("")
	o.display.SoundWorked = o.now
	o.pass(time.Second)
	o.wantListed(soundFault)
}

func TestALostVoiceIsAFaultOnlyWhereCallsShouldBeSpoken(t *testing.T) {
	type o = soundingOffice
	for name, c := range map[string]struct {
		want   string
		change func(o)
	}{
		"the hall is open":     {soundFault, func(o) {}},
		"it never had a voice": {soundNotice, func(o o) { o.display.SoundWorked = 0 }},
		"the hall only chimes": {soundNotice, func(o o) { o.s.Queue.Plan.Halls[0].Announce = plan.ChimeOnly }},
		"it has just started":  {"", func(o o) { o.display.Started = o.now }},
		"before opening":       {"", func(o o) { o.setHours(30, 60) }},
		"quiet hours":          {"", func(o o) { o.s.Queue.Plan.Halls[0].QuietHours = o.span(-30, 30) }},
		"it hangs over a desk": {"", func(o o) { o.s.Machines.Setups[0].Layout = "desk" }},
	} {
		t.Run(name, func(t *testing.T) {
			o := withSound(t)
			o.display.Sound = remote.NoVoice
			c.change(o)
			o.pass(time.Second)
			o.wantListed(c.want)
		})
	}
}

func TestAMissingVoiceIsAcknowledgedOnceAndHidesNoFault(t *testing.T) {
	for name, hasSpoken := range map[string]bool{"it never had a voice": false, "it has lost its voice": true} {
		t.Run(name, func(t *testing.T) {
			o := withSound(t)
			entry, button := soundFault, ":1"
			if !hasSpoken {
				o.display.SoundWorked = 0
				entry, button = soundNotice, ":acknowledge"
			}
			o.display.Sound, o.display.ChimeWorked = remote.NoVoice, o.now
			o.pass(time.Second)
			o.wantListed(entry)
			o.press(string(section.Attention))
			o.does(entry + button)
			o.display.ChimeWorked = o.now // as on each morning
			o.pass(time.Second)
			o.wantListed("")
			o.mute()
			o.pass(time.Second)
			o.wantListed(soundFault)
			o.does(soundFault + ":1")
			o.report()
			o.wantListed("")
			o.display.ChimeWorked = o.now
			o.pass(time.Second)
			o.wantListed(soundFault)
		})
	}
}

func TestALowVolumeIsAcknowledgedOnceAndHidesNoFault(t *testing.T) {
	o := withSound(t)
	o.display.Volume = 30
	o.pass(time.Second)
	o.wantListed("")
	o.display.Volume = 15
	o.pass(time.Second)
	o.wantListed(soundNotice)
	o.press(string(section.Attention))
	o.does(soundNotice + ":acknowledge")
	o.display.SoundWorked = o.now // as on each morning
	o.pass(time.Second)
	o.wantListed("")
	o.mute()
	o.pass(time.Second)
	o.wantListed(soundFault)
}

func TestADisplaysSettingsNameItsComputersVolume(t *testing.T) {
	g := settingUpGate(t, "hall", "annex")
	for want, s := range map[string]remote.Status{
		"is 80%.":               {Sound: remote.SoundOK, Volume: 80},
		"only 15%. Turn it up":  {Sound: remote.SoundOK, Volume: 15},
		"Unmute it":             {Sound: remote.NoSound, Muted: true},
		"Connect a loudspeaker": {Sound: remote.NoSound},
	} {
		s.Machine, s.Program = "gate", "hall"
		g.tell(computers.Programs{Running: []remote.Status{s}})
		g.reads(want)
	}
}
