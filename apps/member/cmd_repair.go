package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"runtime/debug"
	"strings"
	"time"

	"okienko/cluster/member"
	"okienko/internal/machine/config"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
	"okienko/internal/sys/disk"
)

// The store is the member's copy of the office's log on disk. A damaged store can crash the process
// that reads it. So the member checks and repairs its store by starting this program again with a
// hidden subcommand (an "order"), such as member.OrderCheck. The child reports through its exit
// code and its first line of output.
//
// A failure is either damage, or only means that the files cannot be used now, as on a full disk.
// member.NotDamage returns a Fault for the second kind, and nil otherwise. The difference matters
// because a store that stays damaged is set aside (renamed and no longer used), while an
// inaccessible store may be intact and must stay in place.

// storeSubcommand returns the hidden subcommand that the child process runs. Its argument is the
// data folder instead of a machine file.
func storeSubcommand(order string) func(*flag.FlagSet) func(context.Context, string) error {
	return withoutFlags(func(_ context.Context, dir string) error {
		err := member.DoOrder(order, dir)
		if inaccessible := member.NotDamage(dir, err); inaccessible != nil {
			return &fileAccessError{err, inaccessible.Trouble}
		}
		return err
	})
}

// fileAccessError is the error of a store subcommand that could not access the files. It gives only
// the cause; the parent process adds the rest.
type fileAccessError struct {
	error
	problem feed.Trouble
}

// diskErrorClasses maps the problems that a store subcommand reports by its exit code to kinds of
// disk error. Any other failure counts as damage.
var diskErrorClasses = map[feed.Trouble]disk.ErrorClass{
	feed.DiskFull: disk.Full, feed.DataInaccessible: disk.Inaccessible,
}

// inChildProcess runs a store subcommand in a child process. An error describes the store, unless
// its disk.ErrorClass shows that the store could not be examined.
func inChildProcess(ctx context.Context, dir, order string) error {
	self, err := os.Executable()
	if err != nil {
		return fmt.Errorf("find this program: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, member.CheckFor)
	defer cancel()

	out, err := exec.CommandContext(ctx, self, order, dir).CombinedOutput()
	if err == nil {
		return nil
	}
	exit, hasStarted := errors.AsType[*exec.ExitError](err)
	if !hasStarted { // as during an update
		return disk.RemoteError(err.Error(), disk.Inaccessible)
	}
	return childFailure(order, firstLine(out), exit.ExitCode(), exit.UserTime())
}

// childFailure returns the error of a store subcommand that has failed. message is its first line of
// output, and computed is the processor time that it used.
func childFailure(order, message string, exitCode int, computed time.Duration) error {
	// A child that fails or crashes says why, so a silent one was killed. The exit code cannot show
	// that, since a killed process ends with 1 on Windows.
	if message == "" {
		if computed > member.CheckFor/2 {
			return fmt.Errorf("%s was stuck in a loop", order)
		}
		return disk.RemoteError(order+" was ended before it had finished; the disk may be slow", disk.Inaccessible)
	}

	if class, known := diskErrorClasses[supervisor.TroubleOf(exitCode)]; known {
		return disk.RemoteError(message, class)
	}
	return errors.New(message)
}

// checkInChildProcess reads the whole store in a child process, and changes nothing.
func checkInChildProcess(ctx context.Context, dir string) error {
	if aside, lost := member.WasSetAside(dir); lost {
		return &member.Fault{
			Trouble: feed.BeingRepaired, What: dir, Err: fmt.Errorf("the store was set aside in %s: %s", aside.Where, aside.Why),
			Remedy: "Start the member and leave it running. It reloads its data as soon as the other members answer.",
		}
	}
	err := inChildProcess(ctx, dir, member.OrderCheck)
	if inaccessible := member.NotDamage(dir, err); inaccessible != nil {
		return inaccessible
	}
	if err != nil {
		return &member.Fault{
			Trouble: feed.DataDamaged, What: dir, Err: err,
			Remedy: "The other members are not affected. Start this member: it repairs its data, or reloads it from them.",
		}
	}
	return nil
}

// repairStore checks and repairs the store before the member opens it, and returns the state if it
// was loaded meanwhile. A store that cannot be repaired is quarantined. That is not an error here:
// the later steps of the start deal with the missing store.
func repairStore(ctx context.Context, m config.Machine, log *slog.Logger) (*member.Preloaded, error) {
	gc := debug.SetGCPercent(-1) // nearly all that is allocated meanwhile is the state, and stays
	defer debug.SetGCPercent(gc)

	// damage is what was found wrong, if anything. err is set if the damage remains, or if the
	// store could not be examined.
	preloaded, damage, err := member.MendAndLoad(m.Data, func(order string) error { return inChildProcess(ctx, m.Data, order) })
	var inaccessible *member.Fault
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case errors.As(err, &inaccessible):
		return nil, inaccessible
	case err != nil:
		recordDamage(m.Data, log)
		quarantined, moveErr := member.SetAside(m.Data, m.ID, err, time.Now())
		if moveErr != nil {
			return nil, fmt.Errorf("set the store aside: %w", errors.Join(moveErr, err))
		}
		log.Error("the store cannot be used and was set aside; tickets that only this machine had are lost to the office", "why", err, "where", quarantined.Where)
	case damage != nil:
		recordDamage(m.Data, log)
		log.Warn("the store was damaged and has been repaired", "why", damage)
	}
	return preloaded, nil
}

// finishRecovery completes a requested recovery, by which the office goes on from this machine's
// data alone after most of its members were lost. It does nothing if none was requested. A failed
// recovery changes nothing, so it is only logged, unless another process is using the store.
func finishRecovery(c member.Config, log *slog.Logger) error {
	old, err := member.CarryOut(c)
	var fault *member.Fault
	switch {
	case errors.As(err, &fault) && fault.Trouble == feed.InUse:
		return err
	case err != nil:
		log.Error("the requested rescue of the office failed", "error", err)
	case old != "":
		log.Warn("the office was rescued, with this machine as its only voter", "old store", old)
	}
	return nil
}

func firstLine(b []byte) string {
	line, _, _ := strings.Cut(strings.TrimSpace(string(b)), "\n")
	return line
}

// recordDamage leaves a note in the data folder, so that the manager is told about the damage.
func recordDamage(dir string, log *slog.Logger) {
	if err := member.NoteDamage(dir, time.Now()); err != nil {
		log.Warn("the damage could not be recorded for the manager", "error", err)
	}
}
