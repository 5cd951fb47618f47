package imports

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A region with its own colours must be a widgets.ThemedArea: the toolkit drops its theme overrides after
// they have been hidden for a minute.
func TestNoPartHasAThemeOfTheToolkit(t *testing.T) {
	looked := 0
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		if path == filepath.FromSlash("../../build") {
			return fs.SkipDir
		}
		if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		looked++
		text, err := os.ReadFile(path)
		if strings.Contains(string(text), "NewThemeOverride(") {
			t.Errorf("%s: use widgets.NewThemedArea", path)
		}
		return err
	})
	if err != nil || looked < 100 {
		t.Fatalf("%d files were looked at: %v", looked, err)
	}
}
