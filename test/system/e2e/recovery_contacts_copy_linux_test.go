package e2e

import (
	"path/filepath"
	"testing"

	"okienko/cluster/vault"
	"okienko/office/machines"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

const callersSurname = "Kowalska"

// An office that has declined the second copy is warned once it has a contact, and follows the warning.
func TestAClerksComputerTakesTheSecondCopyLater(t *testing.T) {
	t.Parallel()
	o := emptyComputers(t)
	manager := o.sits("Sekretariat", "admin", 1100, 720)
	anna := o.sits("Okienko-1", "desk", deskWidth, deskHeight)

	o.step("begin an office", func() { manager.start(); manager.foundsAnOffice(); manager.opensAnOffice() })
	o.step("let a desk in without a copy", func() {
		manager.fillsInComputer(anna.name, machines.Desk)
		manager.points(label.Of("holders.do_without"))
		anna.start()
		manager.passesCodeTo(anna)
		anna.takesDesk("Anna Nowak", "Sprawy obywatelskie")
	})
	o.step("book for a caller", anna.booksForCaller)
	if anna.holdsContactKeys() {
		t.Error("the desk has keys, although nobody has said where it stands")
	}
	o.step("add the second copy", func() {
		manager.follows("holders.do_add")
		manager.sees(label.Start(4, "holders.rejoins"))
		must(t, lab.Until(anna.ctx, "the clerk to leave her desk", func() bool { // if the window asks, a second press answers
			anna.presses("F12")
			return anna.reads(label.Of("desk.title_sign_in"))
		}))
		manager.presses("Return")
		anna.sees(removedText)
		manager.passesCodeTo(anna)
		anna.takesDesk("Anna Nowak", "Sprawy obywatelskie")
		must(t, lab.Until(anna.ctx, "the desk to get the key", anna.holdsContactKeys))
	})
}

// outlivesManagement books for a caller, and loses Management's computer while the other holder is off. The clerk is
// told what to switch on, and then has the contact.
func (o *computers) outlivesManagement(manager, holder, clerk *newcomer) {
	o.t.Helper()
	o.step("book for a caller", clerk.booksForCaller)
	for _, n := range o.people {
		if got, want := n.holdsContactKeys(), n == manager || n == holder; got != want {
			o.t.Errorf("%s holds keys of contacts: got %t, want %t", n.name, got, want)
		}
	}

	o.step("sign in to the diary", func() {
		clerk.sees(label.Of("deskpin.title"), "ctrl+l")
		clerk.signsInWithPIN(founder, managersPIN)
		clerk.sees(label.Of("desk.hand_empty"))
	})

	o.step("lose Management's computer", func() {
		must(o.t, o.all[holder.name].TurnOff(holder.ctx))
		manager.seesComputers()
		must(o.t, lab.UntilSlowly(manager.ctx, "three computers to vote", func() bool {
			return manager.reads(label.End(3, "admin.protected", "Count", "1"))
		}))
		o.all[manager.name].CutPower()
	})

	o.step("learn what to switch on", func() {
		clerk.presses("ctrl+6")
		clerk.sees(label.End(2, "holders.switch_on_or", "Name", manager.name, "Names", holder.name))
	})

	o.step("find the surname by the telephone number", func() {
		holder.start()
		holder.sees("Anna Nowak")
		clerk.types(callersPhone)
		clerk.presses("Return")
		clerk.sees(callersSurname)
	})
}

// booksForCaller books at a desk, with a telephone number and a surname.
func (n *newcomer) booksForCaller() {
	n.t.Helper()
	n.presses("ctrl+u")
	n.sees(label.Of("agenda.new"))
	n.presses("Return")
	n.sees(label.End(3, "bookingcard.when_example"))
	must(n.t, lab.Until(n.ctx, "a time to be found", func() bool { // a new office gets its zone only once it trusts its clock
		n.presses("ctrl+a")
		n.types("14:00")
		return !n.reads(label.Start(4, "bookingcard.no_times"))
	}))
	n.presses("Return")
	n.sees(label.Of("desk.do.book"))
	n.types(callersPhone)
	n.presses("Tab", "Tab")
	n.types(callersSurname)
	n.presses("Return")
	n.sees(label.End(3, "bookingcard.decide")) // a new office offers no appointments
	n.presses("space", "Return")
	n.sees(label.Of("desk.do.told"))
}

// passesCodeTo takes the code to a computer that asks for it.
func (n *newcomer) passesCodeTo(other *newcomer) {
	n.t.Helper()
	code := n.copiesCode()
	other.sees("Urzad Gminy")
	other.enters(code)
	other.presses("Return")
	n.compares(other)
}

func (n *newcomer) holdsContactKeys() bool {
	n.t.Helper()
	keys, err := filepath.Glob(filepath.Join(n.home, ".config", "okienko", "data", vault.Folder, "*"))
	must(n.t, err)
	return len(keys) > 0
}
