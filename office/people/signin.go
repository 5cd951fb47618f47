package people

import (
	"crypto/ed25519"
	"slices"
	"strconv"
	"strings"

	"okienko/office/plan"
	"okienko/office/queue"
)

// SignIn signs a person in to a window, replacing any earlier sign-in there. Proof is the
// signature of Statement by the key derived from the person's PIN; it is empty if PINs are not in
// use.
type SignIn struct {
	Person plan.PersonID `json:"person"`
	Use    uint64        `json:"use,omitempty"` // PIN.Uses as the window knows it
	Proof  []byte        `json:"proof,omitempty"`
}

// SignOut ends a window's sign-in.
type SignOut struct{}

// SignedIn reports that a person signed in.
type SignedIn struct {
	Person plan.PersonID `json:"person"`
	Given  bool          `json:"given,omitempty"` // someone else set the PIN, so it should be changed
}

// SignInFailed reports a wrong PIN. The last allowed attempt locks it.
type SignInFailed struct {
	Person plan.PersonID `json:"person"`
	Left   int           `json:"left"`            // tries before it is locked
	Until  queue.Moment  `json:"until,omitempty"` // the end of the lockout, if this attempt has locked it
}

// SignedOut reports that a person signed out.
type SignedOut struct {
	Person plan.PersonID `json:"person"`
}

// Kind names the command in the log.
func (SignIn) Kind() string { return "sign_in" }

// Kind names the command in the log.
func (SignOut) Kind() string { return "sign_out" }

// Kind names the event in stored answers.
func (SignedIn) Kind() string { return "signed_in" }

// Kind names the event in stored answers.
func (SignInFailed) Kind() string { return "sign_in_failed" }

// Kind names the event in stored answers.
func (SignedOut) Kind() string { return "signed_out" }

// Statement returns the message that a proof signs. It includes the person, machine, window and
// use count, so a proof is valid only once and in one place.
func Statement(person plan.PersonID, machine, client string, use uint64) []byte {
	lines := []string{
		"okienko sign-in",
		strconv.Quote(string(person)),
		strconv.Quote(machine),
		strconv.Quote(client),
		strconv.FormatUint(use, 10),
	}
	return []byte(strings.Join(lines, "\n"))
}

func (c SignIn) apply(s *State, scene Scene) ([]queue.Event, *queue.Refusal) {
	person, refusal := scene.person(c.Person)
	if refusal != nil {
		return nil, refusal
	}
	if person.HasLeft(scene.Today) {
		return nil, refuse(HasLeft, "name", person.Name)
	}

	if !s.Protected(scene.Plan) {
		s.addSignIn(c.Person, scene)
		return []queue.Event{SignedIn{Person: c.Person}}, nil
	}

	pin := s.pin(c.Person)
	if pin == nil {
		return nil, refuse(NoPIN, "name", person.Name)
	}

	switch lockedUntil := pin.AttemptsAt(scene.role(), scene.Queue).LockedUntil; {
	case scene.At < lockedUntil:
		return nil, lockedRefusal(lockedUntil, person.Name, scene.At)
	case c.Use != pin.Uses:
		return nil, refuse(ProveAgain, "name", person.Name)
	case !pin.verify(c, scene):
		return []queue.Event{pin.countFailure(scene)}, nil
	}

	pin.Uses++
	pin.setAttempts(Attempts{}, scene)
	s.addSignIn(c.Person, scene)
	return []queue.Event{SignedIn{Person: c.Person, Given: pin.Given}}, nil
}

// verify reports whether c.Proof was made with the right PIN, for the window that sent c.
func (p *PIN) verify(c SignIn, scene Scene) bool {
	return ed25519.Verify(p.Verifier, Statement(c.Person, scene.Machine, scene.Client, c.Use), c.Proof)
}

// addSignIn records a sign-in. It drops expired sign-ins, and the machine's oldest if it has too many.
func (s *State) addSignIn(person plan.PersonID, scene Scene) {
	s.removeSignIn(scene.Machine, scene.Client)
	isExpired := func(v Presence) bool { return scene.At.Since(v.Since) >= signInLifetime }
	s.SignedIn = without(s.SignedIn, isExpired)

	onThisMachine := func(v Presence) bool { return v.Machine == scene.Machine }
	if count(s.SignedIn, onThisMachine) >= maxPresences {
		first := slices.IndexFunc(s.SignedIn, onThisMachine)
		s.SignedIn = slices.Delete(s.SignedIn, first, first+1)
	}

	s.SignedIn = append(s.SignedIn, Presence{
		Person:  person,
		Machine: scene.Machine,
		Client:  scene.Client,
		Since:   scene.At,
	})
}

func count[T any](list []T, match func(T) bool) (n int) {
	for _, v := range list {
		if match(v) {
			n++
		}
	}
	return n
}

// removeSignIn removes a window's sign-in and returns the person, if any.
func (s *State) removeSignIn(machine, client string) (who plan.PersonID) {
	i := s.presenceIndex(machine, client)
	if i < 0 {
		return ""
	}

	who = s.SignedIn[i].Person
	s.SignedIn = without(s.SignedIn, func(v Presence) bool {
		return v.Machine == machine && v.Client == client
	})
	return who
}

func (SignOut) apply(s *State, scene Scene) ([]queue.Event, *queue.Refusal) {
	who := s.removeSignIn(scene.Machine, scene.Client)
	if who == "" {
		return nil, nil
	}
	return []queue.Event{SignedOut{Person: who}}, nil
}
