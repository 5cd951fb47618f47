package flow

import (
	"testing"

	"okienko/apps/admin/flow/section"
)

func (g *guarded) statusButton() string { return g.m.Page().Frame.Status.Action.ID }

func TestTheRedLineLeadsToTheEndOfAnAlert(t *testing.T) {
	g := protected(t)
	g.raisesEvacuation()
	g.on("sign_in_pin")
	g.press(g.statusButton())
	g.on("alert_proof")
	if g.statusButton() != "" {
		t.Error("the alert's page has a second button that ends it")
	}

	g.does("end")
	g.does("end")
	g.press(backID)
	g.on("sign_in_pin")
	if g.s.Signage.Alerts[0].Ended == 0 || g.statusButton() != "" {
		t.Errorf("got the alert %+v and the button %q, want it ended and no button", g.s.Signage.Alerts[0], g.statusButton())
	}
}

func TestWithRequiredPINsTheRedLineAsksForThePIN(t *testing.T) {
	g := protected(t)
	g.raisesEvacuation()
	g.signInAs("zofia", ownPIN)
	g.press(string(section.People))
	g.press("require_pins")
	g.does("require_now")
	g.on("sign_in_pin")

	g.press(g.statusButton())
	g.shows("Type your PIN to end the alert.")
	g.write(pinID, "111222")
	g.does(nextID)
	g.shows("tries are left")
	g.write(pinID, ownPIN)
	g.does(nextID)
	g.on("alert_proof")
}
