//go:build unix

package main

import (
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

// asTally makes the test program act as the command.
const asTally = "OKIENKO_TEST_AS_TALLY"

func TestMain(m *testing.M) {
	if os.Getenv(asTally) != "" {
		main()
		return
	}
	m.Run()
}

// tally runs a shell script under the command, in the sample module. There $0 is the command again.
func tally(t *testing.T, script string) (output string, passed bool) {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	suite.DependsOnSources(t)
	c := exec.Command(self, "all", "sh", "-ec", script, self)
	c.Dir, c.Env = "testdata/sample", append(os.Environ(), asTally+"=yes", outerFile+"=", "GOEXPERIMENT=") // an experiment recompiles all
	out, err := c.CombinedOutput()
	return string(out), err == nil
}

func TestTheEndOfARun(t *testing.T) {
	const (
		goTest = "go test -json -vet=off "
		group  = `"$0" group `
		begun  = `echo "{\"Action\":\"run\",\"Package\":\"p\",\"Test\":\"TestLong\"}"`
	)
	for name, c := range map[string]struct{ script, shows, ends string }{
		"passes":    {goTest + "./passes", "ok  \tsample/passes", "skipped 1: it needs a moon\n1 passed, 0 failed, 1 skipped"},
		"no reason": {goTest + "./silent", "", "FAILED sample/silent TestSkips (skipped without saying why)\n0 passed, 1 failed, 0 skipped"},
		"fails":     {goTest + "./fails", "TestFails: fails_test.go:7: two and two are five", "FAILED sample/fails TestFails\n1 passed, 1 failed, 0 skipped"},
		"no build":  {goTest + "./nobuild", "undefined: missing", "FAILED sample/nobuild (does not build)\n0 passed, 1 failed, 0 skipped"},
		"panic":     {goTest + "./panics", "in a goroutine", "FAILED sample/panics TestPanics (did not finish)\n0 passed, 1 failed, 0 skipped"},
		"timeout":   {goTest + "-timeout 3s ./hangs", "timed out", "FAILED sample/hangs TestHangs (did not finish)\n0 passed, 1 failed, 0 skipped"},
		"no tests":  {goTest + "./exits", "no screen", "FAILED sample/exits (failed outside its tests)\n0 passed, 1 failed, 0 skipped"},
		"a command": {"printf 'not formatted'; exit 3", "not formatted\n", "FAILED all (exit status 3)\n0 passed, 1 failed, 0 skipped"},
		"no such command": {
			group + "./missing", "", "FAILED group (fork/exec ./missing: no such file or directory)\n0 passed, 1 failed, 0 skipped",
		},
		"a group after a failure": {
			group + goTest + "./fails; " + group + goTest + "./passes",
			"ok  \tsample/passes", "FAILED sample/fails TestFails\n2 passed, 1 failed, 1 skipped",
		},
		"a group after a killed one": {
			group + "sh -c '" + begun + "; kill -9 $$'; " + group + goTest + "./passes",
			"ok  \tsample/passes", "FAILED p TestLong (did not finish)\nFAILED group (signal: killed)\n1 passed, 2 failed, 1 skipped",
		},
		"a failure in the background": {
			group + "false & " + group + goTest + "./passes; wait $!",
			"ok  \tsample/passes", "FAILED group (exit status 1)\n1 passed, 1 failed, 1 skipped",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			output, passed := tally(t, c.script)
			if !strings.HasSuffix(output, "\n"+c.ends+"\n") || strings.Count(output, " passed, ") != 1 {
				t.Errorf("want one count, and the end\n%s\ngot\n%s", c.ends, output)
			}
			if !strings.Contains(output, c.shows) || strings.Contains(output, "hidden") {
				t.Errorf("want %q, and nothing of passing tests, in\n%s", c.shows, output)
			}
			if passed == strings.Contains(c.ends, "FAILED") {
				t.Errorf("the command succeeded: %v, want %v", passed, !passed)
			}
		})
	}
}

func TestWhatOtherSuitesRunTakesOneLine(t *testing.T) {
	c := count{Passed: 1, Skipped: map[string]int{
		`it needs root; "make test-system" runs it`:     2,
		`it needs a screen; "make test-system" runs it`: 3,
		`it needs Postfix; "make test-real" runs it`:    1,
		`"make long-run NAME=soak" runs it`:             1,
		"it needs a moon":                               1,
	}}
	const want = `
skipped 1: it needs a moon
Other tests: 5 in "make test-system" (windows, sound, real processes), 2 in "make test-long" (upgrades, packages, outside programs).
1 passed, 0 failed, 8 skipped
`
	if got := c.String(); got != want {
		t.Errorf("got%swant%s", got, want)
	}
}

func TestProgressIsGivenOutOfATotal(t *testing.T) {
	const events = `{"Action":"pass","Package":"a","Test":"TestOne"}
{"Action":"pass","Package":"a"}
{"Action":"fail","Package":"b","Test":"TestTwo"}
`
	for _, c := range []struct{ command, events, want string }{
		{"go test -json -gcflags=x/...=-l ./a ./b ./c", "", "0 of 3 packages and 0 tests done, 0 failed; compiling"},
		{"go test -json ./a ./b ./c", events, "1 of 3 packages and 2 tests done, 1 failed; b"},
		{"go test -json ./a ./b/...", events, "2 tests done, 1 failed; b"},
		{"go build ./a", "", ""},
	} {
		r := newReader(io.Discard)
		io.WriteString(r, c.events)
		if got := r.status(packagesIn(strings.Fields(c.command))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.command, got, c.want)
		}
	}
}
