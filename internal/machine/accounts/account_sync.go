package accounts

import (
	"crypto"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"sync"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/machinefile"
)

// A machine is a computer's identity in the office: its keys and its credentials. The
// computer's system service publishes its machine as a [SharedMachine]. Each user account has its
// own data folder, and this file keeps the identity in that folder in step with the published one.
//
// An account's identity is borrowed if it is such a copy. Otherwise the account has a machine of
// its own, or none. Credentials.Keeps means that the machine is a member, which stores the office's log.

// FolderOf returns the folder of the service that a machine file uses, or "" if it uses none.
func FolderOf(file string) Folder { return Folder(machinefile.Accounts(file)) }

// Serves reports whether the service acts for an account. It does unless the account has its own
// machine, such as a machine that was set up before the service was installed.
func (f Folder) Serves(m config.Machine) bool {
	if _, found := f.ReadMachine(); !found || !m.Joins { // without Joins, the machine file sets the identity
		return false
	}

	folder := joining.Folder(m.Identity)
	_, borrowed := identity.Borrowed(m.Data)
	_, unfinishedErr := os.Stat(folder.Unfinished())

	// An identity that is not borrowed is the account's own, unless the office has removed it, or
	// the folder has neither an office's data nor a new office that is still being set up.
	return borrowed || folder.Removed() || !joining.Belongs(m.Data) && unfinishedErr != nil
}

// syncMu serialises the calls of SyncAccount in this process.
var syncMu sync.Mutex

// SyncAccount copies the shared machine into an account's data folder, if the service acts for the
// account or has taken over the account's machine. If a power cut interrupts it, the next call
// finishes the work.
func (f Folder) SyncAccount(m config.Machine) error {
	syncMu.Lock()
	defer syncMu.Unlock()

	shared, found := f.ReadMachine()
	if !found || !m.Joins || shared.Credentials.Machine == "" {
		return nil
	}

	folder := joining.Folder(m.Identity)
	ownCreds, _ := folder.Credentials() // it may have none
	_, borrowed := identity.Borrowed(m.Data)
	isSameMachine := ownCreds.Machine == shared.Credentials.Machine

	var err error
	switch {
	case isSameMachine && !borrowed && !shared.continues(ownCreds):
		// Another account has given the service a machine that only has the same ID.
	case isSameMachine && shared.StartsOver: // the manager has given the office up
		err = folder.SaveRemoval(joining.ReasonStartsOver)
	case isSameMachine && shared.Removed && !folder.Removed():
		err = folder.SaveRemoval(joining.ReasonRemoved)
	case shared.Keys == nil, isSameMachine && folder.Removed():
		// There are no usable keys to copy.
	case isSameMachine && borrowed:
		err = shared.refresh(m)
	case isSameMachine:
		// The service has just taken over this account's machine.
		err = eraseMember(m)
		if err == nil {
			err = shared.adopt(m)
		}
	case f.Serves(m): // the account has no machine, or one that the shared machine replaces
		err = shared.startNewMachine(m)
	}

	if err != nil {
		return fmt.Errorf("take over the computer's machine from %s: %w", f, err)
	}
	return nil
}

// continues reports whether the shared machine is the machine with the credentials own: it has the
// same ID, and the same key or that key's successor.
func (o SharedMachine) continues(own joining.Credentials) bool {
	return o.Credentials.Machine == own.Machine && o.Keys != nil && o.Keys.Succeed(o.Credentials, own)
}

// startNewMachine makes the shared machine replace whatever machine an account had before. The data
// of an earlier office is quarantined. Its keys to contacts wait there for rejoin.CarryKeys, which
// every window calls.
func (o SharedMachine) startNewMachine(m config.Machine) error {
	if joining.Belongs(m.Data) {
		if _, err := joining.SetAside(m.Data, time.Now()); err != nil {
			return err
		}
	}

	// Write the answer file's settings, but only if the data folder is where a default machine file
	// puts it.
	file := machinefile.PathIn(filepath.Dir(m.Data))
	if o.Settings != "" && machinefile.DataBeside(file) == m.Data {
		if err := machinefile.Write(file, o.Settings); err != nil {
			return err
		}
	}
	return o.adopt(m)
}

// adopt copies the shared keys and credentials into an account's identity folder.
func (o SharedMachine) adopt(m config.Machine) error {
	if err := identity.MarkBorrowed(m.Data, o.Listen); err != nil {
		return err
	}

	// The incarnation is a number that rises with each rescue or restore of the office. Hear
	// records it in the account's folder.
	if known, err := joining.ParseIncarnation(o.Incarnation); err == nil && len(o.Incarnation) > 0 {
		if err := joining.Hear(m.Data, known); err != nil {
			return err
		}
	}
	return joining.Folder(m.Identity).Adopt(*o.Keys, o.Credentials)
}

// refresh updates an account's earlier copy of the shared machine.
func (o SharedMachine) refresh(m config.Machine) error {
	keys, _ := joining.Folder(m.Identity).KeyFiles() // what is missing is written anew
	if listen, _ := identity.Borrowed(m.Data); listen != o.Listen || !keys.Equal(*o.Keys) {
		return o.adopt(m)
	}
	return o.StoreCredentials(m)
}

// StoreCredentials stores the shared credentials in an account's identity folder, unless the account has
// the same or newer credentials. An account's can be newer on a machine that is not a member, where
// each account renews its own.
func (o SharedMachine) StoreCredentials(m config.Machine) error {
	folder := joining.Folder(m.Identity)
	own, err := folder.Credentials()
	if err != nil {
		return err
	}

	// A member's credentials are always taken, even if they are not newer.
	isStale := !o.Credentials.Keeps && !isNewer(o.Credentials, own)
	if reflect.DeepEqual(own, o.Credentials) || isStale {
		return nil
	}
	return folder.Keep(o.Credentials)
}

// IsOutdated reports whether the shared credentials are older than an account's own, so that a new
// account might not find the office with them. That can happen only on a machine that is not a
// member, where each account renews its own.
func (o SharedMachine) IsOutdated(own joining.Credentials) bool {
	isListed := make(map[string]bool)
	for _, m := range o.Credentials.Members {
		isListed[m.Machine] = true
	}

	// The shared credentials lag if their certificate is older, or if they lack a member that the
	// account knows.
	lags := isNewer(own, o.Credentials)
	for _, m := range own.Members {
		lags = lags || !isListed[m.Machine]
	}
	return lags && !own.Keeps
}

// isNewer reports whether the certificate in creds became valid later than the certificate in than. It
// returns false if either cannot be parsed.
func isNewer(creds, than joining.Credentials) bool {
	a, errA := creds.Leaf()
	b, errB := than.Leaf()
	return errors.Join(errA, errB) == nil && a.NotBefore.After(b.NotBefore)
}

// SameKeys reports whether o and other have the same keys, or both have none.
func (o SharedMachine) SameKeys(other SharedMachine) bool {
	if o.Keys == nil || other.Keys == nil {
		return o.Keys == other.Keys
	}
	return o.Keys.Equal(*other.Keys)
}

// HasKey reports whether key is the shared machine's private key. o.Keys must not be nil.
func (o SharedMachine) HasKey(key crypto.PrivateKey) bool {
	block, _ := pem.Decode(o.Keys.Machine)
	if block == nil {
		return false
	}
	sharedKey, err := x509.ParseECPrivateKey(block.Bytes)
	return err == nil && sharedKey.Equal(key)
}
