package flow

import "testing"

func TestEveryPageHasTheControlsOfItsComputer(t *testing.T) {
	for role, want := range map[string]bool{"admin": true, "desk": true, "kiosk": false, "hall": false} {
		for at := range pageBuilders {
			m := New(Config{Role: role})
			m.step = at
			if got := m.Page().Frame != nil; got != want {
				t.Errorf("%s, page %s: got a frame: %v, want %v", role, at, got, want)
			}
		}
	}
}
