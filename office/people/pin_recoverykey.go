package people

import (
	"crypto/ed25519"

	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// SetPINWithKey is the way back in when no manager can sign in. With a signature by the office's
// recovery key, which is kept on paper, it gives a person a PIN of their choice and signs them in.
// A person who is not a manager becomes one, since the only manager may have left.
type SetPINWithKey struct {
	Person   plan.PersonID `json:"person"`
	Name     string        `json:"name,omitempty"` // set only for a person who is not in the plan yet
	Pepper   string        `json:"pepper"`         // as in SetPIN
	Salt     []byte        `json:"salt"`
	Verifier []byte        `json:"verifier"`
	Proof    []byte        `json:"proof"` // the recovery key's signature of Terms; see machines.State.ProveKey
}

// Kind names the command in the log.
func (SetPINWithKey) Kind() string { return "set_pin_with_key" }

// Terms returns what the recovery key signs. The terms name the machine and the window, so that no
// other window can use the proof to sign in.
func (c SetPINWithKey) Terms(machine, client string) []string {
	return []string{
		c.Kind(), machine, client,
		string(c.Person), c.Name, c.Pepper, string(c.Salt), string(c.Verifier),
	}
}

func (c SetPINWithKey) apply(s *State, scene Scene) ([]queue.Event, *queue.Refusal) {
	terms := c.Terms(scene.Machine, scene.Client)
	if refusal := scene.Machines.ProveKey(terms, c.Proof); refusal != nil {
		return nil, refusal
	}
	switch {
	case !s.Pepper.Shared() || c.Pepper != s.Pepper.ID:
		return nil, wrongField("pepper")
	case len(c.Salt) != SaltSize:
		return nil, wrongField("salt")
	case len(c.Verifier) != ed25519.PublicKeySize:
		return nil, wrongField("verifier")
	}

	events, refusal := makeManager(c.Person, c.Name, scene)
	if refusal != nil {
		return nil, refusal
	}

	s.putPIN(SetPIN{Person: c.Person, Salt: c.Salt, Verifier: c.Verifier}, false /* given */, scene)
	s.SignOutEverywhere(c.Person)
	s.addSignIn(c.Person, scene)
	scene.Machines.SpendKeyProof(machines.KeyUse{
		At:      scene.At,
		Machine: machines.ID(scene.Machine),
		Person:  string(c.Person),
	})
	return append(events, PINSet{Person: c.Person}), nil
}
