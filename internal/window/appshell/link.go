package appshell

import (
	"context"
	"os"
	"os/signal"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/supervisor"
	"okienko/internal/machine/watchdog"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/sys/clock"
	"okienko/office/queue"
)

// Link is a window's connection to the office. It owns the client, the outbox of commands, and the
// goroutines that renew the certificate and keep the local member running. A member is the separate
// program that stores a replica of the office's log. [Shell.Connect] creates a link, and
// [Link.Close] stops it.
type Link struct {
	client  *cluster.Client
	outbox  *outbox
	health  health  // combines the state of the connection and of the local member
	absence absence // measures how long the window has been out of contact
	cancel  context.CancelCauseFunc
	workers sync.WaitGroup
	signals chan os.Signal // holds a pending termination signal, which makes Close stop the member

	dataDir  string
	stopCopy func() bool // Shell.stopCopy

	ended   chan struct{}
	end     func()       // closes ended, once
	restart *atomic.Bool // the shell's flag; see Shell.MustRestart

	statusMu sync.Mutex // guards status
	status   remote.Status
}

// commandStore returns the store for the window's pending commands, or nil without a journal.
func (s *Shell) commandStore() *savedCommands {
	if s.Journal == nil {
		return nil
	}
	return &savedCommands{journal: s.Journal, log: s.Log}
}

// Connect starts the client for a window ("kiosk", "desk", "hall" or "admin"), and the machine's
// member if it is not running. onUpdate receives each new state of the office, and onContact each
// change of the connection.
//
// The callbacks run on other goroutines, possibly before Connect returns; calls to each are
// serialised. They may call Now and Send, but not Close.
func (s *Shell) Connect(window string, onUpdate func(feed.Update), onContact func(feed.Contact)) *Link {
	// The slot lets the office tell this running program from the same program on a cloned
	// computer.
	s.slotLock = identity.LockSlot(s.Identity, s.Machine.Data, window)
	ctx, cancel := context.WithCancelCause(context.Background())
	l := &Link{
		cancel:   cancel,
		signals:  make(chan os.Signal, 1),
		dataDir:  s.Machine.Data,
		ended:    make(chan struct{}),
		restart:  &s.restart,
		status:   remote.Status{Program: window},
		stopCopy: s.stopCopy,
	}
	l.end = sync.OnceFunc(func() { close(l.ended) })
	signal.Notify(l.signals, os.Interrupt, syscall.SIGTERM)
	l.endOnSignal(ctx)

	// Each change of the connection goes to these four handlers, from left to right.
	l.absence.since = time.Now()
	l.health.onChange = both(both(l.absence.onContact, onContact), both(s.watchRemoval(l), l.reportClock))

	// The commands that an earlier run left are sent first. Nobody waits for their answers.
	l.outbox = newOutbox(s.commandStore())
	l.outbox.put(l.outbox.saved.load(func(feed.Answered) {})...)

	// Keep the members' addresses and this machine's certificate up to date.
	addresses := identity.NewAddressSaver(s.Machine, s.Log)
	members := append(s.Members(), identity.LastKnownPath(s.Machine).Read()...)
	renewal := &cluster.Renewal{CredentialStore: s.credentialStore, Seeds: members, Identity: s.Identity, Log: s.Log}
	if !s.Machine.Member {
		renewal.Tell = l.health.setProblem // without a member, the window itself reports an expired certificate
	}
	l.workers.Go(func() { addresses.Run(ctx) })
	l.workers.Go(func() { renewal.Run(ctx) })

	// Open the client. Each update first gets its time zone. It then goes to the handlers that keep
	// this machine's entry in the office's list of machines up to date (see register.go), to the
	// savers of addresses and certificates, and last to the window.
	handleUpdate := both(addresses.OnUpdate, both(renewal.News, onUpdate))
	returning := make(returnReporter, 1)
	handleUpdate = withZone(both(both(s.updateRegister(l), returning.updateHandler(s)), handleUpdate))
	l.client = cluster.Open(cluster.ClientConfig{
		Identity: s.Identity,
		Members:  members,
		News:     handleUpdate,
		Contact:  both(renewal.Contact, l.health.setContact),
		Log:      s.Log,
		Beacon:   true,
		Clock:    clock.Now,
	})
	l.outbox.sender = l.client

	l.workers.Go(func() { l.outbox.run(ctx) })
	l.workers.Go(func() { returning.run(ctx, s, l.client) })
	l.workers.Go(func() { s.Identity.RecordWork(ctx, l.inContact, s.Log) })
	l.workers.Go(func() { s.syncWithService(ctx, l) })
	l.workers.Go(func() { s.carryKeys(ctx) })

	if s.Machine.Member {
		launcher := &supervisor.Launcher{
			File:         s.File,
			Data:         s.Machine.Data,
			SettingsHash: supervisor.SettingsHash(s.File, s.Machine.Office),
			Identity:     s.Identity,
			Self:         s.Members()[0],
			OnTrouble:    l.health.setProblem,
			Log:          s.Log,
			Service:      s.serviceProblemFunc(),
		}
		l.workers.Go(func() { launcher.Run(ctx) })
	}
	return l
}

