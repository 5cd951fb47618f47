package docs

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// route matches the first segment of an address that the web program serves, as in "GET /now.json".
var route = regexp.MustCompile(`"(?:GET|POST) (/[a-z][a-z.-]*)`)

func TestEveryWebAddressIsListed(t *testing.T) {
	page := readText(t, "reference/web.md")
	paths, _ := filepath.Glob("../apps/web/site/*.go")
	found := 0
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		for _, match := range route.FindAllStringSubmatch(readText(t, path), -1) {
			found++
			if !strings.Contains(page, "`"+match[1]+"`") && !strings.Contains(page, "`"+match[1]+"/") {
				t.Errorf("%s serves %s: add its row to reference/web.md", filepath.Base(path), match[1])
			}
		}
	}
	if found == 0 {
		t.Error("found no routes in apps/web/site")
	}
}

// secretRoute matches the first segment of an address that contains a ticket's code or an
// appointment's token, as in "GET /t/{code}".
var secretRoute = regexp.MustCompile(`"(?:GET|POST) /(\w+/)[^"]*\{(?:code|token|secret)\}`)

func TestSearchEnginesAreKeptFromSecretAddresses(t *testing.T) {
	paths, _ := filepath.Glob("../apps/web/site/*.go")
	var source string
	for _, path := range paths {
		if !strings.HasSuffix(path, "_test.go") {
			source += readText(t, path)
		}
	}
	_, robots, _ := strings.Cut(source, ") serveRobots(")
	robots, _, _ = strings.Cut(robots, "\n}\n")
	matches := secretRoute.FindAllStringSubmatch(source, -1)
	if len(matches) == 0 {
		t.Fatal("found no secret addresses in apps/web/site")
	}
	for _, match := range matches {
		if !strings.Contains(robots, `"`+match[1]+`"`) {
			t.Errorf("%s holds a secret: add %q to serveRobots", match[0], match[1])
		}
	}
}
