package flow

import (
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/office/audittrail"
	"okienko/office/machines"
	"okienko/office/plan"
)

func TestADesksComputerSaysFirstWhatItMayNotApply(t *testing.T) {
	for purpose, isLimited := range map[machines.Role]bool{machines.Desk: true, machines.Admin: false} {
		g := withScreens(t, plan.Grant{Role: plan.Clerk})
		g.m.cfg.Purpose = purpose
		warns := func(want bool) {
			t.Helper()
			if _, got := g.m.Page().Block("other_purpose"); got != want {
				t.Errorf("%s, on the page %s: the note is shown: got %t, want %t", purpose, g.m.Page().Name, got, want)
			} else if want {
				g.reads("another computer: Office.")
			}
		}
		warns(isLimited)
		if isLimited {
			g.reads("You can manage the calendar")
		}
		g.signInAs("zofia", pins["zofia"])
		g.press(string(section.Now))
		warns(false)
		g.press(string(section.Hours))
		warns(false)
		g.press("part week")
		warns(isLimited)
		g.press(alertID)
		warns(isLimited)
		g.press(backID)
		for _, e := range []section.NavItem{section.Content, section.Screens, section.People, section.Services} {
			g.press(string(e))
			warns(isLimited)
		}
		g.write("services[0].minutes", "7")
		g.press("changes")
		if apply, found := g.m.Page().Item("apply"); !found || apply.Off != isLimited {
			t.Errorf("%s: got the button %+v, want it disabled: %t", purpose, apply, isLimited)
		}
		if r := g.m.env().Forbids(audittrail.RecordAuditView{}); r != nil {
			t.Errorf("%s: got %v for the history, want no refusal", purpose, r)
		}
	}
}
