package docs

import (
	"path"
	"path/filepath"
	"strings"
	"testing"
)

// The handbook is left out, because it has an index of its own. Pages beside the code count too.
func TestEveryPageIsInTheIndex(t *testing.T) {
	listed := map[string]bool{"docs/README.md": true}
	for _, found := range link.FindAllStringSubmatch(readText(t, "README.md"), -1) {
		file, _, _ := strings.Cut(found[1], "#")
		listed[path.Join("docs", file)] = true
	}
	pages := 0
	eachFile(t, ".md", func(file string) {
		page := strings.TrimPrefix(filepath.ToSlash(file), "../")
		if strings.HasPrefix(page, "docs/handbook/") {
			return
		}
		pages++
		if !listed[page] {
			t.Errorf("docs/README.md needs a link to %s", page)
		}
	})
	if pages == 0 {
		t.Error("no page was found")
	}
}
