package flow

import (
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

func TestTheCodeOfTheNoticesIsOfferedOnlyWhereItCanBeShown(t *testing.T) {
	settingsAfter := func(change func(*guarded)) *guarded {
		g := managingScreens(t)
		g.s.Queue.Plan.StatusAddress = "https://a.example/t/"
		g.screenSays(signage.SetWeb{Unit: "gok", On: true})
		change(g)
		g.tell(feed.Update{State: g.s, Now: g.now})
		g.picks("screens", "foyer")
		g.press("screen_settings")
		return g
	}
	g := settingsAfter(func(*guarded) {})
	g.press("web_code")
	g.does(nextID)
	if foyer, _ := g.s.Signage.Screen("foyer"); !foyer.Settings.WebCode {
		t.Errorf("got %+v, want the code saved", foyer.Settings)
	}

	onlyQueue := settingsAfter(func(*guarded) {})
	onlyQueue.tell(page.Chose{ID: "layout", Option: 0})
	noAddress := settingsAfter(func(g *guarded) { g.s.Queue.Plan.StatusAddress = "" })
	noAddress.reads("needs the office’s web address")
	for name, g := range map[string]*guarded{
		"only the queue": onlyQueue,
		"no web address": noAddress,
		"no page":        settingsAfter(func(g *guarded) { g.screenSays(signage.SetWeb{Unit: "gok"}) }),
	} {
		if _, isOffered := g.m.Page().Block("web_code"); isOffered {
			t.Errorf("%s: the code is offered", name)
		}
	}
}
