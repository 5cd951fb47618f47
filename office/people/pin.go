package people

import (
	"bytes"
	"crypto/ed25519"
	"time"

	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// SaltSize is the length of a PIN's salt in bytes.
const SaltSize = 16

// changeWithin is how long after signing in people may change their own PIN, having just shown
// that they know it.
const changeWithin = 2 * time.Minute

// SetPIN sets a person's PIN. People may set their own just after signing in; setting another's
// needs the right to edit people.
//
// While PINs are not required, a Prepared one waits for RequirePINs. Any other must be a manager's,
// and makes them required at once.
type SetPIN struct {
	Person   plan.PersonID `json:"person"`
	Pepper   string        `json:"pepper"` // Secret.ID of the pepper used
	Salt     []byte        `json:"salt"`
	Verifier []byte        `json:"verifier"`
	Prepared bool          `json:"prepared,omitempty"`
}

// ClearPIN removes a person's PIN and signs them out everywhere.
type ClearPIN struct {
	Person plan.PersonID `json:"person"`
}

// PINSet reports that a person's PIN was set or changed.
type PINSet struct {
	Person plan.PersonID `json:"person"`
	Given  bool          `json:"given,omitempty"`
}

// PINCleared reports that a person's PIN was removed.
type PINCleared struct {
	Person plan.PersonID `json:"person"`
}

// Kind names the command in the log.
func (SetPIN) Kind() string { return "set_pin" }

// Kind names the command in the log.
func (ClearPIN) Kind() string { return "clear_pin" }

// Kind names the event in stored answers.
func (PINSet) Kind() string { return "pin_set" }

// Kind names the event in stored answers.
func (PINCleared) Kind() string { return "pin_cleared" }

func (c SetPIN) apply(s *State, in Scene) ([]queue.Event, *queue.Refusal) {
	if _, r := in.known(c.Person); r != nil {
		return nil, r
	}
	switch {
	case !s.Pepper.Shared():
		return nil, refuse(NoPepper, "person", string(c.Person))
	case c.Pepper != s.Pepper.ID:
		return nil, wrongField("pepper")
	case len(c.Salt) != SaltSize:
		return nil, wrongField("salt")
	case len(c.Verifier) != ed25519.PublicKeySize:
		return nil, wrongField("verifier")
	}
	switch guarded := s.Guarded(in.Plan); {
	case !guarded && c.Prepared:
		return s.prepare(c, in)
	case !guarded:
		return s.setFirst(c, in)
	}
	by, _ := s.Presence(in.Machine, in.Client, in.At)
	if by.Person == c.Person {
		return s.setOwn(c, by, in)
	}
	return s.give(c, in), nil
}

// setFirst sets the PIN that turns authentication on. It must come from a manager's machine and be
// for someone who can then set the others' PINs.
func (s *State) setFirst(c SetPIN, in Scene) ([]queue.Event, *queue.Refusal) {
	if !in.atManagers() || !in.Plan.MayEverywhere(c.Person, plan.EditPeople) {
		return nil, refuse(FirstPIN, "person", string(c.Person))
	}
	s.SignedIn = nil // they were not authenticated
	return s.give(c, in), nil
}

// prepare sets a PIN that is not asked for yet. Whoever works under that name goes on working.
func (s *State) prepare(c SetPIN, in Scene) ([]queue.Event, *queue.Refusal) {
	if !in.atManagers() {
		return nil, refuse(FirstPIN, "person", string(c.Person))
	}
	s.put(c, true, in.At)
	s.pin(c.Person).Prepared = true
	return []queue.Event{PINSet{Person: c.Person, Given: true}}, nil
}

// atManagers reports whether a command comes from a manager's machine.
func (in Scene) atManagers() bool {
	m, _ := in.Machines.Machine(machines.ID(in.Machine))
	return !in.Machines.Founded() || m.Role == machines.Admin
}

// setOwn changes the sender's own PIN and signs them out of all other windows.
func (s *State) setOwn(c SetPIN, by Presence, in Scene) ([]queue.Event, *queue.Refusal) {
	if in.At.Since(by.Since) > changeWithin {
		return nil, refuse(ProveAgain, "person", string(c.Person))
	}
	s.put(c, false, in.At)
	s.SignedIn = without(s.SignedIn, func(v Presence) bool { return v.Person == c.Person && v != by })
	return []queue.Event{PINSet{Person: c.Person}}, nil
}

// give sets a PIN on someone's behalf, which they are then asked to change.
func (s *State) give(c SetPIN, in Scene) []queue.Event {
	s.put(c, true, in.At)
	s.signOutEverywhere(c.Person)
	return []queue.Event{PINSet{Person: c.Person, Given: true}}
}

func (s *State) put(c SetPIN, given bool, at queue.Moment) {
	next := PIN{Person: c.Person, Salt: bytes.Clone(c.Salt), Verifier: bytes.Clone(c.Verifier), Given: given, Since: at}
	if p := s.pin(c.Person); p != nil {
		*p = next
		return
	}
	s.PINs = append(s.PINs, next)
}

func (s *State) signOutEverywhere(id plan.PersonID) {
	s.SignedIn = without(s.SignedIn, func(v Presence) bool { return v.Person == id })
}

func (c ClearPIN) apply(s *State, in Scene) ([]queue.Event, *queue.Refusal) {
	person, r := in.known(c.Person)
	if r != nil {
		return nil, r
	}
	switch {
	case s.pin(c.Person) == nil:
		return nil, refuse(NoPIN, "name", person.Name)
	case len(s.PINs) > 1 && s.Guarded(in.Plan) && !s.guardedWithout(in.Plan, c.Person):
		return nil, refuse(LastManager, "name", person.Name)
	}
	s.PINs = without(s.PINs, func(v PIN) bool { return v.Person == c.Person })
	s.signOutEverywhere(c.Person)
	return []queue.Event{PINCleared(c)}, nil
}
