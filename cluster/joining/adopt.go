package joining

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"okienko/internal/durable"
)

// KeyFiles holds a machine's keys as its identity folder stores them.
type KeyFiles struct {
	Machine []byte `json:"machine"`
	Sealing []byte `json:"sealing"`
}

// KeyFiles reads the keys of a machine that has joined.
func (f Folder) KeyFiles() (KeyFiles, error) {
	machine, machineErr := durable.ReadFile(filepath.Join(string(f), machineKey))
	sealing, sealingErr := durable.ReadFile(filepath.Join(string(f), sealingKey))
	return KeyFiles{machine, sealing}, errors.Join(machineErr, sealingErr)
}

// Adopt makes f a copy of another identity folder of the same computer. The machine counts as joined
// only if the keys are those of the credentials.
func (f Folder) Adopt(files KeyFiles, p Papers) error {
	leaf, err := p.Leaf()
	if err != nil {
		return fmt.Errorf("the papers of %s: %w", p.Machine, err)
	}
	if err := os.MkdirAll(string(f), 0o700); err != nil {
		return fmt.Errorf("make the identity folder: %w", err)
	}
	machine, sealing := filepath.Join(string(f), machineKey), filepath.Join(string(f), sealingKey)
	var keys Keys
	if err = errors.Join(durable.WriteFile(machine, files.Machine, 0o600), durable.WriteFile(sealing, files.Sealing, 0o600)); err == nil {
		keys, err = f.Keys()
	}
	if err == nil && !keys.Machine.PublicKey.Equal(leaf.PublicKey) {
		err = errors.New("they are not those of its certificate")
	}
	if err != nil { // joining by a code would stumble over them
		return errors.Join(fmt.Errorf("the keys of %s: %w", p.Machine, err), os.Remove(machine), os.Remove(sealing))
	}
	return f.Keep(p)
}
