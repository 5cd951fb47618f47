package e2e

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/test/kit/label"
)

// TestAKeyThatNobodyCopiedIsReplaced ends the window while it shows the recovery key. After a
// restart it shows a new key, which decrypts the office's backups.
func TestAKeyThatNobodyCopiedIsReplaced(t *testing.T) {
	t.Parallel()
	member := filepath.Join(programs(t), "okienko-member")
	l := newLab(t)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute)
	defer cancel()
	n := sitAt(t, ctx, l, "admin", "")
	n.describesAnOffice()
	n.sees(label.Start(3, "welcome.key_lead"))
	n.window.Kill()

	n.start()
	n.sees(label.Start(4, "welcome.key_anew"))
	sheet := n.copiesTheKey()
	n.sees(label.Of("welcome.manager_lead"))
	n.window.Kill()

	n.start()
	n.sees(label.Of("setup.preset.county"))
	n.sees("Urzad Gminy") // the guide still knows the name
	current(t, ctx, member, n.file)
	lines := strings.Fields(backsUp(t, ctx, member, n.file))
	does(t, ctx, member, "backup", "-check", lines[len(lines)-1], "-key", sheet, n.file)
}

// The example is chosen on the first page, and the program is killed on each of the later pages.
func TestAnInterruptedFirstStartKeepsTheChosenExample(t *testing.T) {
	t.Parallel()
	programs(t)
	l := newLab(t)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute)
	defer cancel()
	n := sitAt(t, ctx, l, "admin", "")
	n.describesAnOffice("Tab", "Tab", "Right")
	n.sees(label.Start(3, "welcome.key_lead"))
	n.window.Kill()

	n.start()
	n.copiesTheKey()
	n.sees(label.Of("welcome.manager_lead"))
	n.window.Kill()

	n.start()
	n.putsOffFirstPIN()
	n.sees("Dowód osobisty", "F5")
	n.sees("Urzad Gminy")
}
