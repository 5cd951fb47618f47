package people

import (
	"strings"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// SetFirstPIN protects an office; see [State.Protected]. It gives a person the PIN that she has
// chosen, makes her a manager if she is none, and signs her in. The PINs that were prepared for
// others come into force with it. It is accepted only from a manager's machine.
type SetFirstPIN struct {
	Person   plan.PersonID `json:"person"`
	Name     string        `json:"name,omitempty"` // set only for a person who is not in the plan yet
	Pepper   string        `json:"pepper"`         // as in SetPIN
	Salt     []byte        `json:"salt"`
	Verifier []byte        `json:"verifier"`
}

// Kind names the command in the log.
func (SetFirstPIN) Kind() string { return "set_first_pin" }

// FeatureLevel returns the level that brought the command.
func (SetFirstPIN) FeatureLevel() int { return feature.ProtectedData }

// maxFirstNameBytes limits the ID and the name of the first manager, for whom there may be no plan
// yet whose checks would apply.
const maxFirstNameBytes = 100

func (c SetFirstPIN) apply(s *State, scene Scene) ([]queue.Event, *queue.Refusal) {
	switch {
	case s.Protected(scene.Plan):
		return nil, &queue.Refusal{Code: AlreadyProtected}
	case !scene.isFromManagersMachine():
		return nil, refuse(FirstPIN, "person", string(c.Person))
	case c.Name != "" && (c.Person == "" || len(c.Person) > maxFirstNameBytes):
		return nil, wrongField("person")
	case c.Name != "" && (strings.TrimSpace(c.Name) == "" || len(c.Name) > maxFirstNameBytes):
		return nil, wrongField("name")
	}

	pin := SetPIN{Person: c.Person, Pepper: c.Pepper, Salt: c.Salt, Verifier: c.Verifier}
	if refusal := pin.check(s.Pepper); refusal != nil {
		return nil, refusal
	}
	events, refusal := makeManager(c.Person, c.Name, scene)
	if refusal != nil {
		return nil, refusal
	}

	s.putPIN(pin, false /* given */, scene)
	for i := range s.PINs {
		s.PINs[i].Prepared = true
		s.PINs[i].Protects = true
	}

	s.SignedIn = nil // they were by name alone
	s.addSignIn(c.Person, scene)
	return append(events, PINSet{Person: c.Person}), nil
}
