// Package client guards the Go API. It uses the examples from modules of their own, as another
// program would.
package client

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"okienko/cluster/clustertest"
	"okienko/office"
	"okienko/office/officetest"
	"okienko/test/kit/suite"
)

const (
	example    = "../../../../examples/client"
	mainModule = "../../../../go.mod"
)

func TestAnotherModuleTakesATicket(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	program := build(t)
	o := clustertest.New(t, 1, officetest.Plan())
	window := o.Window()
	window.OpenDay()
	take := func(service string) (string, error) {
		out, err := exec.CommandContext(t.Context(), program,
			"-keys", o.Keys, "-machine", "door", "-member", "m1", "-address", o.Address("m1"), "-service", service).CombinedOutput()
		return string(out), err
	}

	if out, err := take("fishing"); err == nil || !strings.HasPrefix(out, "refused: ") {
		t.Errorf("for a service that the office lacks it says %q and ends with %v", out, err)
	}
	out, err := take("id-card")
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	window.Until("the office has a ticket", func(s *office.State) bool { return len(s.Queue.Tickets) > 0 })
	tickets := window.State().Queue.Tickets
	if ticket := tickets[0]; len(tickets) != 1 || ticket.Service != "id-card" || ticket.Place != "door" || out != ticket.Number()+", with 0 ahead\n" {
		t.Errorf("it says %q, and the office has %+v", out, tickets)
	}
}

func TestTheExampleRepeatsOurReplaceLines(t *testing.T) {
	repeated := read(t, filepath.Join(example, "go.mod"))
	for line := range strings.Lines(read(t, mainModule)) {
		if strings.Contains(line, "=>") && !strings.Contains(repeated, strings.TrimSpace(line)) {
			t.Errorf("examples/client/go.mod and docs/developers/api.md need this line of the main go.mod:\n%s", line)
		}
	}
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// build compiles the example and returns the program's path.
func build(t *testing.T) string {
	t.Helper()
	// go test keeps a result until something changes that the test itself has looked at.
	if _, err := os.ReadDir(example); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(mainModule); err != nil {
		t.Fatal(err)
	}
	program := filepath.Join(t.TempDir(), "client.exe") // Windows needs the ending
	cmd := exec.Command("go", "build", "-buildvcs=false", "-mod=readonly", "-o", program, ".")
	// The race detector's GOEXPERIMENT would have the standard library compiled once more.
	cmd.Dir, cmd.Env = example, append(os.Environ(), "CGO_ENABLED=0", "GOEXPERIMENT=")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("examples/client does not build: %v\n%s\nIf the main go.mod has changed, run\n\tgo -C examples/client mod tidy", err, out)
	}
	return program
}
