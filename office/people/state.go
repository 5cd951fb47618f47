package people

import (
	"slices"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// State holds credentials and sign-ins. In the zero value, people sign in by name alone.
type State struct {
	Pepper   Secret     `json:"pepper,omitzero"`     // mixed into every PIN
	DayKey   Secret     `json:"day_key,omitzero"`    // encrypts the business day's notes
	PINs     []PIN      `json:"pins,omitempty"`      // in the order first set
	SignedIn []Presence `json:"signed_in,omitempty"` // oldest first

	SwitchedOff queue.Moment `json:"switched_off,omitempty"` // when PINs last stopped being required

	RequiredFrom queue.Moment `json:"required_from,omitempty"` // when the prepared PINs take effect; 0 if that is not chosen
	Finishing    []Visit      `json:"finishing,omitempty"`     // visits that need no PIN; never modified in place
}

// PIN holds one person's credentials.
type PIN struct {
	Person   plan.PersonID `json:"person"`
	Salt     []byte        `json:"salt"`
	Verifier []byte        `json:"verifier"`        // public half of the key derived from the PIN
	Given    bool          `json:"given,omitempty"` // set by someone else; should be changed
	Since    queue.Moment  `json:"since"`
	Uses     uint64        `json:"uses,omitempty"` // successful sign-ins, to prevent replay

	Prepared bool `json:"prepared,omitempty"` // not asked for at the queue
	Protects bool `json:"protects,omitempty"` // although Prepared, it is asked for everywhere else; see State.Protected

	Wrong       int          `json:"wrong,omitempty"` // failures since the last success or lockout
	Locks       int          `json:"locks,omitempty"` // lockouts since the last success
	LockedUntil queue.Moment `json:"locked_until,omitempty"`
	AtEditors   Attempts     `json:"at_editors,omitzero"` // the same three counts for editors' computers; see PIN.AttemptsAt
}

// Presence is a person's sign-in to one window, that is, to one run of a program on one machine.
type Presence struct {
	Person  plan.PersonID `json:"person"`
	Machine string        `json:"machine"`
	Client  string        `json:"client"`
	Since   queue.Moment  `json:"since"`
}

// signInLifetime is how long a sign-in lasts at most, and maxPresences how many are stored per
// machine.
const (
	signInLifetime = 16 * time.Hour
	maxPresences   = 16
)

// Empty reports whether the state holds no secrets, PINs or sign-ins.
func (s *State) Empty() bool {
	return !s.Pepper.Shared() && !s.DayKey.Shared() && len(s.PINs) == 0 && len(s.SignedIn) == 0
}

// PIN returns a person's PIN record.
func (s *State) PIN(id plan.PersonID) (PIN, bool) {
	if p := s.pin(id); p != nil {
		return *p, true
	}
	return PIN{}, false
}

// Protected reports whether signing in requires a PIN, and whether personal data and management
// require a sign-in. That is so once a manager has a PIN that is in force. Until then nobody could
// fix a problem with PINs, so names are accepted.
func (s *State) Protected(p *plan.Plan) bool { return s.protectedWithout(p, "") }

// Guarded reports whether the queue requires a sign-in too. A guarded office is always protected.
func (s *State) Guarded(p *plan.Plan) bool {
	return slices.ContainsFunc(s.PINs, func(v PIN) bool { return !v.Prepared && p.IsPermanentManager(v.Person) })
}

// ProtectedButForQueue reports whether the office is protected, but not guarded.
func (s *State) ProtectedButForQueue(p *plan.Plan) bool { return s.Protected(p) && !s.Guarded(p) }

// protectedWithout is like Protected but ignores one person's PIN.
func (s *State) protectedWithout(p *plan.Plan, except plan.PersonID) bool {
	return slices.ContainsFunc(s.PINs, func(v PIN) bool {
		isInForce := !v.Prepared || v.Protects
		return isInForce && v.Person != except && p.IsPermanentManager(v.Person)
	})
}

// Who returns the person signed in to a window at the given moment, or "".
func (s *State) Who(machine, client string, at queue.Moment) plan.PersonID {
	v, _ := s.Presence(machine, client, at)
	return v.Person
}

// Presence returns a window's sign-in, unless it has expired.
func (s *State) Presence(machine, client string, at queue.Moment) (Presence, bool) {
	i := s.presenceIndex(machine, client)
	if i < 0 || at.Since(s.SignedIn[i].Since) >= signInLifetime {
		return Presence{}, false
	}
	return s.SignedIn[i], true
}

// Here reports whether a person is signed in to any window of a machine.
func (s *State) Here(machine string, id plan.PersonID, at queue.Moment) bool {
	return slices.ContainsFunc(s.SignedIn, func(v Presence) bool {
		return v.Machine == machine && v.Person == id && at.Since(v.Since) < signInLifetime
	})
}

// IsSignedIn reports whether any sign-in of a person is stored, even an expired one.
func (s *State) IsSignedIn(id plan.PersonID) bool {
	return slices.ContainsFunc(s.SignedIn, func(v Presence) bool { return v.Person == id })
}

// Retain removes the PINs and sign-ins of people who are not in p.
func (s *State) Retain(p *plan.Plan) {
	gone := func(id plan.PersonID) bool {
		_, known := p.Person(id)
		return !known
	}

	s.PINs = without(s.PINs, func(v PIN) bool { return gone(v.Person) })
	s.SignedIn = without(s.SignedIn, func(v Presence) bool { return gone(v.Person) })
}

// Leave ends all sign-ins at a revoked machine.
func (s *State) Leave(machine string) {
	s.SignedIn = without(s.SignedIn, func(v Presence) bool { return v.Machine == machine })
}

// pin returns a person's stored PIN record, or nil.
func (s *State) pin(id plan.PersonID) *PIN {
	for i := range s.PINs {
		if s.PINs[i].Person == id {
			return &s.PINs[i]
		}
	}
	return nil
}

// presenceIndex returns the index of a window's sign-in in s.SignedIn, even if it has expired, or
// -1.
func (s *State) presenceIndex(machine, client string) int {
	return slices.IndexFunc(s.SignedIn, func(v Presence) bool {
		return v.Machine == machine && v.Client == client
	})
}

// without returns list without the matching elements. An empty result is nil, as in a state that
// never had any.
func without[T any](list []T, match func(T) bool) []T {
	var kept []T
	for _, v := range list {
		if !match(v) {
			kept = append(kept, v)
		}
	}
	return kept
}
