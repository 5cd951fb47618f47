// Package erase deletes what a computer still holds of an office that has removed it.
package erase

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"okienko/cluster/joining"
	"okienko/cluster/vault"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/config"
	"okienko/internal/machine/rejoin"
	"okienko/internal/machine/supervisor"
)

// The reasons why [Machine] deletes nothing.
var (
	ErrNotRemoved   = errors.New("the office has not removed this computer")
	ErrSharedFolder = errors.New("the data folder is also used for other files")
)

// Machine deletes the contents of a removed machine's data folder, the data folders that were set
// aside earlier, and the office file beside them. file is the machine file, which stays. So do
// backups in any other folder, which may be the office's.
//
// An office that was given up is not erased, because its last backup is the only way back to it.
func Machine(ctx context.Context, m config.Machine, file string) error {
	identity := joining.Folder(m.Identity)
	if !identity.Removed() || identity.StartsOver() {
		return ErrNotRemoved
	}
	home, _ := os.UserHomeDir() // a service may have none
	if contains(m.Data, file) || home != "" && contains(m.Data, home) {
		return fmt.Errorf("%w: %s", ErrSharedFolder, m.Data)
	}
	if err := supervisor.Stop(ctx, m.Data); err != nil {
		return err
	}

	var err error
	for _, data := range joining.WithAsides(m.Data) {
		err = errors.Join(err, vault.Erase(data)) // unlike other files, these keys are overwritten
	}
	paths, listErr := leftovers(m)
	for _, path := range paths {
		err = errors.Join(err, os.RemoveAll(path))
	}
	if err := errors.Join(err, listErr); err != nil {
		return fmt.Errorf("erase the data: %w", err)
	}
	return identity.EraseKeys()
}

// leftovers returns the paths to delete, except the machine's keys. Some may not exist.
func leftovers(m config.Machine) ([]string, error) {
	paths := joining.WithAsides(m.Data)[1:]
	paths = append(paths, m.Data+".acknowledged", string(rejoin.StagedFolder(m)), rejoin.RestoredFolder(m))

	// An office file in another place is IT staff's own, and other computers may read it.
	if m.Office == filepath.Join(filepath.Dir(m.Data), accounts.OfficeFile) {
		paths = append(paths, m.Office, m.Office+".before", m.Office+".moved")
	}

	entries, err := os.ReadDir(m.Data)
	for _, e := range entries {
		if path := filepath.Join(m.Data, e.Name()); path != m.Identity {
			paths = append(paths, path)
		}
	}
	return paths, err
}

// contains reports whether path is the folder or lies within it.
func contains(folder, path string) bool {
	folder, _ = filepath.Abs(folder) // fails only without a working directory
	path, _ = filepath.Abs(path)
	relative, err := filepath.Rel(folder, path)
	return err == nil && filepath.IsLocal(relative)
}
