package supervisor

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"okienko/internal/status/feed"
	"okienko/internal/sys/lock"
	"okienko/internal/sys/sleep"
	"okienko/internal/sys/version"
)

// Other processes observe and stop a [Supervisor] through its files in the data folder.

// status is the content of a supervisor's status file. The file has the hash on its first line and
// the problem on its second, followed by serviceMark if the supervisor is a service.
type status struct {
	settingsHash string       // see SettingsHash
	problem      feed.Trouble // why the member last ended
	service      bool         // the supervisor runs as an installed service
}

const serviceMark = "service\n"

func readStatus(data string) status {
	text, _ := os.ReadFile(filepath.Join(data, statusFile)) // a missing file gives the zero status
	hash, rest, _ := strings.Cut(string(text), "\n")
	problem, rest, _ := strings.Cut(rest, "\n")
	return status{settingsHash: hash, problem: feed.Trouble(problem), service: rest == serviceMark}
}

// SettingsHash returns a hash of the program's version and the files that a member reads at start-up.
// A member started with a different hash must be restarted.
func SettingsHash(files ...string) string {
	sum := sha256.New()
	fmt.Fprintln(sum, version.Text())
	for _, f := range files {
		text, err := os.ReadFile(f)
		fmt.Fprintln(sum, f, len(text), err == nil)
		sum.Write(text)
	}
	return hex.EncodeToString(sum.Sum(nil))
}

// IsSupervised reports whether a supervisor is running for this data folder, even if its window has
// closed.
func IsSupervised(data string) bool {
	path := filepath.Join(data, lockFile)
	if _, err := os.Stat(path); err != nil {
		return false
	}

	// A running supervisor holds this lock. It is taken here only to see whether it is free.
	held, err := lock.File(path)
	if err == nil {
		held.Close()
	}
	return errors.Is(err, lock.ErrTaken)
}

// IsRunByService reports whether the supervisor of this data folder runs as an installed service.
func IsRunByService(data string) bool { return IsSupervised(data) && readStatus(data).service }

// IsRunByWindow reports whether a window has started the supervisor of this data folder.
func IsRunByWindow(data string) bool { return IsSupervised(data) && !readStatus(data).service }

// LastTrouble returns why the member of a supervisor without a window last ended.
func LastTrouble(data string) feed.Trouble { return readStatus(data).problem }

// maxSuspendAttempts allows for the windows that start with the computer. Each starts a supervisor,
// which may take the folder after Suspend has stopped the member and before it has the lock.
const maxSuspendAttempts = 5

// Suspend stops the member of a data folder, and lets no supervisor start it until the result is closed.
func Suspend(ctx context.Context, data string) (io.Closer, error) {
	for attempt := 1; ; attempt++ {
		if err := Stop(ctx, data); err != nil {
			return nil, err
		}
		held, err := (&Supervisor{Data: data}).lockFolder()
		if !errors.Is(err, lock.ErrTaken) || attempt == maxSuspendAttempts {
			return held, err
		}
	}
}

// Stop stops the supervised member of this data folder and waits for it to exit. An installed
// service starts it anew a second later. A member without a supervisor is left alone.
func Stop(ctx context.Context, data string) error {
	if !IsSupervised(data) {
		return nil
	}

	request := filepath.Join(data, stopFile)
	if err := os.WriteFile(request, nil, 0o600); err != nil {
		return fmt.Errorf("ask the member to stop: %w", err)
	}

	ctx, cancel := context.WithTimeout(ctx, 2*stopTimeout)
	defer cancel()
	for IsSupervised(data) && stopRequested(data) { // a newly started supervisor deletes the request
		if ctx.Err() != nil {
			return errors.New("the member was asked to stop, but is still running")
		}
		sleep.For(ctx, pollInterval/5)
	}

	if err := os.Remove(request); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("the member has ended: %w", err)
	}
	return nil
}
