package main

import (
	"context"
	"flag"
	"log/slog"
	"os"
	"os/exec"
	"strings"
	"time"

	"okienko/cluster"
	"okienko/internal/config"
	"okienko/internal/identity"
	"okienko/internal/logfile"
	"okienko/internal/machinefile"
	"okienko/internal/remote"
	"okienko/internal/replaced"
	"okienko/internal/supervisor"
)

// How often the service looks whether the machine has joined, and how long it rests after a failure
// or on a machine that keeps no log.
const (
	serviceLookEvery = time.Second
	serviceRest      = 10 * time.Second
)

// installedService is what packages run from boot to shutdown. It waits until the machine has
// joined, by a window or by an answer file, and then keeps its member running.
type installedService struct {
	args    []string // the machine file, if one is named
	answers string
	linger  bool
	self    string // this program
	log     *slog.Logger
}

func serve(flags *flag.FlagSet) func(context.Context, string) error {
	s := &installedService{}
	flags.StringVar(&s.answers, "answers", machinefile.Answers(), "the answer file with which a new machine joins, if it exists")
	flags.BoolVar(&s.linger, "linger", false, "in a user's systemd: if this machine keeps the log, start at boot from now on")
	return func(ctx context.Context, file string) (err error) {
		if file != "" {
			s.args = []string{file}
		}
		if s.self, err = os.Executable(); err != nil {
			return err
		}
		s.run(replaced.Until(ctx, s.self))
		return nil
	}
}

func (s *installedService) run(ctx context.Context) {
	s.log = logfile.New(machinefile.DefaultData(), remote.Service)
	for said := ""; ctx.Err() == nil; {
		pause, err := s.step(ctx)
		if err != nil && ctx.Err() == nil {
			if pause = serviceRest; err.Error() != said {
				said = err.Error()
				s.log.Warn("the service waits, and tries again", "error", err)
			}
		}
		supervisor.Sleep(ctx, pause)
	}
}

// step does what the machine needs now, and returns how long to rest afterwards.
func (s *installedService) step(ctx context.Context) (time.Duration, error) {
	file, err := machinefile.Find(s.args)
	if err != nil {
		own, _ := machinefile.Default() // without a home nothing is shared
		return serviceLookEvery, s.rollOutUnlessOffered(ctx, own)
	}
	m, err := config.ReadMachine(file)
	if err != nil {
		return 0, err
	}
	s.log = logfile.New(m.Data, remote.Service)
	if m.Joins && !identity.Belongs(m) {
		return serviceLookEvery, s.rollOutUnlessOffered(ctx, file)
	}
	if err := identity.Accounts(machinefile.Accounts(file)).Share(m); err != nil && !m.Member {
		return serviceRest, err
	}
	if _, _, err := identity.Load(&m); err != nil || !m.Member || supervisor.InService(m.Data) { // of another package
		return serviceRest, err
	}
	return serviceLookEvery, s.supervise(ctx, file, m)
}

// rollOutUnlessOffered leaves the answer file alone if another account has joined already: the
// window then takes that desk over.
func (s *installedService) rollOutUnlessOffered(ctx context.Context, file string) error {
	if identity.Accounts(machinefile.Accounts(file)).Offered() {
		return nil
	}
	return s.rollOut(ctx)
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
	go (&cluster.Reporter{
		Ask: identity.Asker(func() (string, error) { return file, nil }), Data: m.Data, Restart: cancel,
		Status: func() remote.Status { return remote.Status{Program: remote.Service} },
	}).Run(ctx)
	return (&supervisor.Supervisor{
		Program: s.self, File: file, Data: m.Data, Settings: supervisor.Settings(file, m.Office),
		Window: strings.NewReader(""), Service: true,
	}).Run(ctx)
}
