package joining

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"okienko/internal/sys/durable"
)

// A member (the program that stores the office's log) may run under another account than the
// windows (the programs with a user interface) of its computer. The windows then cannot read its
// identity folder, so the member lends them keys of their own. These come with a pass: a
// certificate, signed with the machine's key, that lets its holder act as a window of the machine,
// but not as its member. [Folder.KeysForWindows] is the member's side, and [Folder.Adopt] is the
// windows' side.
//
// A succession is a similar certificate, in which a machine's former key names the key that has
// replaced it. pass.go implements passes and successions.

// The names of what an identity folder may contain besides its keys and credentials.
const (
	passFile       = "pass.der"
	successionFile = "succession.der"
	windowsFolder  = "windows" // the keys that a member lends to its computer's windows
)

// KeyFiles holds the content of the key files of an identity folder.
type KeyFiles struct {
	Machine    []byte `json:"machine"`              // the TLS key, in PEM
	Sealing    []byte `json:"sealing"`              // the private sealing key
	Pass       []byte `json:"pass,omitempty"`       // set if the keys are only a window's
	Succession []byte `json:"succession,omitempty"` // set if the machine's key has replaced another
}

func (f Folder) path(name string) string { return filepath.Join(string(f), name) }

// readOptional reads a file that need not exist. It returns nil for a missing file.
func (f Folder) readOptional(name string) ([]byte, error) {
	text, err := durable.ReadFile(f.path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return text, err
}

// KeyFiles reads the keys of a machine that has joined.
func (f Folder) KeyFiles() (k KeyFiles, err error) {
	var errs [4]error
	k.Machine, errs[0] = durable.ReadFile(f.path(machineKeyFile))
	k.Sealing, errs[1] = durable.ReadFile(f.path(sealingKeyFile))
	k.Pass, errs[2] = f.readOptional(passFile)
	k.Succession, errs[3] = f.readOptional(successionFile)
	return k, errors.Join(errs[:]...)
}

// Windows returns the subfolder with the keys that the machine lends to its window programs. It has
// nothing to do with the operating system of that name.
func (f Folder) Windows() Folder { return Folder(f.path(windowsFolder)) }

// WindowsRecipient returns the public sealing key of the machine's windows, or "" if they have no
// keys of their own.
func (f Folder) WindowsRecipient() string {
	key, _ := f.Windows().readOptional(sealingKeyFile) // KeysForWindows reports an unreadable key
	return RecipientOf(string(key))
}

// KeysForWindows returns the keys that the machine lends to its windows, creating them and their pass if needed.
// With them a program can act as a window of the machine, but not as its member.
func (f Folder) KeysForWindows(creds Credentials) (KeyFiles, error) {
	ownKey, err := f.machineKey()
	if err != nil {
		return KeyFiles{}, err
	}
	leaf, err := creds.Leaf()
	if err != nil || !ownKey.PublicKey.Equal(leaf.PublicKey) {
		return KeyFiles{}, errors.Join(errors.New("the machine's key is not that of its certificate"), err)
	}

	windowKeys, err := f.Windows().Keys()
	if err != nil {
		return KeyFiles{}, err
	}

	// Sign a new pass if the stored one is missing, or does not fit the keys. checkMatch fails in
	// both cases, since without a pass it compares the windows' key with the machine's.
	files, err := f.Windows().KeyFiles()
	if err == nil && files.checkMatch(windowKeys, leaf) != nil {
		files.Pass, err = IssuePass(ownKey, &windowKeys.Machine.PublicKey)
		if err == nil {
			err = durable.WriteFile(f.Windows().path(passFile), files.Pass, 0o600)
		}
	}
	if err == nil {
		// The windows also need the machine's succession, if it has one, because peers may still
		// know only its former key.
		files.Succession, err = f.readOptional(successionFile)
	}
	return files, err
}

// checkMatch checks that keys.Machine is the key of the certificate leaf or, if k has a pass, the
// key of a pass that leaf has signed.
func (k KeyFiles) checkMatch(keys Keys, leaf *x509.Certificate) error {
	if len(k.Pass) > 0 {
		pass, err := x509.ParseCertificate(k.Pass)
		if err != nil || !signedWith(pass, leaf) {
			return errors.New("their pass is not of its certificate")
		}
		leaf = pass
	}

	if !keys.Machine.PublicKey.Equal(leaf.PublicKey) {
		return errors.New("they are not those of its certificate")
	}
	return nil
}

// Succeed reports whether the keys k and the credentials creds are the successors of the earlier
// credentials before, that is, belong to the same machine. That is so if creds has the same key as
// before, or a key that the earlier key has named in a succession. The machine's name proves
// nothing, since anybody can found an office that certifies it.
func (k KeyFiles) Succeed(creds, before Credentials) bool {
	block, _ := pem.Decode(k.Machine)
	leaf, leafErr := creds.Leaf()
	oldLeaf, oldErr := before.Leaf()
	if block == nil || leafErr != nil || oldErr != nil {
		return false
	}

	key, err := x509.ParseECPrivateKey(block.Bytes)
	if err != nil || k.checkMatch(Keys{Machine: key}, leaf) != nil {
		return false
	}

	if KeyHash(leaf) == KeyHash(oldLeaf) {
		return true
	}
	succession, _ := x509.ParseCertificates(k.Succession) // an unreadable one proves nothing
	oldFingerprint, err := keyFingerprint(oldLeaf.PublicKey)
	return err == nil && FormerKey(leaf.PublicKey, succession...) == oldFingerprint
}

// Adopt stores in f the keys that another identity folder of the same computer has lent, and the
// credentials creds. If the keys cannot be stored or do not fit the credentials, it deletes the whole
// folder.
func (f Folder) Adopt(files KeyFiles, creds Credentials) error {
	leaf, err := creds.Leaf()
	if err != nil {
		return fmt.Errorf("the credentials of %s: %w", creds.Machine, err)
	}

	if err := os.MkdirAll(string(f), 0o700); err != nil {
		return fmt.Errorf("make the identity folder: %w", err)
	}
	contents := map[string][]byte{
		machineKeyFile: files.Machine,
		sealingKeyFile: files.Sealing,
		passFile:       files.Pass,
		successionFile: files.Succession,
	}
	for name, text := range contents {
		err = errors.Join(err, durable.WriteFile(f.path(name), text, 0o600))
	}

	var keys Keys
	if err == nil {
		keys, err = f.Keys()
	}
	if err == nil {
		err = files.checkMatch(keys, leaf)
	}
	if err != nil {
		// Leave no keys behind, or a later attempt to join by a code would use them.
		return errors.Join(fmt.Errorf("the keys of %s: %w", creds.Machine, err), os.RemoveAll(string(f)))
	}
	return f.Keep(creds)
}

// Equal reports whether k and other are the same files.
func (k KeyFiles) Equal(other KeyFiles) bool {
	return slices.EqualFunc([][]byte{k.Machine, k.Sealing, k.Pass, k.Succession},
		[][]byte{other.Machine, other.Sealing, other.Pass, other.Succession}, bytes.Equal)
}
