package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/booking"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// TestAnOfficeIsRestoredByScreenAlone follows the handbook. A restore beside the running office only
// checks the backup. Then the manager's computer is lost, and the office is restored at another address.
// The old kiosk and display follow, and so does a desk that the backup does not know. An appointment
// made after the backup is brought back.
func TestAnOfficeIsRestoredByScreenAlone(t *testing.T) {
	t.Parallel()
	o, stick := newTroubled(t, ""), t.TempDir()
	ctx, program := o.ctx, o.program
	o.kiosk = o.opens("kiosk", o.adds(o.file, "Wejscie", "kiosk", kioskSettings), kioskWidth, kioskHeight)
	hall := o.opens("hall", o.adds(o.file, "Hol", "hall", "hall:\n  hall: main\n", "-keeps-log=true"), hallWidth, hallHeight)
	must(t, lab.UntilSettled(ctx, program, o.file, 3))
	backsUp(t, ctx, program, "-to", stick, o.file)
	o.addsFront(o.file)
	old := []*newcomer{o.kiosk, hall, o.desk}
	appointment := o.books("residence", booking.Contact{})

	manager := sitAt(t, ctx, o.lab, "admin", "")
	manager.points(label.Of("welcome.way_restore"))
	manager.sees(label.Start(4, "welcome.field_backup"))
	backups, err := filepath.Glob(filepath.Join(stick, "*.backup"))
	if err != nil || len(backups) != 1 {
		t.Fatalf("got %v, %v, want one backup", backups, err)
	}
	manager.types(backups[0])
	manager.presses("Return")
	manager.typesKey(o.paper)
	manager.sees(label.Start(4, "restore.runs"))
	manager.sees(label.Start(3, "restore.whole"))
	manager.sees(label.Of("restore.do_manage"))
	if out := does(t, ctx, program, "status", o.file); !strings.Contains(out, "current: true") {
		t.Fatalf("after the check the office says %s, want \"current: true\"", out)
	}

	o.burns()
	for _, n := range old {
		n.window.Stop()
	}
	manager.presses("Escape")
	manager.sees(label.Of("rescue.key_lead"))
	manager.presses("Return")
	manager.sees(label.Of("restore.silent"))
	manager.points(label.Of("restore.do_without"))
	manager.sees(label.Of("restore.question"))
	manager.sees("Archiwum")
	if left, err := filepath.Glob(filepath.Join(filepath.Dir(manager.file), "data", "*")); err != nil || len(left) != 0 {
		t.Errorf("before the confirmation the data folder holds %v, %v, want nothing", left, err)
	}
	manager.points(label.Of("welcome.do_restore"))
	manager.sees(label.Start(3, "restore.done_follow"))
	manager.presses("Return")
	current(t, ctx, program, manager.file)

	for _, n := range old {
		n.start()
	}
	must(t, lab.UntilSettled(ctx, program, manager.file, 3))
	manager.putsOffFirstPIN()
	manager.sees(label.Of("admin.state_current"), "F6")
	manager.isTold(label.Start(3, "restore.replaced"))
	must(t, lab.UntilSlowly(ctx, "the desk to be listed by its name", func() bool {
		return strings.Contains(does(t, ctx, program, "machines", manager.file), "Pokoj")
	}))
	manager.follows("restore.do_return")
	manager.sees(label.Start(5, "restore.line_no_contacts")) // only the kiosk and a public display had them
	o.witness(manager.file).Until("the appointment is back, with its code", func(s *office.State) bool {
		b, _ := s.Bookings.ByCode(appointment.Code)
		return b.ID == appointment.Booking && b.At == appointment.At && b.Phase == booking.Booked
	})
	o.hall = hall
	o.servesATicket(manager.file, 3)
}

// TestAnAbandonedKioskJoinsAgain loses an office for good. Its kiosk offers to join again, gives its own
// screen back, and then joins a new office.
func TestAnAbandonedKioskJoinsAgain(t *testing.T) {
	t.Parallel()
	o := newTroubled(t, "")
	kiosk := o.opens("kiosk", o.adds(o.file, "Stary", "kiosk", kioskSettings), kioskWidth, kioskHeight)
	kiosk.sees("Złożyć pismo")
	data := filepath.Join(filepath.Dir(kiosk.file), "data")
	must(t, lab.Until(o.ctx, "the kiosk to keep its numbers", func() bool { return keepsItsNumbers(data) }))
	o.member.Kill()
	kiosk.window.Stop()
	then := time.Now().AddDate(0, -1, 0)
	worked, err := json.Marshal(cluster.Spell{From: then.Add(-time.Hour), Until: then})
	must(t, err)
	must(t, os.WriteFile(filepath.Join(data, "worked.json"), worked, 0o600))
	kiosk.start()

	o.founds("second", "")
	o.kiosk = kiosk
	o.addsFront(o.file)
	kiosk.points(label.End(4, "rejoin.offer"))
	kiosk.sees(label.Start(4, "rejoin.for_staff"))
	kiosk.presses("Escape")
	kiosk.sees(label.Of("kiosk.question"))
	kiosk.sees(label.Start(4, "welcome.code_lead"), "ctrl+g")
	kiosk.types(o.invitation(o.file, "Nowy", "kiosk"))
	kiosk.presses("Return")
	current(t, o.ctx, o.program, kiosk.file)
	o.servesATicket(o.file, 1)
	if old, err := filepath.Glob(filepath.Join(data+"-aside-*", "log.db")); err != nil || len(old) != 1 {
		t.Errorf("the old data was not kept: %v, %v", old, err)
	}
}
