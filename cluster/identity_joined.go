package cluster

import (
	"fmt"

	"okienko/cluster/joining"
)

// LoadJoined loads the identity and credentials of a machine that founded its office or joined by a
// code. It first completes a change of keys that was interrupted. [MembersOf] returns the members
// to dial from the credentials.
func LoadJoined(folder joining.Folder) (*Identity, joining.Credentials, error) {
	if err := folder.FinishKeyChange(); err != nil {
		return nil, joining.Credentials{}, err
	}

	creds, err := folder.Credentials()
	if err != nil {
		return nil, joining.Credentials{}, err
	}
	keys, err := folder.Keys()
	if err != nil {
		return nil, joining.Credentials{}, err
	}

	proof, err := proofOf(keys.Machine, creds)
	if err != nil {
		return nil, joining.Credentials{}, fmt.Errorf("read this machine's credentials: %w", err)
	}
	files, err := folder.KeyFiles()
	if err != nil {
		return nil, joining.Credentials{}, fmt.Errorf("the keys of this machine: %w", err)
	}
	proof.pass = files.Pass
	proof.succession = files.Succession

	identity, err := NewIdentity(proof)
	if err != nil {
		return nil, creds, err
	}
	identity.sealingKey = keys.Sealing
	return identity, creds, nil
}

// MembersOf returns the members listed in the credentials, one item for each address. If the
// machine reaches the office through a forwarded port, each member is also listed with that port.
func MembersOf(creds joining.Credentials) []Member {
	var list []Member
	for _, m := range creds.Members {
		list = append(list, Member{ID: m.Machine, Address: m.Address})
	}

	if creds.Via != "" {
		for _, id := range machineIDs(list) {
			list = append(list, Member{ID: id, Address: creds.Via})
		}
	}
	return list
}
