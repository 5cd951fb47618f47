package e2e

import (
	"io/fs"
	"path/filepath"
	"testing"

	"okienko/office/machines"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// TestTheFirstTwoDays is the acceptance test. Users set up five fresh computers through their
// screens alone, with no files or terminal, and serve a resident on each of two days.
// An evacuation interrupts the second, and Management's computer is lost at its end.
func TestTheFirstTwoDays(t *testing.T) {
	t.Parallel()
	o := emptyComputers(t)
	manager := o.sits("Sekretariat", "admin", 1100, 720)
	kiosk := o.sits("Biletomat", "kiosk", kioskWidth, kioskHeight)
	hall := o.sits("Ekran", "hall", hallWidth, hallHeight)
	anna := o.sits("Okienko-1", "desk", deskWidth, deskHeight)
	jan := o.sits("Okienko-2", "desk", deskWidth, deskHeight)

	o.step("begin an office", func() { manager.start(); manager.foundsAnOffice() })
	o.step("go through the guide", manager.opensAnOffice)
	o.step("let the kiosk in", func() { manager.admits(kiosk, machines.Kiosk) })
	o.step("let the display in", func() { manager.admits(hall, machines.Hall, manager.saysItShowsTheQueue) })
	o.step("let a desk in", func() { manager.admits(anna, machines.Desk) })
	o.step("sit down at the desk", func() { anna.takesDesk("Anna Nowak", "Sprawy obywatelskie") })
	var number string
	o.step("take a ticket", func() { number = kiosk.takesTicket("Dowód osobisty") })
	const call, maxClicks = 1, 32
	clicks := manager.clicks + kiosk.clicks + hall.clicks + anna.clicks + call
	t.Logf("%d clicks to the first call", clicks)
	if clicks > maxClicks {
		t.Errorf("%d clicks to the first call, want at most %d", clicks, maxClicks)
	}
	o.step("be served", func() { o.serves(number, hall, anna) })
	o.logStrokes()
	o.step("finish the set-up", func() {
		manager.presses("Return") // no more computers
		manager.sees(label.Of("admin.title_finish"))
		manager.sees(label.Start(2, "nights.not_on"))
		manager.presses("Escape")
	})
	o.step("let another desk in", func() { manager.admits(jan, machines.Desk); jan.takesDesk("Jan Maj", "Kancelaria") })

	o.step("mute the display", func() { o.mutes(hall) })
	o.step("switch everything off", o.turnsOff)
	o.clock.nextMorning()
	o.step("switch everything on again", o.turnsOn)
	o.step("sign in to Management", func() { manager.signsInAsFounder(); manager.sees(label.Of("frame.search")) })
	o.step("sit down again", func() { anna.takesDesk("", ""); jan.takesDesk("", "") })
	o.step("learn that the display is muted", func() { o.unmutesWhenTold(manager) })
	o.step("take a ticket on the next day", func() { number = kiosk.takesTicket("Złożyć pismo") })
	o.step("sit out an evacuation", func() { o.evacuates(manager, kiosk, hall, jan) })
	o.step("be served after it", func() { o.serves(number, hall, jan) })
	o.step("check the display", func() { o.checksDisplay(manager, hall) })
	o.outlivesManagement(manager, anna, jan)
}

// mutes mutes a display's computer, once its sound has worked for long enough to be remembered.
func (o *computers) mutes(hall *newcomer) {
	o.t.Helper()
	must(o.t, lab.Until(hall.ctx, "the display to note that its sound works", func() (isNoted bool) {
		must(o.t, filepath.WalkDir(hall.home, func(path string, _ fs.DirEntry, _ error) error {
			isNoted = isNoted || filepath.Base(path) == "hall-sound-worked"
			return nil // files come and go while the programs run
		}))
		return isNoted
	}))
	must(o.t, o.sound.SetMuted(hall.ctx, true))
}

// unmutesWhenTold waits for the fault in the manager's status line, and mends it.
func (o *computers) unmutesWhenTold(manager *newcomer) {
	o.t.Helper()
	fault := label.Of("check.sound.alarm", "Name", "Ekran", "Trouble", label.Of("check.sound.state_muted"))
	manager.sees(fault)
	must(o.t, o.sound.SetMuted(manager.ctx, false))
	if !manager.seesGone(manager.ctx, fault) {
		o.t.Fatal("got the fault after the display was unmuted, want none")
	}
}

// checksDisplay opens a display's check, has it try its sound, and finds there that its computer was turned down.
func (o *computers) checksDisplay(manager, hall *newcomer) {
	o.t.Helper()
	manager.presses("Escape") // from the alert's report
	manager.selects(hall.name)
	manager.pointsBelow("check.do_open")
	manager.sees(label.Of("check.graphics.good"))
	manager.sees(label.Of("check.voice.good"))
	manager.pointsBelow("check.do_test.hall")
	manager.sees(label.Start(2, "check.line_tested.hall"))
	must(o.t, lab.Until(hall.ctx, "the test's chime", func() bool { return chimesIn(o.sound) > o.heard }))
	must(o.t, o.sound.SetVolume(hall.ctx, 15))
	manager.sees(label.Start(5, "check.sound.low", "Percent", "15"))
}

// evacuates raises an evacuation, which stops the kiosk and the clerk's calls, and ends it.
func (o *computers) evacuates(manager, kiosk, hall, clerk *newcomer) {
	o.t.Helper()
	manager.raisesEvacuation()
	hall.sees(label.Of("slide.alarm"))
	kiosk.sees(label.Of("kiosk.alert_no_tickets"))
	clerk.sees(label.Of("alert.at_desk_stopped"))
	clerk.sees(label.Of("alert.at_desk_refused"), "F2")
	manager.sees(label.Of("alert.all_lit"))
	manager.points(label.Of("allclear.do_without")) // its chime would be counted as a call's
	manager.sees(label.Start(2, "alert.line_end_sure"))
	manager.points(label.Of("allclear.do_without"))
	kiosk.sees("Złożyć pismo")
	must(o.t, lab.Until(hall.ctx, "the hall to fall silent", func() bool { return endsInSilence(o.sound) }))
	o.heard = chimesIn(o.sound) // speech may pass for one
}
