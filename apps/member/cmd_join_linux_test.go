package main

import (
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/test/kit/buildings"
	"okienko/test/kit/lan"
	"okienko/test/kit/suite"
)

// networked is a computer whose programs run in a network namespace.
type networked struct {
	*computer
	host *lan.Host
}

func newNetworked(t *testing.T, host *lan.Host) networked {
	c := networked{newComputer(t, host.Name), host}
	succeed(t, os.WriteFile(c.file, []byte("listen: "+c.address()+"\n"), 0o600))
	return c
}

func (c networked) address() string { return net.JoinHostPort(c.host.Address.String(), "7411") }

// start is like computer.start, in the computer's network.
func (c networked) start(order string, flags ...string) (p *program) {
	succeed(c.t, c.host.Inside(func() error {
		p = c.computer.start(order, flags...)
		return nil
	}))
	return p
}

// finish runs a subcommand to its end, and returns its output and whether it has succeeded.
func (c networked) finish(order string, flags ...string) (said string, ok bool) {
	p := c.start(order, flags...)
	<-p.ended
	return p.text(), p.ProcessState.Success()
}

// must is like computer.must, in the computer's network.
func (c networked) must(order string, flags ...string) string {
	c.t.Helper()
	said, ok := c.finish(order, flags...)
	if !ok {
		c.t.Fatalf("%s fails to %s:\n%s", c.name, order, said)
	}
	return said
}

// foundOn makes an office of managers' computers, and runs their members.
func foundOn(members []networked) {
	first := members[0]
	first.must("new", "-anyway", "-empty")
	first.says(first.start("run"), "running")
	for _, c := range members[1:] {
		inviting := first.start("invite", "-name", c.name, "-role", "admin")
		c.must("join", "-invitation", first.says(inviting, "(OKIENKO:[0-9A-Z-]+)"))
		c.says(c.start("run"), "running")
	}
}

// inviteScreen returns a running invitation whose code the computer's own member has made. A member that
// has only just joined leaves that to another, until it has the office's key.
func (c networked) inviteScreen(name string) (inviting *program) {
	c.until("makes a code", func() bool {
		inviting = c.start("invite", "-name", name, "-role", "hall", "-keeps-log=false")
		return c.says(inviting, `At: (\S+)`) == c.address()
	})
	return inviting
}

// joinByCode types the code of maker at the screen, and confirms the digits.
func (screen networked) joinByCode(maker networked, at string) {
	inviting := maker.inviteScreen(screen.name)
	joins := screen.start("join", "-code", maker.says(inviting, `Code: (\S+)`), "-at", at)

	const digits = `Digits: (\d+ \d+)`
	if here, there := screen.says(joins, digits), maker.says(inviting, digits); here != there {
		screen.t.Fatalf("%s shows the digits %s, and %s shows %s", screen.name, here, maker.name, there)
	}
	_, err := io.WriteString(inviting.in, "yes\n")
	succeed(screen.t, err)
	screen.says(joins, "has joined")
	<-joins.ended
}

func TestScreensInAnotherBuildingJoinThroughOnePort(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	if os.Getuid() != 0 {
		t.Skip("only root can make network namespaces")
	}
	t.Parallel()
	near, err := lan.New(1, "a", "b", "c", "router")
	succeed(t, err)
	t.Cleanup(near.Close)
	far, err := near.SecondNetwork(2, "router", "s1", "s2", "s3", "s4")
	succeed(t, err)
	t.Cleanup(far.Close)

	var members, screens []networked
	for _, host := range near.Hosts[:3] {
		members = append(members, newNetworked(t, host))
	}
	for _, host := range far.Hosts[1:] {
		screens = append(screens, newNetworked(t, host))
	}
	foundOn(members)
	outside := buildings.Forward(t, far.Host("router"), members[1].address()).Address()

	for i, maker := range members {
		screens[i].joinByCode(maker, outside)
	}

	// The last screen first tries a code that nobody has made, and then an answer file.
	last := screens[3]
	unknown, err := joining.NewShortCode(strings.NewReader("any code"))
	succeed(t, err)
	if said, _ := last.finish("join", "-code", unknown.String(), "-at", outside); !strings.Contains(said, "mistyped or no longer valid") {
		t.Errorf("an unknown code: got %q, want it called mistyped or no longer valid", said)
	}

	file := filepath.Join(t.TempDir(), "answers.yaml")
	text := members[2].must("invite", "-name", "screen", "-role", "hall", "-keeps-log=false", "-places", "1")
	succeed(t, os.WriteFile(file, []byte(text), 0o600))
	answers, err := config.ReadAnswerFile(file)
	answers.Name = "Gminna Biblioteka Publiczna, filia w Łazach, przy wejściu"
	answers.At = []string{outside}
	succeed(t, err, os.WriteFile(file, []byte(config.FormatAnswerFile(answers)), 0o600))
	last.must("join", "-answers", file)

	for _, screen := range screens {
		screen.until("sees the office through the port", func() bool {
			said, _ := screen.finish("machines")
			return strings.Contains(said, answers.Name)
		})
	}
}
