package appshell

import (
	"sync/atomic"

	"okienko/internal/feed"
	"okienko/internal/version"
)

// updateRegister returns a news handler that tells the register this machine's version and sealing
// key, once, if it has others. Where a member runs, the member does this.
func (s *Shell) updateRegister(l *Link) func(feed.News) {
	var versionSent, keySent atomic.Bool // the office may take the key only after an upgrade
	return func(n feed.News) {
		if s.Machine.Member {
			return
		}
		c, needed := s.Identity.Report(&n.State.Machines, version.Text())
		sent := &versionSent
		if c.Recipient != "" {
			sent = &keySent
		}
		if needed && !sent.Swap(true) {
			l.Send(feed.Send{Command: c}, func(a feed.Answered) { sent.Store(!a.Lost) })
		}
	}
}
