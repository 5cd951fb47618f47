package docs

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	// link matches the target of a Markdown link, as in "](page.md#part)". It has no colon, so it does not lead to the web.
	link = regexp.MustCompile(`\]\(([^):\s]+)\)`)

	// heading matches a line such as "## The rights".
	heading = regexp.MustCompile(`(?m)^#+ (.+)$`)

	// notInAnchor matches the punctuation that is dropped from a heading's anchor, such as ",".
	notInAnchor = regexp.MustCompile(`[^\pL\pN _-]`)

	// makeCommand matches "make test-all" in backquotes or in an indented block.
	makeCommand = regexp.MustCompile("(?m)(?:`|^    )make ([a-z][a-z-]*)")
)

// eachFile visits the repository's files whose names end with suffix.
func eachFile(t *testing.T, suffix string, visit func(path string)) {
	t.Helper()
	err := filepath.WalkDir("..", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == "build" || d.Name() == ".git"):
			return fs.SkipDir
		case strings.HasSuffix(path, suffix):
			visit(path)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestLinksLeadSomewhere(t *testing.T) {
	eachFile(t, ".md", func(page string) {
		for _, found := range link.FindAllStringSubmatch(readText(t, page), -1) {
			file, anchor, _ := strings.Cut(found[1], "#")
			target := page
			if file != "" {
				target = filepath.Join(filepath.Dir(page), file)
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s, which is not there", page, file)
			} else if anchor != "" && !hasAnchor(readText(t, target), anchor) {
				t.Errorf("%s links to %s, and there is no such heading", page, found[1])
			}
		}
	})
}

// hasAnchor reports whether a page has a heading to which forges give this anchor.
func hasAnchor(page, anchor string) bool {
	for _, found := range heading.FindAllStringSubmatch(page, -1) {
		if strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(found[1]), ""), " ", "-") == anchor {
			return true
		}
	}
	return false
}

func TestNamedMakeTargetsExist(t *testing.T) {
	makefile := readText(t, "../Makefile")
	eachFile(t, ".mk", func(path string) { makefile += readText(t, path) })
	eachFile(t, ".md", func(page string) {
		if filepath.Base(page) == "CHANGELOG.md" { // it also names the targets of earlier releases
			return
		}
		for _, found := range makeCommand.FindAllStringSubmatch(readText(t, page), -1) {
			if !strings.Contains(makefile, "\n"+found[1]+":") {
				t.Errorf("%s names make %s, and there is no such target", page, found[1])
			}
		}
	})
}
