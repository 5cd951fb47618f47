package main

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

// Help goes to standard output with a zero exit code. A usage error names what is wrong.
func TestHelpIsNotAnError(t *testing.T) {
	for _, c := range []struct {
		args, stdout, stderr string
	}{
		{"help", "Usage: okienko-member COMMAND", ""},
		{"--help", "Usage: okienko-member COMMAND", ""},
		{"--version", "okienko-member ", ""},
		{"version", "okienko-member ", ""},
		{"invite -help", "-role", ""},
		{"status -help", "Usage: okienko-member status [flags] MACHINE-FILE", ""},
		{"", "", "Usage: okienko-member COMMAND"},
		{"instal", "", `unknown command "instal"`},
		{"invite -rol kiosk door.yaml", "", "invite: flag provided but not defined: -rol"},
		{"run", "", "run: missing machine file"},
		{"invite door.yaml -role kiosk", "", `unexpected argument "-role"`},
		{"invite -keeps-log false door.yaml", "", `unexpected argument "false": join it to its flag, as in -FLAG=false`},
	} {
		var stdout, stderr strings.Builder
		p := exec.Command(os.Args[0], strings.Fields(c.args)...)
		p.Env, p.Stdout, p.Stderr = append(p.Environ(), asProgram+"=1"), &stdout, &stderr
		err := p.Run()
		if failed := err != nil; failed != (c.stderr != "") {
			t.Errorf("%q ends with %v", c.args, err)
		}
		if !strings.Contains(stdout.String(), c.stdout) || !strings.Contains(stderr.String(), c.stderr) || (stdout.Len() > 0) == (stderr.Len() > 0) {
			t.Errorf("%q says %q, and as a mistake %q", c.args, &stdout, &stderr)
		}
	}
}

// Stopping a service while it starts is not a failure.
func TestStopDuringStart(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	c := newComputer(t, "back office")
	c.must("new", "-anyway", "-empty", "-name", "back office")
	t.Setenv(asProgram, "1")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := runMember(ctx, filepath.Join(c.dir, "machine.yaml")); err != nil {
		t.Errorf("it ends with %v", err)
	}
}
