package main

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/cluster/member/voters"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/rejoin"
	"okienko/internal/machine/secrets"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
	"okienko/internal/sys/clock"
	"okienko/internal/sys/logfile"
	"okienko/internal/sys/power"
	"okienko/internal/sys/version"
	"okienko/office/plan"
)

// This file has the subcommand run, which is the member itself: the process that stores a copy of
// the office's log. It goes through runMember, runOnce and runConfigured. The other subcommands
// share readSettings. The machine file configures this computer, and the office file describes the
// office's services, desks and hours (the plan).

// settings is this machine's configuration, as read from its files.
type settings struct {
	machine         config.Machine
	office          plan.Plan
	identity        *cluster.Identity
	credentialStore cluster.CredentialStore
}

// readSettings loads the machine file, the machine's identity and, on a member, the office file. If
// the office file has mistakes, it returns the other settings along with the error.
//
// After each step, [member.NotDamage] picks out the errors that may pass, such as a full disk. They
// are returned as a [member.Fault], which lets runMember try again.
func readSettings(file string) (settings, error) {
	var s settings
	var err error
	s.machine, err = config.ReadMachine(file)
	if inaccessible := member.NotDamage(file, err); inaccessible != nil {
		return s, inaccessible
	}
	if err != nil {
		return s, err
	}

	// A borrowed identity is this account's copy of the keys of the computer's system service. The
	// copy may be outdated, so it is refreshed first.
	if _, borrowed := identity.Borrowed(s.machine.Data); borrowed {
		_ = accounts.FolderOf(file).SyncAccount(s.machine) // the old keys may still do
	}
	if err := s.loadIdentity(); err != nil {
		return s, err
	}

	// The incarnation is a number that rises with each rescue or restore of the office. The
	// identity needs the newest one that the data folder knows.
	known, err := joining.Known(s.machine.Data)
	if inaccessible := member.NotDamage(s.machine.Data, err); inaccessible != nil {
		return s, inaccessible
	}
	if err != nil {
		return s, err
	}
	s.identity.SetIncarnation(known)

	if s.machine.Member {
		s.office, err = s.machine.ReadOffice()
		if inaccessible := member.NotDamage(s.machine.Office, err); inaccessible != nil {
			return s, inaccessible
		}
	}
	return s, err
}

func (s *settings) loadIdentity() (err error) {
	s.identity, s.credentialStore, err = identity.Load(&s.machine)
	if err != nil {
		return identityFault(s.machine, s.credentialStore.Folder, err)
	}
	return nil
}

// identityFault explains why the machine's identity cannot be loaded. folder holds its credentials,
// and is empty if the keys folder was unreadable.
func identityFault(m config.Machine, folder joining.Folder, err error) error {
	f := &member.Fault{Trouble: feed.KeysUnreadable, What: string(folder), Err: err}
	switch f.What {
	case "":
		f.What, f.Remedy = m.Keys, "Create the keys with \"okienko-member keys\", or copy them to this machine."
	case m.Identity:
		f.Remedy = "This machine belongs to no office yet. Create an office with \"okienko-member new\", or join one with \"okienko-member join\"."
	default:
		f.Remedy = "Move this folder away to use the original certificate. If the office's key was changed since, join again with a code."
	}
	if inaccessible := member.NotDamage(f.What, err); inaccessible != nil {
		return inaccessible
	}
	return f
}

// settleVariable names the environment variable that shortens the time before voters change, from
// minutes to a duration such as "2s". It is for tests and rehearsals.
const settleVariable = "OKIENKO_SETTLE"

