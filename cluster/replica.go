package cluster

import (
	"fmt"
	"io"

	"okienko/internal/status/feed"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/wire"
)

// load replaces the client's copy with a member's state. It rejects a state that is behind or from
// an older incarnation: the copy never goes back.
func (c *Client) load(index uint64, encoded io.Reader) error {
	if index < c.index {
		return fmt.Errorf("the member's state %d lies before %d", index, c.index)
	}
	state, err := wire.ReadState(encoded)
	if err != nil {
		return err
	}
	life, err := incarnationOf(&state.Machines)
	if err != nil {
		return err
	}
	if life.Compare(c.cfg.Identity.Incarnation()) < 0 {
		return ErrOlderLife // the member has not loaded the current one yet
	}
	c.publish() // flush the changes before the jump
	c.state, c.life, c.index = state, life, index
	c.logged.note(state)
	c.learnMembers()
	if _, stopped := state.Stopped(); stopped {
		c.contact.trouble(feed.UpdateNeeded)
	}
	c.cfg.News(feed.News{State: state, Now: c.Now(), Jump: true})
	return nil
}

// advance applies one entry of the log to the client's copy.
func (c *Client) advance(f Frame) error {
	if f.Number <= c.index {
		return nil
	}
	batch, err := DecodeBatch(f.Body)
	if err != nil {
		return err
	}
	events := make([]queue.Event, 0, len(batch))
	registered := false
	for _, e := range batch {
		_, concerns := e.Command.(machines.Command)
		registered = registered || concerns
		events = c.state.Apply(e).AppendEvents(events)
	}
	c.index = f.Number
	c.logged.note(c.state)
	if registered {
		c.learnMembers()
	}
	if _, stopped := c.state.Stopped(); stopped {
		c.contact.trouble(feed.UpdateNeeded)
	}
	c.unpublished.add(events)
	return nil
}
