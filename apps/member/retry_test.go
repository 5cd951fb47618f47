package main

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"okienko/test/kit/suite"
)

// An unsupervised member retries until its files can be opened. The test replaces one with a
// symlink loop, because permissions do not stop root.
func TestAMemberWaitsForItsFiles(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	c := newComputer(t, "back office")
	c.must("new", "-anyway", "-empty", "-name", "back office")
	for _, file := range []string{"machine.yaml", "data/identity/papers.json", "data/log.db"} {
		t.Run(filepath.Base(file), func(t *testing.T) {
			path := filepath.Join(c.dir, file)
			away := path + ".away"
			if err := errors.Join(os.Rename(path, away), os.Symlink(filepath.Base(path), path)); err != nil {
				t.Fatal(err)
			}
			p := c.start("run")
			c.says(p, "tries again.*data_closed")
			if err := errors.Join(os.Remove(path), os.Rename(away, path)); err != nil {
				t.Fatal(err)
			}
			c.says(p, "msg=running")
			if err := p.Process.Signal(os.Interrupt); err != nil {
				t.Fatal(err)
			}
			<-p.ended
		})
	}
}
