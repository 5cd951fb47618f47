package e2e

import (
	"regexp"
	"testing"

	"okienko/test/kit/label"
)

// The handbook's chapter on PINs: the manager gives the kiosk its staff PIN, sets the people's, and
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
	o.opensDay(manager.file)
	anna.start()
	kiosk.start()

	staffPIN := manager.givesStaffPIN()
	kiosk.takesTicket("Dowód osobisty")
	anna.sees("Anna Nowak")
	anna.types("Anna")
	anna.presses("Return")
	anna.sees(label.Start(2, "desk.hint.next"))
	anna.sees(come.shown, "F2")
	anna.sees(label.Of("desk.hand_serving"), "F4")

	pin := manager.setsFirstPIN()
	manager.opens(label.Start(2, "staff.do_require"))
	manager.sees(label.Start(2, "staff.require_ready"))
	manager.choosesNow()
	manager.sees(label.Of("signin.title"))

	anna.sees(label.End(3, "desk.line_pins_after_visit"))
	anna.sees(label.Of("desk.do.somebody_else"), "F8") // the visit is over, and the window asks for the PIN
	anna.types(pin)
	anna.presses("Return")
	anna.sees(label.Of("desk.title_change"))
	anna.presses("Escape") // later

	o.front = front{kiosk: kiosk, desk: anna, seated: true}
	o.servesATicket(manager.file, 1)
	kiosk.opensStaffMenu(staffPIN)
}

// shownStaffPIN finds the last number of six digits, since the status line is read last.
var shownStaffPIN = regexp.MustCompile(`.*\b(\d{6})\b`)

// givesStaffPIN follows the warning about a kiosk without a staff PIN, and returns the new one.
func (n *newcomer) givesStaffPIN() string {
	n.t.Helper()
	n.isTold(label.Start(7, "admin.alarm_kiosk_pin"))
	n.selects("Wejscie")
	n.sees(label.End(3, "admin.order.staff_pin"))
	n.points(label.End(3, "admin.order.staff_pin"))
	n.sees(label.AfterValue(4, "admin.line_kiosk_pin"))
	found := shownStaffPIN.FindStringSubmatch(n.LastText())
	if found == nil {
		n.t.Fatalf("no PIN in %q", n.LastText())
	}
	n.presses("Escape")
	return found[1]
}
