package flow

import (
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
)

const wrongDate = 24 * time.Hour

func TestACorrectedDateOpensNoWindow(t *testing.T) {
	for name, meanwhile := range map[string]func(*guarded){
		"nothing":     func(*guarded) {},
		"a wrong PIN": func(g *guarded) { g.signInAs("zofia", "111222") },
		"a PIN that never arrives": func(g *guarded) {
			g.tell(page.Picked{ID: namesID, Row: "zofia"})
			g.write(pinID, "111222")
			g.press(nextID)
			tag := g.last().(signin.Prove).Tag
			g.sent = nil
			g.tell(feed.Answered{Tag: tag, TimedOut: true})
		},
	} {
		g := guard(t)
		g.signInAs("zofia", pins["zofia"])
		g.lockNow()
		g.wait(wrongDate)
		meanwhile(g)
		g.wait(-wrongDate)
		g.wait(time.Second)
		if !g.m.needsSignIn() {
			t.Errorf("after %s, the window is open", name)
			continue
		}

		g.signInAs("zofia", pins["zofia"])
		if g.m.needsSignIn() {
			t.Errorf("after %s, her PIN does not open the window", name)
		}
	}
}

func TestACorrectedDateDoesNotPutTheLockOff(t *testing.T) {
	g := guard(t)
	g.wait(wrongDate)
	g.signInAs("zofia", pins["zofia"])
	g.wait(-wrongDate)
	g.wait(idle)
	g.on("sign_in_pin")
}

func TestAnAlertIsNotPutDownToARevivedSession(t *testing.T) {
	g := protected(t)
	g.signInAs("zofia", ownPIN)
	g.wait(wrongDate)
	g.wait(-wrongDate)
	g.raisesEvacuation()
	if by := g.s.Signage.Alerts[0].By; by == "zofia" {
		t.Errorf("the alert is by %s, who was away", by)
	}
}

func (g *guarded) raisesEvacuation() {
	g.t.Helper()
	g.press(alertID)
	g.picks("ready", "evacuation")
	g.does(nextID)
	g.does("raise")
	g.press(backID)
}