// endOnSignal closes the window after a signal that comes while it is still being built, which
// QuitOn would miss.
func (l *Link) endOnSignal(ctx context.Context) {
	early := make(chan os.Signal, 1)
	signal.Notify(early, os.Interrupt, syscall.SIGTERM)
	l.workers.Go(func() {
		defer signal.Stop(early)
		select {
		case <-early:
			l.end()
		case <-ctx.Done():
		}
	})
}

// withZone returns a handler that sets the office's time zone in each update and then calls next.
// The zone comes from the plan, since a machine may have no office file.
func withZone(next func(feed.Update)) func(feed.Update) {
	var name string
	var zone *time.Location
	return func(u feed.Update) {
		if current := u.State.Queue.Plan.Zone; current != name {
			name = current
			zone = nil
			if current != "" {
				zone, _ = time.LoadLocation(current) // nil if the zone is unknown
			}
		}
		u.Zone = zone
		next(u)
	}
}

// both returns a function that calls first and then second.
func both[T any](first, second func(T)) func(T) {
	return func(v T) {
		first(v)
		second(v)
	}
}

// Ended returns a channel that is closed when the window is to close: after End, Restart or a signal,
// or once the office has removed this machine.
func (l *Link) Ended() <-chan struct{} { return l.ended }

// End closes the window at its user's wish. A watchdog then does not bring it back.
func (l *Link) End() {
	watchdog.Notify(watchdog.End)
	l.end()
}

// Restart closes the window in order to start the program anew.
func (l *Link) Restart() {
	l.restart.Store(true)
	l.end()
}

func (l *Link) reportClock(c feed.Contact) {
	l.UpdateStatus(func(s *remote.Status) { s.ClockOff = c.ClockOff })
}

// watchRemoval returns a contact handler that saves the machine's removal and closes the window. A
// machine that is named in its file cannot join by code, so its window stays open and shows the
// problem.
func (s *Shell) watchRemoval(l *Link) func(feed.Contact) {
	done := false
	return func(c feed.Contact) {
		if c.Trouble != feed.Removed || !s.Machine.Joins || done {
			return
		}
		if err := joining.Folder(s.Machine.Identity).SaveRemoval(joining.ReasonRemoved); err != nil {
			s.Log.Error("the window goes on, though the machine was removed", "error", err)
			return
		}

		done = true
		l.StopMember()
		l.end()
	}
}

// Close closes the connection. The local member keeps running if a user closed the window. It stops
// after a termination signal, the machine's removal or StopMember.
//
// The member also stops on a spare copy: an office that was restored from a backup while the
// original still runs, and that has served nobody.
func (l *Link) Close() {
	if c, _ := l.absence.status(); c.IsSpareCopy() {
		// If the computer's system service owns the member, the service has to stop it.
		if isStopped := l.stopCopy(); !isStopped {
			l.StopMember()
		}
	}

	// The cause of the cancellation tells the supervisor whether to leave the member running: it
	// does so only for supervisor.ErrClosed.
	signal.Stop(l.signals) // no signals arrive after this
	select {
	case <-l.signals:
		l.cancel(nil)
	default:
		l.cancel(supervisor.ErrClosed)
	}

	l.client.Close()
	l.workers.Wait()
}

// StopMember makes Close stop the local member too. It does so by pretending that a termination
// signal has arrived.
func (l *Link) StopMember() {
	select {
	case l.signals <- os.Interrupt:
	default: // a signal is already pending
	}
}

// Now returns the office's time.
func (l *Link) Now() queue.Moment { return l.client.Now() }

// Send queues a command for the office. Commands are sent one at a time, in call order; answered
// is called from another goroutine.
func (l *Link) Send(s feed.Send, answered func(feed.Answered)) { l.outbox.push(s, answered) }

// Client returns the underlying client, for queries that bypass the log.
func (l *Link) Client() *cluster.Client { return l.client }

// Members lists the members, the one on this machine first.
func (s *Shell) Members() []cluster.Member { return identity.Members(s.Machine) }
