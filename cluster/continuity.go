package cluster

import (
	"errors"
	"time"

	"okienko/office"
	"okienko/office/queue"
)

// This file protects a window against a member whose data was put back from an old copy of its
// disk. If such a member is the only voter (the only member that counts towards the majority) and
// reaches no other member, it cannot know that it has lost part of the log.
//
// A window can know. A state is "backed" if the window has seen it while several members voted, so
// that it is on more than one disk. The client remembers how far the last backed state had come,
// and tells each member. If a lone voter lacks that progress, the client holds the member's state
// back instead of showing it, and sends the member no commands.
//
// A member that is still catching up has an older state too, and a follower may call itself current
// while it lags by a heartbeat. So within an incarnation the client gives up anything that it has
// shown only for a member that has "settled": it has called itself current for settledBeats
// heartbeats in a row.
//
// A member is "current" if it is up to date and in contact with a leader. Two logs have "forked" if
// they have different entries at the same index. An incarnation is the office's history from one
// rescue or restore to the next.

// settledBeats is how many heartbeats take isolationTimeout. They are counted instead of timed,
// because a loaded computer may deliver one heartbeat seconds late.
const settledBeats = int(isolationTimeout / BeatEvery)

var errOldCopy = errors.New("the member votes alone, and lacks what several voters had")

// continuity is what a client knows about the states that it has had. The follow goroutine owns it.
type continuity struct {
	backed      Progress // how far the last backed state had come; zero if there is none
	beforeJump  Progress // how far a replaced state had come; zero again once a member is current
	forked      bool     // the next member's log may differ from the log that the state came from
	unconfirmed bool     // the state was requested anew after a fork, and no member has been current since

	// These fields describe the present connection.
	resumedAt    uint64      // the index after which the client asked for the log
	currentBeats int         // how many heartbeats in a row have called the member current
	heldBack     *replica    // the member's state, unpublished while it lacks what the client has had
	withheldConn *Connection // the connection, until commands may use it
}

// Progress describes how far a state has come: its position in the log, its business day, and its
// last ticket and call.
type Progress struct {
	Index  uint64         `json:"index"`
	Date   string         `json:"date,omitempty"`
	Ticket queue.TicketID `json:"ticket,omitempty"` // the last one
	Call   uint64         `json:"call,omitempty"`
}

// MissingFrom reports whether s lacks the ticket or the call that p names.
func (p Progress) MissingFrom(s *office.State) bool {
	return s.LacksTicket(p.Ticket, p.Date) || s.Queue.LastCall < p.Call
}

func (r *replica) progress() Progress {
	return Progress{
		Index:  r.index,
		Date:   r.state.Queue.Day.Date,
		Ticket: r.state.Queue.LastTicket(),
		Call:   r.state.Queue.LastCall,
	}
}

// lacks reports whether the replica has not come as far as p.
func (r *replica) lacks(p Progress) bool { return r.index < p.Index || p.MissingFrom(r.state) }

// resume asks a newly connected member for the log after the client's index.
//
// It asks for the whole state instead if the member's log may be shorter and still be right. That
// is the case after a recovery, because indexes restart in each incarnation, and after a fork.
// After a fork it keeps doing so until a member is current, since an old copy that has just
// restarted does not know that it is old.
func (c *Client) resume(conn *Connection) error {
	if c.incarnation.Compare(c.cfg.Identity.Incarnation()) < 0 {
		// In a rescue or restore, a person has chosen another state.
		c.index = 0 // index zero asks for the whole state
		c.backed = Progress{}
	}

	// A fork that was noticed on the last connection makes the state unconfirmed, until judgeMember
	// finds a current member.
	c.unconfirmed = c.unconfirmed || c.forked
	c.forked = false

	c.resumedAt = c.index
	if c.unconfirmed {
		c.resumedAt = 0
	}
	c.currentBeats = 0
	c.heldBack = nil
	c.withheldConn = conn

	body := followBody{
		Process:  c.cfg.Identity.Process,
		CopyTime: c.state.Queue.Now,
		Backed:   c.backed,
	}
	if err := conn.Send(resumeFrame(c.resumedAt, body)); err != nil {
		return err
	}

	// Without a backed state, there is nothing that the member could lack.
	if c.backed == (Progress{}) {
		c.releaseCommands()
	}
	return nil
}

// releaseCommands lets commands use the present connection.
func (c *Client) releaseCommands() {
	if c.withheldConn != nil {
		c.requests.setConn(c.withheldConn)
		c.withheldConn = nil
	}
}

// judgeMember decides by a heartbeat whether to adopt a state that was held back, and whether to
// send the member commands. It reports whether the member is current, with a state that the client
// has adopted.
func (c *Client) judgeMember(b Beat) (current bool) {
	votesAlone := b.Voters == 1

	if b.Current {
		c.currentBeats++
	} else {
		c.currentBeats = 0
	}

	// Adopt a state that was held back once the entries that have arrived since have filled the gap.
	// If the member has settled without them, the office has really lost them. But a lone voter
	// cannot speak for what several voters had.
	if held := c.heldBack; held != nil {
		isLossReal := c.hasMemberSettled() && (!votesAlone || !held.lacks(c.backed))
		if isLossReal || !c.wouldGoBackTo(held) {
			c.adopt(*held)
		}
	}

	// Withhold commands only from a lone voter that lacks something: the backed progress, or
	// entries that the client had when it connected.
	isComplete := c.heldBack == nil && b.Index >= c.resumedAt
	if !votesAlone || isComplete {
		c.releaseCommands()
	}

	c.forked = c.forked || b.Forked

	// A member that calls itself current does not count as current while it is behind the client.
	current = b.Current && c.heldBack == nil && b.Index >= c.index
	if !current {
		return false
	}

	// Now that the state is trusted, tell the user if it lacks tickets or calls that the window
	// showed before the state was replaced.
	if c.beforeJump.MissingFrom(c.state) {
		c.cfg.Log.Warn("tickets or calls have vanished, as after a rescue, or when a computer was put back from an old copy")
		c.contact.setLostTickets(time.Now())
	}

	c.beforeJump = Progress{}
	c.unconfirmed = false

	if b.Voters > 1 {
		c.backed = c.progress()
	}
	return true
}

// hasMemberSettled reports whether the member has been current for long enough to have every entry
// that the office had when the client connected.
func (c *Client) hasMemberSettled() bool { return c.currentBeats >= settledBeats }

// wouldGoBackTo reports whether r lacks something that the client shows, or that several voters had.
func (c *Client) wouldGoBackTo(r *replica) bool { return r.lacks(c.progress()) || r.lacks(c.backed) }

// reasonToLeave returns why the client leaves a member that it has not regarded as current for
// isolationTimeout, or nil if the client stays because the member may still catch up, or because it
// knows no other. It may set c.forked, so that the next connection asks for the whole state.
func (c *Client) reasonToLeave(b Beat) error {
	switch {
	case b.Current && !c.hasMemberSettled():
		return nil
	case b.Current && c.heldBack != nil:
		return errOldCopy
	case b.Current:
		// The member is current, yet stays behind the client. Only its whole state can show which
		// of the two logs is old.
		c.forked = true
	case len(machineIDs(c.members)) == 1:
		return nil
	}
	return errIsolated
}
