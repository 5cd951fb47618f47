package main

import (
	"context"
	"flag"
	"log/slog"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/machinefile"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/remote"
	"okienko/internal/sys/logfile"
	"okienko/internal/sys/sleep"
	"okienko/internal/sys/upgradewatch"
)

// servicePollInterval is how often the service checks whether the machine has joined.
// serviceIdlePause is how long it waits after a failure, or while it has no member to run.
const (
	servicePollInterval = time.Second
	serviceIdlePause    = 10 * time.Second
)

// installedService is the system service that the packages run from boot to shutdown. It waits
// until the machine has joined an office, through a window or an answer file, and then keeps its
// member running. A machine is a computer's identity and data in the office, and a member is the
// process that stores the office's log.
//
// There are two kinds of service:
//
//   - The computer's service runs the machine that all accounts of the computer share. An
//     [installedComputer] drives it, and the field computer is set.
//   - An account's service runs a machine that is stored in one account's folder, and hands that
//     machine over to the computer's service as soon as it can.
type installedService struct {
	args       []string // the machine file, if one is named
	answerFile string   // its path; the file need not exist
	linger     bool     // ask systemd to start the user's services at boot
	self       string   // the path of this program
	log        *slog.Logger

	computer *installedComputer // nil unless the service runs the machine of all accounts

	// yields marks the account's service that runs inside the computer's service on Windows. It
	// stops working once the computer's service has a machine.
	yields bool
}

// serve is the subcommand service. It ends when an upgrade replaces the program, so that the system
// starts the new version.
func serve(flags *flag.FlagSet) func(context.Context, string) error {
	s := &installedService{}
	flags.StringVar(&s.answerFile, "answers", machinefile.AnswerFilePath(), "if this answer `file` exists, a new machine uses it to join an office")
	flags.BoolVar(&s.linger, "linger", false, "for a systemd user service: enable lingering, so that a member starts at boot")
	home := flags.String("home", machinefile.ServiceFolder(), "store the machine's data in this `folder`, for all user accounts of the computer")

	return func(ctx context.Context, file string) (err error) {
		if file != "" {
			s.args = []string{file}
		}
		s.self, err = os.Executable()
		if err != nil {
			return err
		}
		ctx = upgradewatch.Until(ctx, s.self)

		if shared := machinefile.InstalledAccounts(); shared != "" && *home != "" && file == "" {
			s.runComputer(ctx, *home, accounts.Folder(shared))
		} else {
			s.run(ctx)
		}
		return nil
	}
}

// runComputer runs the machine of all accounts, which is stored in home.
//
// An installation may still have an older machine that belongs to an account. On Linux, the user's
// own service runs that machine until it has been handed over. On Windows this process does, and
// the answer file moves into home, where users cannot read it.
func (s *installedService) runComputer(ctx context.Context, home string, shared accounts.Folder) {
	if home == machinefile.ServiceFolder() { // only on Windows; elsewhere ServiceFolder is ""
		accountService := &installedService{self: s.self, yields: true}
		var wg sync.WaitGroup
		wg.Go(func() { accountService.run(ctx) })
		defer wg.Wait()
		if s.answerFile == machinefile.AnswerFilePath() {
			s.answerFile = machinefile.AnswerFileIn(home)
		}
	}

	s.computer = &installedComputer{service: s, home: home, accounts: shared}
	s.args = []string{s.computer.file()}
	s.computer.run(ctx)
}

// run repeats step until ctx is done. It logs an error only if it differs from the previous one.
func (s *installedService) run(ctx context.Context) {
	s.log = logfile.New(machinefile.Data(s.args), remote.Service)
	lastLogged := ""
	for ctx.Err() == nil {
		pause, err := s.step(ctx)
		if err != nil && ctx.Err() == nil {
			pause = serviceIdlePause
			if err.Error() != lastLogged {
				lastLogged = err.Error()
				s.log.Warn("the service waits, and tries again", "error", err)
			}
		}
		sleep.For(ctx, pause)
	}
}

