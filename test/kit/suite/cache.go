package suite

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

// DependsOnSources makes "go test" repeat a test after any change to the module's files. A test that
// starts the go command must call it, because Go's cache sees only what the test's own process reads.
func DependsOnSources(t testing.TB) {
	t.Helper()
	root, err := moduleRoot()
	if err != nil {
		t.Fatalf("find go.mod: %v", err)
	}

	// For each folder that is opened, the cache records the sizes and times of its files.
	err = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && (path == filepath.Join(root, "build") || entry.Name() == ".git") {
			return fs.SkipDir
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// moduleRoot returns the nearest folder with a go.mod, at or above the working directory.
func moduleRoot() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for {
		_, err := os.Stat(filepath.Join(dir, "go.mod"))
		if err == nil || filepath.Dir(dir) == dir {
			return dir, err
		}
		dir = filepath.Dir(dir)
	}
}
