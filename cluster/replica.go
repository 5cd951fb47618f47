package cluster

import (
	"fmt"
	"io"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/wire"
)

// replica is a client's copy of the office's state. It starts from a whole state that a member
// sends, and then applies each entry of the log with the same rules as the members.
type replica struct {
	state       *office.State
	incarnation joining.Incarnation
	index       uint64 // of the last log entry applied
}

// loadState reads a whole state that a member has sent, and adopts it. index is the last entry of
// the log in that state. loadState rejects a state that is older than the client asked for, or from
// an older incarnation, that is, from before the latest rescue or restore.
//
// A state of the same incarnation that would take the client back may come from a member that is
// catching up, or from an old copy of a disk. It is held back, unpublished, until judgeMember
// decides at a heartbeat.
func (c *Client) loadState(index uint64, encoded io.Reader) error {
	if index < c.resumedAt {
		return fmt.Errorf("the member's state %d lies before %d", index, c.resumedAt)
	}

	state, err := wire.ReadState(encoded)
	if err != nil {
		return err
	}
	incarnation, err := incarnationOf(&state.Machines)
	if err != nil {
		return err
	}

	if incarnation.Compare(c.cfg.Identity.Incarnation()) < 0 {
		return ErrOlderLife // the member has not loaded the current one yet
	}

	c.lastCurrent = time.Now() // a large state takes long, which is no sign of isolation
	loaded := replica{state: state, incarnation: incarnation, index: index}
	if incarnation.Compare(c.incarnation) == 0 && c.wouldGoBackTo(&loaded) {
		c.heldBack = &loaded
		return nil
	}
	c.adopt(loaded)
	return nil
}

// adopt replaces the client's copy, and publishes the new one.
func (c *Client) adopt(r replica) {
	// Remember how far the old copy had come, so that judgeMember can tell whether tickets have
	// vanished. If the copy is replaced several times before that, the first one counts.
	if c.beforeJump == (Progress{}) {
		c.beforeJump = c.progress()
	}

	// The backed progress belongs to a log that the client now gives up, so no member is required
	// to have it any more.
	if r.incarnation.Compare(c.incarnation) != 0 || r.lacks(c.backed) {
		c.backed = Progress{}
	}

	c.publish() // flush the changes before the jump
	c.replica = r
	c.heldBack = nil
	c.logStatus.update(c.state)
	c.learnMembers()

	// A state stops at a command that this program is too old to apply.
	if _, stopped := c.state.Stopped(); stopped {
		c.contact.setTrouble(feed.UpdateNeeded)
	}
	c.cfg.News(feed.Update{State: c.state, Now: c.Now(), Jump: true})
}

// apply applies one entry of the log. It returns the events that the entry caused, and whether the
// entry had a command for the register of machines.
func (r *replica) apply(f Frame) (events []queue.Event, registerChanged bool, err error) {
	batch, err := DecodeBatch(f.Body)
	if err != nil {
		return nil, false, err
	}

	events = make([]queue.Event, 0, len(batch))
	for _, e := range batch {
		_, changesRegister := e.Command.(machines.Command)
		registerChanged = registerChanged || changesRegister
		events = r.state.Apply(e).AppendEvents(events)
	}
	r.index = f.Number
	return events, registerChanged, nil
}

// applyEntry applies one entry of the log to the state that is held back, if there is one, or else
// to the client's own state. The events are published later.
func (c *Client) applyEntry(f Frame) error {
	if c.heldBack != nil {
		_, _, err := c.heldBack.apply(f)
		return err
	}

	// Skip an entry that the state already includes.
	if f.Number <= c.index {
		return nil
	}

	events, registerChanged, err := c.apply(f)
	if err != nil {
		return err
	}

	c.logStatus.update(c.state)
	if registerChanged {
		c.learnMembers()
	}
	if _, stopped := c.state.Stopped(); stopped {
		c.contact.setTrouble(feed.UpdateNeeded)
	}
	c.unpublished.add(events)
	return nil
}
