package e2e

import (
	"bytes"
	"testing"

	"okienko/office"
	"okienko/test/kit/label"
)

// TestAComputerWithTheSecretsIsStolen follows the handbook's page on theft. The stolen one is a display
// that stood in a staff room.
func TestAComputerWithTheSecretsIsStolen(t *testing.T) {
	t.Parallel()
	o := newTroubled(t, people)
	stolen := o.runs(o.adds(o.file, "Zaplecze", "hall", "", "-staff-room"))
	o.addsFront(o.file)
	o.requiresPINs()
	witness := o.witness(o.file)
	witness.Until("the PIN", func(s *office.State) bool { return len(s.People.PINs) == 1 })
	before := witness.State()
	stolen.Kill()

	const width, height = 1366, 768 // on a narrower screen the nine warnings wrap, and the last needs scrolling
	manager := o.opens("admin", o.file, width, height)
	manager.sees(label.Of("signin.title"))
	manager.signsInWithPIN("Zofia", zofiasFirstPIN)
	manager.choosesPIN("580317")
	manager.sees("Zaplecze", "F6")
	manager.removes("Zaplecze")
	manager.isTold(label.Of("holders.do_add")) // the stolen computer had the second copy of contacts
	manager.follows("place.way")
	manager.points(label.Of("place.do_change"))
	manager.sees(label.Start(3, "place.line_sure"))
	manager.points(label.Of("place.do_change"))
	manager.sees(label.Start(3, "place.todo_pins", "Count", "1"))
	manager.sees(label.Of("place.step_done"))

	manager.window.Stop()
	manager.start()
	manager.sees(label.Of("signin.title"))
	manager.typesPIN("580317")
	manager.choosesPIN("904172")
	witness.Until("nothing that the thief has counts any more", func(s *office.State) bool {
		roots := s.Machines.Authorities
		return len(roots) == 1 && !bytes.Equal(roots[0].Certificate, before.Machines.Authorities[0].Certificate) &&
			s.People.Pepper.ID != before.People.Pepper.ID && s.People.DayKey.ID != before.People.DayKey.ID && s.People.OldPINs() == 0
	})
	o.pin = "904172"
	o.servesATicket(o.file, 1)
}