// configure builds the configuration of this machine's member from the machine file.
func configure(file string) (settings, member.Config, error) {
	s, err := readSettings(file)
	log := logfile.New(s.machine.Data, logName)

	// The log has the plan, so mistakes in the office file do not stop a member that has a log.
	if mistakes, ok := errors.AsType[config.Mistakes](err); ok && s.identity != nil && member.HasLog(s.machine.Data) {
		log.Warn("the office file has errors and is ignored; \"okienko-member check\" lists them", "mistakes", mistakes.Positions())
		s.office = plan.Plan{}
		err = nil
	}
	if err != nil {
		return s, member.Config{}, err
	}

	cfg := member.Config{
		ID:           s.machine.ID,
		Listen:       s.machine.Listen,
		Anywhere:     s.machine.ListensAnywhere,
		Dir:          s.machine.Data,
		Identity:     s.identity,
		Members:      identity.MembersAsListed(s.machine),
		Plan:         s.office,
		Log:          log.With("member", s.machine.ID),
		Beacon:       true,
		Version:      version.Text(),
		Backups:      s.machine.Backup,
		Clock:        clock.Now,
		LocalSources: s.machine.LocalSources,
		PINs:         func(sealing string) member.PINKeeper { return secrets.New(sealing) },
	}
	if !s.machine.ServesOnlyItself() { // a trial on one computer must not change how that sleeps
		cfg.Power = member.Power{KeepAwake: power.KeepAwake, FastStartup: power.FastStartup}
	}

	// If the computer's system service is installed and this is an account's default machine file,
	// the data is still in a folder that user accounts can read.
	_, cfg.AccountsRead = accounts.FolderOf(file).ReadMachine()
	if settle, err := time.ParseDuration(os.Getenv(settleVariable)); err == nil && settle > 0 {
		cfg.Voters = voters.Scaled(settle)
	}

	// The credentials come from joining or, in an office prepared by hand, from the keys folder.
	if s.machine.Joins {
		err = cfg.FromFolder(joining.Folder(s.machine.Identity))
		return s, cfg, err
	}
	cfg.Authority, err = cluster.LoadAuthority(s.machine.Keys)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		cfg.Log.Warn("office.key is not used", "error", err)
	}
	err = cfg.UseCredentials(s.credentialStore)
	return s, cfg, err
}

// runMember runs the member until ctx is done. Without a supervisor, which would restart it, it
// retries after transient problems itself.
func runMember(ctx context.Context, file string) error {
	signal.Ignore(syscall.SIGPIPE) // the reader of the log may exit
	relaxTimers()
	ctx, end := supervisor.EndWithSupervisor(ctx)
	defer end()

	if supervisor.UnderSupervisor() {
		return runOnce(ctx, file) // the window reports any failure
	}
	err := retryTransient(ctx, logfile.Logger(os.Stderr), func() error { return runOnce(ctx, file) })
	if errors.Is(err, context.Canceled) {
		return nil // stopped during start-up: not a service failure
	}
	return err
}

// errNoMember is the answer to a subcommand that needs this machine's own member, if it has none.
var errNoMember = errors.New("this machine does not store the office's data, so it runs no member: open its window instead")

// runOnce runs the member until ctx is done or the member fails.
func runOnce(ctx context.Context, file string) error {
	s, cfg, err := configure(file)
	if err == nil {
		err = checkNotMoved(ctx, file, s.machine)
	}
	if err != nil {
		return err
	}
	if !s.machine.Member {
		return errNoMember
	}

	rejoin.CarryKeys(s.machine)
	if err = runConfigured(ctx, s, cfg); err != nil { // main prints it, too
		logfile.Logger(logfile.Open(s.machine.Data, logName)).Error("the member ends", "error", err)

		// If the problem lasts until somebody attends to it, tell the other members. Otherwise
		// their screens would ask staff to switch this computer on.
		if fault, ok := errors.AsType[*member.Fault](err); ok && fault.Trouble.Lasts() {
			member.TellStopped(ctx, cfg, fault.Trouble)
		}
	}
	return err
}

// logName is the name of the member's log file.
const logName = "member"

// runConfigured prepares the store, opens the member, and waits until ctx is done or the member
// fails.
func runConfigured(ctx context.Context, s settings, cfg member.Config) error {
	log := cfg.Log
	preloaded, err := repairStore(ctx, s.machine, log)
	if err != nil {
		return err
	}
	if err := finishRecovery(cfg, log); err != nil {
		return err
	}

	// An empty data folder counts as a lost store if another member knows that this one has run
	// before. ComeBack then returns a machine with a lost store to service, and does nothing on any
	// other.
	if err := member.NoteDeleted(ctx, cfg); err != nil {
		return err
	}
	checkStore := func(dir string) error { return inChildProcess(ctx, dir, member.OrderCheck) }
	if err := member.ComeBack(ctx, cfg, checkStore); err != nil {
		return err
	}

	cfg.Preloaded = preloaded
	m, err := member.Open(cfg)
	if err != nil {
		return err
	}
	logfile.RecordCrashes(s.machine.Data, logName)
	stopMetrics := serveMetrics(s.machine.Metrics, m, log)
	log.Info("running", "address", m.Address(), "data", s.machine.Data, "version", cfg.Version)
	defer time.AfterFunc(time.Second, debug.FreeOSMemory).Stop() // the start has read the whole journal

	var fault *member.Fault
	select {
	case <-ctx.Done():
	case fault = <-m.Failed():
	}

	stopMetrics()
	if fault != nil && fault.Trouble == feed.DiskStuck {
		return fault // closing would wait for the disk, too
	}
	m.Close()
	if fault != nil {
		return fault
	}
	log.Info("ended in good order")
	return nil
}
