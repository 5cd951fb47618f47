package flow

import (
	"testing"

	"okienko/internal/status/remote"
	"okienko/internal/ui/page"
)

func TestTheManagerGivesAKioskItsStaffPIN(t *testing.T) {
	w := open(t, keeper("a", "Office"), entrance)
	w.tell(running(remote.Status{Program: "kiosk", StaffPIN: remote.NoPIN}))
	if said := w.m.kioskWithoutPIN(); said.With["Name"] != "Door" {
		t.Errorf("the warning is %+v", said)
	}
	w.tell(running(remote.Status{Program: "kiosk", StaffPIN: remote.HasPIN}), page.Picked{ID: "machines", Row: "k"})
	if said := w.m.kioskWithoutPIN(); !said.Empty() {
		t.Errorf("with a PIN the warning is %+v", said)
	}
	w.press(inspectID)
	w.sent = nil
	if w.press(kioskPINID); len(w.sent) > 0 {
		t.Error("one press ends the kiosk's PIN")
	}
	w.press(kioskPINID)
	if want := (Order{remote.Order{Machine: "k", Program: "kiosk", Action: remote.NewStaffPIN}, "a"}); w.last() != want {
		t.Errorf("it orders %+v", w.last())
	}
	if w.tell(KioskPINGiven{Machine: "k", Digits: "830194", Why: "refusal.failed"}); w.m.Page().Line.Text.With["PIN"] != "" {
		t.Error("it shows a PIN that the kiosk has not taken")
	}
	if w.tell(KioskPINGiven{Machine: "k", Digits: "830194"}); w.m.Page().Line.Text.With["PIN"] != "830194" {
		t.Errorf("it says %+v", w.m.Page().Line)
	}
	w.tell(running(remote.Status{Program: "kiosk"}))
	if _, offered := w.m.Page().Item(kioskPINID); offered {
		t.Error("an older kiosk is offered a PIN that it cannot take")
	}
}
