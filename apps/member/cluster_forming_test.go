package main

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
	"okienko/internal/sys/version"
	"okienko/test/kit/loopback"
	"okienko/test/kit/suite"
)

// The tests of this package run the program as real processes, each on a simulated computer with
// its own folder. Their helpers read as sentences: c.must("new") runs a subcommand that has to
// succeed, c.refuses(why, "run") one that has to fail, and c.says(p, pattern) waits for output.

// asProgram makes the test binary act as the program under test. This gives real processes, with
// the race detector if the test has it.
const asProgram = "OKIENKO_TEST_AS_PROGRAM"

func TestMain(m *testing.M) {
	if os.Getenv(asProgram) != "" {
		main()
		os.Exit(0)
	}
	os.Exit(m.Run())
}

// timeout bounds each wait for a state.
const timeout = 60 * time.Second

// computer is a machine with its machine file and data folder.
type computer struct {
	t    *testing.T
	name string
	dir  string
	file string

	program string // if empty, this test's
	env     []string
}

func newComputer(t *testing.T, name string) *computer {
	t.Helper()
	dir := t.TempDir()
	c := &computer{t: t, name: name, dir: dir, file: filepath.Join(dir, "machine.yaml")}
	address := loopback.Address()
	if err := os.WriteFile(c.file, []byte("listen: "+address+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return c
}

// program is a running process on a computer.
type program struct {
	*exec.Cmd
	in io.WriteCloser

	mu      sync.Mutex // guards what follows
	said    strings.Builder
	changed chan struct{}
	ended   chan struct{}
}

// start starts the program with a subcommand. The flags precede the machine file.
func (c *computer) start(order string, flags ...string) *program {
	c.t.Helper()
	return c.launch(order, append(flags, c.file)...)
}

// launch is like start, without the machine file.
func (c *computer) launch(order string, args ...string) *program {
	c.t.Helper()
	p := &program{changed: make(chan struct{}), ended: make(chan struct{})}
	p.Cmd = exec.Command(cmp.Or(c.program, os.Args[0]), append([]string{order}, args...)...)
	p.Env = append(append(os.Environ(), asProgram+"=1"), c.env...)
	p.Dir = c.dir

	out, err := p.StdoutPipe()
	if err != nil {
		c.t.Fatal(err)
	}
	p.Stderr = p.Stdout
	p.in, err = p.StdinPipe()
	if err != nil {
		c.t.Fatal(err)
	}
	if err := p.Start(); err != nil {
		c.t.Fatal(err)
	}
	go p.listen(out)

	c.t.Cleanup(func() {
		_ = p.Process.Signal(syscall.SIGTERM)
		select {
		case <-p.ended:
		case <-time.After(timeout):
			_ = p.Process.Kill()
			c.t.Errorf("%s %s does not end", c.name, order)
		}
		if said := p.text(); c.t.Failed() || strings.Contains(said, "DATA RACE") || strings.Contains(said, "panic:") {
			c.t.Errorf("%s %s said:\n%s", c.name, order, said)
		}
	})
	return p
}

// listen collects the program's output until it ends.
func (p *program) listen(out io.Reader) {
	lines := bufio.NewScanner(out)
	for lines.Scan() {
		p.mu.Lock()
		p.said.WriteString(lines.Text() + "\n")
		close(p.changed)
		p.changed = make(chan struct{})
		p.mu.Unlock()
	}
	_ = p.Wait()
	close(p.ended)
}

func (p *program) text() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.said.String()
}

// says waits until the program's output matches pattern, and returns the last submatch, or the
// whole match if there is none.
func (c *computer) says(p *program, pattern string) string {
	c.t.Helper()
	wanted := regexp.MustCompile(pattern)
	ctx, cancel := context.WithTimeout(c.t.Context(), timeout)
	defer cancel()

	for {
		p.mu.Lock()
		text, changed := p.said.String(), p.changed
		p.mu.Unlock()
		if found := wanted.FindStringSubmatch(text); found != nil {
			return found[len(found)-1]
		}
		select {
		case <-changed:
		case <-p.ended:
			if !wanted.MatchString(p.text()) {
				c.t.Fatalf("%s ended and has not said %q:\n%s", c.name, pattern, p.text())
			}
		case <-ctx.Done():
			c.t.Fatalf("%s has not said %q:\n%s", c.name, pattern, text)
		}
	}
}

// does runs a subcommand to completion and returns its output.
func (c *computer) does(order string, flags ...string) (said string, ok bool) {
	c.t.Helper()
	p := c.start(order, flags...)
	select {
	case <-p.ended:
	case <-time.After(timeout):
		c.t.Fatalf("%s %s does not end:\n%s", c.name, order, p.text())
	}
	return p.text(), p.ProcessState.Success()
}

func (c *computer) must(order string, flags ...string) string {
	c.t.Helper()
	said, ok := c.does(order, flags...)
	if !ok {
		c.t.Fatalf("%s %s: %s", c.name, order, said)
	}
	return said
}

// refuses expects a subcommand to fail with the given reason.
func (c *computer) refuses(why, order string, flags ...string) {
	c.t.Helper()
	if said, ok := c.does(order, flags...); ok || !strings.Contains(said, why) {
		c.t.Errorf("%s %s %v, ok = %t: %q is not in\n%s", c.name, order, flags, ok, why, said)
	}
}

func TestAnOfficeOfRealProcesses(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	office, err := os.ReadFile("../../examples/lesznowola/office.yaml")
	if err != nil {
		t.Fatal(err)
	}
	back, front, hall := newComputer(t, "back office"), newComputer(t, "front door"), newComputer(t, "hall")
	back.refuses("There is no such file", "new", "-anyway")
	back.refuses("pass -empty", "new", "-anyway")
	back.refuses(`has no "id"`, "keys")
	if err := os.WriteFile(filepath.Join(back.dir, "office.yaml"), office, 0o600); err != nil {
		t.Fatal(err)
	}
	back.refuses("belongs to no office yet", "run")
	back.refuses("-empty cannot be used", "new", "-anyway", "-empty")
	if said := back.must("new", "-anyway", "-name", "back office"); !strings.Contains(said, "AGE-SECRET-KEY-1 ") {
		t.Fatalf("no recovery key is shown:\n%s", said)
	}
	back.refuses("-set-aside", "new", "-anyway")
	member := back.start("run")
	back.says(member, "running")

	// Join with the invitation text, read from an answer file.
	inviting := back.start("invite", "-name", "front door", "-role", "kiosk")
	text := back.says(inviting, "(OKIENKO:[0-9A-Z-]+)")
	front.refuses("incomplete or mistyped", "join", "-invitation", text[:len(text)-2])
	answers := filepath.Join(front.dir, "answers.yaml")
	if err := os.WriteFile(answers, []byte("invitation: "+text+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	front.must("join", "-answers", answers)
	back.says(inviting, `"front door" has joined`)
	entrance := front.start("run")
	front.says(entrance, "running")
	hall.refuses("Another machine has joined", "join", "-invitation", text)

	// Join with the short code and a comparison of digits.
	inviting = back.start("invite", "-name", "hall", "-role", "hall", "-keeps-log=true")
	code, at := back.says(inviting, "Code: ([0-9A-Z-]+)"), back.says(inviting, "At: (\\S+)")
	hall.refuses("typing mistake", "join", "-code", code[:len(code)-1]+"U", "-at", at)
	joining := hall.start("join", "-code", code, "-at", at)
	here, there := back.says(inviting, "Digits: ([0-9 ]+)"), hall.says(joining, "Digits: ([0-9 ]+)")
	if here != there {
		t.Errorf("the screens show %s and %s", here, there)
	}
	fmt.Fprintln(inviting.in, "y") // neither yes nor no, so the question is repeated
	fmt.Fprintln(inviting.in, "yes")
	back.says(inviting, `"hall" has joined`)
	hall.says(joining, "has joined as \"hall\"")
	hall.says(hall.start("run"), "running")

	hall.refuses("run the command on a manager's computer", "invite", "-name", "another")

	// All three hold the log.
	for _, c := range []*computer{back, front, hall} {
		c.until("is in touch", func() bool {
			said, ok := c.does("status")
			return ok && strings.Contains(said, "current: true")
		})
	}
	if said, want := hall.must("version"), "okienko-member "+version.Text(); !strings.Contains(said, want) {
		t.Errorf("the program says %q, want it to contain %q", said, want)
	}
	list := hall.must("machines")
	for _, name := range []string{"back office", "front door", "hall"} {
		if !strings.Contains(list, name) {
			t.Errorf("the hall does not know of the %s:\n%s", name, list)
		}
	}
	if n := strings.Count(list, version.Text()); n != 3 {
		t.Errorf("%d machines have said their version:\n%s", n, list)
	}
	id := regexp.MustCompile(`(m-[0-9a-f]{16})\s+front door`).FindStringSubmatch(list)
	if id == nil {
		t.Fatalf("no id in\n%s", list)
	}
	front.refuses("not_allowed", "revoke", "-machine", id[1])
	back.must("revoke", "-machine", id[1])
	front.says(entrance, "removed: "+id[1])
	<-entrance.ended
	if got, want := entrance.ProcessState.ExitCode(), supervisor.ExitCode(feed.Removed); got != want {
		t.Errorf("a removed machine's member ends with %d and not with %d", got, want)
	}
	front.refuses("join -set-aside", "run")

	// It rejoins under another name.
	inviting = back.start("invite", "-name", "front door", "-role", "kiosk")
	text = back.says(inviting, "(OKIENKO:[0-9A-Z-]+)")
	front.must("join", "-set-aside", "-invitation", text)
	front.says(front.start("run"), "running")
	front.until("is back", func() bool {
		said, ok := front.does("status")
		return ok && strings.Contains(said, "current: true") && !strings.Contains(said, id[1])
	})
}

// until polls until ok returns true, and fails the test after timeout.
func (c *computer) until(what string, ok func() bool) {
	c.t.Helper()
	for end := time.Now().Add(timeout); !ok(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			c.t.Fatalf("%s, in vain: it %s", c.name, what)
		}
	}
}
