package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"

	"okienko/cluster/joining"
	"okienko/internal/sys/durable"
	"okienko/office/machines"
)

// Unfinished is an office that [Found] has created on this machine, but whose recovery key has not
// been confirmed to be on paper. It is not running yet, so the key can still be replaced
// ([RenewUnfinished]). [FinishFounding] completes it.
type Unfinished struct {
	Office      string               `json:"office"` // display name
	Begin       machines.FoundOffice `json:"begin"`  // the founding command
	Credentials joining.Credentials  `json:"papers"`
}

func saveUnfinished(folder joining.Folder, u Unfinished) error {
	text, err := json.Marshal(u)
	if err == nil {
		err = durable.WriteFile(folder.Unfinished(), text, 0o600)
	}
	if err != nil {
		return fmt.Errorf("keep an unfinished office: %w", err)
	}
	return nil
}

// UnfinishedIn returns the unfinished office in an identity folder, if there is one.
func UnfinishedIn(folder joining.Folder) (u Unfinished, found bool, err error) {
	text, err := durable.ReadFile(folder.Unfinished())
	if errors.Is(err, fs.ErrNotExist) {
		return u, false, nil
	}

	if err == nil {
		err = json.Unmarshal(text, &u)
	}
	if err != nil {
		return u, false, fmt.Errorf("read an unfinished office: %w", err)
	}
	return u, true, nil
}

// requireUnfinished is like UnfinishedIn but fails if there is none.
func requireUnfinished(folder joining.Folder) (Unfinished, error) {
	u, found, err := UnfinishedIn(folder)
	if err == nil && !found {
		err = errors.New("no office waits on this machine to be finished")
	}
	return u, err
}

// RenewUnfinished gives an unfinished office a new recovery key, and returns the key in its printed
// form. The first key was shown only once, and perhaps nobody saw it.
func RenewUnfinished(folder joining.Folder) (recovery string, err error) {
	u, err := requireUnfinished(folder)
	if err != nil {
		return "", err
	}

	// Decrypt the authority's key with this machine's own sealing key.
	keys, err := folder.Keys()
	if err != nil {
		return "", err
	}
	certificates, err := joining.Certificates([][]byte{u.Begin.Authority.Certificate})
	if err != nil {
		return "", err
	}
	authority, err := joining.OpenAuthority(u.Begin.Authority.Sealed, keys.Sealing, certificates)
	if err != nil {
		return "", err
	}

	// Encrypt it again, to this machine and to the new recovery key.
	recovery, recoveryRecipient, err := joining.NewSealingKey()
	if err != nil {
		return "", err
	}
	u.Begin.Recovery = recoveryRecipient
	u.Begin.Authority.Sealed, err = authority.SealKey(keys.Recipient, recoveryRecipient)
	if err != nil {
		return "", err
	}
	return joining.PrintedRecoveryKey(recovery), saveUnfinished(folder, u)
}

// FinishFounding completes the unfinished office and makes the machine part of it. Call it once
// the recovery key is confirmed to be on paper.
func FinishFounding(folder joining.Folder) error {
	u, err := requireUnfinished(folder)
	if err != nil {
		return err
	}
	u.Begin.Confirmed = true
	return storeFounding(folder, u.Begin, u.Credentials)
}
