package toolchain

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

func outputOfMake(t *testing.T, args ...string) string {
	t.Helper()
	cmd := exec.Command("make", args...)
	cmd.Dir, cmd.Env = "../../..", []string{"PATH=" + os.Getenv("PATH")}
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("make %v: %v\n%s", args, err, out)
	}
	return string(out)
}

func TestHelpFitsOneScreenAndNamesEveryTarget(t *testing.T) {
	suite.System(t, "make")
	help := outputOfMake(t, "help")
	if lines := strings.Split(help, "\n"); len(lines) > 24 || slices.ContainsFunc(lines, func(l string) bool { return len(l) > 80 }) {
		t.Errorf("got\n%swant at most 24 lines of 80 columns", help)
	}
	for line := range strings.Lines(outputOfMake(t, "help-all")) {
		if target := strings.Fields(line)[0]; !slices.Contains(strings.Fields(help), target) {
			t.Errorf("got a help without %q, want every target", target)
		}
	}
}

func TestCIUsesNoCachedResult(t *testing.T) {
	suite.System(t, "make")
	for setting, want := range map[string]int{"CI=": 1, "CI=true": 0, "FRESH=1": 0} {
		steps := outputOfMake(t, "-n", "test-steps", "test-realtime", "test-background", setting)
		if got := strings.Count(steps, " test -vet=off ") - strings.Count(steps, " -count 1 "); got != want {
			t.Errorf("with %s, %d steps may use the cache, want %d:\n%s", setting, got, want, steps)
		}
	}
}
