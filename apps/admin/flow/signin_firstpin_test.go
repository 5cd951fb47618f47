package flow

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/firstpin"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

const (
	ownPIN     = "735281"
	drawnPIN   = "830194"
	noPINsWarn = string(machines.OpenWithoutPIN)
	idle       = 10 * time.Minute
)

// withoutPINs returns a window that has just started in an office without people or PINs, in which
// Basia works at the tax desk. The changes are applied before the window sees the office.
func withoutPINs(t *testing.T, changes ...func(*guarded)) *guarded {
	t.Helper()
	g := &guarded{manager: &manager{t: t, m: New(Config{Languages: []string{"en"}, Self: "a", CanRescue: true})}, s: office.New(), now: noon}
	g.give(queue.AdoptPlan{Plan: officetest.Plan()})
	g.give(people.ShareSecret{For: people.ForPINs, Secret: people.Secret{ID: strings.Repeat("a", 32), To: []string{"age"}, Box: []byte("box")}})
	g.give(queue.TakeDesk{Desk: "d3", Clerk: "Basia"})

	self := keeper("a", "Office")
	self.Recipient = "age"
	g.s.Machines = machines.State{
		Office: "office", Level: office.Level, Machines: []machines.Machine{self},
		Recovery: "age1paper", Confirmed: noon, Authorities: []machines.Authority{{Sealed: []byte("sealed")}},
	}
	for _, change := range changes {
		change(g)
	}
	g.tell(feed.Tick{Now: noon}, feed.Contact{Current: true}, ClientNamed{Client: "w"}, feed.Update{State: g.s, Now: g.now})
	return g
}

func listingPeople(g *guarded) { officetest.WithPeople(&g.s.Queue.Plan) }

func (g *guarded) typesFirstPIN() {
	g.write("name", "Zofia Maj")
	g.write("pin", ownPIN)
	g.write("again", ownPIN)
}

// protected returns a locked window in an office whose manager has set the first PIN.
func protected(t *testing.T) *guarded {
	t.Helper()
	g := withoutPINs(t, listingPeople)
	g.typesFirstPIN()
	g.does(nextID)
	g.does("done")
	g.does(signOutID)
	g.on("sign_in_pin")
	return g
}

// atNames is like protected, at the list of names.
func atNames(t *testing.T) *guarded {
	g := protected(t)
	g.press(backID)
	return g
}

func (g *guarded) peopleWithPINs() (names []string) {
	for _, pin := range g.s.People.PINs {
		person, _ := g.s.Queue.Plan.Person(pin.Person)
		names = append(names, person.Name)
	}
	return names
}

func TestTheFirstPINProtectsTheOfficeButNotItsQueue(t *testing.T) {
	g := withoutPINs(t)
	g.on("first_pin")
	g.typesFirstPIN()
	g.does(nextID)

	if !g.s.People.ProtectedButForQueue(&g.s.Queue.Plan) {
		t.Fatalf("the office is not protected; the page says:\n%s", g.all())
	}
	if got := g.peopleWithPINs(); !slices.Equal(got, []string{"Zofia Maj"}) {
		t.Errorf("got PINs for %v, want none for the clerk of an office without appointments", got)
	}
	if f := g.m.Page().Frame; f.Account.Literal != "Zofia Maj" || len(f.NavItems) == 0 || g.isListed(noPINsWarn) {
		t.Errorf("got the frame %+v, want the manager signed in and no warning about PINs", f)
	}

	g.wait(idle)
	g.on("sign_in_pin")
	g.write(pinID, ownPIN)
	g.does(nextID)
	g.press(string(section.People))
	g.shows("The queue works without one.")
}

func TestColleaguesWhomThePlanLacksGetPINsToo(t *testing.T) {
	g := withoutPINs(t, func(g *guarded) {
		g.s.Machines.Machines = append(g.s.Machines.Machines, machines.Machine{ID: "lib", Name: "Library", Role: machines.Editor})
	})
	g.shows("Basia – Clerk: Podatki")
	g.shows("Add the editors who work at: Library.")
	g.press("colleague:+Basia")
	g.typesFirstPIN()

	g.write("colleague_name", "Ola Kot")
	g.does(nextID) // Enter after a name adds it, and must not set the PIN without her
	g.shows("Choose from the list.")
	g.picks("colleague_work", "editor")
	g.does(nextID)
	g.on("first_pin")
	g.shows("Ola Kot is now on the list. Add anybody else, then press “Set the PIN”.")
	if strings.Contains(g.all(), "Add the editors") {
		t.Error("the page still asks for editors")
	}

	g.does(nextID)
	g.on("first_pin_given")
	g.shows("Ola Kot: " + drawnPIN)
	g.shows("Basia: " + drawnPIN)
	p := &g.s.Queue.Plan
	if !p.May("basia", plan.Issue, "tax") || p.May("basia", plan.Issue, "civil") || !p.May("ola-kot", plan.PublishContent, "") || p.May("ola-kot", plan.Issue, "") {
		t.Errorf("got the people %+v, want a clerk for taxes and an editor", p.People)
	}
	if d, _ := g.s.Queue.Desk("d3"); d.Clerk != "Basia" {
		t.Errorf("the desk is now %+v, want Basia to go on working", d)
	}
}

