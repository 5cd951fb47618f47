//go:build cgo

package main

import (
	"os"
	"path/filepath"
	"testing"

	"okienko/apps/admin/flow/saving"
)

func TestOnlyOldPrintsAreRemoved(t *testing.T) {
	temp := t.TempDir()
	if err := os.Mkdir(filepath.Join(temp, "other"), 0o700); err != nil {
		t.Fatal(err)
	}
	path, err := writePrint(temp, saving.Print{Name: "report", Lang: "pl"})
	if err != nil {
		t.Fatal(err)
	}
	written, err := os.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	removeOldPrints(temp, written.ModTime())
	if _, err := os.Stat(path); err != nil {
		t.Errorf("a new print was removed: %v", err)
	}
	removeOldPrints(temp, written.ModTime().Add(2*printLifetime))
	if left, _ := os.ReadDir(temp); len(left) != 1 || left[0].Name() != "other" {
		t.Errorf("got the files %v, want only the one that is no print", left)
	}
}
