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

// ownPINChangePeriod is how long after signing in people may change their own PIN, having just shown
// that they know it.
const ownPINChangePeriod = 2 * time.Minute

// SetPIN sets a person's PIN. The PIN itself is not sent: the window derives Verifier from it.
// People may set their own PIN just after signing in; setting another person's needs the right to
// edit people, which package office checks.
//
// Prepared matters only while the office is not protected. A Prepared PIN then waits for
// [SetFirstPIN] or [RequirePINs]. Any other PIN must be a manager's, and makes PINs required at once.
type SetPIN struct {
	Person   plan.PersonID `json:"person"`
	Pepper   string        `json:"pepper"` // Secret.ID of the pepper used
	Salt     []byte        `json:"salt"`
	Verifier []byte        `json:"verifier"`           // the public half of the key derived from the PIN
	Prepared bool          `json:"prepared,omitempty"` // the PIN is not asked for until RequirePINs
}

// ClearPIN removes a person's PIN and signs them out everywhere.
type ClearPIN struct {
	Person plan.PersonID `json:"person"`
}

// PINSet reports that a person's PIN was set or changed.
type PINSet struct {
	Person plan.PersonID `json:"person"`
	Given  bool          `json:"given,omitempty"` // somebody else set it, so its owner should change it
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

func (c SetPIN) apply(s *State, scene Scene) ([]queue.Event, *queue.Refusal) {
	if _, refusal := scene.person(c.Person); refusal != nil {
		return nil, refusal
	}
	if refusal := c.check(s.Pepper); refusal != nil {
		return nil, refusal
	}

	if !s.Protected(scene.Plan) {
		if c.Prepared {
			return s.setPreparedPIN(c, scene)
		}
		return s.setRequiredPIN(c, scene)
	}

	sender, _ := s.Presence(scene.Machine, scene.Client, scene.At)
	if sender.Person == c.Person {
		return s.setOwnPIN(c, sender, scene)
	}
	return s.setPINForOther(c, scene), nil
}

// check refuses a PIN that was not made with the office's pepper, or is malformed.
func (c SetPIN) check(pepper Secret) *queue.Refusal {
	switch {
	case !pepper.Shared():
		return refuse(NoPepper, "person", string(c.Person))
	case c.Pepper != pepper.ID:
		return wrongField("pepper")
	case len(c.Salt) != SaltSize:
		return wrongField("salt")
	case len(c.Verifier) != ed25519.PublicKeySize:
		return wrongField("verifier")
	}
	return nil
}

// setRequiredPIN sets a PIN that makes an unprotected office guarded. It must come from a manager's
// machine and be for someone who can then set the others' PINs.
func (s *State) setRequiredPIN(c SetPIN, scene Scene) ([]queue.Event, *queue.Refusal) {
	if !scene.isFromManagersMachine() || !scene.Plan.IsPermanentManager(c.Person) {
		return nil, refuse(FirstPIN, "person", string(c.Person))
	}
	s.SignedIn = nil // they were not authenticated
	return s.setPINForOther(c, scene), nil
}

// setPreparedPIN sets a PIN that is not asked for yet. Whoever is signed in under that name stays
// signed in.
func (s *State) setPreparedPIN(c SetPIN, scene Scene) ([]queue.Event, *queue.Refusal) {
	if !scene.isFromManagersMachine() {
		return nil, refuse(FirstPIN, "person", string(c.Person))
	}

	s.putPIN(c, true /* given */, scene)
	s.pin(c.Person).Prepared = true
	return []queue.Event{PINSet{Person: c.Person, Given: true}}, nil
}

// isFromManagersMachine reports whether a command comes from a manager's machine. Before the office
// is founded, any machine counts.
func (scene Scene) isFromManagersMachine() bool {
	m, _ := scene.Machines.Machine(machines.ID(scene.Machine))
	return !scene.Machines.Founded() || m.Role == machines.Admin
}

// setOwnPIN changes the sender's own PIN and signs them out of all other windows.
func (s *State) setOwnPIN(c SetPIN, sender Presence, scene Scene) ([]queue.Event, *queue.Refusal) {
	if scene.At.Since(sender.Since) > ownPINChangePeriod {
		return nil, refuse(ProveAgain, "person", string(c.Person))
	}

	s.putPIN(c, false /* given */, scene)
	s.SignedIn = without(s.SignedIn, func(v Presence) bool {
		return v.Person == c.Person && v != sender
	})
	return []queue.Event{PINSet{Person: c.Person}}, nil
}

// setPINForOther sets a PIN on someone's behalf, which they are then asked to change.
func (s *State) setPINForOther(c SetPIN, scene Scene) []queue.Event {
	s.putPIN(c, true /* given */, scene)
	s.SignOutEverywhere(c.Person)
	return []queue.Event{PINSet{Person: c.Person, Given: true}}
}

// putPIN stores a person's new PIN in place of any old one, which also clears the failed attempts.
// given means that somebody else chose it.
func (s *State) putPIN(c SetPIN, given bool, scene Scene) {
	leavesQueueOpen := s.ProtectedButForQueue(scene.Plan) // only RequirePINs changes that
	next := PIN{
		Person:   c.Person,
		Salt:     bytes.Clone(c.Salt),
		Verifier: bytes.Clone(c.Verifier),
		Given:    given,
		Since:    scene.At,
		Prepared: leavesQueueOpen,
		Protects: leavesQueueOpen,
	}

	if p := s.pin(c.Person); p != nil {
		*p = next
		return
	}
	s.PINs = append(s.PINs, next)
}

// SignOutEverywhere ends all sign-ins of a person.
func (s *State) SignOutEverywhere(id plan.PersonID) {
	s.SignedIn = without(s.SignedIn, func(v Presence) bool { return v.Person == id })
}

func (c ClearPIN) apply(s *State, scene Scene) ([]queue.Event, *queue.Refusal) {
	person, refusal := scene.person(c.Person)
	if refusal != nil {
		return nil, refusal
	}

	// Without the last manager's PIN, no PIN would be asked for any more. Only a guarded office can
	// be switched off in that way, by removing its very last PIN.
	isLastManager := s.Protected(scene.Plan) && !s.protectedWithout(scene.Plan, c.Person)
	maySwitchOff := len(s.PINs) == 1 && s.Guarded(scene.Plan)

	switch {
	case s.pin(c.Person) == nil:
		return nil, refuse(NoPIN, "name", person.Name)
	case isLastManager && !maySwitchOff:
		return nil, refuse(LastManager, "name", person.Name)
	}

	s.PINs = without(s.PINs, func(v PIN) bool { return v.Person == c.Person })
	s.SignOutEverywhere(c.Person)
	return []queue.Event{PINCleared(c)}, nil
}
