package flow

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/office/feature"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/signage"
)

func TestTheEndOfAnUpgradeAsksForTheFirstPINOnce(t *testing.T) {
	var pepper people.Secret
	g := withoutPINs(t, func(g *guarded) {
		g.s.Machines.Level = feature.ProtectedData - 1
		pepper, g.s.People.Pepper = g.s.People.Pepper, people.Secret{}
	})
	g.press(string(section.Computers))
	g.press("upgrade")
	if !g.m.computers.ShowsUpgrade() {
		t.Fatalf("got the page %s, want the upgrade", g.m.Page().Name)
	}

	g.s.Machines.Level = feature.ProtectedData
	g.happens()
	g.s.People.Pepper = pepper // a member makes it a moment later
	g.happens()
	g.on("first_pin")

	g.press(backID)
	g.wait(time.Second)
	g.on("upgrade")
}

func TestTheFirstPlanAsksForTheFirstPINOnce(t *testing.T) {
	g := withoutPINs(t, func(g *guarded) { g.s.Queue.Plan = plan.Plan{} })
	g.press(string(section.Services))
	g.s.Queue.Plan = officetest.Plan()
	g.s.Queue.Plan.Revision = 1
	g.happens()
	g.on("first_pin")

	g.press(backID)
	g.wait(time.Second)
	if g.m.firstPIN.IsAsking() {
		t.Error("the page cannot be put off")
	}
}

func TestMissingPINsAreTheFirstOfAllRisks(t *testing.T) {
	g := withoutPINs(t, func(g *guarded) { g.s.Signage.Sources = []signage.Source{{Failing: noon}} })
	g.press(backID)
	var risks []string
	for _, w := range g.m.warnings() {
		if w.Severity == section.Risk {
			risks = append(risks, w.Cause)
		}
	}
	if len(risks) < 2 || risks[0] != noPINsWarn {
		t.Errorf("got the risks %v, want %s before the others", risks, noPINsWarn)
	}
}
