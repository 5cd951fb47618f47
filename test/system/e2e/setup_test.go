package e2e

import (
	"context"
	"fmt"
	"image/color"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/internal/machine/config"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// TestAnEmptyOfficeIsOpenedByScreenAlone goes from an empty data folder to a working office without
// editing a file. The manager then adds a department and saves the office to a file, and the window keeps its settings
// across a restart.
func TestAnEmptyOfficeIsOpenedByScreenAlone(t *testing.T) {
	t.Parallel()
	dir := programs(t)
	l := newLab(t)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 6*time.Minute)
	defer cancel()
	manager := sitAt(t, ctx, l, "admin", "")
	manager.foundsAnOffice()
	manager.sees(label.Of("setup.preset.county"))
	began, strokes, letters := time.Now(), manager.strokes, manager.letters

	manager.opensAnOffice()
	fmt.Printf("From an empty office to an open one: %d strokes and %d letters, %.0f seconds with a reading robot.\n",
		manager.strokes-strokes, manager.letters-letters, time.Since(began).Seconds())
	current(t, ctx, filepath.Join(dir, "okienko-member"), manager.file)
	if out, err := exec.CommandContext(ctx, filepath.Join(dir, "okienko-member"), "status", manager.file).CombinedOutput(); err != nil || !strings.Contains(string(out), "current: true") {
		t.Errorf("%v: %s, want \"current: true\"", err, out)
	}

	manager.sees(label.Start(2, "admin.next_step"), "F5")
	manager.opens(label.Of("setup.add.department"))
	manager.sees(label.Of("setup.field.first_service"))
	manager.types("Kultura")
	manager.presses("Return") // leads to the field that is still needed
	manager.types("Dotacja")
	manager.presses("Return")
	manager.sees(label.End(2, "setup.not_applied"))
	manager.presses("F7")
	manager.sees(label.Of("setup.page.review"))
	manager.sees(label.Of("simulation.too_little")) // a new desk bears on waits
	manager.presses("F7")
	manager.sees(label.Of("setup.add.department"))

	saved := filepath.Join(l.Dir, "saved.yaml")
	manager.opens(label.Start(2, "setup.do_export"))
	manager.choosesFile(saved)
	must(t, lab.Until(ctx, "a file with the tenth department", func() bool {
		p, err := config.ReadOffice(saved)
		return err == nil && len(p.Departments) == 10 && p.Served("dotacja")
	}))

	manager.presses("F9", "F8") // the next language, and more contrast
	manager.sees(label.In("en", "frame.statistics"))
	black := func() bool {
		red, _, _, _ := manager.corner().RGBA()
		return red == 0
	}
	must(t, lab.Until(ctx, "high contrast", black))
	manager.window.Stop()
	manager.start()
	manager.sees(label.In("en", "signin.title")) // the office is protected
	manager.types(founder)
	manager.presses("Return")
	manager.sees(label.In("en", "desk.do.somebody_else"))
	manager.types(managersPIN)
	manager.presses("Return")
	manager.sees(label.In("en", "frame.statistics"))
	must(t, lab.Until(ctx, "the contrast with which it was left", black))
}

// opensAnOffice goes through the guide, which proposes nine departments.
func (n *newcomer) opensAnOffice() {
	n.t.Helper()
	n.sees(label.Of("setup.preset.county"))
	n.presses("Return") // the kind and the hours are filled in
	n.sees(label.Start(3, "setup.guide_desks_how"))
	n.presses("Return")
	n.sees(label.Start(3, "admin.field_power")) // the form for the first computer
}

// corner returns the window's background colour.
func (n *newcomer) corner() color.Color {
	n.t.Helper()
	picture, err := n.Screenshot(n.ctx, n.name)
	must(n.t, err)
	return picture.At(n.Width-4, 4) // the sidebar is always dark
}
