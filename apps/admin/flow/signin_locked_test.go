package flow

import (
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/office/queue"
	"slices"
	"strings"
	"testing"
	"time"
)

// restarts replaces the window by a new one, which gets what the old window has stored.
func (g *guarded) restarts(cfg Config) {
	cfg.Languages, cfg.Self, cfg.LastSignIn = []string{"en"}, "a", g.savedSignIn
	g.m = New(cfg)
	g.s.People.SignedIn = nil
	g.tell(feed.Tick{Now: g.now}, feed.Contact{Current: true}, ClientNamed{Client: "w"}, feed.Update{State: g.s, Now: g.now})
}

func TestTheNextSignInTakesOnlyThePIN(t *testing.T) {
	for name, end := range map[string]func(*guarded){
		"a restart":  func(g *guarded) { g.restarts(Config{}) },
		"a sign-out": func(g *guarded) { g.does(signOutID) },
		"a night":    func(g *guarded) { g.wait(17 * time.Hour) },
	} {
		t.Run(name, func(t *testing.T) {
			g := guard(t)
			g.signInAs("zofia", pins["zofia"])
			end(g)
			g.on("sign_in_pin")
			g.write(pinID, pins["zofia"])
			g.does(nextID)
			if g.m.needsSignIn() || g.m.auth.who != "zofia" {
				t.Errorf("got %q signed in, want zofia:\n%s", g.m.auth.who, g.all())
			}
		})
	}
}

func TestSomebodyElseKeepsTheListOfNames(t *testing.T) {
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	g.restarts(Config{})
	g.press(backID)
	g.happens(queue.PassTime{})
	g.on("sign_in_name")

	g.signInAs("anna", pins["anna"])
	if g.savedSignIn.Name != "Anna" {
		t.Errorf("got %+v stored, want Anna", g.savedSignIn)
	}
}

func TestANameThatCannotSignInIsNotOffered(t *testing.T) {
	for _, name := range []string{"Jan", "Nobody Known"} { // Jan has no PIN
		g := guard(t)
		g.savedSignIn.Name = name
		g.restarts(Config{})
		g.on("sign_in_name")
	}
}

func TestDroppedFilesWaitForThePINButNotForLong(t *testing.T) {
	for pause, isAdded := range map[time.Duration]bool{time.Minute: true, deferredInputLifetime: false} {
		g := guard(t)
		g.tell(content.FilesDropped{Paths: []string{"poster.png"}})
		g.shows("Type your PIN to add the files")
		g.wait(pause)
		g.signInAs("zofia", pins["zofia"])
		if got := g.m.tab == section.Content; got != isAdded {
			t.Errorf("after %v, got the files added: %t, want %t", pause, got, isAdded)
		}
	}
}

// glance returns the rows of the locked window's table.
func (g *guarded) glance() (rows []string) {
	table, _ := g.m.Page().Block("glance")
	for _, row := range table.Rows {
		words := []string{row.ID}
		for _, cell := range row.Cells {
			words = append(words, i18n.Localize("en", cell.Text))
		}
		rows = append(rows, strings.Join(words, "|"))
	}
	return rows
}

func TestALockedWindowShowsHowManyWait(t *testing.T) {
	waiting := func(g *guarded) *guarded {
		g.happens(queue.OpenDay{Date: "2027-01-15", Opens: noon.Add(-time.Hour), Closes: noon.Add(4 * time.Hour)})
		g.happens(queue.IssueTicket{Ticket: queue.TicketID(strings.Repeat("a", 32)), Service: g.s.Queue.Plan.Services[0].ID, Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl"})
		g.wait(7 * time.Minute)
		return g
	}

	g := waiting(protected(t))
	want := string(g.s.Queue.Plan.Services[0].Department) + "|1|7 min"
	if got := g.glance(); !slices.Contains(got, want) || len(got) != len(g.s.Queue.Plan.Departments) {
		t.Errorf("got %q, want each department, and %q", got, want)
	}

	g.tell(feed.Contact{Since: g.now})
	if got := g.glance(); got != nil {
		t.Errorf("without contact, got %q, want nothing", got)
	}
	g.restarts(Config{IsEditorComputer: true})
	if got := g.glance(); got != nil {
		t.Errorf("at an editor's computer, got %q, want nothing", got)
	}
	if got := waiting(guard(t)).glance(); got != nil {
		t.Errorf("with required PINs, got %q, want nothing", got)
	}
}
