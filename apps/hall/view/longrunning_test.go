package view_test

import (
	"testing"

	"okienko/apps/hall/flow"
	"okienko/test/kit/fynecache"
	"okienko/test/kit/golden"
)

// A display runs for weeks. It must look like a freshly started one, whatever it showed before and
// however long ago.
func TestLongRunningDisplay(t *testing.T) {
	days := map[string][]flow.Board{
		"opened":        {closed("pl"), welcome("pl"), busy("pl")},
		"a night":       {busy("pl"), closed("pl"), welcome("pl"), busy("pl")},
		"without line":  {busy("pl"), stale("pl"), withMessage("pl"), busy("pl")},
		"over a desk":   {overDesk("pl"), onBreak("pl"), overDesk("pl")},
		"one number":    {oneNumber("pl"), closed("pl"), oneNumber("pl")},
		"the next ten":  {nextTen("pl"), closed("pl"), nextTen("pl")},
		"high contrast": {contrast(busy("pl")), contrast(closed("pl")), contrast(busy("pl"))},
	}
	for name, day := range days {
		t.Run(name, func(t *testing.T) {
			v, c := onCanvas(t, day[0], 640, 360)
			for i, b := range day {
				v.Show(b)
				fynecache.Expire(c)
				_, fresh := onCanvas(t, b, 640, 360)
				if changes := golden.Changes(golden.Shapes(fresh), golden.Shapes(c)); changes != "" {
					t.Errorf("board %d differs from a display that was just started:\n%s", i+1, changes)
				}
			}
		})
	}
}
