package cluster

import (
	"context"
	"errors"
	"time"

	"okienko/office/machines"
)

// This file is the manager's side of adding a machine to the office. Package joining has the new
// machine's side.
//
//  1. [Client.Invite] gets an invitation from a member, as a text and as a short code.
//  2. If the short code is used, [Client.AwaitNewcomer] waits until it is typed there.
//  3. Both screens then show six digits, and [Client.Confirm] says whether they match.

// Topics of questions about joining.
const (
	AboutInvitation = "invitation" // takes Wanted, returns Invited
	AboutNewcomer   = "newcomer"   // takes Inviting, waits for the code to be typed, returns Newcomer
	AboutConfirming = "confirming" // takes Confirmed
	AboutAuthority  = "authority"  // creates a new authority; no argument or result
)

// AwaitFor is how long an AboutNewcomer question blocks before it must be repeated.
const AwaitFor = 5 * time.Second

// Wanted describes a machine to be invited.
type Wanted struct {
	Name    string        `json:"name"` // display name
	Role    machines.Role `json:"role"`
	Keeps   bool          `json:"keeps"`    // it will store the log
	StaysOn bool          `json:"stays_on"` // it may hold a vote

	// Place says where a display stands. If it is empty, a display that stores the log is trusted
	// with the office's secrets.
	Place machines.Place `json:"place,omitempty"`

	// Purpose says what a display shows at first. If it is empty, the display decides by its name
	// and the plan, or asks at its own screen.
	Purpose machines.DisplayPurpose `json:"purpose,omitempty"`

	// OutsideAddress is where a machine in another building reaches the office, as host:port. The
	// office stores it for the day when the machine is replaced.
	OutsideAddress string `json:"outside_address,omitempty"`

	// Replaces names a machine whose name, role, marks and set-up the new machine takes. The office
	// revokes the old machine once the new machine works.
	Replaces machines.ID `json:"replaces,omitempty"`

	// Places, if above zero, makes the invitation a roll-out: one invitation for that many
	// machines, which choose their own names. A roll-out has no short code. With Replaces, it may
	// be for one machine.
	Places int `json:"places,omitempty"`
}

// Invited is an invitation in displayable form. Only the requester receives it; its secrets are
// not in the log.
type Invited struct {
	ID          string    `json:"id"`
	Text        string    `json:"text"` // to paste
	QR          string    `json:"qr"`   // the same for a QR code
	Code        string    `json:"code"` // to type at the other machine
	CodeExpires time.Time `json:"code_expires"`
	Expires     time.Time `json:"expires"`
	Addresses   []string  `json:"addresses"` // this machine's addresses, which accept the code
}

// Inviting is the argument of AboutNewcomer: the invitation whose code is awaited.
type Inviting struct {
	ID string `json:"id"`
}

// Newcomer is a machine at which somebody has typed the code.
type Newcomer struct {
	Waits   bool   `json:"waits"` // false: nobody yet, ask again
	Machine string `json:"machine,omitempty"`
	Address string `json:"address,omitempty"`
	Digits  string `json:"digits,omitempty"` // must match the digits on its screen
}

// Confirmed is a person's answer to whether the digits match.
type Confirmed struct {
	ID      string `json:"id"`
	Machine string `json:"machine"`
	Yes     bool   `json:"yes"`
}

// Invite asks for an invitation. Only a manager's machine may.
func (c *Client) Invite(ctx context.Context, w Wanted) (Invited, error) {
	var i Invited
	err := c.Ask(ctx, AboutInvitation, w, &i)
	return i, err
}

// AwaitNewcomer waits until the code of an invitation has been typed at another machine. Whether
// that machine then joins is recorded in the register. AwaitNewcomer keeps waiting through a loss
// of contact, since the member keeps the new machine waiting too.
func (c *Client) AwaitNewcomer(ctx context.Context, invitation string) (Newcomer, error) {
	for {
		askCtx, cancel := context.WithTimeoutCause(ctx, answerTimeout, ErrNoAnswer)
		var newcomer Newcomer
		err := c.Ask(askCtx, AboutNewcomer, Inviting{invitation}, &newcomer)
		cancel()

		select {
		case <-c.closed:
			return Newcomer{}, ErrNoAnswer
		default:
		}

		hasFailed := err != nil && (ctx.Err() != nil || !errors.Is(err, ErrNoAnswer))
		if newcomer.Waits || hasFailed {
			return newcomer, err
		}
	}
}

// Confirm tells the member whether the digits on both screens match.
func (c *Client) Confirm(ctx context.Context, invitation, machine string, yes bool) error {
	return c.Ask(ctx, AboutConfirming, Confirmed{invitation, machine, yes}, nil)
}
