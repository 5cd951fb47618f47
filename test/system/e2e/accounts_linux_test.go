package e2e

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"okienko/office/machines"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// The accounts of an installed computer.
const (
	serviceUser = 61000 + iota
	firstUser
	secondUser
)

// installed is a computer that is laid out as its package does it.
type installed struct {
	*newcomer
	o       *computers
	root    string
	program string
}

// installs gives a computer the programs and the service's folders. Its first user sits down.
func (o *computers) installs(at, program string) *installed {
	o.t.Helper()
	root, err := os.MkdirTemp("", "okienko-") // the lab's own folder is closed to other users
	must(o.t, err)
	c := &installed{newcomer: o.sits(at, program, 1100, 720), o: o, root: root, program: program}
	o.t.Cleanup(func() { o.all[at].Cut(); _ = os.RemoveAll(root) })
	must(o.t, os.Chmod(root, 0o755))
	for _, name := range []string{"okienko-member", "okienko-" + program} {
		must(o.t, exec.Command("install", filepath.Join(programs(o.t), name), root).Run())
	}
	must(o.t, exec.Command("install", "-m", "644", o.clock.file, filepath.Join(root, "clock")).Run())
	for _, folder := range []struct {
		name  string
		owner int
		mode  os.FileMode
	}{{"accounts", serviceUser, 0o755}, {strconv.Itoa(serviceUser), serviceUser, 0o700}, {strconv.Itoa(firstUser), firstUser, 0o700}, {strconv.Itoa(secondUser), secondUser, 0o700}} {
		must(o.t, os.Mkdir(filepath.Join(root, folder.name), folder.mode))
		must(o.t, os.Chown(filepath.Join(root, folder.name), folder.owner, folder.owner))
	}
	c.signsIn(firstUser)
	return c
}

func (c *installed) homeOf(user int) string { return filepath.Join(c.root, strconv.Itoa(user)) }

// as starts a command under an account of the computer.
func (c *installed) as(user int, env []string, command ...string) (*lab.Process, error) {
	id, home := strconv.Itoa(user), c.homeOf(user)
	env = append(env, "HOME="+home, "XDG_CONFIG_HOME="+home, "XDG_CACHE_HOME="+home, "XDG_RUNTIME_DIR="+home, "OKIENKO_CLOCK="+filepath.Join(c.root, "clock"))
	return c.o.all[c.name].Run(env, "setpriv", append([]string{"--reuid", id, "--regid", id, "--clear-groups", "env", "-C", home}, command...)...)
}

func (c *installed) member() string { return filepath.Join(c.root, "okienko-member") }

func (c *installed) startsService() {
	c.t.Helper()
	home := c.homeOf(serviceUser)
	_, err := c.as(serviceUser, []string{"OKIENKO_HOME=" + home}, c.member(), "service", "-home", home, "-answers", filepath.Join(home, "answers.yaml"))
	must(c.t, err)
	must(c.t, lab.Until(c.ctx, "the service's offer", func() bool {
		_, err := os.Stat(filepath.Join(c.root, "accounts", "offer.json"))
		return err == nil
	}))
}

// signsIn closes the window, and leaves the screen to a user.
func (c *installed) signsIn(user int) {
	if c.window != nil {
		c.window.Stop()
	}
	c.home = c.homeOf(user)
	c.begins = func() (*lab.Process, error) { return c.as(user, nil, filepath.Join(c.root, "okienko-"+c.program)) }
}

// lists runs a subcommand that reads the office, as the service.
func (c *installed) lists(ctx context.Context, order string) string {
	c.t.Helper()
	out := filepath.Join(c.homeOf(serviceUser), order)
	p, err := c.as(serviceUser, nil, "sh", "-c", `"$0" "$1" machine.yaml >"$1"`, c.member(), order)
	must(c.t, err)
	select {
	case <-p.Ended():
	case <-ctx.Done():
	}
	text, _ := os.ReadFile(out)
	return string(text)
}

// The handbook's "Several accounts". Management was installed before its package had a service; the desk is new.
func TestEveryAccountWorksAndNoneReadsTheMembersSecrets(t *testing.T) {
	t.Parallel()
	o := emptyComputers(t)
	o.lab.Hurry()
	manager, desk := o.installs("Sekretariat", "admin"), o.installs("Okienko-1", "desk")
	kiosk := o.sits("Biletomat", "kiosk", kioskWidth, kioskHeight)
	usersService := func() {
		_, err := manager.as(firstUser, nil, manager.member(), "service", "-answers", filepath.Join(manager.home, "none"))
		must(t, err)
	}

	o.step("begin an office", func() { manager.start(); manager.foundsAnOffice(); manager.opensAnOffice() })
	o.step("let the kiosk in", func() { manager.admits(kiosk, machines.Kiosk) })
	o.step("learn that the secrets are open", func() {
		manager.startsService()
		usersService()
		manager.isTold(label.AfterValue(2, "accounts.alarm_open"))
	})
	o.step("restart that computer", func() {
		must(t, o.all[manager.name].TurnOff(manager.ctx))
		manager.startsService()
		usersService()
		manager.start()
		manager.seesComputers()
		must(t, lab.Until(manager.ctx, "the member to have moved", func() bool {
			pass, _ := os.ReadFile(filepath.Join(manager.home, "okienko", "data", "identity", "pass.der"))
			return len(pass) > 0
		}))
		must(t, lab.Until(manager.ctx, "the window to start with the new keys", func() bool {
			log, _ := os.ReadFile(o.lab.Log(manager.name))
			_, since, _ := strings.Cut(string(log), "has replaced the keys")
			return strings.Contains(since, "msg=started")
		}))
		manager.seesComputers()
		if !manager.seesGone(manager.ctx, label.AfterValue(2, "accounts.alarm_open")) {
			t.Fatal("the warning stays")
		}
	})
	o.step("add a desk that stays on", func() {
		desk.startsService()
		manager.admits(desk.newcomer, machines.Desk, manager.saysItStaysOn)
		desk.sees(label.Of("desk.title_sign_in"))
		must(t, lab.UntilSlowly(desk.ctx, "the voters to settle", func() bool { return strings.Contains(desk.lists(desk.ctx, "status"), "settled: true") }))
	})
	o.step("serve under another account", func() {
		desk.signsIn(secondUser)
		desk.start()
		desk.takesDesk("Jan Maj", "Sprawy obywatelskie")
		number := kiosk.takesTicket("Dowód osobisty")
		desk.sees(come.shown, "F2")
		if called := desk.readsNumber(); called != number {
			t.Errorf("%s is called, and %s has come", called, number)
		}
		desk.sees(label.Of("desk.hand_serving"), "F4")
		desk.sees(label.Of("desk.hand_empty"), "F8")
	})

	if list := desk.lists(o.ctx, "machines"); strings.Count(list, "m-") != 3 {
		t.Errorf("three computers are listed as\n%s", list)
	}
	for _, c := range []*installed{manager, desk} {
		log := filepath.Join(c.homeOf(serviceUser), "data", "log.db")
		for user, reads := range map[int]bool{serviceUser: true, firstUser: false, secondUser: false} {
			p, err := c.as(user, nil, "test", "-r", log)
			must(t, err)
			if (p.ExitCode() == 0) != reads {
				t.Errorf("%s: user %d can read the log: %t, want %t", c.name, user, !reads, reads)
			}
		}
		if _, err := os.Stat(filepath.Join(c.homeOf(firstUser), "okienko", "data", "log.db")); err == nil {
			t.Errorf("%s has a log in a user's home", c.name)
		}
	}
}
