package toolchain

import (
	"os"
	"os/exec"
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
	out, err := runStages(t)
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}

	for _, command := range sortedMatches(`^make ((?:test-all|step-(?:e2e|browser|processes|race)).*)$`, out) {
		steps := outputOfMake(t, append([]string{"-n"}, strings.Fields(command)...)...)
		tests := strings.Count(steps, " go test ")
		if uncached := strings.Count(steps, " -count 1 "); tests == 0 || uncached != tests {
			t.Errorf("make %s: %d of %d commands bypass the cache, want all:\n%s", command, uncached, tests, steps)
		}
	}
}

func TestTheQuickTestsNeedNoToolkit(t *testing.T) {
	suite.System(t, "make")
	packages := sortedMatches(` (\./(?:apps|office|cluster)[a-z/.]*)`, outputOfMake(t, "-n", "test"))
	if len(packages) == 0 {
		t.Fatal(`got no packages from "make test"`)
	}

	imports := outputOf(t, "go", append([]string{"list", "-deps", "-test"}, packages...)...)
	if strings.Contains(imports, "fyne.io/fyne/v2/widget") {
		t.Error(`a package of "make test" imports the toolkit's widgets, which take minutes to compile`)
	}
}
