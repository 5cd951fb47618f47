package machines

import (
	"time"

	"okienko/office/queue"
)

// A new machine joins by invitation. A manager's computer makes one with [InviteMachine] and shows
// its code. A member checks the code that is typed on the new machine, and sends [AdmitMachine] if
// it is right, or [CountTry] if it is wrong.

// Invitation lets one machine join, or several in a roll-out. It contains only a hash of the
// secret, so only someone who was shown the code can use it.
type Invitation struct {
	ID      string       `json:"id"`     // 32 hexadecimal digits
	Secret  string       `json:"secret"` // SHA-256 of the secret, 64 hexadecimal digits
	Name    string       `json:"name"`   // name for the new machine
	Role    Role         `json:"role"`
	Keeps   bool         `json:"keeps"`            // the new machine stores the log, as a member
	StaysOn bool         `json:"stays_on"`         // it may be a voter
	By      ID           `json:"by"`               // the machine that shows the code
	Person  string       `json:"person,omitempty"` // who requested it, if sign-in is in use
	Expires queue.Moment `json:"expires"`
	Tries   int          `json:"tries"`             // wrong codes that may still be typed
	Machine ID           `json:"machine,omitempty"` // the machine that used it up
	Places  int          `json:"places,omitempty"`  // in a roll-out: how many machines may still join
	Place   Place        `json:"place,omitempty"`   // where a display will stand

	Purpose DisplayPurpose `json:"purpose,omitempty" level:"19"` // what a display will show at first

	OutsideAddress string `json:"outside_address,omitempty" level:"21"` // see Machine.OutsideAddress

	Replaces ID `json:"replaces,omitempty"` // the machine whose name, role, Keeps, StaysOn and place the new one inherits
}

// Open reports whether the invitation can be used.
func (invitation Invitation) Open(at queue.Moment) bool {
	return invitation.Machine == "" && invitation.Tries > 0 && at < invitation.Expires
}

// The limits of a roll-out, which is one invitation for many machines.
const (
	MaxPlaces  = 200            // the maximum number of machines
	RollOutFor = 24 * time.Hour // how long the invitation is valid
)

// Tries is the number of wrong codes that lock an invitation.
const Tries = 5

const (
	// maxInvitationLifetime is the maximum validity of an invitation for one machine.
	maxInvitationLifetime = time.Hour

	// expiredInvitationLifetime is how long an invitation is retained after it expires, so that a
	// late machine gets the reason for its refusal.
	expiredInvitationLifetime = 24 * time.Hour
)

// InviteMachine makes an invitation.
type InviteMachine struct {
	Invitation Invitation `json:"invitation"`
}

// CountTry records that a wrong code was entered.
type CountTry struct {
	Invitation string `json:"invitation"`
}

// AdmitMachine redeems an invitation, which determines the machine's role and, unless it is a
// roll-out, its name.
type AdmitMachine struct {
	Invitation string  `json:"invitation"`
	Machine    Machine `json:"machine"`
}

// CancelInvitation withdraws an invitation.
type CancelInvitation struct {
	Invitation string `json:"invitation"`
}

// InvitationMade reports that an invitation was created.
type InvitationMade struct {
	Invitation string `json:"invitation"`
}

// InvitationEnded reports that an invitation was used, locked or cancelled.
type InvitationEnded struct {
	Invitation string `json:"invitation"`
}

// Kind names the command in the log.
func (InviteMachine) Kind() string { return "invite_machine" }

// Kind names the command in the log.
func (CountTry) Kind() string { return "count_try" }

// Kind names the command in the log.
func (AdmitMachine) Kind() string { return "admit_machine" }

// Kind names the command in the log.
func (CancelInvitation) Kind() string { return "cancel_invitation" }

// Kind names the event in stored answers.
func (InvitationMade) Kind() string { return "invitation_made" }

// Kind names the event in stored answers.
func (InvitationEnded) Kind() string { return "invitation_ended" }

