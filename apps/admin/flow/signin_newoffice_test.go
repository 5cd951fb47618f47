package flow

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/internal/status/feed"
	"okienko/internal/ui/builder"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
)

// A new office has a manager with a PIN before it has a plan, and the example's plan lists nobody.
func TestANewOfficeBeginsFromTheExampleAndKeepsItsManager(t *testing.T) {
	example, err := config.ReadOfficeText("the example", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}
	cfg := Config{Languages: []string{"en"}, Self: "a", Example: example, Office: "Town Hall"}
	g := &guarded{manager: &manager{t: t, m: New(cfg)}, s: office.New(), now: noon}
	g.s.Machines = machines.State{Level: office.Level, Machines: []machines.Machine{keeper("a", "Office")}}
	g.give(people.ShareSecret{For: people.ForPINs, Secret: people.Secret{ID: strings.Repeat("a", 32), To: []string{"age"}, Box: []byte("box")}})
	pin := officetest.SetPIN("zofia", g.s.People.Pepper.ID, ownPIN)
	g.give(people.SetFirstPIN{Person: "zofia", Name: "Zofia Maj", Pepper: pin.Pepper, Salt: pin.Salt, Verifier: pin.Verifier})
	g.tell(feed.Tick{Now: noon}, feed.Contact{Current: true}, ClientNamed{Client: "w"}, feed.Update{State: g.s, Now: g.now})
	g.wait(time.Second)

	g.signInAs("zofia", ownPIN)
	g.does(builder.BackID) // a new office begins in the guide
	g.picks("ways", "example")
	if p := &g.s.Queue.Plan; len(p.Services) == 0 || !g.s.People.Protected(p) {
		t.Fatalf("got %d services and the people %v, want the example with its manager:\n%s", len(p.Services), p.People, g.all())
	}
	if g.m.isSignedOut() || g.m.setup.HasChanges() {
		t.Errorf("want the manager signed in, with nothing left to apply:\n%s", g.all())
	}
	if p := g.m.Page(); p.Title.Key != "admin.title_add" || p.Line.Text.Empty() {
		t.Errorf("got the page %q with the line %+v, want the form for a computer, saying when the office opens", p.Name, p.Line)
	}
	if g.m.cfg.Office != "" {
		t.Errorf("the name %q from the first start is not forgotten", g.m.cfg.Office)
	}

	g.does(string(section.Online))
	if note, _ := g.m.Page().Block("night"); note.Text.Key != "nights.not_on" {
		t.Errorf("the first step of Online says %+v, want that booking is not on yet", note.Text)
	}
}
