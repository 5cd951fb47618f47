package e2e

import (
	"bytes"
	"testing"

	"okienko/office"
	"okienko/test/lab"
)

// TestAComputerWithTheSecretsIsStolen follows the handbook's page on theft. The stolen one is a display
// that stood in a staff room.
func TestAComputerWithTheSecretsIsStolen(t *testing.T) {
	t.Parallel()
	var stolen *lab.Process
	o := newKeyedOffice(t, func(o *keyedOffice) {
		display := emptyComputer(t, o.lab, "display")
		_, err := o.lab.Start("invite", nil, o.program, "invite", "-name", "Zaplecze", "-role", "hall", "-staff-room", o.file)
		must(t, err)
		does(t, o.ctx, o.program, "join", "-invitation", said(t, o.ctx, o.lab.Log("invite"), "(OKIENKO:[0-9A-Z-]+)"), display)
		stolen, err = o.lab.Start("display", nil, o.program, "run", display)
		must(t, err)
		current(t, o.ctx, o.program, display)
	})
	witness, _ := o.client(o.file)
	witness.Until("the display has the pepper", func(s *office.State) bool { return len(s.People.Pepper.To) == 3 })
	before := witness.State()
	stolen.Kill()

	manager := &newcomer{t: t, ctx: o.ctx, lab: o.lab, name: "admin", file: o.file}
	var err error
	manager.Display, err = o.lab.Display("admin", 1100, 720)
	must(t, err)
	manager.start()
	manager.sees("Kto tu pracuje")
	manager.signsInWithPIN("Zofia", zofiasFirstPIN)
	manager.choosesPIN("580317")
	manager.sees("Zaplecze", "F6")
	manager.presses("Down", "Return")
	must(t, manager.TouchLastText(o.ctx, manager.name, words("admin.do_remove")))
	manager.sees("przestanie nale")
	manager.types("Zaplecze")
	manager.points(words("admin.do_remove_now"))
	manager.sees("sekrety")
	must(t, manager.TouchLastText(o.ctx, manager.name, words("admin.do_more")))
	manager.sees(words("place.way_detail"))
	manager.points(words("place.way"))
	manager.points(words("place.do_change"))
	manager.sees("ponownie")
	manager.points(words("place.do_change"))
	manager.sees("1 osoba musi")
	manager.sees(words("place.step_done"))

	manager.window.Stop()
	manager.start()
	manager.sees("Kto tu pracuje")
	manager.signsInWithPIN("Zofia", "580317")
	manager.choosesPIN("904172")
	witness.Until("nothing that the thief has counts any more", func(s *office.State) bool {
		roots := s.Machines.Authorities
		return len(roots) == 1 && !bytes.Equal(roots[0].Certificate, before.Machines.Authorities[0].Certificate) &&
			s.People.Pepper.ID != before.People.Pepper.ID && s.People.DayKey.ID != before.People.DayKey.ID && s.People.OldPINs() == 0
	})
	o.servesATicket(o.file, "zofia", "904172")
}
