package lab

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"syscall"

	"okienko/test/kit/lan"
)

// Computer is a simulated fresh machine: an empty home folder, a display, and an interface on an
// isolated network.
type Computer struct {
	*Display
	Name string
	Home string // the user's home folder

	lab       *Lab
	host      *lan.Host
	namespace string // the name of its network namespace
}

// Computers creates computers on a private network. It needs root. Call the returned function to
// remove the network after all its processes have exited.
func (l *Lab) Computers(names ...string) (map[string]*Computer, func(), error) {
	network, err := lan.New(1, names...)
	if err != nil {
		return nil, nil, err
	}

	computers := make(map[string]*Computer)
	for _, name := range names {
		c := &Computer{Name: name, Home: filepath.Join(l.Dir, name, "home"), lab: l, host: network.Host(name)}
		if err := errors.Join(os.MkdirAll(c.Home, 0o700), c.host.Inside(c.findNamespace)); err != nil {
			network.Close()
			return nil, nil, fmt.Errorf("make the computer %s: %w", name, err)
		}
		computers[name] = c
	}

	return computers, network.Close, nil
}

// findNamespace records the calling thread's network namespace. It must run inside the host.
func (c *Computer) findNamespace() (err error) {
	c.namespace, err = os.Readlink("/proc/thread-self/ns/net")
	return err
}

// Address returns the computer's IP address.
func (c *Computer) Address() string { return c.host.Address.String() }

// Dial connects from the computer. With Listen, it lets a test's client use the computer's network.
func (c *Computer) Dial(ctx context.Context, address string) (net.Conn, error) {
	return c.host.Dial(ctx, "tcp", address)
}

// Listen opens a listener on the computer.
func (c *Computer) Listen(address string) (net.Listener, error) { return c.host.Listen("tcp", address) }

// Connect gives the computer a screen and a Polish keyboard.
func (c *Computer) Connect(ctx context.Context, width, height int) (err error) {
	c.Display, err = c.lab.Display(c.Name, width, height)
	if err != nil {
		return err
	}
	_, err = c.lab.run(ctx, c.Env(), "setxkbmap", "pl")
	return err
}

// Launch starts a program without arguments, as if from its icon.
func (c *Computer) Launch(program string, env ...string) (*Process, error) {
	return c.Run(env, program)
}

// Run starts a command on the computer.
func (c *Computer) Run(env []string, program string, args ...string) (p *Process, err error) {
	env = append(append(c.Env(), "HOME="+c.Home, "XDG_CONFIG_HOME="+filepath.Join(c.Home, ".config")), env...)
	err = c.host.Inside(func() error {
		p, err = c.lab.Start(c.Name, env, program, args...)
		return err
	})
	return p, err
}

// TurnOff sends SIGTERM to all of the computer's processes, like a system shutdown, and waits for
// them to exit.
func (c *Computer) TurnOff(ctx context.Context) error {
	signalled := make(map[int]bool)
	return Until(ctx, c.Name+" to be off", func() bool {
		left := c.pids()
		for _, pid := range left {
			if !signalled[pid] {
				signalled[pid] = true
				_ = syscall.Kill(pid, syscall.SIGTERM) // it may have exited already
			}
		}
		return len(left) == 0
	})

}

// CutPower kills all of the computer's processes, like a power cut.
func (c *Computer) CutPower() {
	for _, pid := range c.pids() {
		_ = syscall.Kill(pid, syscall.SIGKILL)
	}
}

// pids returns the processes in the computer's network namespace. It excludes this process,
// whose main thread may have been left in that namespace.
func (c *Computer) pids() (pids []int) {
	all, _ := filepath.Glob("/proc/[0-9]*/ns/net")
	for _, path := range all {
		if space, err := os.Readlink(path); err == nil && space == c.namespace {
			if pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(filepath.Dir(path)))); pid != os.Getpid() {
				pids = append(pids, pid)
			}
		}
	}
	return pids
}
