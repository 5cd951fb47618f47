//go:build unix

package backup_test

import (
	"os"
	"path/filepath"
	"testing"
)

// A service writes the backups, and a window under another account restores them.
func TestWhoeverCanOpenTheFolderCanCopyABackup(t *testing.T) {
	m := newMachine(t)
	m.show(t, "a poster")
	check := func(when string) {
		t.Helper()
		all, _ := filepath.Glob(filepath.Join(m.Dir, "okienko-*"))
		for _, path := range append(all, m.copies()...) {
			info, err := os.Stat(path)
			if err != nil {
				t.Fatal(err)
			}
			if want := map[bool]os.FileMode{false: 0o644, true: 0o755}[info.IsDir()]; info.Mode().Perm() != want {
				t.Errorf("%s, %s has the rights %v", when, path, info.Mode())
			}
		}
	}
	m.night(t, 0)
	check("at first")

	picture := m.copies()[0]
	for path, closed := range map[string]os.FileMode{picture: 0o600, filepath.Dir(picture): 0o700, m.Dir: 0o750} {
		if err := os.Chmod(path, closed); err != nil {
			t.Fatal(err)
		}
	}
	m.night(t, 1)
	check("after an earlier release")
	if info, err := os.Stat(m.Dir); err != nil || info.Mode().Perm() != 0o750 {
		t.Errorf("the folder's own rights have changed: %v, %v", info, err)
	}
}
