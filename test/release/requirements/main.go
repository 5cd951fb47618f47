// Command requirements runs the tests that the table in its README.md lists, and names the accessibility
// requirements whose tests failed or were skipped.
package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
)

var (
	// row matches a requirement's line in the table, such as "| R63 | ... |", and captures "R63".
	row = regexp.MustCompile(`(?m)^\| (R\d+) \|.*$`)

	// testName matches a test in backquotes, such as `apps/hall/flow.TestWhatIsShownIsSaidOnce`, and
	// captures its package and name.
	testName = regexp.MustCompile("`([a-z0-9/]+)\\.(Test\\w+)`")
)

func main() {
	tags := flag.String("tags", "", "build tags of the tests")
	flag.Parse()
	page, err := os.ReadFile(flag.Arg(0))
	if err != nil {
		log.Fatal(err)
	}

	passed, failure := run(string(page), *tags)
	if missing := unproven(string(page), passed); len(missing) > 0 {
		log.Fatalf("these tests did not pass:\n%s", strings.Join(missing, "\n"))
	}
	if failure != nil {
		log.Fatalf("go test: %v", failure)
	}
	fmt.Println("The tests of all requirements passed.")
}

// run runs the tests that a page lists. It returns the set of tests that passed, as
// "package.TestName", and the error of go test.
func run(page, tags string) (map[string]bool, error) {
	packages := make(map[string]bool)
	names := make(map[string]bool)
	for _, test := range testName.FindAllStringSubmatch(page, -1) {
		packages["./"+test[1]] = true
		names[test[2]] = true
	}

	pattern := "^(" + strings.Join(slices.Sorted(maps.Keys(names)), "|") + ")$"
	args := []string{"test", "-json", "-vet=off", "-p=1", "-timeout=30m", "-tags=" + tags, "-run=" + pattern}
	cmd := exec.Command("go", append(args, slices.Sorted(maps.Keys(packages))...)...)
	cmd.Stderr = os.Stderr
	events, err := cmd.Output()
	return passedIn(events), err
}

// passedIn returns the set of tests that passed according to the output of go test -json. A skipped
// test has not passed.
func passedIn(events []byte) map[string]bool {
	passed := make(map[string]bool)
	for line := range bytes.Lines(events) {
		var e struct {
			Action  string `json:"Action"`
			Package string `json:"Package"`
			Test    string `json:"Test"`
		}
		if json.Unmarshal(line, &e) == nil && e.Action == "pass" {
			passed[strings.TrimPrefix(e.Package, "okienko/")+"."+e.Test] = true
		}
	}
	return passed
}

// unproven lists the tests that did not pass, each after the number of its requirement.
func unproven(page string, passed map[string]bool) (missing []string) {
	for _, requirement := range row.FindAllStringSubmatch(page, -1) {
		for _, quoted := range testName.FindAllString(requirement[0], -1) {
			if test := strings.Trim(quoted, "`"); !passed[test] {
				missing = append(missing, requirement[1]+": "+test)
			}
		}
	}
	return missing
}
