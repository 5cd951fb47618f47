package api

import (
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

const (
	checkout = "../.."
	released = "testdata/released.txt"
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
	if len(lines) == 0 {
		t.Fatal(released, "is empty")
	}
	if broken := api.Broken(lines); len(broken) > 0 {
		t.Fatalf("Programs written for the last release would break:\n%s\nKeep the old names beside the new ones, as docs/api.md says.", strings.Join(broken, "\n"))
	}
	if *release {
		if err := os.WriteFile(released, []byte(strings.Join(api.Lines(), "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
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