func TestEverybodyWhoUsesTheDiaryIsProposed(t *testing.T) {
	g := withoutPINs(t, listingPeople, func(g *guarded) {
		g.s.Queue.Plan.Appointments = []plan.Offer{{ID: "offer"}}
		g.s.People.PINs = []people.PIN{{Person: "jan", Prepared: true}}
	})
	var ticked []string
	for _, b := range g.m.Page().Blocks() {
		if b.Kind == page.Check && b.On {
			ticked = append(ticked, strings.TrimPrefix(b.ID, "colleague:"))
		}
	}
	if want := []string{"anna", "ewa", "+Basia"}; !slices.Equal(ticked, want) {
		t.Errorf("got %v, want %v: neither the manager nor Jan, who knows his PIN already", ticked, want)
	}
}

func TestBeforeAnyDeskIsTakenThePageAsksForTheClerks(t *testing.T) {
	const asks = "Add the clerks who use the diary."
	g := withoutPINs(t, func(g *guarded) {
		g.give(queue.LeaveDesk{Desk: "d3"})
		g.s.Queue.Plan.Appointments = []plan.Offer{{ID: "offer"}}
	})
	g.shows(asks)
	g.write("colleague_name", "Basia")
	g.picks("colleague_work", "clerk:tax")
	g.press("colleague_add")
	if strings.Contains(g.all(), asks) {
		t.Error("the page still asks for clerks")
	}

	g.write("colleague_name", " basia")
	g.press("colleague_add")
	g.shows("This person is listed already.")
}

func TestTheNewPINsWaitForTheManagerAlone(t *testing.T) {
	g := withoutPINs(t, listingPeople)
	g.press("colleague:anna")
	g.typesFirstPIN()
	g.does(nextID)
	g.does(nextID) // Enter was held
	g.press(string(section.Now))
	g.on("first_pin_given")

	g.wait(idle)
	if strings.Contains(g.all(), drawnPIN) {
		t.Error("a locked window shows the PINs")
	}
	g.write(pinID, ownPIN)
	g.does(nextID)
	g.shows(drawnPIN)

	g.does(signOutID)
	g.signInAs("anna", drawnPIN)
	g.does(backID) // she chooses her own PIN later
	if g.m.needsSignIn() || strings.Contains(g.all(), drawnPIN) {
		t.Errorf("want Anna signed in, without her colleagues' PINs:\n%s", g.all())
	}
}

func TestAColleaguesPINThatFailedIsGivenAgain(t *testing.T) {
	g := withoutPINs(t)
	g.press("colleague:+Basia")
	g.typesFirstPIN()
	g.press(nextID)

	// Another window changes the plan just before this one lists Basia.
	for !g.m.firstPIN.ShowsPINs() {
		g.runIntent()
	}
	other := g.s.Queue.Plan
	other.Revision++
	other.Name.EN = "Town Hall"
	g.s.Queue.Plan = other
	g.runIntents()
	g.shows("Basia: the PIN was not given.")

	g.does("again")
	g.shows("Basia: " + drawnPIN)
}

func TestAWrongFirstPINLosesNothingTyped(t *testing.T) {
	for _, c := range []struct{ name, pin, again, want string }{
		{" ", ownPIN, ownPIN, "Type the person’s full name."},
		{strings.Repeat("ї", 51), ownPIN, ownPIN, "A name can have at most 100 characters."},
		{"Zofia", "7352", "7352", "A PIN has 6 to 8 digits."},
		{"Zofia", "123456", "123456", "This PIN is easy to guess."},
		{"Zofia", ownPIN, "735282", "The PINs do not match."},
	} {
		g := withoutPINs(t)
		g.write("name", c.name)
		g.write("pin", c.pin)
		g.write("again", c.again)
		g.does(nextID)
		g.shows(c.want)
		name, _ := g.m.Page().Block("name")
		pin, _ := g.m.Page().Block("pin")
		if name.Value != c.name || pin.Value != c.pin || len(g.s.People.PINs) > 0 {
			t.Errorf("%+v: got %q, %q and %d PINs, want the form as typed and no PIN", c, name.Value, pin.Value, len(g.s.People.PINs))
		}
	}
}

