package e2e

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// terminal is a computer that is set up from the command line.
type terminal struct {
	o    *computers
	at   *lab.Computer
	file string
}

func (o *computers) terminal(at, settings string) terminal {
	o.t.Helper()
	c := terminal{o, o.all[at], filepath.Join(o.all[at].Home, ".config", "okienko", "machine.yaml")}
	must(o.t, os.MkdirAll(filepath.Dir(c.file), 0o700))
	must(o.t, os.WriteFile(c.file, []byte("data: data\n"+settings), 0o600))
	return c
}

// starts starts a subcommand, whose output goes to a file.
func (c terminal) starts(out string, args ...string) *lab.Process {
	c.o.t.Helper()
	shell := []string{"-c", `exec "$@" >"$0"`, out, filepath.Join(programs(c.o.t), "okienko-member")}
	p, err := c.at.Run(nil, "sh", append(append(shell, args...), c.file)...)
	must(c.o.t, err)
	return p
}

// does repeats a subcommand until it succeeds, and returns the file with its output.
func (c terminal) does(args ...string) (out string) {
	c.o.t.Helper()
	out = filepath.Join(c.o.t.TempDir(), "out.yaml")
	must(c.o.t, lab.UntilSlowly(c.o.ctx, args[0], func() bool { return c.starts(out, args...).ExitCode() == 0 }))
	return out
}

// An installed Management restores an office that has in fact worked on. The copy is stopped, and then rescued
// after all. The old computers follow, among them an installed desk.
func TestAnInstalledCopyIsStoppedAndThenRescued(t *testing.T) {
	t.Parallel()
	o := emptyComputers(t)
	o.lab.SpeedUpVoterChanges()
	o.clock.setTo(time.Now()) // a restore goes by the system's clock
	manager, desk := o.installs("Sekretariat", "admin"), o.installs("Okienko-1", "desk")
	kiosk := o.sits("Biletomat", "kiosk", kioskWidth, kioskHeight)
	o.sits("Okienko-2", "member", 320, 240)
	old, stick, paper := o.terminal("Okienko-2", ""), filepath.Join(manager.root, "stick"), filepath.Join(o.lab.Dir, "paper")
	data := filepath.Join(filepath.Dir(old.file), "data")
	works := func(c *installed) bool { return strings.Contains(c.lists(c.ctx, "status"), "current: true") }
	seesCopy := func() {
		manager.sees(label.End(4, "rejoin.offer")) // that offer moves the buttons
		manager.isTold(label.Of("restore.do_stop_copy"))
	}

	o.step("begin an office", func() {
		example, err := os.ReadFile(officeFile(t))
		must(t, err)
		// Today is closed and then opened by hand, since a planned day gives no ticket shortly before its end.
		closedToday := "\nhours:\n  closures: [{date: " + time.Now().UTC().Format(time.DateOnly) + ", reason: Test}]\n"
		text := strings.NewReplacer("Urząd Gminy ", "", "\nhours:\n", closedToday).Replace(string(example))
		must(t, os.WriteFile(filepath.Join(filepath.Dir(old.file), "office.yaml"), []byte(text), 0o600))
		old.does("new", "-anyway", "-name", "Archiwum", "-recovery-file", paper)
		old.starts(os.DevNull, "run")
		old.does("open-day")
		o.terminal("Biletomat", kioskSettings).does("join", "-answers", old.does("invite", "-name", "any", "-role", "kiosk", "-keeps-log=false", "-places", "2"))
		answers := old.does("invite", "-name", "any", "-role", "desk", "-places", "2")
		must(t, exec.Command("install", "-m", "644", answers, filepath.Join(desk.homeOf(serviceUser), "answers.yaml")).Run())
		desk.startsService()
		must(t, lab.UntilSlowly(desk.ctx, "the desk's member", func() bool { return works(desk) }))
		must(t, os.Mkdir(stick, 0o755))
		old.does("backup", "-to", stick)
		must(t, exec.Command("chmod", "-R", "a+rX", stick).Run())
		must(t, o.all[desk.name].TurnOff(desk.ctx))
		must(t, old.at.TurnOff(desk.ctx))
	})
	o.step("restore it", func() {
		manager.startsService()
		manager.start()
		manager.points(label.Of("welcome.way_restore"))
		manager.sees(label.Start(4, "welcome.field_backup"))
		backups, err := filepath.Glob(filepath.Join(stick, "*.backup"))
		if err != nil || len(backups) != 1 {
			t.Fatalf("got %v, %v, want one backup", backups, err)
		}
		manager.types(backups[0])
		manager.presses("Return")
		manager.typesKey(paper)
		manager.points(label.Of("restore.do_without"))
		manager.sees(label.Of("restore.question"))
		manager.points(label.Of("welcome.do_restore"))
		manager.sees(label.Start(3, "restore.done_follow"))
		manager.presses("Return")
		manager.putsOffFirstPIN()
		manager.sees("Archiwum", "F6")
	})
	o.step("stop the copy", func() {
		worked, err := json.Marshal(cluster.Spell{From: time.Now().Add(-time.Hour), Until: time.Now()})
		must(t, err)
		must(t, os.WriteFile(filepath.Join(data, "worked.json"), worked, 0o600))
		old.starts(os.DevNull, "service")
		seesCopy()
		manager.points(label.Of("restore.do_stop_copy"))
		manager.sees(label.Of("stopped.title"))
		if works(manager) {
			t.Fatal("the copy still runs, want it stopped")
		}
	})
	o.step("keep the copy after all", func() {
		manager.points(label.Of("stopped.do_resume"))
		seesCopy()
		manager.opens(label.Of("admin.do_rescue"))
		manager.sees(label.Start(5, "twice.rescue_lead"))
		manager.presses("Return")
		manager.sees(label.Of("rescue.answer", "Count", "1"))
		manager.confirmsRescue(paper)
		manager.sees(label.Of("admin.do_machines"))
	})
	o.step("serve at the old computers", func() {
		desk.startsService()
		desk.start()
		kiosk.start()
		must(t, lab.UntilSlowly(desk.ctx, "the desk to follow, and the voters to settle", func() bool {
			return strings.Contains(desk.lists(desk.ctx, "status"), "settled: true") && strings.Count(desk.lists(desk.ctx, "machines"), "m-") == 4
		}))
		desk.takesDesk("Jan Maj", "Kancelaria")
		number := kiosk.takesTicket("Złożyć pismo")
		desk.sees(come.shown, "F2")
		if called := desk.readsNumber(); called != number {
			t.Errorf("%s is called, and %s has come", called, number)
		}
	})
}
