package e2e

import (
	"testing"

	"okienko/internal/devices/printer/fakeprinter"
	"okienko/internal/text/textmatch"
	"okienko/office"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// TestADeadKioskIsReplaced follows the handbook's "Replace a computer". Afterwards the manager removes both
// other members, which are healthy, without waiting in between.
func TestADeadKioskIsReplaced(t *testing.T) {
	t.Parallel()
	o := newTroubled(t, "")
	ctx, program, first := o.ctx, o.program, o.file
	paper, err := fakeprinter.Start(o.lab.Dir)
	must(t, err)
	defer paper.Close()
	door := o.adds(first, "Parter", "kiosk", "kiosk:\n  printer: "+paper.Config()+"\n")
	o.runs(o.adds(first, "Magazyn", "desk", ""))
	member, w := o.runs(door), o.witness(first)
	old, manager := o.opens("kiosk", door, 1100, 720), o.manages(first)
	manager.putsOffFirstPIN()
	old.sees(ownKiosk)
	w.Until("the office knows the printer", func(s *office.State) bool { return len(s.Machines.Setups) == 1 })
	must(t, lab.UntilSettled(ctx, program, first, 3))
	old.window.Kill()
	member.Kill()

	kiosk := sitAt(t, ctx, o.lab, "kiosk", "kiosk: {}\n")
	manager.isTold(label.Start(3, "computers.kiosk_silent", "Name", "Parter"))
	manager.selects("Parter")
	manager.pointsBelow("computers.do_replace")
	manager.sees(label.Of("computers.title_replace", "Name", "Parter"))
	manager.sees(label.End(3, "computers.replace_hands_over")) // it is dead, so unplugging it stops nothing
	manager.presses("Return")
	manager.sees(label.End(3, "admin.code_lead"))
	code := manager.copies(9, codeAlphabet, isCode)
	_, members := o.papers(first)
	kiosk.typesCode(code, members[0].Address)
	manager.compares(kiosk)
	kiosk.sees(ownKiosk)
	w.Until("the old one is removed", func(s *office.State) bool { return len(s.Machines.Present()) == 3 })
	manager.presses("Return")
	o.kiosk = kiosk
	o.addsFront(first)
	o.servesATicket(first, 3)
	_, err = paper.Wait(ctx, 1) // nobody has told it the printer
	must(t, err)

	manager.removes("Magazyn")
	manager.removes("Parter")
	w.Until("the manager's computer and the desk are left", func(s *office.State) bool { return len(s.Machines.Present()) == 2 })
	o.kiosk = nil
	o.addsFront(first)
	o.servesATicket(first, 1)
}

// choosesForComputer chooses from the menu of the selected computer, while their table has the focus.
func (n *newcomer) choosesForComputer(key string) {
	n.t.Helper()
	n.sees(label.Of("computers.fact_seen"))
	n.presses("shift+F10")
	n.types(textmatch.Fold(label.Start(1, key)))
	n.presses("Return")
}

// removes removes a computer from the office.
func (n *newcomer) removes(name string) {
	n.t.Helper()
	n.selects(name)
	n.choosesForComputer("admin.do_remove")
	n.sees(label.Of("admin.title_remove", "Name", name))
	n.types(name)
	n.presses("Return")
	n.sees(label.Of("computers.fact_seen"))
}
