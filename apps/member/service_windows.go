package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"golang.org/x/sys/windows/svc"
)

// serviceName begins the name of each product's service. Windows ignores the name that a service
// with a process of its own gives itself.
const serviceName = "Okienko"

// serviceManager is the parent of every service's process.
const serviceManager = "services.exe"

// handOverFor is how long Windows is asked to wait while the member transfers its leadership and
// its vote.
const handOverFor = 10_000 // milliseconds

// windowsService runs a subcommand until Windows stops the service or shuts down.
type windowsService struct {
	do  func(context.Context) error
	err error
}

// asService runs do, as a service if Windows started the program as one.
func asService(do func(context.Context) error) error {
	all, err := processes()
	if err != nil {
		return err
	}
	// svc.IsWindowsService also asks for session 0, which Wine's services are not in.
	if all[all[uint32(os.Getpid())].parent].name != serviceManager {
		ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
		defer stop()
		return do(ctx)
	}
	s := &windowsService{do: do}
	if err := svc.Run(serviceName, s); err != nil {
		return err
	}
	return s.err
}

// Execute implements svc.Handler. It accepts pre-shutdown, which unlike shutdown leaves time for
// the handover.
func (s *windowsService) Execute(_ []string, asked <-chan svc.ChangeRequest, tell chan<- svc.Status) (bool, uint32) {
	const accepts = svc.AcceptStop | svc.AcceptPreShutdown
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	ended := make(chan error, 1)
	go func() { ended <- s.do(ctx) }()
	tell <- svc.Status{State: svc.Running, Accepts: accepts}
	for {
		select {
		case s.err = <-ended:
			// Windows restarts only a service that fails, and one whose program was replaced ends well.
			if s.err != nil || ctx.Err() == nil {
				return true, uint32(exitCode(s.err))
			}
			return false, 0
		case c := <-asked:
			switch c.Cmd {
			case svc.Interrogate:
				tell <- c.CurrentStatus
			case svc.Stop, svc.PreShutdown:
				tell <- svc.Status{State: svc.StopPending, WaitHint: handOverFor}
				cancel()
			}
		}
	}
}
