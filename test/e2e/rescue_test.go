package e2e

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/office/queue"
	"okienko/test/lab"
	"okienko/test/loopback"
)

// The position of the rescue button on the computers page.
const rescueX, rescueY = 150, 664

// TestTheManagerRescuesTheOffice destroys the only voter. The manager recovers the office from the
// other computer's window with the recovery key.
func TestTheManagerRescuesTheOffice(t *testing.T) {
	t.Parallel()
	program := filepath.Join(programs(t), "okienko-member")
	l := newLab(t)
	defer l.Close()
	l.Hurry()
	ctx, cancel := context.WithTimeout(t.Context(), 6*time.Minute)
	defer cancel()
	burns, lives := emptyComputer(t, l, "first"), emptyComputer(t, l, "second")
	paper := foundsOffice(t, ctx, l, program, burns)
	voter, err := l.Start("voter", nil, program, "run", burns)
	must(t, err)
	_, err = l.Start("invite", nil, program, "invite", "-name", "Sekretariat", "-role", "admin", burns)
	must(t, err)
	does(t, ctx, program, "join", "-invitation", said(t, ctx, l.Log("invite"), "(OKIENKO:[0-9A-Z-]+)"), lives)

	manager := &newcomer{t: t, ctx: ctx, lab: l, name: "admin", file: lives}
	manager.Display, err = l.Display("admin", 1100, 720)
	must(t, err)
	manager.start()
	current(t, ctx, program, lives)
	manager.sees("Archiwum", "F6")
	voter.Kill()
	must(t, os.RemoveAll(filepath.Dir(burns)))

	manager.sees("Brak łączności z urzędem")
	must(t, manager.Touch(ctx, rescueX, rescueY))
	manager.sees("przepadła na zawsze")
	manager.presses("Return")
	manager.sees("Odpowiada jeden komputer")
	manager.confirmsRescue(paper)
	manager.sees("Teraz dodaj komputery")
	servesAfterRescue(t, ctx, program, lives)
	if old, err := filepath.Glob(filepath.Join(filepath.Dir(lives), "data", "before-incarnation-1-*", "log.db")); err != nil || len(old) != 1 {
		t.Errorf("the old store was not kept: %v, %v", old, err)
	}
}

// TestTheManagerRescuesADamagedOffice damages the snapshot of the only voter, which is the manager's
// computer. Its window leads to a rescue from the other computer's copy.
func TestTheManagerRescuesADamagedOffice(t *testing.T) {
	t.Parallel()
	program := filepath.Join(programs(t), "okienko-member")
	l := newLab(t)
	defer l.Close()
	l.Hurry()
	ctx, cancel := context.WithTimeout(t.Context(), 6*time.Minute)
	defer cancel()
	lost, damaged, sound := emptyComputer(t, l, "first"), emptyComputer(t, l, "second"), emptyComputer(t, l, "third")
	run := func(name, file string) *lab.Process {
		p, err := l.Start(name, nil, program, "run", file)
		must(t, err)
		return p
	}
	joins := func(name, file, inviter string) *lab.Process {
		_, err := l.Start("invite-"+name, nil, program, "invite", "-name", name, "-role", "admin", inviter)
		must(t, err)
		does(t, ctx, program, "join", "-invitation", said(t, ctx, l.Log("invite-"+name), "(OKIENKO:[0-9A-Z-]+)"), file)
		p := run(name, file)
		current(t, ctx, program, file)
		return p
	}
	paper := foundsOffice(t, ctx, l, program, lost)
	founder := run("founder", lost)
	joins("Sekretariat", damaged, lost).Stop()
	founder.Kill()
	does(t, ctx, program, "recover", "-key", paper, "-yes", damaged) // leaves a snapshot that no log can replace
	voter := run("voter", damaged)
	other := joins("Kasa", sound, damaged)
	voter.Kill()
	snapshots, err := filepath.Glob(filepath.Join(filepath.Dir(damaged), "data", "snapshots", "*", "state.bin"))
	must(t, err)
	for _, file := range snapshots {
		must(t, os.WriteFile(file, []byte("damaged"), 0o600))
	}

	manager := &newcomer{t: t, ctx: ctx, lab: l, name: "admin", file: damaged}
	manager.Display, err = l.Display("admin", 1100, 720)
	must(t, err)
	manager.start()
	manager.sees("Kopia jest na", "F6")
	manager.sees("Ratuj urząd po awarii")
	must(t, manager.Touch(ctx, rescueX, rescueY))
	manager.sees("Samo sprawdzenie")
	manager.presses("Return")
	manager.sees("ma najnowsze dane")
	manager.confirmsRescue(paper)
	select {
	case <-other.Ended():
	case <-ctx.Done():
		t.Fatal("the other member was not told to begin anew")
	}
	run("other", sound) // as its service would
	manager.sees("Teraz dodaj komputery")
	servesAfterRescue(t, ctx, program, damaged)
}

// servesAfterRescue waits until the voters have settled, and serves somebody at a computer.
func servesAfterRescue(t *testing.T, ctx context.Context, program, file string) {
	t.Helper()
	must(t, lab.UntilSettled(ctx, program, file, 1))
	identity, papers, err := cluster.LoadJoined(joining.FolderIn(filepath.Join(filepath.Dir(file), "data")))
	must(t, err)
	w := clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(papers)})
	w.OpenDay()
	desk, issue := w.State().Queue.Plan.Desks[0], clustertest.Issue()
	issue.Service = desk.Services[0]
	w.Must(queue.TakeDesk{Desk: desk.ID, Clerk: "Anna"})
	w.Must(issue)
	w.Must(queue.CallNext{Desk: desk.ID})
	w.Must(queue.StartServing{Desk: desk.ID})
}

// foundsOffice founds the office "Lesznowola" on a computer, and returns the file of its recovery key.
func foundsOffice(t *testing.T, ctx context.Context, l *lab.Lab, program, file string) (paper string) {
	t.Helper()
	office, err := os.ReadFile("../../examples/lesznowola/office.yaml")
	must(t, err)
	must(t, os.WriteFile(filepath.Join(filepath.Dir(file), "office.yaml"), []byte(strings.Replace(string(office), "Urząd Gminy ", "", 1)), 0o600))
	paper = filepath.Join(l.Dir, "paper")
	does(t, ctx, program, "new", "-anyway", "-name", "Archiwum", "-recovery-file", paper, file)
	return paper
}

// confirmsRescue goes from the list of computers that answer to the start of the rescue.
func (n *newcomer) confirmsRescue(paper string) {
	n.t.Helper()
	n.presses("Return")
	n.typesKey(paper)
	n.sees("Aby potwierdzić")
	n.types("Lesznowola")
	n.presses("Return")
}

// typesKey types the recovery key from its sheet.
func (n *newcomer) typesKey(paper string) {
	n.t.Helper()
	n.sees("Wpisz klucz odzyskiwania")
	key, err := os.ReadFile(paper)
	must(n.t, err)
	n.types(strings.TrimSpace(string(key)))
	n.presses("Return")
}

// emptyComputer returns the machine file of a computer that belongs to no office yet.
func emptyComputer(t *testing.T, l *lab.Lab, name string) (file string) {
	t.Helper()
	file = filepath.Join(l.Dir, name, "machine.yaml")
	must(t, os.MkdirAll(filepath.Dir(file), 0o700))
	must(t, os.WriteFile(file, []byte("listen: "+loopback.Address()+"\n"), 0o600))
	return file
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
	must(t, lab.Until(ctx, "a backup", func() bool {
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
