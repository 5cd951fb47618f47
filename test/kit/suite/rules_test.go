package suite_test

import (
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const checkout = "../../.."

// allowed says why a test of "make test-all" may use something unsteady all the same.
var allowed = map[string]string{
	"apps/member TestTheOfficeGoesOnWhenItsLeaderIsKilled":                  "it waits without a deadline",
	"cluster TestNoAnswer":                                                  "it calls its helper only in a bubble",
	"cluster/member/internal/transport TestWhatAFollowerIsSent":             "it runs its table only in a bubble",
	"cluster/member TestPublicClocksThatKeptRunningOutvoteThePCs":           "it runs its table only in a bubble",
	"cluster/member TestATicketThatNobodyWillCallLeavesThreeVoters":         "it runs its table only in a bubble",
	"cluster/member/internal/clock TestWhatShowsThatAClockHasNotStoodStill": "it runs its table only in a bubble",
	"cluster/member/internal/store TestStoreChild":                          "only a system test starts it",
}

// ownCommand matches the folders whose tests all need programs that only another command builds.
var ownCommand = regexp.MustCompile(`test/(system/(e2e|browser)|release/(packages|upgrade|windows))$`)

func TestNoPlainTestDependsOnTheMachine(t *testing.T) {
	for dir, p := range testPackages(t) {
		if ownCommand.MatchString(dir) {
			continue
		}
		for _, test := range p.tests {
			if used := p.unsteadyIn(test); used != "" && allowed[dir+" "+test.Name.Name] == "" {
				t.Errorf("%s in %s uses %s: run it inside virtual.Test, or begin it with suite.System", test.Name, dir, used)
			}
		}
	}
}

// .ci/groups finds tests by these calls, and would take one in a helper for all the tests of its folder.
func TestATestSaysItselfWhoRunsIt(t *testing.T) {
	for dir, p := range testPackages(t) {
		for name, all := range p.declared {
			for _, f := range all {
				if !isTest(name) && (mentions(f, "suite.System") || mentions(f, "property.Check")) {
					t.Errorf("%s in %s calls suite.System or property.Check: move the call into each test", name, dir)
				}
				if mentions(f, "rapid.Check") {
					t.Errorf("%s in %s would draw a new seed at each run: call property.Check", name, dir)
				}
			}
		}
	}
}

func TestEachLongRunIsRunBriefly(t *testing.T) {
	script, err := os.ReadFile(filepath.Join(checkout, ".ci/long"))
	if err != nil {
		t.Fatal(err)
	}
	runs, brief, _ := strings.Cut(string(script), "\nbriefly)")

	labels := regexp.MustCompile(`(?m)^([a-z][a-z |-]*)\)`).FindAllStringSubmatch(runs, -1)
	if len(labels) == 0 {
		t.Fatal("got no long runs from .ci/long")
	}
	for _, label := range labels {
		for name := range strings.SplitSeq(label[1], " | ") {
			rewritesDocs := name == "docs-pictures"
			if !rewritesDocs && !strings.Contains(brief, name) {
				t.Errorf(`nothing tries the long run %s: add it to "briefly" in .ci/long`, name)
			}
		}
	}
}

func TestTheRuleFindsOrdinaryBreaches(t *testing.T) {
	const bubble = "virtual.Test(t, func(t *testing.T) { %s })"
	for body, want := range map[string]string{
		`exec.Command("ffmpeg").Run()`:              "ffmpeg",
		`exec.Command("go", "list").Run()`:          "",
		`httptest.NewServer(nil)`:                   "httptest.NewServer",
		`rand.Intn(3)`:                              "rand.Intn",
		`now := time.Now; now()`:                    "time.Now",
		`print(started)`:                            "time.Now",
		`helper{}.wait()`:                           "time.Sleep",
		`suite.System(t, "a clock"); time.Sleep(1)`: "",
		`time.Sleep(1); t.Run("", func(t *testing.T) { suite.System(t, "a clock") })`: "time.Sleep",
		fmt.Sprintf(bubble, `helper{}.wait()`):                                        "",
		fmt.Sprintf(bubble, `exec.LookPath("ffmpeg")`):                                "exec.LookPath",
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", `package p
			var started = time.Now()
			func (helper) wait() { time.Sleep(1) }
			func TestIt(t *testing.T) { `+body+` }`, 0)
		if err != nil {
			t.Fatal(err)
		}
		var p testPackage
		p.add(file)
		if got := p.unsteadyIn(p.tests[0]); got != want {
			t.Errorf("in %s it finds %q, want %q", body, got, want)
		}
	}
}
