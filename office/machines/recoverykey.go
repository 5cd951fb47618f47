package machines

import (
	"slices"
	"strconv"

	"okienko/office/feature"
	"okienko/office/queue"
)

// The recovery key is a key on paper that can decrypt the office's key. With it, a person can
// regain control of an office without any manager's computer.

// ConfirmRecoveryKey records that a person has a recovery key on paper: either the current key or
// a new one that replaces it. Machines that can decrypt the office's key then encrypt it to that
// recovery key.
type ConfirmRecoveryKey struct {
	Recovery string `json:"recovery"` // its recipient
}

// Kind names the command in the log.
func (ConfirmRecoveryKey) Kind() string { return "confirm_recovery_key" }

func (c ConfirmRecoveryKey) apply(s *State, at queue.Moment) ([]queue.Event, *queue.Refusal) {
	if !s.Founded() {
		return nil, refuse(NoOffice, "field", "recovery")
	}
	hasNothingToDecrypt := s.Recovery == "" && len(s.SealedKey()) == 0
	if hasNothingToDecrypt || c.Recovery == "" || len(c.Recovery) > maxTextLength {
		return nil, wrongField("recovery")
	}

	s.Recovery = c.Recovery
	s.Confirmed = at
	return nil, nil
}

// ReplaceRecoveryKey is the last way back for an office that has lost both its managers' PINs and its
// recovery key. It replaces the key without a sign-in, and people.SetPINWithKey can then appoint a
// manager. So it gives the whole office to its sender, who must be a trusted member. Whoever has that
// member's own key has its disk, and so its secrets, anyway. The managers are warned.
type ReplaceRecoveryKey struct {
	Machine  ID     `json:"machine"`  // the sender
	Recovery string `json:"recovery"` // the new key's recipient
}

// KeyReplacement records a [ReplaceRecoveryKey], for the warning in the manager's window. It is not a
// [KeyUse], so that uses of the new key cannot push it out of their list.
type KeyReplacement struct {
	At      queue.Moment `json:"at"`
	Machine ID           `json:"machine"`
}

// Kind names the command in the log.
func (ReplaceRecoveryKey) Kind() string { return "replace_recovery_key" }

// FeatureLevel returns the level that brought the command.
func (ReplaceRecoveryKey) FeatureLevel() int { return feature.KeyReplacedByMember }

// From returns the only machine that may send the command.
func (c ReplaceRecoveryKey) From() string { return string(c.Machine) }

func (c ReplaceRecoveryKey) apply(s *State, at queue.Moment) ([]queue.Event, *queue.Refusal) {
	if sender, _ := s.Machine(c.Machine); !sender.SharesSecrets() {
		return nil, wrongField("machine")
	}

	events, refusal := ConfirmRecoveryKey{Recovery: c.Recovery}.apply(s, at)
	if refusal == nil {
		s.KeyReplacement = KeyReplacement{At: at, Machine: c.Machine}
	}
	return events, refusal
}

// AdmitWithKey admits a manager's computer without an invitation. The computer sends it itself,
// with a certificate that it has signed with the office's key, and then becomes a member.
type AdmitWithKey struct {
	Machine   ID           `json:"machine"`
	Name      string       `json:"name"`
	Key       string       `json:"key"`
	Recipient string       `json:"recipient"`
	Addresses []string     `json:"addresses"`
	Level     int          `json:"level"`
	Version   string       `json:"version"`
	Serial    string       `json:"serial"`
	Expires   queue.Moment `json:"expires"`
	Proof     []byte       `json:"proof"` // of Terms; see State.ProveKey
}

// Kind names the command in the log.
func (AdmitWithKey) Kind() string { return "admit_with_key" }

// Terms returns the arguments of the command that the recovery key signs; see [State.KeyStatement].
func (c AdmitWithKey) Terms() []string {
	return append([]string{
		c.Kind(), string(c.Machine), c.Name, c.Key, c.Recipient, strconv.Itoa(c.Level), c.Version, c.Serial,
		strconv.FormatInt(int64(c.Expires), 10),
	}, c.Addresses...)
}

func (c AdmitWithKey) apply(s *State, at queue.Moment) ([]queue.Event, *queue.Refusal) {
	if r := s.ProveKey(c.Terms(), c.Proof); r != nil {
		return nil, r
	}

	events, refusal := s.readmit(Machine{
		ID:        c.Machine,
		Name:      c.Name,
		Role:      Admin,
		Keeps:     true,
		StaysOn:   true,
		Key:       c.Key,
		Recipient: c.Recipient,
		Addresses: slices.Clone(c.Addresses),
		Level:     c.Level,
		Version:   c.Version,
		Serial:    c.Serial,
		Expires:   c.Expires,
	}, at)
	if refusal == nil {
		s.SpendKeyProof(KeyUse{At: at, Machine: c.Machine})
	}
	return events, refusal
}

// readmit is like admit, but replaces the machine's entry if it already has one with the same key.
// That happens after an interrupted attempt, or if a member has registered the machine's
// certificate on first contact.
func (s *State) readmit(m Machine, at queue.Moment) ([]queue.Event, *queue.Refusal) {
	known := s.machine(m.ID)
	if known == nil || !known.Belongs() || known.Key != m.Key {
		return s.admit(m, at)
	}

	if field := m.invalidField(); field != "" {
		return nil, wrongField(field)
	}

	m.Joined = known.Joined
	m.Copied = known.Copied
	m.Processes = known.Processes
	*known = m
	return []queue.Event{MachineAdmitted{Machine: m.ID}}, nil
}
