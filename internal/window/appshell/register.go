package appshell

import (
	"context"
	"sync/atomic"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/status/feed"
	"okienko/internal/sys/version"
)

// The register is the office's list of its machines (machines.State). A member keeps its own
// machine's entry up to date. On a machine without a member, the window does that.

// updateRegister returns an update handler that reports this machine's version and sealing key if
// the register has others. Each is sent once, and again only after a timeout.
func (s *Shell) updateRegister(l *Link) func(feed.Update) {
	var versionSent, keySent atomic.Bool // the office may take the key only after an upgrade
	return func(n feed.Update) {
		if s.Machine.Member {
			return
		}

		report, isNeeded := s.Identity.Report(&n.State.Machines, version.Text())
		if !isNeeded {
			return
		}

		sent := &versionSent

		// The report has a Recipient, which is the public key that secrets for this machine are
		// encrypted to, only if the register needs that key.
		if report.Recipient != "" {
			sent = &keySent
		}
		if wasSent := sent.Swap(true); !wasSent {
			l.Send(feed.Send{Command: report}, func(a feed.Answered) { sent.Store(!a.TimedOut) })
		}
	}
}

// returnReporter introduces a machine to an office that was restored from a backup older than the
// machine. Such an office does not know the machine's name. The channel carries the signal from
// updateHandler to run.
type returnReporter chan struct{}

// updateHandler returns a handler that signals r whenever the register of a restored office lacks
// this machine.
func (r returnReporter) updateHandler(s *Shell) func(feed.Update) {
	return func(n feed.Update) {
		register := &n.State.Machines

		// The incarnation counts the office's rescues and restores, so 0 means that there has been
		// none. On a machine with a member, the window leaves this to the member.
		if _, known := register.Machine(s.Identity.Self().Machine); known || register.Incarnation == 0 || s.Machine.Member {
			return
		}
		select {
		case r <- struct{}{}:
		default:
		}
	}
}

// run sends the machine's name to the office at each signal, until ctx is done.
func (r returnReporter) run(ctx context.Context, s *Shell, c *cluster.Client) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-r:
		}

		// A machine gets its credentials when it joins. A machine whose keys
		// are named in its file has none, so the error is ignored and the name is empty.
		creds, _ := joining.Folder(s.Machine.Identity).Credentials()
		err := c.Ask(ctx, cluster.AboutReturn, cluster.Returning{Name: creds.Name}, nil)
		if err != nil && ctx.Err() == nil {
			s.Log.Warn("the restored office has not learnt this machine's name", "error", err)
		}
	}
}
