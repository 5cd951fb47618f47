package appshell

import (
	"sync/atomic"

	"okienko/internal/feed"
	"okienko/internal/version"
	"okienko/office"
	"okienko/office/machines"
)

// updateRegister returns a news handler that tells the register this machine's version and sealing
// key, once, if it has others. Where a member runs, the member does this.
func (s *Shell) updateRegister(l *Link) func(feed.News) {
	var versionSent, keySent atomic.Bool // the office may take the key only after an upgrade
	return func(n feed.News) {
		if s.Machine.Member {
			return
		}
		c, needed := s.report(&n.State.Machines)
		sent := &versionSent
		if c.Recipient != "" {
			sent = &keySent
		}
		if needed && !sent.Swap(true) {
			l.Send(feed.Send{Command: c}, func(a feed.Answered) { sent.Store(!a.Lost) })
		}
	}
}

func (s *Shell) report(register *machines.State) (c machines.ReportMachine, needed bool) {
	entry, known := register.Machine(machines.ID(s.Identity.Machine))
	key, keyMissing := s.Identity.SealingReport(register)
	c = machines.ReportMachine{Machine: entry.ID, Recipient: key.Recipient, Addresses: entry.Addresses, Level: office.Level, Version: version.Text()}
	return c, known && entry.Belongs() && (keyMissing || entry.Level != c.Level || entry.Version != c.Version)
}
