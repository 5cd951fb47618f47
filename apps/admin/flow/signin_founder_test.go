package flow

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// justFounded returns the window that follows the first start, in which a manager has typed this
// name and her PIN. The office adopts the given plan, if any, and makes its pepper afterwards.
func justFounded(t *testing.T, name string, file ...plan.Plan) *guarded {
	t.Helper()
	cfg := Config{Languages: []string{"en"}, Self: "a", CanRescue: true, Office: "Town Hall", FirstManager: name, FirstPIN: ownPIN}
	g := &guarded{manager: &manager{t: t, m: New(cfg)}, s: office.New(), now: noon}
	for _, p := range file {
		g.give(queue.AdoptPlan{Plan: p})
	}
	before := *g.s
	g.tell(feed.Tick{Now: noon}, feed.Contact{Current: true}, ClientNamed{Client: "w"}, feed.Update{State: &before, Now: g.now})
	g.runIntents()

	g.give(people.ShareSecret{For: people.ForPINs, Secret: people.Secret{ID: strings.Repeat("a", 32), To: []string{"age"}, Box: []byte("box")}})
	self := keeper("a", "Office")
	self.Recipient = "age"
	g.s.Machines = machines.State{Office: "office", Level: office.Level, Machines: []machines.Machine{self}, Recovery: "age1paper", Confirmed: noon}
	g.tell(feed.Update{State: g.s, Now: g.now})
	return g
}

func TestTheFirstStartsManagerIsSignedInWithoutTypingAgain(t *testing.T) {
	for what, c := range map[string]struct {
		name   string
		file   []plan.Plan
		people int
	}{
		"step by step":             {"Maria Lis", nil, 1},
		"with the example":         {"Maria Lis", []plan.Plan{officetest.Plan()}, 1},
		"listed in the file":       {"Zofia", []plan.Plan{officetest.Plan(officetest.WithPeople)}, 4},
		"not listed in the file":   {"Maria Lis", []plan.Plan{officetest.Plan(officetest.WithPeople)}, 5},
		"with a Ukrainian name":    {"Марія Лис", nil, 1},
		"with no letter in a name": {"???", nil, 1},
	} {
		g := justFounded(t, c.name, c.file...)
		if g.m.needsSignIn() {
			t.Errorf("%s: the window asks again, on %s", what, g.m.Page().Name)
		}
		g.runIntents()

		p := &g.s.Queue.Plan
		if !g.s.People.ProtectedButForQueue(p) || !slices.Equal(g.peopleWithPINs(), []string{c.name}) || len(p.People) != c.people {
			t.Fatalf("%s: got PINs for %v among %v, want one for %s among %d people", what, g.peopleWithPINs(), p.People, c.name, c.people)
		}
		if g.m.needsSignIn() || g.m.cfg.FirstPIN != "" || g.m.founder.IsPending() {
			t.Errorf("%s: got the page %s, want her signed in and the PIN forgotten", what, g.m.Page().Name)
		}

		g.does(signOutID)
		g.signInAs(g.s.People.PINs[0].Person, ownPIN)
		if g.m.needsSignIn() {
			t.Errorf("%s: her PIN does not sign her in", what)
		}
	}
}

func TestIfTheFirstStartsPINCannotBeSetThePageAsksForOne(t *testing.T) {
	g := justFounded(t, "Maria Lis", officetest.Plan())
	for attempts := 0; len(g.sent) > 0 && attempts < 10; attempts++ {
		sent := g.sent
		g.sent = nil
		for _, i := range sent {
			if draw, isDraw := i.(staff.Draw); isDraw {
				g.tell(staff.DrawFailed{Tag: draw.Tag})
			}
		}
	}
	g.on("first_pin")
}

func TestANewOfficesGuideOutlastsTheSignInAndARestart(t *testing.T) {
	g := justFounded(t, "Maria Lis")
	g.runIntents()
	if !g.m.showsGuide() {
		t.Fatalf("got the page %s, want the guide", g.m.Page().Name)
	}

	_, intents := g.m.setup.MarkDraftsUnsaved().SaveDrafts()
	drafts := intents[0].(setup.SaveDrafts).Drafts
	g.does(signOutID)
	g.m = New(Config{Languages: []string{"en"}, Self: "a", SetupDrafts: drafts})
	g.tell(feed.Tick{Now: g.now}, feed.Contact{Current: true}, ClientNamed{Client: "w"}, feed.Update{State: g.s, Now: g.now})
	g.wait(2 * emptyOfficeTimeout)
	g.signInAs("maria-lis", ownPIN)
	if !g.m.showsGuide() {
		t.Errorf("after a restart got the page %s, want the guide", g.m.Page().Name)
	}
}
