package e2e

import (
	"regexp"
	"testing"
)

// The handbook's chapter on PINs: the manager gives the kiosk its staff PIN, prepares the people's, and
// requires them while a clerk serves.
func TestPINsBeginWhileAClerkServes(t *testing.T) {
	t.Parallel()
	o := beforeTrouble(t)
	ctx, l := o.ctx, o.lab
	manager := managesPeople(t, ctx, l)
	anna := at(t, ctx, l, "desk", "desk", "desk: {number: 3}\n", deskWidth, deskHeight)
	kiosk := at(t, ctx, l, "kiosk", "kiosk", "kiosk: {printer: none}\n", kioskWidth, kioskHeight)
	manager.invites(anna, "Pokoj 1")
	manager.invitesAs(kiosk, "Wejscie", "kiosk")
	manager.order("open-day")
	anna.start()
	kiosk.start()

	staffPIN := manager.givesStaffPIN()
	kiosk.takesTicket("Dowód osobisty")
	anna.sees("Anna Nowak")
	anna.types("Anna")
	anna.presses("Return")
	anna.sees("wzywa nast")
	anna.sees(come.shown, "F2")
	anna.sees(words("desk.hand_serving"), "F4")

	manager.sees("bez kod", "F10")
	manager.preparesManagersPIN()
	pin := manager.assignsPIN() // the window has gone on to Anna
	manager.opens("Włącz kody")
	manager.sees("Wszyscy maj")
	manager.choosesNow()
	manager.sees("Kto tu pracuje")

	anna.sees("potem się zaloguj")
	anna.sees("Inna osoba", "F8") // the visit is over, and the window asks for the PIN
	anna.types(pin)
	anna.presses("Return")
	anna.sees("Nowy PIN")
	anna.presses("Escape") // later

	o.front = front{kiosk: kiosk, desk: anna, seated: true}
	o.servesATicket(manager.file, 1)
	kiosk.opensStaffMenu(staffPIN)
}

var shownStaffPIN = regexp.MustCompile(`(\d{6})\. Wida`)

// givesStaffPIN follows the warning about a kiosk without a staff PIN, and returns the new one.
func (n *newcomer) givesStaffPIN() string {
	n.t.Helper()
	n.isTold("nie ma kodu PIN")
	n.selects("Wejscie")
	n.sees("PIN do menu")
	n.points("PIN do menu")
	n.sees("tylko teraz")
	found := shownStaffPIN.FindStringSubmatch(n.LastText())
	if found == nil {
		n.t.Fatalf("no PIN in %q", n.LastText())
	}
	n.presses("Escape")
	return found[1]
}
