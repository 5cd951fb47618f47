package flow

import (
	"slices"
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
)

func TestTheManagerIsAskedAboutSurnamesUntilSheAnswers(t *testing.T) {
	question := func(g *guarded) []section.Warning {
		g.tell(feed.Update{State: g.s, Now: g.now})
		return slices.DeleteFunc(g.m.warnings(), func(c section.Warning) bool { return c.Notice.Kind != machines.NoSurnames })
	}
	for _, agrees := range []bool{true, false} {
		g := withAppointments(t)
		asked := question(g)
		if len(asked) != 1 {
			t.Fatalf("got %v, want the question", asked)
		}
		var answer office.Command = machines.AcknowledgeNotice{Notice: asked[0].Notice}
		if agrees {
			answer = asked[0].Remedies[0].Command
		}
		g.give(answer)
		if len(question(g)) > 0 || g.s.Queue.Plan.Privacy.Surnames != agrees {
			t.Errorf("agrees %v: got %v and %+v, want her answer kept", agrees, question(g), g.s.Queue.Plan.Privacy)
		}
	}
	if len(question(seenWith(t, plan.StopIssuing, "civil"))) > 0 {
		t.Error("asked a supervisor, who cannot agree")
	}
}
