package flow

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A search is logged before its results are shown. Saving them to a file is logged too.
func TestASearchIsRecordedBeforeItIsShown(t *testing.T) {
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	g.press("tab_trace")
	g.tell(page.Picked{ID: "person", Row: "=anna"})
	g.press(nextID)
	if len(g.rowsOf("found")) > 0 {
		t.Fatal("the results are shown before the search was recorded")
	}
	g.runIntents()
	g.listsChanges()
	last := func() queue.Traced { return g.s.Queue.Traced[len(g.s.Queue.Traced)-1] }
	if e := last(); e.What != "record_audit_view" || e.Person != "zofia" || !strings.Contains(e.To, "person=anna") {
		t.Errorf("got the entry %+v, want Zofia's search for Anna", e)
	}
	g.press("trace_save")
	g.tell(page.FileChosen{ID: g.last().(page.ChooseFile).ID, Path: "changes.csv"})
	send, ok := g.last().(feed.Send)
	if c, is := send.Command.(audittrail.RecordAuditView); !ok || !is || !c.Exported {
		t.Fatalf("got the intent %#v, want the record of an export", g.last())
	}
	a := g.apply(office.Envelope{Origin: "a", Client: "w", Command: send.Command})
	g.tell(feed.Answered{Tag: send.Tag, Answer: a})
	save, ok := g.last().(saving.Save)
	if !ok || len(save.Document.Tables[0].Rows) == 0 || last().About != "trace/export" {
		t.Errorf("got the intent %#v after the entry %+v, want a Save with rows after the record of an export", g.last(), last())
	}
}

func TestARefusedSearchShowsNothing(t *testing.T) {
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	g.press("tab_trace")
	g.press(nextID)
	g.s.People.SignedIn = nil
	g.runIntents()
	if len(g.rowsOf("found")) > 0 {
		t.Error("the results are shown, although the search was not recorded")
	}
}

// afterSearch returns a window in which the manager has searched the audit trail.
func afterSearch(t *testing.T) *guarded {
	t.Helper()
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	g.press("tab_trace")
	g.write("words", "A012")
	g.does(nextID)
	g.listsChanges()
	return g
}

// Only the user who searched sees the results, because the audit trail names only that user.
func TestSearchResultsAreOnlyForTheSearcher(t *testing.T) {
	for name, leave := range map[string]func(g *guarded){
		"covered": func(g *guarded) { g.lockNow(); g.does(backID) },
		"out":     func(g *guarded) { g.does(signOutID); g.does(backID) },
	} {
		g := afterSearch(t)
		leave(g)
		g.on("sign_in_name")
		g.signInAs("anna", pins["anna"])
		g.holdsNoChanges()
		if strings.Contains(g.all(), "A012") {
			t.Errorf("%s: Anna reads what Zofia asked:\n%s", name, g.all())
		}
	}
	g := afterSearch(t)
	g.lockNow()
	g.write(pinID, pins["zofia"])
	g.does(nextID)
	g.listsChanges()
}

func TestLosingTheRightClearsSearchResults(t *testing.T) {
	g := afterSearch(t)
	g.give(officetest.SetPIN("ewa", g.s.People.Pepper.ID, pins["ewa"])) // the office keeps somebody who gives PINs
	p := g.s.Queue.Plan
	p.Revision++
	p.People = slices.Clone(p.People)
	for i := range p.People {
		p.People[i].Grants = []plan.Grant{{Role: plan.Clerk}}
	}
	p.People[2].Grants = []plan.Grant{{Role: plan.Manager}}
	g.apply(office.Envelope{Origin: "a", Client: "w", Command: queue.AdoptPlan{Plan: p}})
	g.tell(feed.Update{State: g.s, Now: g.now})
	g.holdsNoChanges()
}

// holdsNoChanges checks that the history is gone from the window, and keeps no results out of sight.
func (g *guarded) holdsNoChanges() {
	g.t.Helper()
	hidden, _ := g.m.auditPage()
	if found, _ := hidden.Block("found"); g.m.offers(section.History) || len(found.Rows) > 0 {
		g.t.Errorf("the history is offered: %t, with the rows %v", g.m.offers(section.History), found.Rows)
	}
}

func (g *guarded) listsChanges() {
	g.t.Helper()
	if rows := g.rowsOf("found"); g.m.Page().Name != "trace" || len(rows) == 0 {
		g.t.Errorf("page %s lists %v, want the audit trail with rows", g.m.Page().Name, rows)
	}
}
