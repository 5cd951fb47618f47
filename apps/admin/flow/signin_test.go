package flow

import (
	"cmp"
	"image"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/audit"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/online"
	"okienko/apps/admin/flow/overview"
	"okienko/apps/admin/flow/screens"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/helpcall"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The IDs of the controls that the tests use.
const (
	nextID, backID, forgotID, keyID = "next", "back", "forgot", "recovery_key"
	lockID, ownPINID, signOutID     = "cover", "own_pin", "sign_out"
)

// guarded is a manager's window in an office whose manager and clerk have PINs,
// with the office behind it.
type guarded struct {
	*manager
	s   *office.State
	now queue.Moment
	seq uint64

	orders      []computers.Order
	savedSignIn SaveLastSignIn
}

var pins = map[plan.PersonID]string{"zofia": "735281", "anna": "246801", "ewa": "504030"}

func guard(t *testing.T) *guarded {
	t.Helper()
	g := &guarded{manager: &manager{t: t, m: New(Config{Languages: []string{"en", "pl"}, Self: "a", CanRescue: true})}, s: office.New(), now: noon}
	p := officetest.Plan(officetest.WithPeople)
	g.give(queue.AdoptPlan{Plan: p})
	g.s.Machines.Machines = []machines.Machine{keeper("a", "Office")}
	g.give(people.ShareSecret{For: people.ForPINs, Secret: people.Secret{ID: strings.Repeat("a", 32), To: []string{"age"}, Box: []byte("box")}})
	for _, id := range []plan.PersonID{"zofia", "anna"} {
		g.give(officetest.SetPIN(id, g.s.People.Pepper.ID, pins[id]))
	}
	for i := range g.s.People.PINs {
		g.s.People.PINs[i].Given = false
	}
	g.tell(feed.Tick{Now: noon}, feed.Contact{Current: true}, ClientNamed{Client: "w"}, feed.Update{State: g.s, Now: g.now})
	return g
}

// give applies a command that a machine sends on its own behalf.
func (g *guarded) give(c office.Command) {
	g.apply(office.Envelope{Client: "member", Own: true, Command: c})
}

func (g *guarded) apply(e office.Envelope) office.Answer {
	g.t.Helper()
	g.seq++
	e.At, e.Seq, e.Level = g.now, g.seq, office.Level
	return g.s.Apply(e).Answer
}

// runIntents executes the window's intents, as main would.
func (g *guarded) runIntents() {
	g.t.Helper()
	for len(g.sent) > 0 {
		g.runIntent()
	}
}

// runIntent executes the oldest intent.
func (g *guarded) runIntent() {
	g.t.Helper()
	i := g.sent[0]
	g.sent = g.sent[1:]
	tag, c := "", office.Command(nil)
	switch i := i.(type) {
	case feed.Send:
		tag, c = i.Tag, i.Command
	case signin.Prove:
		tag, c = i.Tag, officetest.SignIn(i.PIN, i.PIN.Person, "a", "w", i.Digits)
	case signin.SetPIN:
		tag, c = i.Tag, officetest.SetPIN(i.Person, i.Pepper.ID, i.Digits)
	case staff.Draw:
		digits := cmp.Or(i.Digits, "830194")
		g.tell(staff.Drawn{Tag: i.Tag, Digits: digits, Command: officetest.SetPIN(i.Person, i.Pepper.ID, digits)})
		return
	case session.OpenContacts:
		g.tell(opened(i))
		return
	case audit.Search:
		found := g.s.Queue.Traced
		g.tell(audit.SearchResult{Tag: i.Tag, Entries: found, Total: len(found)})
		return
	case screens.DrawAlert:
		g.tell(screens.AlertDrawn{Image: image.NewGray(image.Rect(0, 0, 16, 9))})
		return
	case computers.Order:
		g.orders = append(g.orders, i)
		return
	case helpcall.Ring, overview.Count, online.RunChecks, setup.SaveDrafts, content.PrepareImports, content.Import, ForgetOfficeName:
		return
	case SaveLastSignIn:
		g.savedSignIn = i
		return
	default:
		g.t.Fatalf("unexpected intent %T", i)
	}
	a := g.apply(office.Envelope{Origin: "a", Client: "w", Command: c})
	g.tell(feed.Update{State: g.s, Now: g.now}, feed.Answered{Tag: tag, Answer: a})
}

func (g *guarded) does(id string) {
	g.t.Helper()
	g.press(id)
	g.runIntents()
}

func (g *guarded) wait(d time.Duration) {
	g.now = g.now.Add(d)
	g.tell(feed.Tick{Now: g.now})
}

func (g *guarded) signInAs(id plan.PersonID, digits string) {
	g.t.Helper()
	if strings.HasPrefix(g.m.Page().Name, "sign_in_pin") {
		g.press(backID) // somebody else
	}
	g.tell(page.Picked{ID: namesID, Row: string(id)})
	g.write(pinID, digits)
	g.does(nextID)
}

// all returns all text on the page.
func (g *guarded) all() string {
	p := g.m.Page()
	said := []string{i18n.Localize("en", p.Title), i18n.Localize("en", p.Line.Text), g.status()}
	for _, c := range g.m.warnings() { // the status line leads to them
		said = append(said, i18n.Localize("en", c.Text), i18n.Localize("en", c.Detail))
	}
	for _, b := range p.Blocks() {
		said = append(said, i18n.Localize("en", b.Text), b.Value, i18n.Localize("en", b.Error), i18n.Localize("en", b.Empty))
		for _, r := range b.Rows {
			said = append(said, i18n.Localize("en", r.Text), i18n.Localize("en", r.Detail), i18n.Localize("en", r.End))
			for _, c := range r.Cells {
				said = append(said, i18n.Localize("en", c.Text))
			}
		}
	}
	return strings.Join(said, "\n")
}

func (g *guarded) shows(want string) {
	g.t.Helper()
	if all := g.all(); !strings.Contains(all, want) {
		g.t.Errorf("the page does not say %q:\n%s", want, all)
	}
}

func TestAnOfficeWithoutPINsAsksNobody(t *testing.T) {
	w := open(t, keeper("a", "Office"))
	w.on("machines")
}

func TestTheManagerSignsIn(t *testing.T) {
	g := guard(t)
	g.on("sign_in_name")
	if strings.Contains(g.all(), "Office") {
		t.Errorf("somebody who has not signed in sees %s", g.all())
	}
	g.press("tab_machines")
	g.on("sign_in_name")
	g.signInAs("zofia", "111222")
	g.shows("4 tries are left")
	g.write(pinID, pins["zofia"])
	g.does(nextID)
	g.press("tab_machines")
	g.on("machines")
	g.does(signOutID)
	g.on("sign_in_pin")
	if len(g.s.People.SignedIn) > 0 {
		t.Error("the office still counts the manager as signed in")
	}
}

// An idle window locks, and resumes where it was when unlocked.
func TestAnIdleWindowLocks(t *testing.T) {
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	g.press("tab_machines")
	g.write("name:a", "Another")
	g.wait(11 * time.Minute)
	g.on("sign_in_pin")
	g.write(pinID, pins["zofia"])
	g.does(nextID)
	g.on("machines")
	if b, _ := g.m.Page().Block("name:a"); b.Value != "Another" {
		t.Errorf("after unlocking, the field holds %q, want Another", b.Value)
	}
}

// A forbidden action is disabled and shows the reason.
func TestForbiddenActionsAreDisabled(t *testing.T) {
	g := signedInWith(t, plan.EditDisplays)
	g.press("tab_machines")
	for _, id := range []string{"add", "remove"} {
		if it, ok := g.m.Page().Item(id); !ok || !it.Off {
			t.Errorf("%s: got %+v, want a disabled button", id, it)
		}
	}
	g.shows("You may not change the office’s computers")
}

// The manager issues a PIN, which is shown once, unlocks one and removes one.
func TestTheManagerGivesAndUnlocksPINs(t *testing.T) {
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	g.press("tab_staff")
	g.tell(page.Picked{ID: "people", Row: "ewa"})
	g.press("give_pin")
	g.does(nextID)
	g.shows("830194")
	g.does(nextID)
	if strings.Contains(g.all(), "830194") {
		t.Error("the PIN is still shown")
	}
	if p, has := g.s.People.PIN("ewa"); !has || !p.Given {
		t.Errorf("Ewa has the PIN %+v, want an issued one", p)
	}
	for range people.Tries {
		known, _ := g.s.People.PIN("anna")
		g.apply(office.Envelope{Origin: "b", Client: "v", Command: officetest.SignIn(known, "anna", "b", "v", "111222")})
	}
	g.tell(feed.Update{State: g.s, Now: g.now}, page.Picked{ID: "people", Row: "anna"})
	g.shows("locked until")
	g.does("unlock_pin")
	if p, _ := g.s.People.PIN("anna"); p.LockedUntil > 0 || p.Wrong > 0 {
		t.Errorf("got %+v, want an unlocked PIN without wrong tries", p)
	}
	g.press("take_pin")
	g.does(nextID)
	if _, has := g.s.People.PIN("anna"); has {
		t.Error("the PIN is still there")
	}
}

// unguarded returns a manager's window in an office without PINs, on the page that shows the first
// PIN.
func unguarded(t *testing.T) *guarded {
	t.Helper()
	g := guard(t)
	g.s.People.PINs = nil
	g.tell(feed.Update{State: g.s, Now: g.now})
	g.press("tab_staff")
	g.shows("works without PINs")
	g.tell(page.Picked{ID: "people", Row: "zofia"})
	g.press("give_pin")
	g.does(nextID)
	g.on("copy_pin")
	g.shows("830194")
	return g
}

// wantNoPINs checks that the office has no PINs and that the page says so.
func (g *guarded) wantNoPINs() {
	g.t.Helper()
	if len(g.s.People.PINs) > 0 {
		g.t.Errorf("got the PINs %+v, want none", g.s.People.PINs)
	}
	g.on("people")
	g.shows("Nothing has changed.")
}

// An unread first PIN would lock everybody out, so it takes effect only after it is typed back.
func TestTheFirstPINCountsOnceItWasTypedBack(t *testing.T) {
	g := unguarded(t)
	g.does(nextID)
	g.write("digits", "830195")
	g.does(nextID)
	g.shows("The PIN does not match.")
	if len(g.s.People.PINs) > 0 {
		t.Fatal("the office has a PIN that nobody has read")
	}
	g.does(backID)
	g.shows("830194")
	g.does(nextID)
	g.write("digits", "830194")
	g.does(nextID)
	if _, has := g.s.People.PIN("zofia"); !has {
		t.Error("the PIN that was typed back has not reached the office")
	}
}

func TestTheFirstPINCanBeCancelled(t *testing.T) {
	g := unguarded(t)
	g.does(backID)
	g.wantNoPINs()
	for _, steps := range []int{0, 1} {
		g = unguarded(t)
		for range steps {
			g.does(nextID)
		}
		g.wait(time.Hour)
		g.wantNoPINs()
	}
	g = unguarded(t)
	g.tell(CloseRequested{})
	if _, closes := g.last().(CloseWindow); !closes || len(g.s.People.PINs) > 0 {
		t.Errorf("got the intent %T and the PINs %+v, want CloseWindow and none", g.last(), g.s.People.PINs)
	}
}

// If the answer is lost, the office may have accepted the PIN. The window must not claim that
// nothing changed, and learns the outcome from the next update.
func TestTheAnswerToTheFirstPINIsLost(t *testing.T) {
	g := unguarded(t)
	g.does(nextID)
	g.write("digits", "830194")
	g.press(nextID)
	asked := g.last().(feed.Send)
	g.sent = nil
	g.tell(feed.Answered{Tag: asked.Tag, TimedOut: true})
	g.does(backID)
	g.does(backID)
	g.on("people")
	if strings.Contains(g.all(), "Nothing has changed") {
		t.Error("the page says that nothing has changed, which the window cannot know")
	}
	g.apply(office.Envelope{Origin: "a", Client: "w", Command: asked.Command})
	g.tell(feed.Update{State: g.s, Now: g.now})
	if _, isOffered := g.m.Page().Item("take_pin"); !isOffered {
		t.Error("the page does not show that the office has accepted the PIN")
	}
}

// The only person who may issue PINs must also type a new one back: nobody else could reset it.
func TestTheOnlyManagersPINIsTypedBack(t *testing.T) {
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	before, _ := g.s.People.PIN("zofia")
	g.press("tab_staff")
	g.tell(page.Picked{ID: "people", Row: "zofia"})
	g.press("give_pin")
	g.does(nextID)
	g.on("copy_pin")
	if p, _ := g.s.People.PIN("zofia"); p.Since != before.Since || !slices.Equal(p.Verifier, before.Verifier) {
		t.Error("the office has a PIN that nobody has read")
	}
	g.does(nextID)
	g.write("digits", "830194")
	g.does(nextID)
	g.on("people")
	if p, _ := g.s.People.PIN("zofia"); slices.Equal(p.Verifier, before.Verifier) {
		t.Error("the PIN was not given")
	}
}

func TestALostOfficeIsRescuedWithoutAPIN(t *testing.T) {
	g := guard(t)
	g.tell(feed.Contact{Since: g.now})
	g.press("computers:lost")
	g.on("lost")
}

func TestAPINEnteredDuringAChangeOfMemberSignsIn(t *testing.T) {
	g := guard(t)
	g.tell(feed.Contact{Since: g.now})
	g.signInAs("zofia", pins["zofia"])
	g.wait(5 * time.Second)
	g.on("sign_in_pin")
	g.tell(feed.Contact{Current: true})
	g.wait(time.Second)
	g.runIntents()
	if g.m.needsSignIn() {
		t.Error("the window still asks for the PIN, want Zofia signed in")
	}
}

// lockNow locks the window manually.
func (g *guarded) lockNow() {
	g.t.Helper()
	g.does(lockID)
	g.on("sign_in_pin")
}

// An abandoned PIN change must not let the next person in.
func TestAnAbandonedPINChangeAdmitsNobody(t *testing.T) {
	for _, proven := range []bool{false, true} {
		g := guard(t)
		g.signInAs("zofia", pins["zofia"])
		g.does(ownPINID)
		if proven {
			g.write(pinID, pins["zofia"])
			g.does(nextID)
			g.on("sign_in_new")
		}
		g.wait(11 * time.Minute)
		g.on("sign_in_pin")
		g.does(backID)
		g.on("sign_in_name")
	}
}

// givenToAnna makes Anna's PIN one issued by a manager.
func (g *guarded) givenToAnna() {
	for i := range g.s.People.PINs {
		g.s.People.PINs[i].Given = g.s.People.PINs[i].Person == "anna"
	}
	g.tell(feed.Update{State: g.s, Now: g.now})
}

// Another user with an issued PIN can choose their own at a locked window.
func TestSwitchingUserWithAnIssuedPIN(t *testing.T) {
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	g.givenToAnna()
	g.lockNow()
	g.does(backID)
	g.signInAs("anna", pins["anna"])
	g.on("sign_in_new")
	g.wait(time.Minute)
	for range 2 {
		g.write(pinID, "918273")
		g.does(nextID)
	}
	if g.m.needsSignIn() || g.m.auth.who != "anna" {
		t.Errorf("got page %q for %q, want Anna signed in", g.m.Page().Name, g.m.auth.who)
	}
	if p, _ := g.s.People.PIN("anna"); p.Given {
		t.Error("Anna has no PIN of her own")
	}
}

// A user who leaves before choosing their own PIN must sign in again, whether the window was locked
// or unused.
func TestAnAbandonedFirstSignInAdmitsNobody(t *testing.T) {
	for _, covered := range []bool{false, true} {
		g := guard(t)
		g.givenToAnna()
		if covered {
			g.signInAs("zofia", pins["zofia"])
			g.lockNow()
			g.does(backID)
		}
		g.signInAs("anna", pins["anna"])
		g.on("sign_in_new")
		g.wait(11 * time.Minute)
		g.on("sign_in_pin")
		g.does(backID)
		g.wait(time.Second)
		g.on("sign_in_name")
	}
}

// withIssuedPIN returns a window that shows a PIN just issued to Ewa.
func withIssuedPIN(t *testing.T) *guarded {
	t.Helper()
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	g.press("tab_staff")
	g.tell(page.Picked{ID: "people", Row: "ewa"})
	g.press("give_pin")
	g.does(nextID)
	g.shows("830194")
	return g
}

// An issued PIN disappears from the screen after a while, even if the office does not answer.
func TestAnIssuedPINIsHiddenAfterAWhile(t *testing.T) {
	g := withIssuedPIN(t)
	g.wait(9 * time.Minute)
	g.shows("830194")
	g.wait(2 * time.Minute)
	g.on("sign_in_pin")
	g.write(pinID, pins["zofia"])
	g.does(nextID)
	g.on("people")

	g = withIssuedPIN(t)
	g.tell(feed.Contact{Since: g.now})
	g.wait(11 * time.Minute)
	g.on("people")
}

func TestAnIssuedPINIsHiddenWhenItsIssuerLeaves(t *testing.T) {
	g := withIssuedPIN(t)
	g.lockNow()
	g = withIssuedPIN(t)
	g.does(signOutID)
	g.on("sign_in_pin")
	g = withIssuedPIN(t)
	g.does(ownPINID)
	if strings.Contains(g.all(), "830194") {
		t.Error("the issued PIN is still shown while the user changes her own")
	}
}

func TestAnIssuedPINOpensNothingAfterTheSessionHasEnded(t *testing.T) {
	g := withIssuedPIN(t)
	g.m.auth.who = ""
	if m, _ := Update(g.m, page.Pressed{ID: findID}); m.Page().Frame.Search != nil {
		t.Error("the search opens")
	}
	if _, intents := Update(g.m, page.Pressed{ID: "computers:support"}); intents != nil {
		t.Errorf("another section returned %T, want no intent", intents[0])
	}
}

// Another user can take over a locked window even if the answer to their sign-in is lost.
func TestSwitchingUserSurvivesALostAnswer(t *testing.T) {
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	g.lockNow()
	g.does(backID)
	g.tell(page.Picked{ID: namesID, Row: "anna"})
	g.write(pinID, pins["anna"])
	g.press(nextID)
	prove := g.last().(signin.Prove)
	g.apply(office.Envelope{Origin: "a", Client: "w", Command: officetest.SignIn(prove.PIN, "anna", "a", "w", prove.Digits)})
	g.tell(feed.Update{State: g.s, Now: g.now}, feed.Answered{Tag: prove.Tag, TimedOut: true}, feed.Tick{Now: g.now})
	if g.m.needsSignIn() || g.m.auth.who != "anna" {
		t.Errorf("got page %q for %q, want Anna signed in", g.m.Page().Name, g.m.auth.who)
	}
}