// step does what the machine needs now, and returns how long to wait afterwards. If the member
// should run, step blocks for as long as it does.
func (s *installedService) step(ctx context.Context) (time.Duration, error) {
	// published is what the computer's service shares with the accounts. It has keys only while
	// that service's machine belongs to an office, and is zero if there is no such service.
	published, _ := accounts.Folder(machinefile.InstalledAccounts()).ReadMachine()
	if s.yields && published.Keys != nil {
		// Going on would obey, with the service's rights, a machine file that users can write.
		return serviceIdlePause, nil
	}

	// A machine without a machine file, or without an office, tries the answer file.
	file, err := machinefile.Find(s.args)
	if err != nil {
		own, _ := machinefile.Default() // without a home there is no service behind it
		return servicePollInterval, s.rollOut(ctx, own)
	}
	m, err := config.ReadMachine(file)
	if err != nil {
		return 0, err
	}
	s.log = logfile.New(m.Data, remote.Service)
	if m.Joins && !identity.BelongsToOffice(m) {
		return servicePollInterval, s.rollOut(ctx, file)
	}

	// The machine has joined. Leave its member alone if another service runs it. A borrowed
	// identity is only a copy of the keys of the computer's service.
	if _, borrowed := identity.Borrowed(m.Data); borrowed {
		return serviceIdlePause, nil
	}
	if _, _, err := identity.Load(&m); err != nil || supervisor.IsRunByService(m.Data) { // of another package
		return serviceIdlePause, err
	}
	handedOver := s.computer == nil && s.handOverToComputer(ctx, accounts.FolderOf(file), m)
	if handedOver || !m.Member {
		return serviceIdlePause, nil
	}

	if s.computer != nil {
		// The machine may hold a restored backup that is kept apart from the working office. If a
		// user has stopped that copy, it stays off until a window opens.
		if copyIsStopped(m) {
			return servicePollInterval, nil
		}
		if err := s.computer.prepareMember(m); err != nil {
			return 0, err
		}
	}
	return servicePollInterval, s.supervise(ctx, file, m)
}

// handOverToComputer hands an account's machine to the computer's service, and reports whether that
// service has it now. It is called before the member starts, so it never interrupts a working
// office.
func (s *installedService) handOverToComputer(ctx context.Context, service accounts.Folder, m config.Machine) bool {
	var err error
	moved := service.HasTakenOver(ctx, m)
	if moved {
		err = service.SyncAccount(m)
	} else {
		moved, err = handOver(ctx, service, m)
	}
	if err != nil && ctx.Err() == nil {
		s.log.Warn("accounts of this computer can still read the machine's folder", "error", err)
	}
	return moved
}

// supervise runs the member until ctx is done or something stops it, such as the manager's order.
func (s *installedService) supervise(ctx context.Context, file string, m config.Machine) error {
	if err := supervisor.Stop(ctx, m.Data); err != nil { // a window was quicker
		return err
	}
	if s.linger {
		if out, err := exec.CommandContext(ctx, "loginctl", "enable-linger").CombinedOutput(); err != nil {
			s.log.Warn("the member starts only when this user signs in", "error", err, "loginctl", string(out))
		}
	}

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	reporter := &cluster.Reporter{
		Ask:     identity.Asker(func() (string, error) { return file, nil }),
		Data:    m.Data,
		Restart: cancel,
		Status:  func() remote.Status { return remote.Status{Program: remote.Service} },
	}
	go reporter.Run(ctx)

	memberSupervisor := &supervisor.Supervisor{
		Program:      s.self,
		File:         file,
		Data:         m.Data,
		SettingsHash: supervisor.SettingsHash(file, m.Office),
		Window:       strings.NewReader(""), // ends at once, so the supervisor itself restarts the member
		Service:      true,
	}
	return memberSupervisor.Run(ctx)
}
