package e2e

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// TestTheManagerRescuesTheOffice destroys the only voter. The manager recovers the office from the
// other computer's window with the recovery key.
func TestTheManagerRescuesTheOffice(t *testing.T) {
	t.Parallel()
	o := newTroubled(t, "")
	lives := o.adds(o.file, "Sekretariat", "admin", "")
	o.addsFront(o.file)
	manager := o.manages(lives)
	current(t, o.ctx, o.program, lives)
	manager.putsOffFirstPIN()
	manager.sees("Pokoj", "F6")
	o.desk.sees("Kancelaria")
	o.kiosk.sees(label.Of("kiosk.question"))
	o.burns()

	manager.isTold(label.Start(2, "computers.awaits"))
	manager.opens(label.Of("admin.do_rescue"))
	manager.sees(label.End(3, "rescue.lead"))
	manager.presses("Return")
	manager.sees(label.Of("rescue.answer", "Count", "1"))
	manager.confirmsRescue(o.paper)
	manager.sees(label.Start(3, "rescue.done_next"))
	o.servesATicket(lives, 1)
	if old, err := filepath.Glob(filepath.Join(filepath.Dir(lives), "data", "before-incarnation-1-*", "log.db")); err != nil || len(old) != 1 {
		t.Errorf("the old store was not kept: %v, %v", old, err)
	}
}

// TestTheManagerRescuesADamagedOffice damages the snapshot of the only voter, which is the manager's
// computer. Its window leads to a rescue from the other computer's copy.
func TestTheManagerRescuesADamagedOffice(t *testing.T) {
	t.Parallel()
	o := newTroubled(t, "")
	damaged := o.adds(o.file, "Sekretariat", "admin", "")
	o.runs(damaged).Stop()
	o.member.Kill()
	does(t, o.ctx, o.program, "recover", "-key", o.paper, "-yes", damaged) // leaves a snapshot that no log can replace
	voter := o.runs(damaged)
	sound := o.adds(damaged, "Kasa", "admin", "")
	o.addsFront(damaged)
	other := o.runs(sound)
	voter.Kill()
	snapshots, err := filepath.Glob(filepath.Join(filepath.Dir(damaged), "data", "snapshots", "*", "state.bin"))
	must(t, err)
	for _, file := range snapshots {
		must(t, os.WriteFile(file, []byte("damaged"), 0o600))
	}

	manager := o.manages(damaged)
	manager.isTold(label.End(3, "admin.damaged_names"))
	manager.sees(label.Of("admin.do_rescue"))
	manager.opens(label.Of("admin.do_rescue"))
	manager.sees(label.Start(5, "rescue.damaged_when"))
	manager.presses("Return")
	manager.sees(label.Start(3, "rescue.newest"))
	manager.confirmsRescue(o.paper)
	select {
	case <-other.Ended():
	case <-o.ctx.Done():
		t.Fatal("the other member was not told to begin anew")
	}
	o.runs(sound) // as its service would
	manager.sees(label.Start(3, "rescue.done_next"))
	o.servesATicket(damaged, 1)
	manager.selects("Sekretariat")
	manager.sees(label.Of("computers.fact_repaired"))
}

// confirmsRescue goes from the list of computers that answer to the start of the rescue.
func (n *newcomer) confirmsRescue(paper string) {
	n.t.Helper()
	n.presses("Return")
	n.typesKey(paper)
	n.sees(label.Start(2, "admin.field_type_name"))
	n.types("Lesznowola")
	n.presses("Return")
}

// typesKey types the recovery key from its sheet.
func (n *newcomer) typesKey(paper string) {
	n.t.Helper()
	n.sees(label.Of("rescue.key_lead"))
	key, err := os.ReadFile(paper)
	must(n.t, err)
	n.types(strings.TrimSpace(string(key)))
	n.presses("Return")
}

// does runs a program to completion and returns its output.
func does(t *testing.T, ctx context.Context, program string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(ctx, program, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v: %s", args, err, out)
	}
	return string(out)
}

// backsUp makes a backup as soon as the office is running, and returns the output.
func backsUp(t *testing.T, ctx context.Context, program string, args ...string) (said string) {
	t.Helper()
	must(t, lab.UntilSlowly(ctx, "a backup", func() bool {
		out, err := exec.CommandContext(ctx, program, append([]string{"backup"}, args...)...).CombinedOutput()
		said = string(out)
		return err == nil
	}))
	return said
}

// said waits until a program's log matches pattern, and returns the first submatch.
func said(t *testing.T, ctx context.Context, log, pattern string) (found string) {
	t.Helper()
	wanted := regexp.MustCompile(pattern)
	must(t, lab.Until(ctx, pattern, func() bool {
		text, err := os.ReadFile(log)
		if m := wanted.FindSubmatch(text); err == nil && m != nil {
			found = string(m[1])
		}
		return found != ""
	}))
	return found
}
