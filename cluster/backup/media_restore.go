package backup

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"okienko/cluster/internal/blob"
	"okienko/cluster/joining"
	"okienko/internal/sys/durable"
	"okienko/office/manifest"
)

// This file finds, verifies and copies the pictures and films of a backup that is being restored.
// They are not inside the backup. Each is an encrypted file (a "copy") in a folder beside it, one
// folder for each machine, and the backup's header lists the names of the copies that it needs.

// mediaBeside lists the copies that a backup in dir names. Where machines share a folder, any
// machine's copy will do.
func mediaBeside(dir string, h Header) (list []mediaCopy) {
	entries, _ := os.ReadDir(dir) // what cannot be read counts as missing
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), namePrefix) && strings.HasSuffix(e.Name(), mediaFolderSuffix) {
			copies, _ := mediaIn(filepath.Join(dir, e.Name()))
			isUnnamed := func(c mediaCopy) bool { return !slices.Contains(h.Media, c.name) }
			list = append(list, slices.DeleteFunc(copies, isUnnamed)...)
		}
	}
	return list
}

// MediaFor returns the paths of the copies that a restore from the backup at path would read. The
// keys of the map are the same paths relative to the backup's folder, with slashes. The map is
// empty if the recovery key does not open the backup.
func MediaFor(path, recoveryKey string) map[string]string {
	// After either error the header is empty, and names no copies.
	secret, _, _ := joining.ParseRecoveryKey(recoveryKey)
	h, _ := Folder{Secret: secret}.readHeaderOf(File{Path: path})

	paths := make(map[string]string)
	found := make(map[string]bool)
	for _, c := range mediaBeside(filepath.Dir(path), h) {
		if canOpen(c.path) && !found[c.name] {
			relative := filepath.Base(filepath.Dir(c.path)) + "/" + filepath.Base(c.path)
			paths[relative] = c.path
			found[c.name] = true
		}
	}
	return paths
}

func canOpen(path string) bool {
	in, err := os.Open(path)
	return err == nil && in.Close() == nil
}

// MediaLacking returns how many pictures and films of a backup in dir have no copy there. It does
// not read the copies.
func MediaLacking(dir string, h Header) int {
	found := make(map[string]bool)
	for _, c := range mediaBeside(dir, h) {
		found[c.name] = true
	}
	return len(h.Media) - len(found)
}

// ReadMedia verifies the pictures and films of a backup in dir, and stores them in the store into,
// unless that is nil. It returns how many are missing or damaged, which does not prevent a restore.
func ReadMedia(dir string, h Header, secret string, into *blob.Store) (lacks int, err error) {
	found := make(map[string]bool)
	for _, c := range mediaBeside(dir, h) {
		address, err := manifest.ParseSum(c.sum)
		if err != nil || found[c.name] {
			continue
		}

		// Verify the copy first. A damaged copy is skipped, since another machine's folder may have
		// an intact one.
		if err := readMedia(c.path, secret, address, blob.Prove); err != nil {
			continue
		}
		found[c.name] = true

		if into == nil {
			continue
		}
		// The copy is intact, so an error now comes from the disk.
		if err := readMedia(c.path, secret, address, into.Take); err != nil {
			return 0, fmt.Errorf("restore a picture or film: %w", err)
		}
	}
	return len(h.Media) - len(found), nil
}

// CopyMedia copies the pictures and films of a backup from one folder to another.
func CopyMedia(from, to string, h Header) error {
	dir := Folder{Dir: to, Machine: h.Machine}.mediaDir()
	for _, c := range mediaBeside(from, h) {
		if filepath.Base(filepath.Dir(c.path)) != filepath.Base(dir) {
			continue // another machine's copy, which the key of the backup's machine could not verify
		}
		if err := errors.Join(os.MkdirAll(dir, 0o700), copyFile(c.path, dir)); err != nil {
			return fmt.Errorf("copy a picture or film: %w", err)
		}
	}
	return nil
}

// Copy copies a backup into a folder, without its pictures and films, and returns the new path.
func Copy(path, to string) (string, error) {
	return filepath.Join(to, filepath.Base(path)), copyFile(path, to)
}

// copyFile copies a file into the folder to.
func copyFile(path, to string) error {
	in, err := os.Open(path)
	if err != nil {
		return err
	}
	defer in.Close()
	return durable.Write(filepath.Join(to, filepath.Base(path)), 0o600, func(w io.Writer) error {
		_, err := io.Copy(w, in)
		return err
	})
}
