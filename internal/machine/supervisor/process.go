package supervisor

import (
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"okienko/internal/status/feed"
)

// Program is the file name of the member program, which is next to the window's.
const Program = "okienko-member"

// Supervise is the subcommand that runs the member under a Supervisor.
const Supervise = "supervise"

// supervised is a member that this window has started, under a supervisor.
type supervised struct {
	supervisor *os.Process
	window     io.Closer    // closing it signals that the window is gone
	ended      <-chan error // receives the exit status
}

// start starts a supervisor, which starts the member.
func (l *Launcher) start() (supervised, error) {
	program, err := l.program()
	if err != nil {
		return supervised{}, err
	}

	command := exec.Command(program, Supervise, l.File)
	command.Stderr = os.Stderr
	detach(command)
	window, err := command.StdinPipe() // closes when this process exits for any reason
	if err == nil {
		err = command.Start()
	}
	if err != nil {
		return supervised{}, err
	}

	ended := make(chan error, 1)
	go func() { ended <- command.Wait() }()
	return supervised{supervisor: command.Process, window: window, ended: ended}, nil
}

// end stops the supervisor and its member. If they do not stop in time, it terminates the
// supervisor.
func (s supervised) end(data string) {
	ctx, cancel := context.WithTimeout(context.Background(), stopTimeout+stopTimeout/5)
	defer cancel()

	for ctx.Err() == nil {
		_ = Stop(ctx, data) // retried: a new supervisor may not hold the lock yet
		select {
		case <-s.ended:
			return
		case <-time.After(pollInterval / 5):
		}
	}

	_ = askToEnd(s.supervisor)
	<-s.ended
}

// problemOf returns the problem that a process's exit status reports.
func problemOf(err error) feed.Trouble {
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return TroubleOf(exit.ExitCode())
	}
	return feed.NoTrouble // a requested stop
}

func (l *Launcher) program() (string, error) {
	if l.Program != "" {
		return l.Program, nil
	}
	return SiblingPath(Program)
}

// SiblingPath returns the path of a program in the same folder as the running program.
func SiblingPath(name string) (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	return exec.LookPath(filepath.Join(filepath.Dir(self), name))
}
