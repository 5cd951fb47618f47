package main

import (
	"path/filepath"
	"strings"
	"testing"

	"okienko/cluster/joining"
	"okienko/test/kit/suite"
)

func TestARollOutThatCannotBeIsRefusedWithItsCause(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	c := newComputer(t, "back office")
	c.says(c.start("invite", "-name", "desks", "-places", "201"), "-places is 201: .* from 1 to 200")
	c.says(c.start("invite", "-name", "desks", "-places", "-1"), "-places is -1: ")
	c.says(c.start("invite", "-name", "managers", "-role", "admin", "-places", "2"), "manager's computer cannot join with -places")
}

func TestADisplayStoresTheLogOnlyIfTheInvitationSaysSo(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	c := newComputer(t, "back office")
	c.must("new", "-anyway", "-empty", "-name", "back office", "-recovery-file", filepath.Join(c.dir, "paper"))
	c.says(c.start("run"), "running")

	c.refuses("-keeps-log=true for a queue display", "invite", "-name", "screens", "-role", "hall", "-places", "2")
	c.refuses("-keeps-log=false for an information screen", "invite", "-name", "library", "-role", "hall")

	for answer, storesLog := range map[string]bool{"-keeps-log=false": false, "-keeps-log=true": true, "-staff-room": true} {
		display := newComputer(t, "display")
		inviting := c.start("invite", "-name", "display "+answer, "-role", "hall", answer)
		advice := display.must("join", "-invitation", c.says(inviting, "(OKIENKO:[0-9A-Z-]+)"))
		if strings.Contains(advice, "okienko-member run") != storesLog {
			t.Errorf("a display that is invited with %s gets the advice %q", answer, advice)
		}
		if !storesLog {
			display.refuses("runs no member", "run")
			display.refuses("runs no member", "status")
		}

		credentials, err := joining.FolderIn(filepath.Join(display.dir, "data")).Credentials()
		if err != nil {
			t.Fatal(err)
		}
		if credentials.Keeps != storesLog {
			t.Errorf("a display that is invited with %s stores the log: %t, want %t", answer, credentials.Keeps, storesLog)
		}
	}
}
