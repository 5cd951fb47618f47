package flow

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
)

// forgetful is the sign-in of an office that has a recovery key.
type forgetful struct {
	*guarded
	key string
}

func forget(t *testing.T) forgetful {
	t.Helper()
	f := forgetful{guarded: guard(t)}
	var err error
	if f.key, f.s.Machines.Recovery, err = joining.NewSealingKey(); err != nil {
		t.Fatal(err)
	}
	f.s.Machines.Level = office.Level
	f.tell(feed.Update{State: f.s, Now: f.now})
	return f
}

// typesKey also reads the key, as main would.
func (f forgetful) typesKey(key string) {
	f.press(forgotID)
	f.write(keyID, key)
	f.press(nextID)
	f.tell(computers.KeyResult{Recipient: joining.RecipientOf(f.last().(computers.ReadKey).Text)})
	f.sent = nil
}

// chooses types a PIN twice, and signs and applies the command.
func (f forgetful) chooses(digits string) {
	f.t.Helper()
	for range 2 {
		f.write(pinID, digits)
		f.press(nextID)
	}
	i := f.last().(SetPINWithKey)
	pin := officetest.SetPIN(i.Person, i.Pepper.ID, i.Digits)
	c := people.SetPINWithKey{Person: i.Person, Name: i.Name, Pepper: pin.Pepper, Salt: pin.Salt, Verifier: pin.Verifier}
	var err error
	if c.Proof, err = cluster.SignWithRecoveryKey(i.Key, f.s.Machines.KeyStatement(c.Terms("a", "w"))); err != nil {
		f.t.Fatal(err)
	}
	a := f.apply(office.Envelope{Origin: "a", Client: "w", Command: c})
	f.sent = nil
	f.tell(feed.Update{State: f.s, Now: f.now}, feed.Answered{Tag: i.Tag, Answer: a})
}

func TestAForgottenPINIsReplacedAndToldForAWeek(t *testing.T) {
	f := forget(t)
	f.tell(page.Picked{ID: namesID, Row: "zofia"})
	f.shows("The recovery key gives a manager a new one")
	f.typesKey(f.key)
	f.press(nextID) // the manager is first
	f.write(pinID, "123456")
	f.press(nextID)
	f.on(string(forgotNew))
	f.chooses("580317")
	if f.m.needsSignIn() || f.m.auth.who != "zofia" || f.m.auth.forgot.key != "" {
		t.Fatalf("the window is not Zofia's, or keeps the key:\n%s", f.all())
	}
	for _, tab := range []section.NavItem{section.Now, section.Computers} {
		f.press(string(tab))
		f.shows("Zofia has a new PIN and a manager’s rights")
	}
	f.tell(feed.Tick{Now: f.now.Add(machines.KeyUseShownFor)})
	if f.isListed("key_used") {
		t.Error("the notice outlasts its week")
	}
}

// After a change of secrets, the PIN that a thief can guess would otherwise count as changed.
func TestTheKeyDoesNotSetTheOldPINAgain(t *testing.T) {
	f := forget(t)
	f.typesKey(f.key)
	f.press(nextID)
	for range 2 {
		f.write(pinID, "735281")
		f.press(nextID)
	}
	i := f.last().(SetPINWithKey)
	if known, _ := f.s.People.PIN("zofia"); len(known.Verifier) == 0 || !bytes.Equal(i.Old.Verifier, known.Verifier) {
		t.Fatalf("the digits are compared with %+v, want Zofia's old PIN", i.Old)
	}
	f.tell(signin.Checked{Tag: i.Tag, IsCorrect: true})
	f.on(string(forgotNew))
	f.shows("This is your old PIN")
	if !f.m.needsSignIn() {
		t.Fatal("the window has opened")
	}
	f.chooses("580317")
	if f.m.needsSignIn() {
		t.Errorf("another PIN is not taken:\n%s", f.all())
	}
}

func TestASuccessorTakesOverWithTheKey(t *testing.T) {
	f := forget(t)
	f.typesKey(f.key)
	f.write(whoID, " Piotr  Wójcik ")
	f.shows("a new person, with a manager’s rights")
	f.press(nextID)
	f.chooses("580317")
	if who, _ := f.m.auth.ChosenPerson(); f.m.needsSignIn() || who.Name != "Piotr Wójcik" || f.m.auth.forbids(people.ClearPIN{Person: "zofia"}) != nil {
		t.Fatalf("%+v does not manage the office:\n%s", who, f.all())
	}
	f.press(string(section.Now))
	f.shows("Still with a manager’s rights: Zofia")
}

func TestASuccessorCannotUndoTheirOwnAppointment(t *testing.T) {
	for name, refusal := range map[string]string{"Piotr Wójcik": "would remove you", "Anna": "would end your right to edit people"} {
		f := forget(t)
		f.typesKey(f.key)
		f.write(whoID, name)
		f.press(nextID)
		f.chooses("580317")
		f.runIntents()
		f.press(string(section.Services))
		f.press("undo")
		f.press(nextID)
		if len(f.sent) > 0 {
			t.Errorf("%s: got the intent %T, want none", name, f.last())
		}
		f.shows(refusal)
	}
}

func TestAnotherKeyOrAnAbandonedOneOpensNothing(t *testing.T) {
	f := forget(t)
	f.typesKey(forget(t).key)
	f.on(string(forgotKey))
	f.shows("This is not the recovery key of this office")
	f.press(backID)
	f.typesKey(f.key)
	f.on(string(forgotWho))
	f.wait(recoveryKeyTimeout + time.Second)
	f.on("sign_in_name")
	if f.m.auth.forgot.key != "" {
		t.Error("the window keeps the key")
	}
}

func TestAnOlderOfficeDoesNotOfferTheKey(t *testing.T) {
	f := forget(t)
	f.s.Machines.Level = office.Needs(people.SetPINWithKey{}) - 1
	f.tell(feed.Update{State: f.s, Now: f.now})
	f.press(forgotID)
	f.on("sign_in_name")
	if strings.Contains(f.all(), "recovery key") {
		t.Error(f.all())
	}
}
