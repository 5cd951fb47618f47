package joining

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"okienko/internal/sys/durable"
)

// A machine has two private keys: one for TLS, and a sealing key that decrypts the office's secrets.
// They are "open" if ordinary user accounts of the computer could read them. A member with open
// keys replaces them, and keeps its name. The steps survive a power cut:
//
//  1. [Folder.NextKeys] makes new keys in a subfolder, and a succession: a statement, signed with
//     the old TLS key, that names the new key.
//  2. [Folder.ChangeKeys] stores the credentials of the new keys in the subfolder, which commits
//     the change.
//  3. [Folder.FinishKeyChange] moves the files into place, the credentials last.

const (
	openMarkFile  = "open"       // marks the keys as open; has their hash, so it never applies to new keys
	nextFolder    = "next"       // the new keys
	formerKeyFile = "former.key" // the old sealing key, for what is still encrypted to it
)

// sum returns the hash of the two keys, which is the content of openMarkFile.
func (k KeyFiles) sum() []byte {
	sum := sha256.Sum256(slices.Concat(k.Machine, k.Sealing))
	return sum[:]
}

// MarkOpen records that ordinary accounts of the computer have had the present keys, or may have them.
func (f Folder) MarkOpen() error {
	files, err := f.KeyFiles()
	if err == nil {
		err = durable.WriteFile(f.path(openMarkFile), files.sum(), 0o600)
	}
	if err != nil {
		return fmt.Errorf("note in %s that accounts can read the keys: %w", f, err)
	}
	return nil
}

// OpenKeys returns the present keys and true if [Folder.MarkOpen] has marked them. Otherwise it
// returns false.
func (f Folder) OpenKeys() (KeyFiles, bool) {
	mark, err := durable.ReadFile(f.path(openMarkFile))
	if err != nil {
		return KeyFiles{}, false
	}

	files, err := f.KeyFiles()
	if err != nil || !bytes.Equal(mark, files.sum()) {
		return KeyFiles{}, false
	}
	return files, true
}

// Distrust prepares an identity folder that an ordinary account has handed over. It marks the keys as open, and
// deletes any next keys or windows' keys, which that account could have planted.
func (f Folder) Distrust() error {
	return errors.Join(os.RemoveAll(f.path(nextFolder)), os.RemoveAll(string(f.Windows())), f.MarkOpen())
}

// NextKeys returns the keys that are to replace the present keys, creating them if needed. It also
// returns the succession, in which the present key names the new one.
func (f Folder) NextKeys() (next Keys, succession []byte, err error) {
	// If the subfolder has credentials, a change is committed, and some of its keys may have been
	// moved already. Keys made in their place would not fit these credentials.
	if Folder(f.path(nextFolder)).Joined() {
		return next, nil, fmt.Errorf("the last change of keys in %s is not finished; restart the member", f)
	}

	present, err := f.machineKey()
	if err == nil {
		next, err = Folder(f.path(nextFolder)).Keys()
	}
	if err == nil {
		succession, err = issueSuccession(present, &next.Machine.PublicKey)
	}
	if err == nil {
		err = durable.WriteFile(Folder(f.path(nextFolder)).path(successionFile), succession, 0o600)
	}
	return next, succession, err
}

// ChangeKeys commits the change to the next keys, whose credentials are creds. former is the old
// sealing key to keep, or "". [Folder.FinishKeyChange] does the rest.
func (f Folder) ChangeKeys(creds Credentials, former string) error {
	if err := durable.WriteFile(f.path(formerKeyFile), []byte(former), 0o600); err != nil {
		return fmt.Errorf("keep the former sealing key: %w", err)
	}
	return Folder(f.path(nextFolder)).Keep(creds)
}

// FinishKeyChange puts the next keys in place, if [Folder.ChangeKeys] has committed the change.
// After a power cut it resumes where it stopped.
func (f Folder) FinishKeyChange() error {
	next := Folder(f.path(nextFolder))

	// Without credentials in the subfolder, no change is committed, and there is nothing to do.
	if _, err := os.Stat(next.path(credentialsFile)); err != nil {
		return nil
	}

	// A missing file was moved before a power cut. The credentials go last, so that the check above
	// finds the change until all keys are in place.
	for _, name := range []string{machineKeyFile, sealingKeyFile, successionFile, credentialsFile} {
		err := durable.Rename(next.path(name), f.path(name))
		if err == nil || errors.Is(err, fs.ErrNotExist) {
			err = durable.SyncFolder(string(f))
		}
		if err != nil {
			return fmt.Errorf("put the new keys into %s: %w", f, err)
		}
	}

	// The empty subfolder and the mark of the old keys have no effect any more, so a failure to
	// remove them is harmless.
	_ = os.Remove(string(next))
	_ = os.Remove(f.path(openMarkFile))
	return nil
}

// FormerSealingKey returns the sealing key that ChangeKeys has kept, or "".
func (f Folder) FormerSealingKey() string {
	key, _ := f.readOptional(formerKeyFile) // without it, another member or the recovery key opens the secrets
	return string(key)
}

// DestroyFormerSealingKey overwrites and removes the former sealing key, if there is one.
func (f Folder) DestroyFormerSealingKey() error {
	key := f.FormerSealingKey()
	if key == "" {
		return nil
	}

	zeros := string(make([]byte, len(key)))
	return errors.Join(overwrite(f.path(formerKeyFile), zeros), os.Remove(f.path(formerKeyFile)))
}