func (c InviteMachine) apply(s *State, at queue.Moment) ([]queue.Event, *queue.Refusal) {
	invitation := c.Invitation
	if invitation.Replaces != "" {
		if refusal := s.inherit(&invitation); refusal != nil {
			return nil, refusal
		}
	}

	_, taken := s.Invitation(invitation.ID)
	switch {
	case !s.Founded():
		return nil, refuse(NoOffice, "machine", invitation.Name)
	case taken:
		return nil, refuse(InvitationExists, "invitation", invitation.ID)
	case !isHex(invitation.ID, 32):
		return nil, wrongField("id")
	case !isHex(invitation.Secret, 64):
		return nil, wrongField("secret")
	case !invitation.Role.isKnown():
		return nil, wrongField("role")
	case invitation.Role.Confined() && invitation.Keeps:
		return nil, wrongField("keeps")
	case !invitation.Place.Fits(invitation.Role):
		return nil, wrongField("place")
	case !invitation.Purpose.fits(invitation.Role):
		return nil, wrongField("purpose")
	case len(invitation.OutsideAddress) > maxTextLength:
		return nil, wrongField("outside_address")
	case invitation.Name == "" || max(len(invitation.Name), len(invitation.By), len(invitation.Person)) > maxTextLength:
		return nil, wrongField("name")
	case invitation.Places < 0 || invitation.Places > MaxPlaces:
		return nil, wrongField("places")
	case invitation.Places > 0 && invitation.Role == Admin: // managers' computers could invite others
		return nil, wrongField("places")
	case invitation.Expires <= at || invitation.Expires > at.Add(invitation.maxLifetime()):
		return nil, wrongField("expires")
	}

	invitation.Tries = Tries
	invitation.Machine = ""
	s.Invitations = append(s.Invitations, invitation)
	return []queue.Event{InvitationMade{Invitation: invitation.ID}}, nil
}

func (invitation Invitation) maxLifetime() time.Duration {
	if invitation.Places > 0 {
		return RollOutFor + maxInvitationLifetime
	}
	return maxInvitationLifetime
}

// usableInvitation returns the invitation if it can still be used, or else a refusal.
func (s *State) usableInvitation(id string, at queue.Moment) (*Invitation, *queue.Refusal) {
	for n := range s.Invitations {
		invitation := &s.Invitations[n]
		switch {
		case invitation.ID != id:
			continue
		case invitation.Machine != "":
			return nil, refuse(InvitationUsed, "machine", string(invitation.Machine))
		case invitation.Tries <= 0:
			return nil, refuse(InvitationLocked, "invitation", id)
		case at >= invitation.Expires:
			return nil, refuse(InvitationExpired, "invitation", id)
		}
		return invitation, nil
	}
	return nil, refuse(UnknownInvitation, "invitation", id)
}

func (c CountTry) apply(s *State, at queue.Moment) ([]queue.Event, *queue.Refusal) {
	invitation, refusal := s.usableInvitation(c.Invitation, at)
	if refusal != nil {
		return nil, refusal
	}

	invitation.Tries--
	if invitation.Tries > 0 {
		return nil, nil
	}
	return []queue.Event{InvitationEnded{Invitation: invitation.ID}}, nil
}

func (c AdmitMachine) apply(s *State, at queue.Moment) ([]queue.Event, *queue.Refusal) {
	invitation, refusal := s.usableInvitation(c.Invitation, at)
	if refusal != nil {
		return nil, refusal
	}

	m := c.Machine

	// In a roll-out each machine brings its own name, unless it replaces another.
	if invitation.Places == 0 || invitation.Replaces != "" || m.Name == "" {
		m.Name = invitation.Name
	}
	m.Role = invitation.Role
	m.Keeps = invitation.Keeps
	m.StaysOn = invitation.StaysOn
	m.Place = invitation.Place
	m.Purpose = invitation.Purpose
	m.OutsideAddress = invitation.OutsideAddress

	events, refusal := s.admitSuccessor(invitation.Replaces, m, at)
	if refusal != nil {
		return nil, refusal
	}

	// A roll-out stays open while it has places left. An invitation for one machine has Places 0,
	// and is used up at once, like the last place of a roll-out.
	if invitation.Places > 1 {
		invitation.Places--
		return events, nil
	}
	invitation.Machine = m.ID
	return append(events, InvitationEnded{Invitation: invitation.ID}), nil
}

func (c CancelInvitation) apply(s *State, at queue.Moment) ([]queue.Event, *queue.Refusal) {
	invitation, refusal := s.usableInvitation(c.Invitation, at)
	if refusal != nil {
		return nil, refusal
	}

	invitation.Expires = at
	return []queue.Event{InvitationEnded{Invitation: invitation.ID}}, nil
}

// pruneInvitations removes invitations that expired at least expiredInvitationLifetime ago.
func (s *State) pruneInvitations(at queue.Moment) {
	var kept []Invitation
	for _, invitation := range s.Invitations {
		if at.Since(invitation.Expires) < expiredInvitationLifetime {
			kept = append(kept, invitation)
		}
	}
	s.Invitations = kept
}
