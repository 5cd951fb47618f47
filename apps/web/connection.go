package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"okienko/apps/web/notify"
	"okienko/apps/web/site"
	"okienko/apps/web/webpush"
	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/sys/clock"
	"okienko/internal/sys/logfile"
	"okienko/internal/sys/sleep"
	"okienko/internal/sys/version"
	"okienko/office/machines"
)

// connection is the program's connection to the office, with the workers that depend on it: the
// renewal of its credentials, the reports to the manager, and the pages.
type connection struct {
	port *publicPort

	machine         config.Machine
	log             *slog.Logger
	identity        *cluster.Identity
	credentialStore cluster.CredentialStore
	slotLock        *os.File // holds this program's slot on the machine; may be nil
	client          *cluster.Client
	end             context.CancelCauseFunc // ends the program's run

	pendingReport atomic.Pointer[machines.ReportMachine] // nil while the register is up to date
	clockOffset   atomic.Int64                           // a time.Duration, reported to the manager

	cancel  context.CancelFunc // stops the workers
	workers sync.WaitGroup
}

// connect opens the client, creates the pages, and starts the workers. The connection calls end
// when the manager orders a restart or removes the machine.
func connect(ctx context.Context, m config.Machine, port *publicPort, log *slog.Logger, end context.CancelCauseFunc) (*connection, error) {
	conn := &connection{port: port, machine: m, log: log, end: end}
	if err := conn.loadIdentity(); err != nil {
		return nil, err
	}

	members := append(identity.Members(conn.machine), identity.LastKnownPath(m).Read()...)
	addresses := identity.NewAddressSaver(m, log)
	renewal := &cluster.Renewal{CredentialStore: conn.credentialStore, Seeds: members, Identity: conn.identity, Log: log}
	conn.client = cluster.Open(cluster.ClientConfig{
		Identity: conn.identity,
		Members:  members,
		Log:      log,
		Beacon:   true,
		Clock:    clock.Now,
		News: func(update feed.Update) {
			addresses.OnUpdate(update)
			renewal.News(update)
			conn.onUpdate(update)
		},
		Contact: func(contact feed.Contact) {
			renewal.Contact(contact)
			conn.onContact(contact)
		},
	})

	port.pages = site.New(site.Config{Client: conn.client, Log: log, Notifier: openNotifier(m, log), EchoSecret: port.echoSecret})
	reporter := &cluster.Reporter{
		Ask:     conn.client.Ask,
		Data:    m.Data,
		Status:  conn.status,
		Do:      conn.onOrder,
		Restart: func() { end(errRestart) },
	}

	ctx, conn.cancel = context.WithCancel(ctx)
	for _, run := range []func(context.Context){addresses.Run, renewal.Run, reporter.Run, conn.reportVersion, port.pages.Run} {
		conn.workers.Go(func() { run(ctx) })
	}
	return conn, nil
}

// pushServices are where notifications go. Only tests change them.
var pushServices = webpush.KnownServices()

// openNotifier opens the store of push notifications. It returns nil if they are turned off or the
// store is unusable; the pages work without them.
func openNotifier(m config.Machine, log *slog.Logger) *notify.Notifier {
	if m.Web.PushOff {
		if err := notify.Erase(m.Data); err != nil {
			log.Error("the phones' subscriptions could not be erased: delete them by hand", "error", err)
		}
		return nil
	}

	n, err := notify.Open(m.Data, pushServices, log)
	if err != nil {
		log.Error("phones will not be notified", "error", err)
	}
	return n
}

// loadIdentity loads the machine's keys. It refuses any role but web, because this machine faces
// the internet.
func (conn *connection) loadIdentity() (err error) {
	conn.identity, conn.credentialStore, err = identity.Load(&conn.machine)
	if err != nil {
		return fmt.Errorf("%w. Create the keys with \"okienko-member keys\" on the computer that has office.key, or join with a code", err)
	}
	if role := conn.identity.Self().Role; role != machines.Web {
		return fmt.Errorf("the certificate of %s has the role %s, which may read the whole office: create a separate certificate for the web program", conn.machine.ID, role)
	}

	if err := identity.TrackIncarnation(conn.identity, conn.machine.Data, conn.log.Warn); err != nil {
		return err
	}
	logfile.RecordCrashes(conn.machine.Data, program) // only now: Windows cannot set a folder aside that has an open file
	conn.slotLock = identity.LockSlot(conn.identity, conn.machine.Data, program)
	return nil
}

func (conn *connection) close() {
	conn.cancel()
	conn.client.Close()
	conn.workers.Wait()
	_ = conn.slotLock.Close() // Close accepts a nil file
}

// onUpdate notes whether the office's register of machines still lacks this program's version.
func (conn *connection) onUpdate(update feed.Update) {
	if report, needed := conn.identity.Report(&update.State.Machines, version.Text()); needed {
		conn.pendingReport.Store(&report)
	} else {
		conn.pendingReport.Store(nil)
	}
}

// reportVersion sends the pending report every second until the register has it. The office raises
// its feature level only when it knows the version of every program.
func (conn *connection) reportVersion(ctx context.Context) {
	for ctx.Err() == nil {
		if report := conn.pendingReport.Load(); report != nil {
			_, _ = conn.client.Do(ctx, *report) // it stays due until the register has it
		}
		sleep.For(ctx, time.Second)
	}
}

var errRemoved = errors.New("the office has removed this machine. To serve pages again, join with a new code or make new keys")

// onContact notes the clock's offset. If the office has removed this machine, it erases the
// manager's settings and ends the program.
func (conn *connection) onContact(contact feed.Contact) {
	conn.clockOffset.Store(int64(contact.ClockOff))
	if contact.Trouble != feed.Removed {
		return
	}
	var err error
	if conn.machine.Joins {
		err = conn.credentialStore.SaveRemoval(joining.ReasonRemoved)
	}
	conn.end(errors.Join(errRemoved, err, conn.port.eraseSettings(conn.machine.Data)))
}

func (conn *connection) status() remote.Status {
	s := statusOf(conn.port.report())
	s.ClockOff = time.Duration(conn.clockOffset.Load())
	return s
}

// statusOf summarizes a report for the manager's list of programs. It gives the expiry of an
// automatic certificate only while renewing it fails, because a short-lived certificate always
// expires soon.
func statusOf(r remote.WebReport) remote.Status {
	s := remote.Status{
		Program:         program,
		CertificateEnds: r.Certificate.Ends,
		PortClosed:      r.Problem.IsSet(),
		StatementDate:   r.Statement.Date(),
	}
	ordering := r.Ordering
	if r.Serving.Automatic.Name != "" {
		s.Ordering = fmt.Sprint(ordering.HasCertificate, ordering.Problem.Key, ordering.Next.Unix(), ordering.NoHTTP != "")
		if ordering.HasCertificate && !ordering.Problem.IsSet() {
			s.CertificateEnds = time.Time{}
		}
	}
	return s
}
