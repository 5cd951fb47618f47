package e2e

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"okienko/cluster/joining"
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
	o.t.Cleanup(func() { o.all[at].CutPower(); _ = os.RemoveAll(root) })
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

// runs runs a command under an account, and returns what it printed. An error has the exit code and the command's complaint.
func (c *installed) runs(ctx context.Context, user int, command ...string) (string, error) {
	c.t.Helper()
	shell := []string{"sh", "-c", `exec "$@" >stdout 2>stderr`, "sh"}
	p, err := c.as(user, []string{"LC_ALL=C"}, append(shell, command...)...)
	must(c.t, err)
	select {
	case <-p.Ended():
	case <-ctx.Done():
		return "", fmt.Errorf("%q has not ended: %w", command, ctx.Err())
	}
	text, err := os.ReadFile(filepath.Join(c.homeOf(user), "stdout"))
	if code := p.ExitCode(); code != 0 {
		complaint, _ := os.ReadFile(filepath.Join(c.homeOf(user), "stderr")) // the shell may not have started
		err = fmt.Errorf("%q has ended with code %d: %s", command, code, complaint)
	}
	return string(text), err
}

// lists runs a subcommand that reads the office, as the service. A failure is only logged, since callers ask again.
func (c *installed) lists(ctx context.Context, order string) string {
	c.t.Helper()
	text, err := c.runs(ctx, serviceUser, c.member(), order, "machine.yaml")
	if err != nil {
		c.t.Logf("%s: %v", c.name, err)
	}
	return text
}

// listsUntil repeats a subcommand until a text occurs so many times in its output.
func (c *installed) listsUntil(order, want string, times int) {
	c.t.Helper()
	var last string
	err := lab.UntilSlowly(c.ctx, fmt.Sprintf("%q at %s to print %d of %q", order, c.name, times, want), func() bool {
		last = cmp.Or(c.lists(c.ctx, order), last)
		return strings.Count(last, want) == times
	})
	if err != nil {
		c.t.Fatalf("%v; it last printed %q", err, last)
	}
}

// awaits waits for a stage of the member's move to the service. A failure quotes the computer's warnings, since
// the one that explains it is minutes old by then, and no longer in the tail of the log.
func (c *installed) awaits(what string, ok func() bool) {
	c.t.Helper()
	err := lab.Until(c.ctx, what, ok)
	if err == nil {
		return
	}
	log, _ := os.ReadFile(c.o.lab.Log(c.name)) // readLogs reports a failure
	warnings := regexp.MustCompile(`level=(WARN|ERROR).*`).FindAllString(string(log), -1)
	c.t.Fatalf("%v; %s has warned:\n%s", err, c.name, strings.Join(slices.Compact(warnings), "\n"))
}

// keepsLogFromUsers checks that the service reads the member's log, and that no user does.
func (c *installed) keepsLogFromUsers() {
	c.t.Helper()
	read := []string{"head", "-c", "1", filepath.Join(c.homeOf(serviceUser), "data", "log.db")}
	if _, err := c.runs(c.ctx, serviceUser, read...); err != nil {
		c.t.Errorf("%s: the service cannot read its log: %v", c.name, err)
	}
	for _, user := range []int{firstUser, secondUser} {
		_, err := c.runs(c.ctx, user, read...)
		if err == nil || !strings.Contains(err.Error(), "Permission denied") {
			c.t.Errorf("%s: user %d reads the log with the error %v, want permission denied", c.name, user, err)
		}
		own := filepath.Join(c.homeOf(user), "okienko", "data", "log.db")
		if info, err := os.Stat(own); err == nil {
			c.t.Errorf("%s has %s, written at %v; want no log in a user's home", c.name, own, info.ModTime())
		}
	}
}

// The handbook's "Several accounts". Management was installed before its package had a service; the desk is new.
func TestEveryAccountWorksAndNoneReadsTheMembersSecrets(t *testing.T) {
	t.Parallel()
	o := emptyComputers(t)
	o.lab.SpeedUpVoterChanges()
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
		manager.awaits("the keys to be marked as open", func() bool { // the warning may come first, and only marked keys move
			_, isMarked := joining.FolderIn(filepath.Join(manager.home, "okienko", "data")).OpenKeys()
			return isMarked
		})
	})
	o.step("restart that computer", func() {
		must(t, o.all[manager.name].TurnOff(manager.ctx))
		manager.startsService()
		usersService()
		manager.start()
		manager.awaits("the member to have moved", func() bool {
			pass, _ := os.ReadFile(filepath.Join(manager.home, "okienko", "data", "identity", "pass.der"))
			return len(pass) > 0
		})
		manager.awaits("the window to start with the new keys", func() bool {
			log, _ := os.ReadFile(o.lab.Log(manager.name))
			_, since, _ := strings.Cut(string(log), "has replaced the keys")
			return strings.Contains(since, "msg=started")
		})
		manager.signsInAsFounder()
		manager.choosesPIN("904172") // the old keys were open to other accounts, so the old PIN may be known
		manager.seesComputers()
		if !manager.seesGone(manager.ctx, label.AfterValue(2, "accounts.alarm_open")) {
			t.Fatalf("the warning stays; the window shows %q", manager.LastText())
		}
		manager.keepsLogFromUsers()
	})
	o.step("add a desk that stays on", func() {
		desk.startsService()
		manager.admits(desk.newcomer, machines.Desk, manager.saysItStaysOn)
		desk.sees(label.Of("desk.title_sign_in"))
		desk.listsUntil("status", "settled: true", 1)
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
	o.step("find three computers listed", func() { desk.listsUntil("machines", "\nm-", 3) })
	o.step("find the logs closed to users", func() {
		manager.keepsLogFromUsers()
		desk.keepsLogFromUsers()
	})
}
