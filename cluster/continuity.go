package cluster

import (
	"cmp"
	"errors"
	"time"

	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A member that votes alone may be an old copy of itself, and cannot know that while it reaches no other member. A
// window can: what several voters once had is still on another disk. So it neither shows the state of a lone voter that
// lacks it, nor sends that voter commands.

var errOldCopy = errors.New("the member votes alone, and lacks tickets or calls that several voters had")

// continuity is what a client knows about the states that it has had. The follow goroutine owns it.
type continuity struct {
	backed      progress // of the last state that several voters had
	beforeJump  progress // of a state that was replaced, until a member is current
	forked      bool     // the next member's log may differ from the one that the state came from
	unconfirmed bool     // the state was requested anew after a fork, and no member has been current since

	// Of the present connection.
	resumedAt uint64      // the index after which the client asked for the log
	doubtful  *replica    // the member's state, while it lacks what is backed
	withheld  *Connection // the connection, until commands may use it
}

// progress is how far a state has come in serving people.
type progress struct {
	date   string
	ticket queue.TicketID // the last one
	call   uint64
}

func progressOf(s *office.State) progress {
	return progress{s.Queue.Day.Date, s.Queue.LastTicket(), s.Queue.LastCall}
}

func (p progress) isMissingFrom(s *office.State) bool {
	return s.Queue.LacksTicket(p.ticket, p.date) || s.Queue.LastCall < p.call
}

// resume asks a member for the log. It asks for the whole state if that log may be shorter and still be the right one:
// after a recovery, as indexes restart in each incarnation, and after a fork. After a fork it does so until a member is
// current, since an old copy that has just restarted does not know that it is one.
func (c *Client) resume(conn *Connection) error {
	c.unconfirmed = c.unconfirmed || c.forked
	if c.unconfirmed || c.incarnation.Compare(c.cfg.Identity.Incarnation()) < 0 {
		c.index, c.forked = 0, false
	}
	c.resumedAt, c.doubtful, c.withheld = c.index, nil, conn
	if err := conn.Send(resumeFrame(c.index, c.state.Queue.Now, c.cfg.Identity.Process)); err != nil {
		return err
	}
	if c.backed == (progress{}) {
		c.releaseCommands()
	}
	return nil
}

func (c *Client) releaseCommands() {
	if c.withheld != nil {
		c.requests.setConn(c.withheld)
		c.withheld = nil
	}
}

// judgeMember decides by a heartbeat whether to take the member's state, and whether to send it commands. It reports
// whether the member is current, with a state that the client has taken.
func (c *Client) judgeMember(b Beat) (current bool) {
	alone := b.Voters == 1
	if d := c.doubtful; d != nil && (b.Current && !alone || !c.backed.isMissingFrom(d.state)) {
		c.adopt(*d)
	}
	if !alone || c.doubtful == nil && b.Index >= c.resumedAt {
		c.releaseCommands()
	}
	c.forked = c.forked || b.Forked
	if current = b.Current && c.doubtful == nil && b.Index >= c.index; !current {
		return false
	}
	if c.beforeJump.isMissingFrom(c.state) {
		c.cfg.Log.Warn("this member lacks tickets or calls that the previous one had, as when a computer was put back from an old copy")
		c.contact.setLostTickets(time.Now())
	}
	c.beforeJump, c.unconfirmed = progress{}, false
	if b.Voters > 1 {
		c.backed = progressOf(c.state)
	}
	return true
}

// reasonToLeave says why the client leaves a member that has not been current for a while, or nil if it stays.
func (c *Client) reasonToLeave(b Beat) error {
	switch {
	case b.Current && c.doubtful != nil:
		return errOldCopy
	case b.Current && b.Voters > 0: // it stays behind, so only its whole state can show which of the two is old
		c.forked = true
	case len(machineIDs(c.members)) == 1:
		return nil
	}
	return errIsolated
}

// noteOldCopy names a member that was refused as an old copy, until the next try of that member ends otherwise.
func (c *Client) noteOldCopy(member string, isOld bool) {
	entry, _ := c.register().Machine(machines.ID(member))
	c.contact.noteOldCopy(cmp.Or(entry.Title(), member), isOld)
}
