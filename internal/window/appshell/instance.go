package appshell

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"okienko/internal/machine/watchdog"
	"okienko/internal/sys/lock"
)

const (
	// requestsEvery is how often a window looks for a second start's request.
	requestsEvery = time.Second
	// raiseWithin is how long a second start waits for the first window, which may still be starting.
	raiseWithin = 10 * time.Second
	// answerEvery is how often it looks for the answer.
	answerEvery = 50 * time.Millisecond
)

// Instance keeps a program to one window for each machine file, user and desktop session. The first
// window holds a lock. A second start creates a request file, which the first removes once it has
// come forward.
type Instance struct {
	path string   // of both files, without the extension
	held *os.File // nil if the window runs without the lock
}

// Claim returns the program's instance, or reports that an earlier window has come forward instead.
// In doubt the program runs: if that window hangs, if the data folder cannot be written, and under a
// watchdog, which would only start it again.
func (s *Shell) Claim(window string) (i *Instance, raised bool) {
	i = s.instance(window)
	if os.MkdirAll(s.Machine.Data, 0o700) != nil || !i.heldByAnother() || watchdog.Watched() {
		return i, false
	}
	ctx, cancel := context.WithTimeout(context.Background(), raiseWithin)
	defer cancel()
	return i, i.ask(ctx)
}

func (s *Shell) instance(window string) *Instance {
	file, _ := filepath.Abs(s.File)
	owner := sha256.Sum256([]byte(session() + "\n" + file))
	return &Instance{path: filepath.Join(s.Machine.Data, fmt.Sprintf("%s-%x", window, owner[:6]))}
}

func (i *Instance) request() string { return i.path + ".raise" }

// heldByAnother takes the lock, or reports that another window has it.
func (i *Instance) heldByAnother() bool {
	var err error
	i.held, err = lock.File(i.path + ".window")
	return errors.Is(err, lock.ErrTaken)
}

// ask asks the first window to come forward, and reports whether it has. If that window ends
// meanwhile, this one takes its place.
func (i *Instance) ask(ctx context.Context) bool {
	yieldForeground()
	if os.WriteFile(i.request(), nil, 0o600) != nil {
		return false
	}
	defer os.Remove(i.request())
	ticker := time.NewTicker(answerEvery)
	defer ticker.Stop()
	for i.heldByAnother() {
		if !exists(i.request()) {
			return true
		}
		select {
		case <-ctx.Done():
			return false
		case <-ticker.C:
		}
	}
	return false
}

// Serve calls raise on the toolkit's thread for each second start, until ctx is done.
func (i *Instance) Serve(ctx context.Context, raise func()) {
	ticker := time.NewTicker(requestsEvery)
	defer ticker.Stop()
	for i.held != nil {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		if exists(i.request()) && onToolkit(ctx, raise) {
			_ = os.Remove(i.request()) // or else at the next look
		}
	}
}

// Release lets the next start open a window.
func (i *Instance) Release() {
	if i.held != nil {
		_ = i.held.Close()
	}
}
