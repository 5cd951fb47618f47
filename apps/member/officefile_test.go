package main

import (
	"os"
	"path/filepath"
	"testing"

	"okienko/test/kit/suite"
)

// An office file can become invalid through a stricter release or a bad edit. Neither stops an
// existing office.
func TestAnOfficeSurvivesAnInvalidFile(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	c := newComputer(t, "back office")
	c.must("new", "-anyway", "-empty", "-name", "back office")
	runs := func(says string) {
		t.Helper()
		p := c.start("run")
		c.says(p, says)
		c.says(p, "msg=running")
		if err := p.Process.Signal(os.Interrupt); err != nil {
			t.Fatal(err)
		}
		<-p.ended
	}
	runs("")
	if err := os.WriteFile(filepath.Join(c.dir, "office.yaml"), []byte("revision: 7\nname: [\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	c.refuses("office.yaml:", "check")
	runs("office file has errors and is ignored")
}
