package e2e

import (
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"okienko/cluster"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/queue"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// .ci/upgrade finds these tests by the beginning of their names. They read the old windows with today's texts.

// The handbook's "Going back": an office with PINs works a morning with the new version, and goes on with the old one.
func TestATrialOfANewVersionThereAndBack(t *testing.T) {
	o := &trying{twoReleases: foundedByOldRelease(t)}
	o.opensWindows()
	o.manager.putsOffFirstPIN()
	o.manager.setsFirstPIN()
	o.manager.requiresPINs()
	o.pin = managersPIN
	o.sitsDown()
	o.serves(o.takesNextNumber())

	t.Log("the upgrade")
	o.installs(o.newer)
	first := o.isOnTrial()
	o.managerSignsIn()
	o.seesTrial()
	o.sitsDown()
	o.changesPINAtDesk("840627") // the old programs must know a PIN that the new ones have stored
	o.serves(o.takesNextNumber())
	o.booksForCaller()
	o.writesSnapshotsWithoutKiosk()
	waiting := o.takesNextNumber() // it is only in the log
	stick := t.TempDir()
	backsUp(t, o.ctx, o.program, "-to", stick, o.file)
	before := o.state()

	t.Log("the way back")
	o.installs(o.older)
	o.hasAllOf(before)
	o.readsBackupIn(stick)
	o.managerSignsIn()
	o.manager.sees(label.Of("frame.search"))
	o.sitsDown()
	o.serves(waiting)
	o.serves(o.takesNextNumber())
	o.findsCaller()

	t.Log("the second upgrade")
	o.installs(o.newer)
	if second := o.isOnTrial(); second.Began <= first.Began {
		t.Errorf("the trial is %+v, want a later one than %+v", second, first)
	}
	o.manager.typesPIN(o.pin) // the name is remembered from the first upgrade
	o.seesTrial()
	o.manager.points(label.Of("admin.upgrade_end_trial"))
	o.manager.points(label.Of("admin.upgrade_end_now"))
	o.manager.sees(label.Start(3, "admin.upgrade_trial_ended"))
	o.levelRises()
	o.sitsDown()
	o.serves(o.takesNextNumber())
	o.findsCaller()
	o.nothingIsSetAside()
}

// The day of the upgrade is not a whole one, so the trial lasts through a night without power and the next day.
func TestATrialOfANewVersionEndsByItself(t *testing.T) {
	o := foundedByOldRelease(t)
	o.installs(o.newer)
	first := o.isOnTrial()
	o.allRememberTrial(first)

	o.clock.day = o.clock.day.AddDays(1)
	closes := o.startsDay().Closes
	if got := o.isOnTrial(); got != first || got.Ends != closes {
		t.Fatalf("the trial is %+v, want still %+v, which ends at %d", got, first, closes)
	}

	o.clock.setTo(o.clock.at(19, 0))
	o.levelRises()
	o.nothingIsSetAside()
}

func TestATrialOfANewVersionStopsWhenOneComputerGoesBack(t *testing.T) {
	o := &trying{twoReleases: foundedByOldRelease(t)}
	o.installs(o.newer)
	o.isOnTrial()
	o.manager = o.manages(o.file)
	o.manager.putsOffFirstPIN()
	o.seesTrial()
	o.manager.sees(label.Of("admin.upgrade_previous"))

	desk := o.members[1]
	desk.Stop()
	_, err := o.lab.Start(desk.Name, nil, filepath.Join(o.older, "okienko-member"), "run", o.deskFile)
	must(t, err)
	o.manager.sees(label.Start(4, "admin.upgrade_stopped"))
	o.manager.sees(label.Of("admin.upgrade_gone_back"))
}

// trying is an office of two releases with all four windows.
type trying struct {
	*twoReleases
	manager *newcomer
	issued  int
}

func (o *trying) opensWindows() {
	o.manager = o.manages(o.file)
	o.kiosk = o.opens("kiosk", o.kioskFile, kioskWidth, kioskHeight)
	o.desk = o.opens("desk", o.deskFile, deskWidth, deskHeight)
	o.hall = o.opens("hall", o.hallFile, hallWidth, hallHeight)
	o.windows = []*newcomer{o.manager, o.kiosk, o.desk, o.hall}
}

func (o *trying) managerSignsIn() {
	o.t.Helper()
	o.manager.sees("Zofia Maj")
	o.manager.signsInWithPIN("Zofia", o.pin)
}

// changesPINAtDesk has the seated person prove her PIN, and choose another.
func (o *trying) changesPINAtDesk(pin string) {
	o.t.Helper()
	d := o.desk
	d.presses("F12")
	d.points(label.Of("desk.do.new_pin"))
	d.sees(label.Of("desk.title_change"))
	d.types(o.pin)
	d.presses("Return")
	d.sees(label.Start(4, "pin.rule"))
	d.types(pin)
	d.presses("Return")
	d.sees(label.End(2, "pin.field_again"))
	d.types(pin)
	d.presses("Return")
	d.sees(label.Of("desk.line_new_pin"))
	o.pin = pin
}

func (o *trying) seesTrial() {
	o.t.Helper()
	o.manager.opens(label.Of("admin.way_upgrade"))
	o.manager.sees(label.Of("admin.upgrade_trial"))
}

// writesSnapshotsWithoutKiosk writes snapshots while the kiosk's window is closed, and returns once
// the reopened window has reported to the office. An open window would have to work through
// thousands of commands, and on a busy machine the next ticket would wait behind them.
func (o *trying) writesSnapshotsWithoutKiosk() {
	o.t.Helper()
	o.kiosk.window.Stop()
	o.writesSnapshots()

	lastCommandAt := o.state().Queue.Now
	o.kiosk.start()
	isReopenedKiosk := func(program remote.Status) bool {
		return program.Program == "kiosk" && program.Started >= lastCommandAt
	}
	identity, members := o.papers(o.file)
	must(o.t, lab.UntilSlowly(o.ctx, "the kiosk to report", func() bool {
		return slices.ContainsFunc(cluster.Programs(o.ctx, identity, members), isReopenedKiosk)
	}))
}

// takesNextNumber takes a ticket at the kiosk, which must follow the last one.
func (o *trying) takesNextNumber() string {
	o.t.Helper()
	o.issued++
	number := o.kiosk.takesTicket("Dowód osobisty")
	if want := fmt.Sprintf("B%03d", o.issued); number != want {
		o.t.Fatalf("the kiosk gives %s, want %s", number, want)
	}
	o.until(number+" to be printed", func(s *office.State) bool {
		tickets := s.Queue.Tickets
		return len(tickets) == o.issued && tickets[o.issued-1].Print.State == queue.Printed
	})
	return number
}

func (o *trying) booksForCaller() {
	d := o.desk
	d.presses("ctrl+u")
	d.sees(label.Of("agenda.new"))
	d.types("pesel")
	d.presses("Return")
	d.sees(label.End(3, "bookingcard.when_example"))
	d.presses("ctrl+k", "Return")
	d.sees(label.Of("desk.do.book"))
	d.types(callersPhone)
	d.presses("Return")
	d.sees(label.Of("desk.do.told"))
}

// findsCaller searches by the telephone number, for which a member must open the contact.
func (o *trying) findsCaller() {
	d := o.desk
	d.presses("ctrl+6")
	d.sees(label.Of("agenda.new"))
	d.types(callersPhone)
	d.presses("Return")
	d.sees(label.Of("bookingcard.print"))
	d.sees(callersPhone)
}

// hasAllOf compares the office with an earlier state, in what a restart leaves alone.
func (o *trying) hasAllOf(before *office.State) {
	o.t.Helper()
	same := func(what string, got, want any) {
		if !reflect.DeepEqual(got, want) {
			o.t.Errorf("%s: got %+v, want %+v", what, got, want)
		}
	}
	now := o.state()
	same("the plan", now.Queue.Plan, before.Queue.Plan)
	same("the tickets", now.Queue.Tickets, before.Queue.Tickets)
	same("the appointments", now.Bookings.Bookings, before.Bookings.Bookings)
	same("the PINs", now.People.PINs, before.People.PINs)
}

// readsBackupIn has the installed program restore a folder's only backup as a test.
func (o *trying) readsBackupIn(folder string) {
	o.t.Helper()
	found, _ := filepath.Glob(filepath.Join(folder, "*.backup"))
	if len(found) != 1 {
		o.t.Fatalf("the backups are %v, want one", found)
	}
	does(o.t, o.ctx, o.program, "backup", "-check", found[0], "-key", o.paper, o.file)
}
