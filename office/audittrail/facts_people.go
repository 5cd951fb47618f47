package audittrail

import (
	"strconv"

	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
)

// This file has the facts for the commands of package people. A [Fact] is an audited value with its
// path. These functions run before and after a command, and each difference becomes an entry of the
// audit trail. An empty value means that the thing does not exist.

// The values of the entry about whether the office uses PINs.
const (
	PINsPlanned  = "planned"
	PINsRequired = "required"
)

// pinRequirementFacts returns whether PINs are required, planned for later, or not in use.
func pinRequirementFacts(o Office) []Fact {
	f := Fact{About: "pins"}
	switch {
	case o.People.Guarded(&o.Queue.Plan): // PINs are in force now
		f.Value = PINsRequired
	case o.People.RequiredFrom != 0:
		f.Value = PINsPlanned
	}
	return []Fact{f}
}

// PINsOff is the value of queue.Traced.What in the extra entry that follows any command which has switched PINs off.
const PINsOff = "switch_pins_off"

// The results of a sign-in attempt.
const (
	SignedIn = "signed_in"
	WrongPIN = "wrong_pin"
	Locked   = "locked"
)

// signInFacts returns the result of a sign-in attempt, as the state shows it after the attempt. It
// always returns exactly one fact.
func signInFacts(o Office, c people.SignIn) []Fact {
	fact := Fact{About: personPath(c.Person) + "/sign_in"}
	by := o.Queue.By
	pin, _ := o.People.PIN(c.Person)
	machine, _ := o.Machines.Machine(machines.ID(by.Machine))

	tries := pin.AttemptsAt(machine.Role, o.Queue)
	switch {
	case o.Queue.Now < tries.LockedUntil:
		fact.Value = Locked
	case tries.Wrong > 0:
		fact.Value = WrongPIN
	case o.People.Here(by.Machine, c.Person, o.Queue.Now):
		fact.Value = SignedIn
	}
	return []Fact{fact}
}

// presenceFacts returns whether the window's previous user is still signed in at the machine.
func presenceFacts(o Office) []Fact {
	if o.Window == "" {
		return nil
	}
	f := Fact{About: personPath(o.Window) + "/sign_in"}
	if o.People.Here(o.Queue.By.Machine, o.Window, o.Queue.Now) {
		f.Value = SignedIn
	}
	return []Fact{f}
}

// pinFacts returns whether a person has a PIN, whether they chose it, its failed attempts and
// whether it is locked. The PIN itself is never known.
func pinFacts(o Office, id plan.PersonID) []Fact {
	about := personPath(id) + "/pin"
	pin, has := o.People.PIN(id)
	if !has {
		return []Fact{{About: about}}
	}

	value := "own"
	if pin.Given { // somebody else has set it
		value = "given"
	}
	if pin.Wrong > 0 {
		value = joinWords(value, WrongPIN, strconv.Itoa(pin.Wrong))
	}
	if o.Queue.Now < pin.LockedUntil {
		value = joinWords(value, Locked)
	}
	return []Fact{{about, value}}
}

// secretFacts describes a shared secret without revealing it: the start of its id, the number of its recipients, and a
// hash of its encrypted form.
func secretFacts(o Office, use people.Use) []Fact {
	// There are two secrets: the pepper is mixed into every PIN, and the day key encrypts the day's
	// notes.
	secret := o.People.Pepper
	if use == people.ForNotes {
		secret = o.People.DayKey
	}

	f := Fact{About: "secret/" + string(use)}
	if secret.Shared() {
		f.Value = joinWords(secret.ID[:8], strconv.Itoa(len(secret.To)), shortHash(secret.Box))
	}
	return []Fact{f}
}

func personPath(id plan.PersonID) string { return "person/" + string(id) }

func keyPINFacts(o Office, c people.SetPINWithKey) []Fact { return pinFacts(o, c.Person) }
