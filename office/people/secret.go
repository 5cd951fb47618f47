package people

import (
	"bytes"
	"slices"

	"okienko/office/machines"
	"okienko/office/queue"
)

// Secret is a value known to trusted machines. The log holds it only in encrypted form.
type Secret struct {
	ID   string   `json:"id"`             // 32 hexadecimal digits, unique to the secret
	To   []string `json:"to"`             // recipients that can decrypt it
	Box  []byte   `json:"box"`            // encrypted with age
	Date string   `json:"date,omitempty"` // business day, for a day key

	Exposure int      `json:"exposure,omitempty"` // machines.Exposure.Count when it was made
	Former   []Former `json:"former,omitempty"`   // newest first; their values follow its own in Box
}

// Former is a secret that was replaced after an exposure. The PINs and notes made with it keep working.
type Former struct {
	ID    string   `json:"id"`
	Salts [][]byte `json:"salts,omitempty"` // of the PINs made with it; filled in by the rules, not by the sender
}

// Generation returns which of the values in Box a PIN with the given salt was made with.
func (s Secret) Generation(salt []byte) int {
	return 1 + slices.IndexFunc(s.Former, func(f Former) bool {
		return slices.ContainsFunc(f.Salts, func(other []byte) bool { return bytes.Equal(other, salt) })
	})
}

// Shared reports whether the secret exists.
func (s Secret) Shared() bool { return s.ID != "" }

// Use is the purpose of a secret.
type Use string

// The purposes of secrets.
const (
	ForPINs  Use = "pins"  // State.Pepper
	ForNotes Use = "notes" // State.DayKey, for one business day
)

// Limits that let a shared secret fit in an envelope.
const (
	maxRecipients  = 300
	maxRecipient   = 100
	maxSealedBytes = 36 << 10
)

// ShareSecret stores a secret encrypted to the entitled machines: either a new secret, or the
// current one again after machines have joined or left, or its successor after an exposure, which names
// it as its first Former. Members send it automatically.
type ShareSecret struct {
	For    Use    `json:"for"`
	Secret Secret `json:"secret"`
}

// SecretShared reports that a secret was stored for a new set of recipients.
type SecretShared struct {
	For Use    `json:"for"`
	ID  string `json:"id"`
}

// Kind names the command in the log.
func (ShareSecret) Kind() string { return "share_secret" }

// Kind names the event in stored answers.
func (SecretShared) Kind() string { return "secret_shared" }

func (c ShareSecret) apply(s *State, scene Scene) ([]queue.Event, *queue.Refusal) {
	if field := c.invalidField(scene); field != "" {
		return nil, wrongField(field)
	}
	current := &s.Pepper
	if c.For == ForNotes {
		current = &s.DayKey
	}
	replacesCurrent := current.Shared() && current.ID != c.Secret.ID && current.Date == c.Secret.Date
	next := Secret{ID: c.Secret.ID, To: slices.Clone(c.Secret.To), Box: bytes.Clone(c.Secret.Box), Date: c.Secret.Date, Exposure: c.Secret.Exposure}
	switch {
	case current.ID == next.ID:
		next.Exposure, next.Former = current.Exposure, current.Former
	case replacesCurrent && c.Secret.succeeds(*current):
		next.Former = append([]Former{{ID: current.ID}}, current.Former...)
		if c.For == ForPINs {
			s.outdatePINs(next.Former)
		}
	case replacesCurrent && current.Kept(scene.Machines), len(c.Secret.Former) > 0:
		return nil, refuse(SecretKept, "for", string(c.For))
	case replacesCurrent && c.For == ForPINs: // the PIN keys can no longer be derived
		s.PINs, s.SignedIn = nil, nil
	}
	*current = next
	return []queue.Event{SecretShared{For: c.For, ID: c.Secret.ID}}, nil
}

// succeeds reports whether s replaces old after an exposure.
func (s Secret) succeeds(old Secret) bool {
	return s.Exposure > old.Exposure && len(s.Former) > 0 && s.Former[0].ID == old.ID
}

// outdatePINs lists each PIN under the pepper that it was made with, and asks its owner for a new one.
// Whoever has the old pepper and an old state can guess it.
func (s *State) outdatePINs(former []Former) {
	for i := range former {
		former[i].Salts = nil
	}
	for i, p := range s.PINs {
		madeWith := &former[s.Pepper.Generation(p.Salt)]
		madeWith.Salts, s.PINs[i].Given = append(madeWith.Salts, p.Salt), true
	}
}

// Exposed reports whether the pepper or the day's key is still to be replaced after an exposure.
func (s *State) Exposed(m *machines.State) bool {
	if s.Pepper.Shared() && s.Pepper.Exposure < m.Exposure.Count {
		return true
	}
	return s.DayKey.Shared() && s.DayKey.Exposure < m.Exposure.Count
}

// OldPINs counts the PINs that were chosen before the pepper was last replaced.
func (s *State) OldPINs() int {
	return count(s.PINs, func(p PIN) bool { return s.Pepper.Generation(p.Salt) > 0 })
}

// invalidField returns the name of an invalid field, or "".
func (c ShareSecret) invalidField(scene Scene) string {
	tooLong := func(r string) bool { return r == "" || len(r) > maxRecipient }
	switch v := c.Secret; {
	case c.For != ForPINs && c.For != ForNotes:
		return "for"
	case !isHex(v.ID, 32):
		return "id"
	case len(v.To) == 0 || len(v.To) > maxRecipients || slices.ContainsFunc(v.To, tooLong):
		return "to"
	case len(v.Box) == 0 || len(v.Box) > maxSealedBytes:
		return "box"
	case v.Exposure < 0 || v.Exposure > scene.Machines.Exposure.Count:
		return "exposure"
	case c.For == ForPINs && v.Date != "", c.For == ForNotes && (!scene.Day.Open || v.Date != scene.Day.Date):
		return "date"
	}
	return ""
}

// Kept reports whether any machine of the office can decrypt the secret.
func (s Secret) Kept(m *machines.State) bool {
	for _, machine := range m.Present() {
		if machine.Opens(s.To) {
			return true
		}
	}
	return false
}

// CloseDay erases the key of the day's notes, so that nobody can read them any
// more.
func (s *State) CloseDay() { s.DayKey = Secret{} }

// Entitled returns the recipients of secrets: the clerks' and managers' machines and windows, the machines
// that hold the office's key, and the recovery key. It is empty if none of those machines has a
// sealing key.
func Entitled(s *machines.State) []string {
	var recipients []string
	for _, m := range s.Present() {
		isStaffMachine := m.Role == machines.Desk || m.Role == machines.Admin
		isTrustedMember := m.Keeps && m.Trusted()
		hasOwnKey := m.Recipient != "" && m.Copied == 0
		if hasOwnKey && (isStaffMachine || isTrustedMember) {
			recipients = append(recipients, m.Recipient)
		}
		if m.Keys.Windows != "" && m.Copied == 0 && isStaffMachine {
			recipients = append(recipients, m.Keys.Windows)
		}
	}
	if len(recipients) > 0 && s.Recovery != "" {
		recipients = append(recipients, s.Recovery)
	}
	return recipients
}

func isHex(s string, n int) bool {
	for _, r := range s {
		if (r < '0' || r > '9') && (r < 'a' || r > 'f') {
			return false
		}
	}
	return len(s) == n
}
