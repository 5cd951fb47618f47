package joining

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"filippo.io/age"

	"okienko/internal/sys/durable"
)

// Folder is the path of a machine's identity folder, which is "identity" in its data folder. The
// folder has the machine's private keys ([Keys]) and, once the machine has joined an office, its
// [Credentials].
type Folder string

// FolderIn returns the identity folder of a data folder.
func FolderIn(data string) Folder { return Folder(filepath.Join(data, "identity")) }

// The files of an identity folder. The keys are written first. The credentials are a single file,
// so that a power cut leaves either the old or the new credentials.
const (
	machineKeyFile  = "machine.key"
	sealingKeyFile  = "sealing.key"
	credentialsFile = "papers.json"

	// removalFile exists if the office no longer accepts the machine.
	removalFile = "farewell"

	// unfinishedFile holds an office that was created here, until somebody confirms that its
	// recovery key is on paper. Meanwhile there is no credentialsFile, so the machine has not joined.
	unfinishedFile = "unfinished.json"
)

// Keys holds a machine's own keys.
type Keys struct {
	Machine   *ecdsa.PrivateKey // for TLS
	Sealing   string            // the private sealing key, which decrypts what the office shares with the machine
	Recipient string            // public sealing key
}

// Joined reports whether the machine belongs to an office. Credentials count even if they are
// temporarily unreadable.
func (f Folder) Joined() bool {
	_, err := os.Stat(filepath.Join(string(f), credentialsFile))
	return !errors.Is(err, fs.ErrNotExist)
}

// SaveRemoval records why the office no longer accepts the machine. The record stays until
// the folder is set aside, so the machine has to join again.
func (f Folder) SaveRemoval(why string) error {
	// When the manager gives the office up, ReasonStartsOver is stored first. The machine's windows
	// are then told only of an ordinary removal, and must not overwrite the real reason with that.
	if f.StartsOver() {
		return nil
	}

	if err := durable.WriteFile(filepath.Join(string(f), removalFile), []byte(why), 0o600); err != nil {
		return fmt.Errorf("note that the office does not speak with this machine any more: %w", err)
	}
	return nil
}

// RemovalReason returns what [Folder.SaveRemoval] recorded, or "" if the machine still belongs to
// its office. It reports [ReasonStartsOver] as [ReasonRemoved]; use [Folder.StartsOver] to tell the
// two apart.
func (f Folder) RemovalReason() string {
	if why := f.savedRemoval(); why != ReasonStartsOver {
		return why
	}
	return ReasonRemoved
}

// ReasonStartsOver is the reason to pass to [Folder.SaveRemoval] when the manager has given up an
// office of one machine.
const ReasonStartsOver = "starts_over"

// StartsOver reports whether the machine's office was given up.
func (f Folder) StartsOver() bool { return f.savedRemoval() == ReasonStartsOver }

// savedRemoval returns the recorded reason as it is, or "" if its file is missing or unreadable.
func (f Folder) savedRemoval() string {
	why, err := durable.ReadFile(filepath.Join(string(f), removalFile))
	if err != nil {
		return ""
	}
	return string(why)
}

// ReasonRemoved is the RemovalReason of a machine that was removed permanently.
const ReasonRemoved = "removed"

// Removed reports whether the machine has been notified of its revocation.
func (f Folder) Removed() bool { return f.RemovalReason() == ReasonRemoved }

// Keys reads the machine's keys, creating them on first use.
func (f Folder) Keys() (Keys, error) {
	if err := os.MkdirAll(string(f), 0o700); err != nil {
		return Keys{}, fmt.Errorf("make the identity folder: %w", err)
	}

	machine, err := f.machineKey()
	if err != nil {
		return Keys{}, fmt.Errorf("the key of this machine: %w", err)
	}
	sealing, err := f.sealingKey()
	if err != nil {
		return Keys{}, fmt.Errorf("the sealing key of this machine: %w", err)
	}
	return Keys{Machine: machine, Sealing: sealing.String(), Recipient: sealing.Recipient().String()}, nil
}

// machineKey reads the machine's TLS key, or creates it if its file is missing.
func (f Folder) machineKey() (*ecdsa.PrivateKey, error) {
	path := filepath.Join(string(f), machineKeyFile)
	text, err := durable.ReadFile(path)
	if err == nil {
		block, _ := pem.Decode(text)
		if block == nil {
			return nil, fmt.Errorf("%s holds no key", path)
		}
		return x509.ParseECPrivateKey(block.Bytes)
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	der, err := x509.MarshalECPrivateKey(key)
	if err != nil {
		return nil, err
	}

	keyPEM := pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: der})
	return key, durable.WriteFile(path, keyPEM, 0o600)
}

// sealingKey reads the machine's sealing key, or creates it if its file is missing.
func (f Folder) sealingKey() (*age.X25519Identity, error) {
	path := filepath.Join(string(f), sealingKeyFile)
	text, err := durable.ReadFile(path)
	if err == nil {
		return age.ParseX25519Identity(string(text))
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	//lint:ignore SA1019 stored keys and older members use X25519
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return nil, err
	}
	return key, durable.WriteFile(path, []byte(key.String()), 0o600)
}

// Keep stores the credentials, which marks the machine as joined, and discards any unfinished
// office.
func (f Folder) Keep(creds Credentials) error {
	text, err := json.MarshalIndent(creds, "", "  ")
	if err != nil {
		return fmt.Errorf("store the credentials of %s: %w", creds.Machine, err)
	}
	if err := durable.WriteFile(filepath.Join(string(f), credentialsFile), text, 0o600); err != nil {
		return fmt.Errorf("store the credentials of %s: %w", creds.Machine, err)
	}

	if err := os.Remove(f.Unfinished()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("forget an unfinished office: %w", err)
	}
	return nil
}

// Unfinished returns the path of the file that holds an office which was created on this machine,
// but whose recovery key is not yet confirmed to be on paper. The file need not exist.
func (f Folder) Unfinished() string { return filepath.Join(string(f), unfinishedFile) }

// Credentials reads the credentials stored by Keep.
func (f Folder) Credentials() (Credentials, error) {
	var creds Credentials
	text, err := durable.ReadFile(filepath.Join(string(f), credentialsFile))
	if err == nil {
		err = json.Unmarshal(text, &creds)
	}
	if err != nil {
		return Credentials{}, fmt.Errorf("read this machine's credentials: %w", err)
	}
	return creds, nil
}

// Pair returns the certificate with its key, for TLS.
func (creds Credentials) Pair(k Keys) tls.Certificate {
	return tls.Certificate{Certificate: [][]byte{creds.Certificate}, PrivateKey: k.Machine}
}

// Leaf parses the machine's certificate.
func (creds Credentials) Leaf() (*x509.Certificate, error) {
	return x509.ParseCertificate(creds.Certificate)
}
