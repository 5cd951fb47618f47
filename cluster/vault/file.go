package vault

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"okienko/internal/sys/durable"
)

// Folder is the vault's folder within a data folder.
const Folder = "vault"

// Erase destroys all keys of a data folder whose machine has left its office.
func Erase(data string) error {
	dir := filepath.Join(data, Folder)
	names, err := fileNames(dir)
	for _, name := range names {
		err = errors.Join(err, shred(filepath.Join(dir, name)))
	}
	return err
}

// fileNames includes what an interrupted write has left, since that too may hold a key.
func fileNames(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("list the keys: %w", err)
	}
	var names []string
	for _, e := range entries {
		if e.Type().IsRegular() {
			names = append(names, e.Name())
		}
	}
	return names, nil
}

// readKey returns the zero Key for a file that does not hold the key of its name.
func readKey(dir, name string) Key {
	var k Key
	text, err := durable.ReadFile(filepath.Join(dir, name))
	if err != nil || json.Unmarshal(text, &k) != nil || k.Name() != name {
		return Key{}
	}
	return k
}

func writeKey(dir string, k Key) error {
	text, err := json.Marshal(k)
	if err != nil {
		return err
	}
	if err = os.Mkdir(dir, 0o700); err == nil {
		err = durable.SyncFolder(filepath.Dir(dir))
	}
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return durable.WriteFile(filepath.Join(dir, k.Name()), text, 0o600)
}

// shred overwrites a file before it removes it, so that undeleting finds zeros.
func shred(path string) error {
	err := overwrite(path)
	if err == nil {
		err = os.Remove(path)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("destroy a key: %w", err)
	}
	return nil
}

func overwrite(path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	info, err := f.Stat()
	if err == nil {
		_, err = f.Write(make([]byte, info.Size()))
	}
	return errors.Join(err, f.Sync(), f.Close())
}
