package machines

import (
	"okienko/office/feature"
	"okienko/office/queue"
)

// ID is the name of a machine in its certificate, in the log and among members.
type ID string

// Role is a machine's purpose. It is part of the machine's certificate and determines which
// commands it may send.
type Role string

// The roles.
const (
	Kiosk Role = "kiosk" // issues tickets in a public area
	Desk  Role = "desk"  // a clerk's computer
	Hall  Role = "hall"  // shows calls
	Admin Role = "admin" // the office manager's computer
	Web   Role = "web"   // serves the public pages; it gets neither the log nor the state

	Editor Role = "editor" // edits content; it gets only that part of the state
)

// Roles lists the roles of the machines that follow the log: all but Web and Editor.
func Roles() []Role { return []Role{Kiosk, Desk, Hall, Admin} }

// Confined reports whether machines with this role get no log, and so can never be members.
func (r Role) Confined() bool { return r == Web || r == Editor }

// FeatureLevel returns the level that the role needs, or zero.
func (r Role) FeatureLevel() int {
	if r == Editor {
		return feature.EditorComputers
	}
	return 0
}

func (r Role) isKnown() bool {
	return r == Kiosk || r == Desk || r == Hall || r == Admin || r.Confined()
}

// Trusted reports whether machines with this role can be trusted with the office's secrets. Kiosks
// and the web program cannot, because the public reaches them, nor can an editor's computer.
// [Machine.Trusted] also considers a display's place.
func (r Role) Trusted() bool { return r.isKnown() && r != Kiosk && !r.Confined() }

// Machine is one computer of the office. Its slices are replaced, never modified, so copies are
// safe to retain.
//
// A machine that stores a replica of the log is called a member. A machine has two kinds of key:
// Key identifies it in its certificate, and Recipient lets others encrypt secrets to it. Keys and
// Exposed are not keys in their own right, but say who may have had access to those secrets.
type Machine struct {
	ID   ID     `json:"id"`
	Name string `json:"name"` // display name
	Role Role   `json:"role"`

	// Keeps means that the machine keeps a replica of the log, and so is a member.
	Keeps bool `json:"keeps"`

	// StaysOn means that the machine is meant to stay switched on. Such a member is suited to be a
	// voter, one of the members of which a majority must be running for the office to work.
	StaysOn bool `json:"stays_on"`

	// Key is the SHA-256 of the public key in its certificate, in 64 hexadecimal digits.
	Key string `json:"key"`

	// Recipient is the public key, in the format of the age encryption tool, to which the office's
	// secrets are encrypted for this machine.
	Recipient string `json:"recipient,omitempty"`

	Addresses []string `json:"addresses,omitempty"` // host:port where its member was seen
	Place     Place    `json:"place,omitempty"`     // whether visitors can reach a display's computer

	// Exposed is the Recipient that a trusted display had when it was moved to a public place. That
	// key can decrypt the secrets of that time, so the display must get a new one; see MustErase.
	Exposed string `json:"exposed,omitempty"`

	// Keys says whether ordinary user accounts can read the member's private keys. It also holds two
	// further recipients: the one of the computer's windows (programs with a user interface), and
	// the member's previous one.
	Keys Keys `json:"keys,omitzero"`

	Purpose DisplayPurpose `json:"purpose,omitempty" level:"19"` // what a display was added for

	// OutsideAddress is the host:port at which a machine in another building reaches the office, as
	// the manager gave it in the invitation. It is proposed again for the machine's successor.
	OutsideAddress string `json:"outside_address,omitempty" level:"21"`

	// WasPublic marks a display that has moved from a public place to a staff room. Visitors may
	// have left files on it.
	WasPublic bool `json:"was_public,omitempty"`

	Level   int    `json:"level"`             // the feature level of its program
	Version string `json:"version,omitempty"` // program version, for display

	Joined  queue.Moment `json:"joined"`
	Revoked queue.Moment `json:"revoked,omitempty"` // zero while it belongs to the office
	Copied  queue.Moment `json:"copied,omitempty"`  // when its key was found in use on two machines
	Serial  string       `json:"serial,omitempty"`  // of its newest certificate, hexadecimal
	Expires queue.Moment `json:"expires,omitempty"` // of its newest certificate

	Processes []Process `json:"processes,omitempty"` // programs running on it
}

// SharesSecrets reports whether the machine is a trusted member to which secrets can be encrypted.
// Such members hold the office's secrets and pass them on.
func (m Machine) SharesSecrets() bool {
	return m.Belongs() && m.Keeps && m.Trusted() && m.Recipient != ""
}

// Belongs reports whether the machine is part of the office, that is, has not been revoked.
func (m Machine) Belongs() bool { return m.Revoked == 0 }

// RunsProgram reports whether the machine is a member or has run a window, and so has a version
// that matters. One that is used only from a terminal does not.
func (m Machine) RunsProgram() bool { return m.Belongs() && (m.Keeps || len(m.Processes) > 0) }

// Limits on what a machine may write into the register.
const (
	maxTextLength = 100 // of a name or another short text, in bytes
	maxAddresses  = 8
	maxBlobSize   = 16 << 10 // of a certificate, an encrypted key or a proof, in bytes
)

// invalidField returns the name of an invalid field, or "". Some fields share a name: "place" also
// stands for Exposed, and "name" for all the short texts. The name becomes part of a refusal, which
// is stored in the replicated state, so changing it would need a new feature level.
func (m Machine) invalidField() string {
	switch {
	case !isIdentifier(string(m.ID)):
		return "id"
	case !m.Role.isKnown():
		return "role"
	case m.Role.Confined() && m.Keeps:
		return "keeps"
	case !m.Place.Fits(m.Role) || len(m.Exposed) > maxTextLength:
		return "place"
	case !m.Purpose.fits(m.Role):
		return "purpose"
	case max(len(m.Keys.Windows), len(m.Keys.Former)) > maxTextLength:
		return "keys"
	case max(len(m.Name), len(m.Version), len(m.Recipient), len(m.Serial)) > maxTextLength:
		return "name"
	case !isHex(m.Key, 64):
		return "key"
	case tooManyAddresses(m.Addresses) || len(m.OutsideAddress) > maxTextLength:
		return "addresses"
	case m.Level < 0:
		return "level"
	}
	return ""
}

func tooManyAddresses(list []string) bool {
	for _, a := range list {
		if len(a) > maxTextLength {
			return true
		}
	}
	return len(list) > maxAddresses
}

// isIdentifier reports whether s is a valid machine identifier: lower-case letters, digits and
// hyphens, as in a host name.
func isIdentifier(s string) bool {
	for _, r := range s {
		if (r < 'a' || r > 'z') && (r < '0' || r > '9') && r != '-' {
			return false
		}
	}
	return s != "" && len(s) <= 63
}

// isHex reports whether s consists of exactly n lower-case hexadecimal digits.
func isHex(s string, n int) bool {
	for _, r := range s {
		if (r < '0' || r > '9') && (r < 'a' || r > 'f') {
			return false
		}
	}
	return len(s) == n
}