func TestTheFirstPINIsAskedForAgainUntilItIsSet(t *testing.T) {
	g := withoutPINs(t)
	g.typesFirstPIN()
	if p := g.m.Page(); len(p.Frame.NavItems) > 0 {
		t.Error("the page has a sidebar")
	}
	g.press(backID)
	g.wait(time.Minute)
	g.on("now-everywhere")

	g.follows(noPINsWarn)
	g.on("first_pin")
	if pin, _ := g.m.Page().Block("pin"); pin.Value != "" {
		t.Error("the typed PIN has waited for the next person")
	}
	g.press(backID)
	g.press(firstpin.Item) // on the page People
	g.on("first_pin")

	g.press(backID)
	g.wait(idle)
	g.on("first_pin")
}

func TestTheFirstPINInterruptsNobody(t *testing.T) {
	g := withoutPINs(t, func(g *guarded) { g.s.Machines.Level = feature.ProtectedData - 1 })
	g.wait(idle)
	g.on("machines")
	if g.isListed(noPINsWarn) {
		t.Error("the office is warned although its level allows no first PIN")
	}

	g.press(string(section.Backups))
	g.s.Machines.Level = feature.ProtectedData
	g.happens()
	if g.m.firstPIN.IsAsking() || !g.isListed(noPINsWarn) {
		t.Error("when the level rises during work, want only a warning")
	}
	g.wait(idle)
	g.on("first_pin")
}

func TestAnOfficeThatRunsTwiceIsMendedFirst(t *testing.T) {
	g := withoutPINs(t)
	g.tell(feed.Contact{Current: true, Trouble: feed.Apart})
	g.wait(idle)
	g.press(string(section.Attention))
	g.on("attention")
}

func TestTheFirstPINIsAskedForAfterTheLossOfThePepper(t *testing.T) {
	g := protected(t)
	g.s.Machines.Machines[0].Recipient = "age-new"
	g.happens(people.ShareSecret{For: people.ForPINs, Secret: people.Secret{ID: strings.Repeat("b", 32), To: []string{"age-new"}, Box: []byte("box")}})
	g.wait(idle)
	g.on("first_pin")
	g.typesFirstPIN()
	g.does(nextID)
	g.on("first_pin_given")
}

func TestTheRecoveryKeyComesBeforeTheFirstPIN(t *testing.T) {
	g := withoutPINs(t, func(g *guarded) { g.s.Machines.Recovery = "" })
	if _, asks := g.m.Page().Block("pin"); asks {
		t.Fatal("the page takes a PIN that no key could replace")
	}
	g.press(nextID)
	g.press(nextID)
	if g.last() != (computers.MakeKey{}) {
		t.Fatalf("got %+v, want a request for a key", g.last())
	}

	g.sent = nil
	g.tell(computers.KeyResult{Printed: "KEY AAAA BBBB CCCC", Recipient: "age1new"})
	g.wait(idle) // copying takes a while
	g.on("new_key_shown")

	g.s.Machines.Recovery = "age1new"
	g.happens()
	g.shows("The key on the sheet is correct.")
	g.typesFirstPIN()
	g.does(nextID)
	if !g.s.People.Protected(&g.s.Queue.Plan) {
		t.Error("the office is not protected")
	}
}

func TestAnOfficeThatCannotHavePINsIsToldWhy(t *testing.T) {
	for want, change := range map[string]func(*guarded){
		"must store the office’s data": func(g *guarded) { g.s.Machines.Machines[0].Keeps = false },
		"copy office.key":              func(g *guarded) { g.s.Machines.Recovery, g.s.Machines.Authorities = "", nil },
		"set at a manager’s computer":  func(g *guarded) { g.s.Machines.Machines[0].Role = machines.Desk },
		"that keeps the office’s data": func(g *guarded) {
			g.s.Machines.Recovery = ""
			g.m = New(Config{Languages: []string{"en"}, Self: "a"})
		},
	} {
		g := withoutPINs(t, change)
		g.on("now-everywhere")
		g.press(string(section.People))
		note, _ := g.m.Page().Block("no_pins")
		if got := i18n.Localize("en", note.Text); !strings.Contains(got, want) || len(note.Items) > 0 || !g.isListed(noPINsWarn) {
			t.Errorf("got the note %q, want %q, no button, and a warning", got, want)
		}
	}
}

