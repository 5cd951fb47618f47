package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// TestAnUpgradedDeskOffersToRestart replaces the program of an open desk, as a package does.
func TestAnUpgradedDeskOffersToRestart(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute)
	defer cancel()
	built, installed := filepath.Join(programs(t), "okienko-desk"), filepath.Join(t.TempDir(), "okienko-desk")
	member := filepath.Join(programs(t), "okienko-member")
	content, err := os.ReadFile(built)
	must(t, err)
	must(t, os.WriteFile(installed, content, 0o700))
	must(t, os.Symlink(member, filepath.Join(filepath.Dir(installed), "okienko-member")))

	manager := at(t, ctx, l, "admin", "admin", "", 1100, 720)
	desk := at(t, ctx, l, "desk", "desk", "desk: {number: 3}\n", deskWidth, deskHeight)
	desk.begins = func() (*lab.Process, error) { return l.Start(desk.name, desk.Env(), installed, desk.file) }
	manager.start()
	manager.sees(label.Of("welcome.way_join"))
	desk.start()
	desk.sees(label.Start(4, "welcome.code_lead"))
	office, err := os.ReadFile(officeFile(t))
	must(t, err)
	must(t, os.WriteFile(filepath.Join(filepath.Dir(manager.file), "office.yaml"), office, 0o600))
	manager.order("new", "-anyway", "-name", "Sekretariat")
	manager.sees(label.Of("firstpin.manager_lead"))
	current(t, ctx, member, manager.file)
	manager.invites(desk, "Pokoj 1")
	desk.sees(label.Of("desk.do.sign_in"))

	const script = "#!/bin/sh\n[ \"$1\" = -version ] && exec echo okienko-desk 9.9.9\ntouch \"$0.started\"\nexec %q \"$@\"\n"
	must(t, os.WriteFile(installed+".new", fmt.Appendf(nil, script, built), 0o700))
	must(t, os.Rename(installed+".new", installed))
	desk.sees(label.Start(2, "restart.installed"))
	desk.presses("ctrl+q")
	must(t, lab.Until(ctx, "the new program to start", func() bool {
		_, err := os.Stat(installed + ".started")
		return err == nil
	}))
	desk.sees(label.Of("desk.do.sign_in"))
}
