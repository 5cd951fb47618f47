//go:build cgo

package main

import (
	"os"
	"path/filepath"
	"testing"

	"okienko/apps/admin/flow/saving"
	"okienko/internal/ui/screen"
)

func TestOnlyTheFileThatTheDialogAskedAboutIsReplaced(t *testing.T) {
	for chosen, want := range map[string]string{"month.csv": "month.csv", "month": "month-2.csv", "11.2026": "11.2026.csv"} {
		folder := t.TempDir()
		old := filepath.Join(folder, "month.csv")
		if err := os.WriteFile(old, []byte("old"), 0o644); err != nil {
			t.Fatal(err)
		}
		path, err := writeDocument(saving.Save{Path: filepath.Join(folder, chosen), Format: saving.CSV, Document: screen.Document{Tables: []screen.Table{{}}}}, 0o644)
		if left, _ := os.ReadFile(old); err != nil || filepath.Base(path) != want || (string(left) == "old") == (path == old) {
			t.Errorf("%s is written to %s, %v, and the old file holds %q; want %s, and the old file replaced only if it was chosen", chosen, path, err, left, want)
		}
	}
}