func TestTheExampleAsksForNoPIN(t *testing.T) {
	g := withoutPINs(t, func(g *guarded) { g.m.cfg.IsExample = true })
	g.wait(idle)
	g.on("now-everywhere")
	if g.isListed(noPINsWarn) {
		t.Error("the example has a warning about PINs")
	}
	g.press(string(section.People))
	g.press(firstpin.Item)
	g.on("first_pin")
}

func TestNobodyIsLockedOutInAFire(t *testing.T) {
	locked := func(t *testing.T) *guarded {
		g := protected(t)
		g.signInAs("zofia", ownPIN)
		g.wait(idle)
		return g
	}
	asking := func(t *testing.T) *guarded { return withoutPINs(t) }

	for cover, open := range map[string]func(*testing.T) *guarded{"first_pin": asking, "sign_in_name": atNames, "sign_in_pin": locked} {
		g := open(t)
		g.on(cover)
		g.press(alertID)
		g.picks("ready", "evacuation")
		g.does(nextID)
		g.wait(idle)
		g.does("raise")
		g.on("alert_proof")
		g.press(backID)
		g.on(cover)

		g.press(alertID)
		g.picks("alerts", string(g.s.Signage.Alerts[0].ID))
		g.does("end")
		g.does("end")
		if g.s.Signage.Alerts[0].Ended == 0 {
			t.Errorf("%s: the alert has not ended", cover)
		}
		g.press(backID)

		g.happens(queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, queue.CallForHelp{Desk: "d1"})
		g.shows("is calling for help")
		for range 3 { // to accept it, to end it, and to confirm that
			g.does(helpCallPrefix + "1")
		}
		if len(g.s.Queue.HelpCalls) > 0 {
			t.Errorf("%s: the call for help has not ended", cover)
		}

		g.tell(feed.Contact{Since: g.now})
		g.press("computers:lost")
		g.on("lost")
	}
}

func TestAnAlertAtALockedWindowIsNotPutDownToItsOwner(t *testing.T) {
	g := protected(t)
	g.signInAs("zofia", ownPIN)
	g.wait(idle)
	g.press(alertID)
	g.picks("ready", "evacuation")
	g.does(nextID)
	g.does("raise")
	if by := g.s.Signage.Alerts[0].By; by == "zofia" {
		t.Errorf("the alert is by %s, who was away", by)
	}

	g.press(backID)
	g.write(pinID, ownPIN)
	g.does(nextID)
	if g.m.needsSignIn() || g.m.auth.SignedInPerson() != "zofia" {
		t.Errorf("her PIN does not unlock the window:\n%s", g.all())
	}
}

func TestAnAlertOpensNothingElse(t *testing.T) {
	g := protected(t)
	g.press(alertID)
	for _, e := range sidebar {
		g.press(string(e.id))
	}
	g.press(findID)
	g.on("alert_choose")
	if f := g.m.Page().Frame; len(f.NavItems) > 0 || g.m.search.isOpen || g.m.env().NavItem != "" {
		t.Errorf("got the frame %+v, want no sidebar and no search", f)
	}
	g.press(backID)
	g.on("sign_in_pin")
}

func TestRequiredPINsCoverAlertsToo(t *testing.T) {
	g := protected(t)
	g.signInAs("zofia", ownPIN)
	g.press(string(section.People))
	g.press("require_pins")
	g.shows("Calling tickets and raising alerts will then need a PIN too.")
	g.does("require_now")
	g.press(alertID)
	g.on("sign_in_pin")
}

func TestAnEditorsComputerNeedsASignIn(t *testing.T) {
	g := protected(t)
	g.m = New(Config{Languages: []string{"en"}, Self: "lib", IsEditorComputer: true, Purpose: machines.Editor})
	g.tell(feed.Tick{Now: noon}, feed.Contact{Current: true}, ClientNamed{Client: "e"}, feed.Update{State: g.s, Now: g.now})
	g.press(alertID)
	g.on("sign_in_name")
	g.shows("Not on the list, or without a PIN? Ask: Zofia")
}

func TestTheLastManagersPINStays(t *testing.T) {
	g := protected(t)
	g.signInAs("zofia", ownPIN)
	g.press(string(section.People))
	g.picks("people", "zofia")
	g.press("take_pin")
	g.shows("First give a PIN to another manager who stays.")
	if _, offered := g.m.Page().Item(nextID); offered {
		t.Error("the page offers to remove the PIN")
	}
}
