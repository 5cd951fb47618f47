package imports

import (
	"bytes"
	"maps"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

func TestGroupsImportOnlyThoseBeforeThem(t *testing.T) {
	used := make(map[int]bool)
	for from, imports := range list(t, "Imports") {
		own := groupOf(from)
		if own < 0 {
			t.Errorf("%s is in no group: internal/README.md and test/README.md say where it belongs", from)
			continue
		}
		used[own] = true
		for _, to := range imports {
			if other := groupOf(to); other > own && (groups[other] != "test/kit" || !set(helpers).has(from)) {
				t.Errorf("%s imports %s, but %s comes before %s", from, to, groups[own], groups[other])
			}
		}
	}
	for i, group := range groups {
		if !used[i] {
			t.Errorf("the group %s has no package", group)
		}
	}
}

// groupOf returns the index of the innermost group that holds a package, or -1.
func groupOf(pkg string) int {
	found := -1
	for i, group := range groups {
		if strings.HasPrefix(pkg+"/", module+group+"/") && (found < 0 || len(group) > len(groups[found])) {
			found = i
		}
	}
	return found
}

func TestNoForbiddenImports(t *testing.T) {
	for from, deps := range list(t, "Deps") {
		for _, r := range rules {
			if !r.from.has(from) {
				continue
			}
			for _, dep := range deps {
				if r.never.has(dep) {
					t.Errorf("%s reaches %s, but %s", from, dep, r.why)
				}
			}
		}
	}
}

func TestExternalImportsAreConfined(t *testing.T) {
	for from, imports := range list(t, "Imports") {
		for _, i := range imports {
			if allowed, ruled := only[i]; ruled && !allowed.has(from) {
				t.Errorf("%s imports %s: only %s may", from, i, allowed)
			}
		}
	}
}

// A test with Fyne's own application would now and then never end.
func TestNoTestMakesAnApplicationByItself(t *testing.T) {
	for _, field := range []string{"TestImports", "XTestImports"} {
		for from, imports := range list(t, field) {
			if slices.Contains(imports, "fyne.io/fyne/v2/app") {
				t.Errorf("the tests of %s import Fyne's package app, want internal/toolkit/application", from)
			}
		}
	}
}

// A rule would silently stop guarding a package that is moved or renamed.
func TestEveryPatternIsAboutAPackage(t *testing.T) {
	var all []string
	for from, deps := range list(t, "Deps") {
		all = append(append(all, from), deps...)
	}
	slices.Sort(all)
	all = slices.Compact(all)
	sets := append(slices.Collect(maps.Values(only)), keptInInternal)
	for _, r := range rules {
		sets = append(sets, r.from, r.never)
	}
	for _, s := range sets {
		for _, p := range s.patterns() {
			if !slices.ContainsFunc(all, p.MatchString) {
				t.Errorf("in %q, %s is about no package", s, p.text)
			}
		}
	}
}

// list returns a field of "go list" for every package of ours. Imports and Deps leave out test files.
func list(t *testing.T, field string) map[string][]string {
	t.Helper()
	suite.DependsOnSources(t)
	format := "{{.ImportPath}} {{join ." + field + ` " "}}`
	cmd := exec.Command("go", "list", "-tags", "x11,hashicorpmetrics,no_animations,no_emoji,no_metadata", "-f", format, module+"...")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=1") // windows always need cgo
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v\n%s", err, stderr.String())
	}
	found := make(map[string][]string)
	for line := range strings.Lines(string(out)) {
		words := strings.Fields(line)
		found[words[0]] = words[1:]
	}
	return found
}

func TestWhatOneProgramUsesLiesUnderIt(t *testing.T) {
	users := make(map[string][]string)
	for from, deps := range list(t, "Deps") {
		if path.Dir(from) == module+"apps" {
			for _, dep := range deps {
				users[dep] = append(users[dep], from)
			}
		}
	}
	for dep, programs := range users {
		if len(programs) == 1 && set("internal/...").has(dep) && !keptInInternal.has(dep) {
			t.Errorf("only %s uses %s: move it there", programs[0], dep)
		}
	}
}
