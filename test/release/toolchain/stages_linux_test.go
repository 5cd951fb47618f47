package toolchain

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

// dryRun copies .ci into $1, and calls .ci/run with the other arguments. There make only prints its
// arguments, and .ci/setup passes for the target "tools".
const dryRun = `
	cp -r .ci "$1"
	cd "$1"
	shift
	mkdir build
	printf '#!/bin/sh\nexec "$@"\n' >.ci/bare
	printf '#!/bin/sh\nshift\nexec "$@"\n' >build/tally
	printf '#!/bin/sh\necho "make $*"\n' >build/make
	printf '#!/bin/sh\necho "make tools"\n' >.ci/setup
	chmod +x build/*
	PATH=$PWD/build:$PATH .ci/run "$@"`

func runStages(t *testing.T, stages ...string) (output string, err error) {
	cmd := exec.Command("sh", append([]string{"-ec", dryRun, "sh", t.TempDir()}, stages...)...)
	cmd.Dir = "../../.."
	cmd.Env = []string{"PATH=" + os.Getenv("PATH")}
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// sortedMatches returns the first group of each line that matches a pattern.
func sortedMatches(pattern, text string) []string {
	var all []string
	for _, found := range regexp.MustCompile("(?m)"+pattern).FindAllStringSubmatch(text, -1) {
		all = append(all, found[1])
	}
	slices.Sort(all)
	return all
}

const madeTarget = `^make (?:-o setup )?(\S+)`

func TestAStageRunsAloneAndPrintsItsMinutes(t *testing.T) {
	suite.System(t, "a shell")
	for stage, want := range map[string]string{
		"test":      "tally test-all",
		"example":   "run setup tally",
		"e2e":       "setup step-e2e step-programs tally tools",
		"browser":   "setup step-browser step-programs tally tools",
		"processes": "setup step-processes step-programs tally tools",
		"race":      "setup step-race tally tools",
		"lint":      "lint setup tally",
	} {
		out, err := runStages(t, stage)
		got := strings.Join(sortedMatches(madeTarget, out), " ")
		if err != nil || got != want {
			t.Errorf("%s: got %q and %v, want %q", stage, got, err, want)
		}
		if timed := sortedMatches(`^(\S+) +\d+\.\d minutes$`, out); !slices.Contains(timed, stage) {
			t.Errorf("got the minutes of %v, want those of %s", timed, stage)
		}
	}
}

func TestAnUnknownStageIsRefusedBeforeAnyWork(t *testing.T) {
	suite.System(t, "a shell")
	out, err := runStages(t, "lint", "e3e")
	if err == nil || !strings.HasPrefix(out, `Unknown stage "e3e"`) {
		t.Errorf("got %q and %v, want a refusal", out, err)
	}
}
