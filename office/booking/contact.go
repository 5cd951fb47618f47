package booking

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/queue"
)

// Contact says whose an appointment is, and how to reach that person. It exists in the clear only
// in memory; the log and the state have it as a [Sealed].
type Contact struct {
	Mail  string `json:"mail,omitempty"`
	Phone string `json:"phone,omitempty"`

	Name   string `json:"name,omitempty"`   // the surname, which only staff read
	Remark string `json:"remark,omitempty"` // only staff write and read it

	Token  Token  `json:"token"`            // for the links in mail; empty if the booking was made without a contact
	Secret string `json:"secret,omitempty"` // for the confirmation link; chosen by the computer that encrypts the contact
}

// The longest surname and remark, in characters.
const (
	MaxName   = 40
	MaxRemark = 120
)

// TakesNames reports whether an appointment can be given a surname and a remark.
func TakesNames(q *queue.State) bool { return q.Plan.Privacy.Surnames && q.AtLevel(feature.Surnames) }

// HoldsNames reports whether any appointment has a surname or a remark. Existing names remain after
// [TakesNames] becomes false, until their appointments are erased.
func (s *State) HoldsNames() bool {
	isNamed := func(b Booking) bool { return b.Contact.HasName || b.Contact.HasRemark }
	return slices.ContainsFunc(s.Bookings, isNamed) || slices.ContainsFunc(s.onlyHidden(), isNamed)
}

// Sealed is a [Contact] or a password, encrypted with a key of its own. The rules cannot decrypt
// it, so the other fields repeat in the clear the little that they must know about a contact.
type Sealed struct {
	Key string `json:"key"` // names the key: 32 hexadecimal digits
	Box []byte `json:"box"` // the ciphertext

	HasMail bool   `json:"has_mail,omitempty"`
	Proof   string `json:"proof,omitempty"` // Digest of the contact's Secret

	Mobile bool `json:"mobile,omitempty" level:"12"` // when it was given, its number was one that could get SMS

	HasName     bool `json:"has_name,omitempty" level:"17"`
	HasRemark   bool `json:"has_remark,omitempty" level:"17"`
	Unreachable bool `json:"unreachable,omitempty" level:"17"` // it has neither an address nor a number

	Link ID `json:"link,omitempty" level:"17"` // the digest of its Token, if that is not the booking's first
}

// CanReach reports whether a contact has a mail address or a telephone number.
func (s Sealed) CanReach() bool { return !s.IsZero() && !s.Unreachable }

// maxSealedBytes limits the ciphertext that a sender can put into the state.
const maxSealedBytes = 1024

// maxNamedBytes replaces maxSealedBytes for a contact with a surname or a remark. It has room for the longest of each
// field in characters of four bytes, so that people need to count only characters.
const maxNamedBytes = maxSealedBytes + 512

// IsZero reports whether nothing is sealed.
func (s Sealed) IsZero() bool {
	hasData := s.Key != "" || len(s.Box) > 0 || s.Proof != "" || s.Link != ""
	hasFlags := s.HasMail || s.Mobile || s.HasName || s.HasRemark || s.Unreachable
	return !hasData && !hasFlags
}

func (s Sealed) valid() bool {
	if s.HasName || s.HasRemark {
		return s.validUpTo(maxNamedBytes)
	}
	return s.validUpTo(maxSealedBytes)
}

func (s Sealed) validUpTo(maxBytes int) bool {
	if s.IsZero() {
		return true
	}
	boxFits := len(s.Box) > 0 && len(s.Box) <= maxBytes
	isProofValid := s.Proof == "" || isDigest(s.Proof)
	return isDigest(s.Key) && boxFits && isProofValid && s.Link.isEmptyOrDigest()
}

// Keys returns the names of the encryption keys that are still needed. The caller destroys all
// other keys, which makes the data encrypted with them unreadable even in old copies of the log.
func (s *State) Keys() []string {
	var keys []string
	if !s.Server.Password.IsZero() {
		keys = append(keys, s.Server.Password.Key)
	}
	if s.SMS.On() {
		keys = append(keys, s.SMS.Token.Key)
	}

	// An erased booking may have a hidden copy that can still come back; see ClockJump.
	for _, bookings := range [][]Booking{s.Bookings, s.onlyHidden()} {
		for _, b := range bookings {
			if !b.Contact.IsZero() {
				keys = append(keys, b.Contact.Key)
			}
		}
	}
	return keys
}
