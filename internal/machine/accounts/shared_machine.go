package accounts

import (
	"encoding/json"
	"fmt"
	"path/filepath"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
	"okienko/internal/sys/durable"
)

// Folder is the folder in which the service publishes its [SharedMachine]. "" means that there is
// no service.
type Folder string

const sharedMachineFile = "offer.json"

// SharedMachine is what the computer's system service publishes for all user accounts, so that their
// programs (windows) can act as the service's machine in the office. A member is a machine that
// stores the office's log. An incarnation is a number that rises with each rescue or restore.
type SharedMachine struct {
	Endpoint Endpoint `json:"door"`

	Keys        *joining.KeyFiles   `json:"keys,omitempty"`        // nil unless the machine belongs to an office
	Credentials joining.Credentials `json:"papers,omitzero"`       // its credentials
	Listen      string              `json:"listen,omitempty"`      // the address of its member
	Incarnation []byte              `json:"incarnation,omitempty"` // proof of the office's newest known incarnation
	Settings    string              `json:"settings,omitempty"`    // of the answer file with which it joined
	Trouble     feed.Trouble        `json:"trouble,omitempty"`     // why its member last ended

	HasData           bool            `json:"holds,omitempty"`   // the service has the data of an office
	Removed           bool            `json:"removed,omitempty"` // that office has removed the machine
	AnswerFileFailure config.Mistakes `json:"answers,omitempty"` // why it has not joined with the answer file

	StartsOver bool `json:"starts_over,omitempty"` // with Removed: the manager has given that office up
}

// SharedMachineOf returns what the service publishes about its machine m. A machine that is not a
// member shares its own keys, which can only act as a window anyway. A member shares separate keys
// for windows, unless ordinary accounts have already had its own keys (such keys are called open).
func SharedMachineOf(m config.Machine) (SharedMachine, error) {
	folder := joining.Folder(m.Identity)
	shared := SharedMachine{
		HasData:    joining.Belongs(m.Data),
		Removed:    folder.Removed(),
		StartsOver: folder.StartsOver(),
		Listen:     m.Listen,
	}
	if !folder.Joined() {
		return shared, nil
	}

	var err error
	shared.Credentials, err = folder.Credentials()
	if err != nil || shared.Removed {
		return shared, err
	}

	// If the office has turned the machine away for another reason than its removal, that reason is
	// the trouble.
	shared.Trouble = feed.Trouble(folder.RemovalReason())
	if shared.Trouble == feed.NoTrouble {
		shared.Trouble = supervisor.LastTrouble(m.Data)
	}

	// The first incarnation needs no proof. An error is ignored here, because the member reports
	// it.
	if known, err := joining.Known(m.Data); err == nil && !known.First() {
		shared.Incarnation = known.Proof()
	}

	// If neither case applies, the machine is a member with open keys, and those are shared.
	keys, open := folder.OpenKeys()
	switch {
	case !shared.Credentials.Keeps: // not a member
		keys, err = folder.KeyFiles()
	case !open:
		keys, err = folder.KeysForWindows(shared.Credentials)
	}
	if err != nil {
		return shared, fmt.Errorf("the keys in %s: %w", folder, err)
	}

	shared.Keys = &keys
	return shared, nil
}

// Publish writes the shared machine to the folder, if it has changed.
func (f Folder) Publish(o SharedMachine) error {
	path := filepath.Join(string(f), sharedMachineFile)
	text, err := json.Marshal(o)
	if before, _ := durable.ReadFile(path); err == nil && string(before) != string(text) {
		err = durable.WriteFile(path, text, 0o644)
	}
	if err != nil {
		return fmt.Errorf("tell the computer's accounts of the machine: %w", err)
	}
	return nil
}

// ReadMachine reads the shared machine. It returns false if the service has never run, or this
// account may not read the folder.
func (f Folder) ReadMachine() (o SharedMachine, found bool) {
	if f == "" {
		return o, false
	}
	text, err := durable.ReadFile(filepath.Join(string(f), sharedMachineFile))
	if err != nil || json.Unmarshal(text, &o) != nil {
		return SharedMachine{}, false
	}
	return o, true
}
