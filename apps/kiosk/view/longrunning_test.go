package view

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/software"
	"fyne.io/fyne/v2/test"

	"okienko/apps/kiosk/kiosktest"
	"okienko/test/fynecache"
	"okienko/test/golden"
)

// A kiosk runs for months. Each screen must look as it does after a fresh start.
func TestLongRunningKiosk(t *testing.T) {
	names := []string{"start", "before", "why", "ticket", "closed", "warning", "trouble", "start"}
	for _, modes := range [][]string{nil, {"contrast"}} {
		var played []*kiosktest.Kiosk
		for _, name := range names {
			played = append(played, scene(name).Play(machine("1280x1024").Config, "pl", modes...))
		}
		test.NewTempApp(t)
		v := New(func(string) {}, nil)
		c := software.NewTransparentCanvas()
		c.SetPadded(false)
		c.SetContent(v.Object())
		c.Resize(fyne.NewSize(1280, 1024))
		for _, k := range played {
			v.Show(k.Screen(), k.Lang(), k.Look())
		}
		for i, k := range played {
			fynecache.Expire(c)
			v.Show(k.Screen(), k.Lang(), k.Look())
			got := c.Capture()
			_, fresh := draw(t, k)
			if share := golden.Difference(got, fresh); share > 0 {
				t.Errorf("%s %v: %.2f %% of the pixels differ", names[i], modes, share*100)
			}
		}
	}
}
