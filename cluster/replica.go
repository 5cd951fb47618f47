package cluster

import (
	"fmt"
	"io"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/wire"
)

// loadState replaces the client's copy with a member's state. It rejects a state that is behind or from
// an older incarnation: the copy never goes back.
func (c *Client) loadState(index uint64, encoded io.Reader) error {
	if index < c.index {
		return fmt.Errorf("the member's state %d lies before %d", index, c.index)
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
	if incarnation.Compare(c.incarnation) != 0 { // a person has chosen this state, and is told what it lacks
		c.beforeJump = progress{}
		c.contact.setLostTickets(time.Time{})
	} else if old := &c.state.Queue; c.beforeJump == (progress{}) {
		c.beforeJump = progress{old.Day.Date, old.LastTicket(), old.LastCall}
	}
	c.publish() // flush the changes before the jump
	c.state = state
	c.incarnation = incarnation
	c.index = index
	c.logFacts.update(state)
	c.learnMembers()
	if _, stopped := state.Stopped(); stopped {
		c.contact.setTrouble(feed.UpdateNeeded)
	}
	c.cfg.News(feed.News{State: state, Now: c.Now(), Jump: true})
	return nil
}

// progress is how far a state has come in serving people.
type progress struct {
	date   string
	ticket queue.TicketID // the last one
	call   uint64
}

// checkContinuity warns if the state, now that it is current, lacks what it had before it was last replaced.
func (c *Client) checkContinuity() {
	had, q := c.beforeJump, &c.state.Queue
	if q.LacksTicket(had.ticket, had.date) || q.LastCall < had.call {
		c.cfg.Log.Warn("this member lacks tickets or calls that the previous one had, as when a computer was put back from an old copy")
		c.contact.setLostTickets(time.Now())
	}
	c.beforeJump = progress{}
}

// applyEntry applies one entry of the log to the client's copy.
func (c *Client) applyEntry(f Frame) error {
	if f.Number <= c.index {
		return nil
	}
	batch, err := DecodeBatch(f.Body)
	if err != nil {
		return err
	}
	events := make([]queue.Event, 0, len(batch))
	registerChanged := false
	for _, e := range batch {
		_, changesRegister := e.Command.(machines.Command)
		registerChanged = registerChanged || changesRegister
		events = c.state.Apply(e).AppendEvents(events)
	}
	c.index = f.Number
	c.logFacts.update(c.state)
	if registerChanged {
		c.learnMembers()
	}
	if _, stopped := c.state.Stopped(); stopped {
		c.contact.setTrouble(feed.UpdateNeeded)
	}
	c.unpublished.add(events)
	return nil
}
