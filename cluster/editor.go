package cluster

import (
	"errors"

	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
)

// EditorPrefix is how the names of clients on an editor's computer must begin.
func EditorPrefix(machine machines.ID) string { return string(machine) + "." }

// SignInWith returns the sign-in of an editor's computer, which has no secret to prove a PIN with. The
// member does that. From any other computer the digits would reach the log.
func SignInWith(person plan.PersonID, digits string) people.SignIn {
	return people.SignIn{Person: person, Proof: []byte(digits)}
}

// SetPINWith is like SignInWith, for changing one's own PIN.
func SetPINWith(person plan.PersonID, digits string) people.SetPIN {
	return people.SetPIN{Person: person, Verifier: []byte(digits)}
}

// OnlyEdits reports whether the client is on an editor's computer. Its state is then only an excerpt.
func (c *Client) OnlyEdits() bool { return c.onlyEdits }

// checkMember keeps an editor's computer, which sends PINs, away from members that the public can reach.
func (c *Client) checkMember(member Peer) error {
	if c.onlyEdits && !c.routes.trusts(member) {
		return errors.New("a member in a public place does not serve an editor's computer")
	}
	return nil
}
