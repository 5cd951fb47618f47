package api

import (
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

const (
	checkout = "../../.."
	released = "testdata/released.txt"
	sealed   = "testdata/released.sum" // so that a search and replace cannot change the list unnoticed
)

var release = flag.Bool("release", false, "replace "+released+" by today's API")

var today = sync.OnceValues(func() (API, error) {
	// go test keeps a result until something changes that the test itself has looked at. Without
	// this it would miss a new file, which only go list sees.
	for _, root := range roots {
		if err := filepath.WalkDir(filepath.Join(checkout, root), func(_ string, _ fs.DirEntry, err error) error { return err }); err != nil {
			return nil, err
		}
	}
	return Read(checkout)
})

func TestReleasedAPIStillHolds(t *testing.T) {
	api, err := today()
	if err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(released)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\r' || r == '\n' })
	if want, _ := os.ReadFile(sealed); strings.TrimSpace(string(want)) != sum(lines) {
		t.Fatalf("%s was edited: restore it. To break the promise on purpose, put %s into %s, and name the change in the CHANGELOG.", released, sum(lines), sealed)
	}
	if broken := api.Broken(lines); len(broken) > 0 {
		t.Fatalf("Programs written for the last release would break:\n%s\nKeep the old names beside the new ones, as docs/developers/api.md says.", strings.Join(broken, "\n"))
	}
	if *release {
		lines = api.Lines()
		if err := errors.Join(os.WriteFile(released, []byte(strings.Join(lines, "\n")+"\n"), 0o644), os.WriteFile(sealed, []byte(sum(lines)+"\n"), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
}

func sum(lines []string) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(lines, "\n"))))
}

func TestOtherModulesCanNameEveryType(t *testing.T) {
	api, err := today()
	if err != nil {
		t.Fatal(err)
	}
	if nameless := api.Nameless(); len(nameless) > 0 {
		t.Errorf("Other modules cannot name these:\n%s\nExport an alias or a constant for each, as cluster/aliases.go does.", strings.Join(nameless, "\n"))
	}
}
