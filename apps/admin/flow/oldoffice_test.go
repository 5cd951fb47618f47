package flow

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/status/trial"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

const oldLevel = trial.PreviousLevel - 1

// heldBack returns a locked window in an office whose computer “Annex” was off during the upgrade.
func heldBack(t *testing.T) *guarded {
	g := guard(t)
	self, annex := keeper("a", "Office"), keeper("b", "Annex")
	self.Level = office.Level
	annex.Level = oldLevel
	g.s.Machines.Machines = []machines.Machine{self, annex}
	g.s.Machines.Level = oldLevel
	g.happens()
	return g
}

func (w *manager) wantSidebar(want ...section.NavItem) {
	w.t.Helper()
	var got []section.NavItem
	for _, line := range w.m.Page().Frame.NavItems {
		if !line.Folds {
			got = append(got, section.NavItem(line.ID))
		}
	}
	if !slices.Equal(got, want) {
		w.t.Fatalf("got the sidebar %v, want %v", got, want)
	}
}

func TestAnOldOfficeNamesItsOldComputersUntilTheLevelRises(t *testing.T) {
	g := heldBack(t)
	g.signInAs("zofia", pins["zofia"])
	g.on("machines")
	g.wantSidebar(section.Computers, section.Backups)
	g.shows("will not come back: Annex. Kiosks")
	g.press(upgradeID)
	g.on("upgrade")

	g.press(string(section.Computers))
	g.s.Machines.Machines[1].Level = office.Level
	g.happens()
	g.shows("will appear in a moment")

	g.s.Machines.Level = office.Level
	g.happens()
	if strings.Contains(g.all(), "upgrade is not finished") || !g.m.offers(section.Services) {
		t.Errorf("got the page\n%s\nwant every page offered, and no warning", g.all())
	}
}

func TestAnOldOfficeOffersToRemoveALostComputer(t *testing.T) {
	g := heldBack(t)
	g.signInAs("zofia", pins["zofia"])
	note, _ := g.m.Page().Block("old_office")
	g.press(note.Items[0].ID)
	g.shows("Remove Annex")
	g.shows("This computer will no longer belong to the office")
}

func TestOnlyAnOldLevelHidesPages(t *testing.T) {
	const unfounded = 0
	for level, want := range map[int]bool{unfounded: true, 1: false, oldLevel: false, trial.PreviousLevel: true, office.Level: true} {
		w := open(t)
		w.hear(machines.State{Level: level})
		if got := w.m.offers(section.Services); got != want {
			t.Errorf("level %d offers the services: got %t, want %t", level, got, want)
		}
	}

	starting := New(Config{Languages: []string{"en"}})
	if _, isShown := starting.Page().Block("old_office"); isShown {
		t.Error("the window asks for an upgrade before the office's state has arrived")
	}
}

func TestNothingLeadsToThePagesThatAnOldOfficeHides(t *testing.T) {
	g := heldBack(t)
	g.signInAs("zofia", pins["zofia"])

	g.tell(content.FilesDropped{Paths: []string{"poster.png"}})
	g.on("machines")
	if len(g.sent) > 0 {
		t.Errorf("a dropped file causes %+v, want nothing", g.sent)
	}

	g.press(deniedKeyPrefix + string(section.Services))
	g.on("machines")
	g.shows("“Services” opens once the upgrade is finished")

	g.press(findID)
	for _, hit := range g.m.search.all {
		if g.m.hidesUntilUpgrade(hit.NavItem) {
			t.Errorf("the search finds %q", hit.name)
		}
	}
	for _, field := range g.m.search.fields {
		if g.m.hidesUntilUpgrade(field.entry) {
			t.Errorf("the search finds the field %q", field.label)
		}
	}
}

func TestAnOldOfficeNamesNoComputerFromAnOutdatedState(t *testing.T) {
	g := heldBack(t)
	g.signInAs("zofia", pins["zofia"])
	g.tell(feed.Contact{})
	g.shows("Switch on the office’s computers")
}

func TestAClerkLearnsWhomToAskForTheUpgrade(t *testing.T) {
	g := heldBack(t)
	g.signInAs("anna", pins["anna"])
	g.wantSidebar()
	g.shows("Ask the person who manages the computers")
}

func TestAnEditorWaitsForTheUpgradeAndThenEdits(t *testing.T) {
	w := &manager{t: t, m: New(Config{Languages: []string{"en"}, Self: "e", IsEditorComputer: true})}
	w.tell(feed.Tick{Now: noon}, feed.Contact{Current: true})
	w.hear(machines.State{Level: oldLevel})
	if note, _ := w.m.Page().Block("old_office"); note.Hint.Key != "access.upgrade_ask" {
		t.Errorf("got the page %s with the note %+v, want the advice whom to ask", w.m.Page().Name, note)
	}

	w.hear(machines.State{Level: office.Level})
	if w.m.tab != section.Content {
		t.Errorf("got the tab %s, want the content", w.m.tab)
	}
}

func TestAnOldOfficeStillHasAlertsAndCallsForHelp(t *testing.T) {
	g := heldBack(t)
	g.signInAs("zofia", pins["zofia"])
	g.happens(queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, queue.CallForHelp{Desk: "d1"})
	g.does(helpCallPrefix + "1")
	g.shows("(Anna): Zofia")

	g.tell(page.Pressed{ID: alertID})
	if !g.m.showsAlertPages() {
		t.Errorf("got the page %s, want the choice of an alert", g.m.Page().Name)
	}
}
