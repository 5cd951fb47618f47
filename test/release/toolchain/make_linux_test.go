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
	return outputOf(t, "make", args...)
}

// outputOf runs a program at the top of the sources, without the settings of the make that runs this test.
func outputOf(t *testing.T, program string, args ...string) string {
	t.Helper()
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env = "../../..", []string{"PATH=" + os.Getenv("PATH"), "HOME=" + os.Getenv("HOME"), "CGO_ENABLED=0"}
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s %v: %v\n%s", program, args, err, out)
	}
	return string(out)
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

func TestTheTwoTiersHoldEachPackageOnce(t *testing.T) {
	suite.System(t, "a shell")
	group := func(name string) []string { return strings.Fields(outputOf(t, ".ci/groups", name)) }
	core := group("core")
	got, want := slices.Concat(core, group("rest")), group("plain")
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("got %v in both tiers, want %v", got, want)
	}
	if imports := outputOf(t, "go", append([]string{"list", "-deps", "-test"}, core...)...); strings.Contains(imports, "fyne.io/fyne/v2/widget") {
		t.Error(`a package of "make test" imports the toolkit's widgets, which take minutes to compile`)
	}
}
