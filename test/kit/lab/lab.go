package lab

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Lab is a set of processes with a folder of their own. Close ends them all.
type Lab struct {
	Dir string // pictures, logs and sounds
	// DiscardsPictures is for a folder that nobody will look into.
	DiscardsPictures bool

	env        []string
	ocr        *tesseract
	headphones string // the sink that a kiosk's machine file names; none if empty

	mu    sync.Mutex // guards what follows
	procs []*Process
}

// Missing names the programs that the lab needs and that are not installed.
func Missing() []string {
	var missing []string
	for _, p := range []string{"Xvfb", "xdotool", "xrandr", "pulseaudio", "parec", "tesseract", "openbox", "xmessage", "setxkbmap", "espeak-ng"} {
		if _, err := exec.LookPath(p); err != nil {
			missing = append(missing, p)
		}
	}
	return missing
}

// New makes a lab that keeps everything below dir.
func New(dir string) (*Lab, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}

	home := filepath.Join(dir, "home")
	if err := os.MkdirAll(filepath.Join(home, ".cache"), 0o700); err != nil {
		return nil, fmt.Errorf("make the lab's folder: %w", err)
	}
	env := append(os.Environ(),
		"HOME="+home, "XDG_RUNTIME_DIR="+home,
		"DBUS_SESSION_BUS_ADDRESS=disabled:",             // do not start a lingering daemon
		"PULSE_SERVER=unix:"+filepath.Join(home, "none"), // no sound without a Sound, whatever this machine has
		"LIBGL_ALWAYS_SOFTWARE=1",
		"LC_CTYPE=C.UTF-8", // or no window is found by a title that is not ASCII
	)
	return &Lab{Dir: dir, ocr: &tesseract{dir: home}, headphones: headphones, env: env}, nil
}

// OnScreen returns a lab whose programs use the user's real display and sound.
func OnScreen(dir string) (*Lab, error) {
	l, err := New(dir)
	if err != nil {
		return nil, err
	}
	sink, _ := exec.Command("pactl", "get-default-sink").Output() // without it, the kiosk looks for itself
	l.env = os.Environ()
	l.headphones = strings.TrimSpace(string(sink))
	return l, nil
}

// Close stops all processes, newest first.
func (l *Lab) Close() {
	l.mu.Lock()
	procs := l.procs
	l.procs = nil
	l.mu.Unlock()

	for _, proc := range slices.Backward(procs) {
		proc.Stop()
	}
	l.ocr.stop()
}

// Process is one program of the lab.
type Process struct {
	Name string
	cmd  *exec.Cmd
	done chan struct{}
	err  error // valid after done
}

// Start starts a program; what it prints goes to NAME.log in the lab's folder.
func (l *Lab) Start(name string, env []string, program string, args ...string) (*Process, error) {
	return l.StartWith(name, env, nil, nil, program, args...)
}

// StartWith is like Start, and gives the program a standard input and output, unless they are nil.
func (l *Lab) StartWith(name string, env []string, in, out *os.File, program string, args ...string) (*Process, error) {
	log, err := os.OpenFile(l.Log(name), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	defer log.Close()

	cmd := exec.Command(program, args...)
	cmd.Env = append(append([]string(nil), l.env...), env...)
	cmd.Stdout, cmd.Stderr = log, log
	if in != nil {
		cmd.Stdin = in
	}
	if out != nil {
		cmd.Stdout = out
	}

	setProcessGroup(cmd)
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("start %s: %w", name, err)
	}
	return l.track(name, cmd), nil
}

// track waits in the background for a command that has started, and registers it for Close.
func (l *Lab) track(name string, cmd *exec.Cmd) *Process {
	p := &Process{Name: name, cmd: cmd, done: make(chan struct{})}
	go func() {
		p.err = cmd.Wait()
		close(p.done)
	}()

	l.mu.Lock()
	defer l.mu.Unlock()
	l.procs = append(l.procs, p)
	return p
}

// Log returns the path of a process's output file.
func (l *Lab) Log(name string) string { return filepath.Join(l.Dir, name+".log") }

// Kill ends a process at once, as a crash would.
func (p *Process) Kill() {
	_ = p.cmd.Process.Kill()
	<-p.done
}

// stopTimeout is the timeout for a clean exit. It covers the ten seconds that a window allows its
// member, plus the window's own shutdown.
const stopTimeout = 20 * time.Second

// dumpTimeout is the timeout for a stack dump.
const dumpTimeout = 5 * time.Second

// Stop sends SIGTERM. If the process does not exit, Stop makes it dump its stacks to its log and
// kills it.
func (p *Process) Stop() {
	if p.signalAndWait(syscall.SIGTERM, stopTimeout) || p.signalAndWait(syscall.SIGQUIT, dumpTimeout) {
		return
	}
	p.Kill()
}

// DumpStacks makes a misbehaving process dump its stacks to its log, and terminates it.
func (p *Process) DumpStacks() {
	if !p.signalAndWait(syscall.SIGQUIT, dumpTimeout) {
		p.Kill()
	}
}

// signalAndWait sends a signal and reports whether the process exits in time.
func (p *Process) signalAndWait(signal os.Signal, within time.Duration) bool {
	_ = p.cmd.Process.Signal(signal)
	select {
	case <-p.done:
		return true
	case <-time.After(within):
		return false
	}
}

// Pid returns the process ID.
func (p *Process) Pid() int { return p.cmd.Process.Pid }

// Ended returns a channel that is closed when the process exits.
func (p *Process) Ended() <-chan struct{} { return p.done }

// ExitCode waits for the process and returns its exit code.
func (p *Process) ExitCode() int {
	<-p.done
	return p.cmd.ProcessState.ExitCode()
}

// run runs a command to completion and returns its output.
func (l *Lab) run(ctx context.Context, env []string, program string, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = append(append([]string(nil), l.env...), env...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		return out, fmt.Errorf("%s %v: %w: %s", program, args, err, out)
	}
	return out, nil
}

// errTimeout is wrapped when a wait times out.
var errTimeout = errors.New("timed out")

// Until polls until ok returns true or ctx is done. Tests use it to wait for other processes. what
// completes the error message "waited for ...".
func Until(ctx context.Context, what string, ok func() bool) error {
	return poll(ctx, 50*time.Millisecond, what, ok)
}

// UntilSlowly is like Until for a costly check, such as one that starts a program. Asking often would take the
// processor from what the test waits for.
func UntilSlowly(ctx context.Context, what string, ok func() bool) error {
	return poll(ctx, 300*time.Millisecond, what, ok)
}

func poll(ctx context.Context, pause time.Duration, what string, ok func() bool) error {
	for !ok() {
		select {
		case <-ctx.Done():
			return fmt.Errorf("waited for %s: %w", what, errTimeout)
		case <-time.After(pause):
		}
	}
	return nil
}
