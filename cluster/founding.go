package cluster

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/sys/durable"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// An office is founded on its first machine, before any member runs. [Found] writes the machine's
// credentials and the founding command into the identity folder. The member then reads that command
// with [FoundingIn], and puts it into the log.

// foundingFile holds the founding command in the identity folder. It is needed until the command
// is in the log, and harmless afterwards.
const foundingFile = "founding.json"

// Founding holds the parameters of a new office.
type Founding struct {
	Machine   string   // display name of the first machine
	Addresses []string // where others can dial it
	Version   string   // program version, for display

	// Unproven leaves the office unfinished until [FinishFounding], because nobody has yet
	// confirmed that the recovery key is on paper.
	Unproven bool

	Office string // the office's display name, kept for the finishing step
}

// Found creates a new office in an identity folder: its authority, its recovery key, and the
// credentials of the first machine, which has the manager's role. It starts nothing. The recovery
// key is returned, to be kept on paper, and is not stored.
func Found(folder joining.Folder, f Founding, now time.Time) (recovery string, err error) {
	if folder.Joined() {
		return "", errors.New("found an office: this machine belongs to one already")
	}

	keys, err := folder.Keys()
	if err != nil {
		return "", fmt.Errorf("found an office: %w", err)
	}
	recovery, recoveryRecipient, err := joining.NewSealingKey()
	if err != nil {
		return "", fmt.Errorf("found an office: %w", err)
	}

	command, creds, err := newOffice(keys, f, recoveryRecipient, now)
	if err != nil {
		return "", fmt.Errorf("found an office: %w", err)
	}

	printed := joining.PrintedRecoveryKey(recovery)
	if f.Unproven {
		return printed, saveUnfinished(folder, Unfinished{Office: f.Office, Begin: command, Credentials: creds})
	}
	return printed, storeFounding(folder, command, creds)
}

// storeFounding stores the founding command and then the credentials, which mark the machine as joined.
func storeFounding(folder joining.Folder, command machines.FoundOffice, creds joining.Credentials) error {
	text, err := json.Marshal(command)
	if err == nil {
		err = durable.WriteFile(filepath.Join(string(folder), foundingFile), text, 0o600)
	}
	if err != nil {
		return fmt.Errorf("found an office: %w", err)
	}
	return folder.Keep(creds)
}

// newOffice creates an office's authority, and returns the founding command and the first
// machine's credentials.
func newOffice(keys joining.Keys, f Founding, recoveryRecipient string, now time.Time) (machines.FoundOffice, joining.Credentials, error) {
	var id [16]byte
	_, _ = rand.Read(id[:]) // never fails since Go 1.24
	creds := joining.Credentials{
		Office: hex.EncodeToString(id[:]),
		Role:   string(machines.Admin),
		Name:   f.Machine,
		Keeps:  true,
	}
	fail := func(err error) (machines.FoundOffice, joining.Credentials, error) {
		return machines.FoundOffice{}, creds, err
	}

	var err error
	creds.Machine, err = joining.MachineID(&keys.Machine.PublicKey)
	if err != nil {
		return fail(err)
	}

	// Create the authority, certify this machine, and encrypt the authority's key to this machine
	// and to the recovery key.
	authority, err := joining.NewAuthority(creds.Office, now)
	if err != nil {
		return fail(err)
	}
	subject := joining.Subject{Machine: creds.Machine, Role: creds.Role, Office: creds.Office}
	cert, err := authority.Issue(&keys.Machine.PublicKey, subject, now)
	if err != nil {
		return fail(err)
	}
	sealedKey, err := authority.SealKey(keys.Recipient, recoveryRecipient)
	if err != nil {
		return fail(err)
	}

	creds.Certificate = cert.Raw
	creds.Authorities = [][]byte{authority.Certificate.Raw}
	for _, address := range f.Addresses {
		creds.Members = append(creds.Members, joining.Address{Machine: creds.Machine, Address: address})
	}

	keyHash := joining.KeyHash(cert)
	first := machines.Machine{
		ID:        machines.ID(creds.Machine),
		Name:      f.Machine,
		Role:      machines.Admin,
		Keeps:     true,
		StaysOn:   true,
		Key:       hex.EncodeToString(keyHash[:]),
		Recipient: keys.Recipient,
		Addresses: f.Addresses,
		Level:     office.Level,
		Version:   f.Version,
		Serial:    cert.SerialNumber.Text(16),
		Expires:   queue.At(cert.NotAfter),
	}
	command := machines.FoundOffice{
		Office:    creds.Office,
		Authority: machines.Authority{Certificate: authority.Certificate.Raw, Sealed: sealedKey},
		Recovery:  recoveryRecipient,
		Level:     office.Level,
		Machines:  []machines.Machine{first},
	}
	return command, creds, nil
}

// FoundingIn returns the founding command stored in folder, or nil if the machine joined an
// existing office.
func FoundingIn(folder joining.Folder) (*machines.FoundOffice, error) {
	text, err := durable.ReadFile(filepath.Join(string(folder), foundingFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}

	var command machines.FoundOffice
	if err == nil {
		err = json.Unmarshal(text, &command)
	}
	if err != nil {
		return nil, fmt.Errorf("read how the office began: %w", err)
	}
	return &command, nil
}
