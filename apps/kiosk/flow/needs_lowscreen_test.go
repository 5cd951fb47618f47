package flow_test

import (
	"slices"
	"testing"

	"okienko/apps/kiosk/kiosktest"
)

func TestTheButtonForSupportKeepsItsSizeOnTheLowScreen(t *testing.T) {
	names := []string{"before", "come-back", "come-back-monday", "own-before"}
	compared := 0
	for _, scene := range kiosktest.Scenes() {
		if !slices.Contains(names, scene.Name) {
			continue
		}
		for _, machine := range kiosktest.Machines() {
			for _, modes := range [][]string{nil, {"large"}} {
				k := scene.Play(machine.Config, "pl", modes...)
				usual, hasButton := k.Screen().Item("needs")
				if _, hasLowScreen := k.Screen().Item("low"); !hasLowScreen || !hasButton {
					continue
				}

				k.Touch("low")
				compared++
				if low, _ := k.Screen().Item("needs"); low.Rect.H < usual.Rect.H-1 {
					t.Errorf("%s, %s, %v: the button is %.0f high, want %.0f", scene.Name, machine.Name, modes, low.Rect.H, usual.Rect.H)
				}
			}
		}
	}
	if compared == 0 {
		t.Error("no scene has both the button and a low screen")
	}
}
