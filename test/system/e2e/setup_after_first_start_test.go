package e2e

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// TestAfterTheFirstStart chooses a language and contrast at the first start of manager and desk.
// It then starts the desk again while its window is covered, and while it is minimised.
func TestAfterTheFirstStart(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute)
	defer cancel()
	manager := at(t, ctx, l, "admin", "admin", "", 1100, 720)
	desk := at(t, ctx, l, "desk", "desk", "desk: {number: 3}\n", deskWidth, deskHeight)
	for n, asks := range map[*newcomer]string{manager: "welcome.way_join", desk: "welcome.code_lead"} {
		n.start()
		n.sees(label.Start(3, asks))
		n.presses("F9", "F8")
		n.sees(label.StartIn("en", 3, asks))
	}
	office, err := os.ReadFile(officeFile(t))
	must(t, err)
	must(t, os.WriteFile(filepath.Join(filepath.Dir(manager.file), "office.yaml"), office, 0o600))
	manager.order("new", "-anyway", "-name", "Sekretariat")
	manager.sees(label.In("en", "firstpin.manager_lead"))
	current(t, ctx, filepath.Join(programs(t), "okienko-member"), manager.file)
	manager.invites(desk, "Pokoj 1")
	desk.sees("Front office")
	for _, n := range []*newcomer{manager, desk} {
		if red, _, _, _ := n.corner().RGBA(); red > 0x4000 {
			t.Errorf("%s has lost its contrast", n.name)
		}
	}

	must(t, desk.StartWindowManager(ctx))
	inFront := func() bool {
		above, err := desk.Topmost(ctx, "Okienko")
		return err == nil && above
	}
	must(t, lab.Until(ctx, "the desk to be managed", inFront))
	must(t, desk.Cover(ctx))
	desk.startsAgain()
	must(t, lab.Until(ctx, "the desk in front", inFront))
	must(t, desk.Minimise(ctx, "Okienko"))
	if !desk.seesGone(ctx, "Front office") {
		t.Fatal("the desk is not minimised")
	}
	desk.startsAgain()
	desk.sees("Front office")
}

// startsAgain starts the program while it runs, and expects the new one to end by itself.
func (n *newcomer) startsAgain() {
	n.t.Helper()
	ctx, cancel := context.WithTimeout(n.ctx, timeout)
	defer cancel()
	n.start()
	must(n.t, lab.Until(ctx, "the second start to end", func() bool { return ended(n.window) }))
	if code := n.window.ExitCode(); code != 0 {
		n.t.Errorf("the second start ends with %d, want 0", code)
	}
}
