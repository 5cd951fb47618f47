package booking

// Contact is what a person gave in order to be reached. It exists in the clear only in memory.
type Contact struct {
	Mail  string `json:"mail,omitempty"`
	Phone string `json:"phone,omitempty"`

	Token  Token  `json:"token"`            // for the links in mail
	Secret string `json:"secret,omitempty"` // of the confirmation link; chosen by the member that seals
}

// Sealed is a Contact or a password, encrypted with a key of its own.
type Sealed struct {
	Key string `json:"key"` // names the key: 32 hexadecimal digits
	Box []byte `json:"box"` // the ciphertext

	HasMail bool   `json:"has_mail,omitempty"`
	Proof   string `json:"proof,omitempty"` // Digest of the contact's Secret

	Mobile bool `json:"mobile,omitempty" level:"12"` // it has a number to which the office sent SMS when it was given
}

// maxSealedBytes limits the ciphertext that a sender can put into the state.
const maxSealedBytes = 1024

// IsZero reports whether nothing is sealed.
func (s Sealed) IsZero() bool {
	return s.Key == "" && len(s.Box) == 0 && !s.HasMail && s.Proof == "" && !s.Mobile
}

func (s Sealed) valid() bool { return s.validUpTo(maxSealedBytes) }

func (s Sealed) validUpTo(maxBytes int) bool {
	return s.IsZero() || isDigest(s.Key) && len(s.Box) > 0 && len(s.Box) <= maxBytes && (s.Proof == "" || isDigest(s.Proof))
}

// Keys returns the names of the keys that are still needed. All others are to be destroyed.
func (s *State) Keys() []string {
	var keys []string
	if !s.Server.Password.IsZero() {
		keys = append(keys, s.Server.Password.Key)
	}
	if s.SMS.On() {
		keys = append(keys, s.SMS.Token.Key)
	}
	for _, bookings := range [][]Booking{s.Bookings, s.onlyHidden()} {
		for _, b := range bookings {
			if !b.Contact.IsZero() {
				keys = append(keys, b.Contact.Key)
			}
		}
	}
	return keys
}
