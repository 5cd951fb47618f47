package flow

import (
	"testing"

	"okienko/apps/admin/flow/section"
)

func TestTheListOfComputersLeadsToAScreensSettings(t *testing.T) {
	g := managingScreens(t)
	g.press(string(section.Computers))
	g.picks("machines", "stairs")
	g.press("screen_settings")
	if g.runIntents(); g.m.Page().Name != "screen_settings" {
		t.Errorf("got the page %s, want the screen's settings", g.m.Page().Name)
	}
	g.reads("stairs")
}
