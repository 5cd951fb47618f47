package member

import (
	"crypto/rand"
	"encoding/hex"
	"slices"

	"okienko/cluster/joining"
	"okienko/cluster/member/internal/sources"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/people"
)

// The office has two shared secrets: the pepper that is mixed into the hashes of PINs, and the key
// to the current day's notes. Each is stored in the log, encrypted to the machines that are
// entitled to it. The register counts exposures, which are events after which a secret may have
// leaked, and a secret that was made before the last exposure is replaced.

// secretSize is the length of a shared secret in bytes.
const secretSize = 32

// secretDuties returns the commands that share the PIN pepper and the day's note key with the
// entitled machines, and the links of sources with the trusted members. Any entitled member issues them,
// because the leader may stand in a public place, and then cannot.
func (m *Member) secretDuties(s *office.State) []office.Command {
	self, known := s.Machines.Machine(machines.ID(m.cfg.ID))
	recipients := people.Entitled(&s.Machines)
	if !known || !slices.Contains(recipients, self.Recipient) {
		return nil
	}

	due := sources.SealAddressCommands(s, m.secretKey())

	// The pepper is needed once the plan lists people, or a first PIN may add the first of them. It is
	// maintained for as long as it exists.
	if len(s.Queue.Plan.People) > 0 || s.Machines.Level >= feature.ProtectedData || s.People.Pepper.Shared() {
		due = m.appendSecretDuty(due, people.ForPINs, s.People.Pepper, "" /* date */, recipients, s)
	}
	if s.Queue.Day.Open {
		due = m.appendSecretDuty(due, people.ForNotes, s.People.DayKey, s.Queue.Day.Date, recipients, s)
	}
	return due
}

// appendSecretDuty appends the command, if any, that one secret needs. It creates the secret if
// there is no usable one, replaces it if it is exposed, or re-encrypts it if its recipients have
// changed. date is the day for which the secret is valid, or "" for the pepper.
func (m *Member) appendSecretDuty(
	due []office.Command, use people.Use, present people.Secret, date string, recipients []string, s *office.State,
) []office.Command {
	var next people.Secret
	var err error
	switch {
	// No machine of the office can decrypt the secret (or there is none), or it is another day's.
	case !present.Kept(&s.Machines) || present.Date != date:
		next, err = newSecret(recipients, s.Machines.Exposure.Count, nil)
	// The secret was made before the last exposure.
	case present.Exposure < s.Machines.Exposure.Count:
		next, err = successorSecret(present, m.secretKey(), recipients, s.Machines.Exposure.Count)
	case slices.Equal(present.To, recipients):
		return due
	default:
		next, err = resealed(present, m.secretKey(), recipients)
	}

	if err != nil { // left to another member, if any can
		return due
	}
	next.Date = date
	return append(due, people.ShareSecret{For: use, Secret: next})
}

// newSecret makes a random secret, encrypted to the recipients. former holds the values of the secrets that it
// replaces, which are encrypted with it.
func newSecret(recipients []string, exposure int, former []byte) (people.Secret, error) {
	var id [16]byte
	var secret [secretSize]byte
	_, _ = rand.Read(id[:]) // never fails since Go 1.24
	_, _ = rand.Read(secret[:])

	box, err := joining.Seal(append(secret[:], former...), recipients...)
	return people.Secret{ID: hex.EncodeToString(id[:]), To: recipients, Box: box, Exposure: exposure}, err
}

// successorSecret makes the secret that replaces an exposed one. It includes the old value, so that existing PINs
// and notes still work.
func successorSecret(old people.Secret, key string, recipients []string, exposure int) (people.Secret, error) {
	former, err := joining.Open(old.Box, key)
	if err != nil {
		return people.Secret{}, err
	}

	next, err := newSecret(recipients, exposure, former)
	next.Former = []people.Former{{ID: old.ID}}
	return next, err
}

// resealed returns s decrypted with key and encrypted to new recipients.
func resealed(s people.Secret, key string, to []string) (people.Secret, error) {
	box, err := joining.Reseal(s.Box, key, to...)
	s.To = to
	s.Box = box
	s.Former = nil // the rules keep the list of former secrets
	return s, err
}

// resealAllSecrets returns the commands that re-encrypt all secrets of a restored office. It uses the
// recovery key, since the machines that could decrypt them may all be gone.
func resealAllSecrets(s *office.State, recoveryKey string) []office.Command {
	due := sources.SealAddressCommands(s, recoveryKey)
	recipients := people.Entitled(&s.Machines)

	reseal := func(use people.Use, secret people.Secret) {
		next, err := resealed(secret, recoveryKey, recipients)
		if secret.Shared() && err == nil {
			due = append(due, people.ShareSecret{For: use, Secret: next})
		}
	}
	reseal(people.ForPINs, s.People.Pepper)
	reseal(people.ForNotes, s.People.DayKey)
	return due
}
