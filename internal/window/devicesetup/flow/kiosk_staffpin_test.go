package flow_test

import (
	"slices"
	"testing"

	"okienko/internal/ui/page"
	"okienko/internal/window/devicesetup/flow"
)

// atTheStaffPIN returns a new kiosk whose printer has been chosen.
func atTheStaffPIN(t *testing.T) *device {
	t.Helper()
	a := begin(t, flow.Config{Role: "kiosk", NeedsPIN: true})
	a.receivePlan(town())
	a.tell(pick("usb:/dev/usb/lp0"), press("next"))
	a.on("staff-pin")
	return a
}

func (a *device) keepsPIN() bool {
	return slices.ContainsFunc(a.wish, func(i flow.Intent) bool { _, is := i.(flow.SavePIN); return is })
}

func TestTheSetUpOfAKioskAsksForItsStaffPINOnce(t *testing.T) {
	a := atTheStaffPIN(t)
	for digits, want := range map[string]string{"4815": "settings.line_pin_digits", "48152x": "settings.line_pin_digits", "123456": "service.pin_easy"} {
		a.tell(page.Typed{ID: "pin", Text: digits}, press("next"))
		if a.m.Page().Line.Text.Key != want {
			t.Errorf("%s: %+v", digits, a.m.Page().Line)
		}
	}
	if a.keepsPIN() {
		t.Error("a refused PIN is kept")
	}
	for _, digit := range "481527" {
		a.tell(press("key_" + string(digit)))
	}
	a.tell(press("next"))
	a.on("")
	if !slices.Contains(a.wish, flow.Intent(flow.SavePIN{Digits: "481527"})) {
		t.Errorf("it asks for %+v, want SavePIN among them", a.wish)
	}
}

func TestQuestionsThatAreOpenedLaterSetNoStaffPIN(t *testing.T) {
	a := atTheStaffPIN(t)
	a.tell(press("later"))
	a.on("")
	a.tell(flow.Change{}, pick(flow.NoPrinter), press("next"), press("next"))
	a.on("")
	if a.keepsPIN() {
		t.Errorf("it asks for %+v, want no SavePIN", a.wish)
	}
}
