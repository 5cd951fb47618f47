package cluster

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"okienko/cluster/joining"
)

// CredentialStore stores a machine's current certificate and the office's authorities, which together
// are its [joining.Credentials]. It also records the machine's removal from the office.
//
// For a machine that joined by a code, Folder is its identity folder. A machine that was given a
// keys folder (see [MakeKeys]) gets its CredentialStore from [LoadRenewed]. The keys folder is never
// changed, and Folder has only the renewals.
type CredentialStore struct {
	Folder joining.Folder

	initial *joining.Credentials // from a keys folder, in use until Folder has newer ones; else nil
}

// LoadRenewed brings an identity from [LoadIdentity] up to date with the renewals stored in a data
// folder, and returns the store of these renewals. member says whether the machine runs a member.
func LoadRenewed(i *Identity, data string, member bool) (CredentialStore, error) {
	proof := i.Proof()
	initial := joining.Credentials{Machine: i.Machine, Keeps: member, Certificate: proof.Pair.Certificate[0]}
	for _, root := range proof.Roots {
		initial.Authorities = append(initial.Authorities, root.Raw)
	}

	c := CredentialStore{Folder: renewedFolder(data, initial.Certificate), initial: &initial}
	creds, err := c.Credentials()
	if err == nil && !c.isInitial(creds) {
		err = i.Install(creds)
	}
	if err != nil {
		return c, fmt.Errorf("read the renewed certificate in %s: %w", c.Folder, err)
	}
	return c, nil
}

// renewedFolder returns the folder for the renewals of a certificate from a keys folder. It is
// named after that certificate, so that new files in the keys folder take precedence over renewals
// of the old files.
func renewedFolder(data string, certificate []byte) joining.Folder {
	sum := sha256.Sum256(certificate)
	return joining.Folder(filepath.Join(data, "renewed", hex.EncodeToString(sum[:8])))
}

// Credentials returns the current credentials: the latest renewal if there is one, or else the
// credentials from the keys folder.
func (c CredentialStore) Credentials() (joining.Credentials, error) {
	creds, err := c.Folder.Credentials()
	if c.initial == nil {
		return creds, err
	}

	if errors.Is(err, fs.ErrNotExist) {
		return *c.initial, nil
	}

	creds.Keeps = c.initial.Keeps // the machine file decides
	return creds, err
}

// Keep stores creds, unless the keys folder already holds its certificate and authorities.
func (c CredentialStore) Keep(creds joining.Credentials) error {
	if c.isInitial(creds) && !c.Folder.Joined() {
		return nil
	}
	return c.write(creds)
}

// SaveRemoval records why the office no longer accepts the machine.
func (c CredentialStore) SaveRemoval(why string) error {
	if err := c.makeFolder(); err != nil {
		return err
	}
	return c.Folder.SaveRemoval(why)
}

// isInitial reports whether creds has the certificate and authorities of the keys folder.
func (c CredentialStore) isInitial(creds joining.Credentials) bool {
	return c.initial != nil && bytes.Equal(creds.Certificate, c.initial.Certificate) &&
		slices.EqualFunc(creds.Authorities, c.initial.Authorities, bytes.Equal)
}

func (c CredentialStore) write(creds joining.Credentials) error {
	if err := c.makeFolder(); err != nil {
		return err
	}
	return c.Folder.Keep(creds)
}

// makeFolder creates the folder for the renewals of a keys folder. It never creates an identity
// folder: if that is missing, it was set aside with its keys, and must not reappear.
func (c CredentialStore) makeFolder() error {
	if c.initial == nil {
		return nil
	}
	return os.MkdirAll(string(c.Folder), 0o700)
}
