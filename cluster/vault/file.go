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

// Each key is a JSON file in the vault's folder, named after [Key.Name].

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

// Move moves all keys from one data folder into another, in which no vault may be open. Each key is
// renamed, so a power cut leaves it in one folder or the other, and another call moves the rest.
func Move(fromData, toData string) error {
	from := filepath.Join(fromData, Folder)
	names, err := fileNames(from)
	if err != nil || len(names) == 0 {
		return err
	}

	to := filepath.Join(toData, Folder)
	if err := makeFolder(to); err != nil {
		return fmt.Errorf("move the keys: %w", err)
	}
	for _, name := range names {
		renameErr := durable.Rename(filepath.Join(from, name), filepath.Join(to, name))
		if !errors.Is(renameErr, fs.ErrNotExist) { // another program may have moved it
			err = errors.Join(err, renameErr)
		}
	}
	return errors.Join(err, durable.SyncFolder(to), durable.SyncFolder(from))
}

// makeFolder creates a vault's folder durably, unless it exists.
func makeFolder(dir string) error {
	err := os.Mkdir(dir, 0o700)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return durable.SyncFolder(filepath.Dir(dir))
}

// fileNames lists all files in dir, which need not exist. It includes files left by an interrupted
// write, since they too may contain a key.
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

// readKey reads the key in a file. It returns the zero Key if the file cannot be read, or does not
// contain the key of that name.
func readKey(dir, name string) Key {
	var k Key
	text, err := durable.ReadFile(filepath.Join(dir, name))
	if err != nil || json.Unmarshal(text, &k) != nil || k.Name() != name {
		return Key{}
	}
	return k
}

// writeKey writes the file of a key, and creates dir if needed.
func writeKey(dir string, k Key) error {
	text, err := json.Marshal(k)
	if err != nil {
		return err
	}

	if err := makeFolder(dir); err != nil {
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

// overwrite fills a file with zeros, and syncs it.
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
