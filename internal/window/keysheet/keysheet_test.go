package keysheet

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/ui/keycopy"
	"okienko/test/kit/virtual"
)

// In a recovery, the user may have the file but not the printout.
func TestTheSavedSheetIsTakenAsTheKey(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "safe.pdf")
		secret, _, err := joining.NewSealingKey()
		if err != nil {
			t.Fatal(err)
		}
		for _, lang := range []string{"pl", "en", "uk"} {
			sheet := keycopy.Sheet{Key: joining.PrintedRecoveryKey(secret), Office: "Urząd Gminy w Łęcznej 👶", Lang: lang}
			saved := Save(keycopy.Save{Sheet: sheet, Path: path}, time.Now())
			if !IsSheet(saved.Path) {
				t.Errorf("%s: the file is not recognised under the name that the user chose", lang)
			}
			text, err := os.ReadFile(saved.Path)
			if err != nil {
				t.Fatal(err)
			}
			if got, _, err := joining.ParseRecoveryKey(string(text)); err != nil || got != secret {
				t.Errorf("%s: %v, want the secret", lang, err)
			}
		}
	})
}

func TestTheSheetIsNeverWrittenOverAnother(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		home := t.TempDir()
		k := keycopy.Save{Sheet: keycopy.Sheet{Key: "AGE-SECRET-KEY-1 AAAA BBBB", Lang: "en"}, Path: filepath.Join(home, "key.pdf")}
		first, second := Save(k, time.Now()), Save(k, time.Now())
		if first.Path != k.Path || second.Path != filepath.Join(home, "key-2.pdf") {
			t.Errorf("got the sheets %s and %s, want the chosen name, and then that name with a number", first.Path, second.Path)
		}
		for range 2 { // a sheet that is gone counts as deleted
			if d := Delete(keycopy.Delete(first)); d.Failed {
				t.Errorf("got %+v, want it deleted", d)
			}
		}
		if left, _ := filepath.Glob(filepath.Join(home, "*.pdf")); len(left) != 1 || left[0] != second.Path {
			t.Errorf("got the sheets %v, want only %s", left, second.Path)
		}
		if err := os.RemoveAll(home); err != nil {
			t.Fatal(err)
		}
		if s := Save(k, time.Now()); s.Path != "" {
			t.Errorf("without a folder it is at %s, want nothing", s.Path)
		}
	})
}
