package offline

import (
	"context"
	"maps"
	"sync"

	"okienko/office"
	"okienko/office/queue"
)

// Counter synchronises a kiosk's book with the office: it leases numbers while connected, and
// reports offline tickets on reconnecting.
type Counter struct {
	Book *Book
	// Send queues a command for the office, in order and without blocking. It calls done with true
	// on an answer, or with false after a timeout; the answer may still follow.
	Send func(c office.Command, done func(answered bool))
	// Left is called with the counts of unused leased numbers when they change.
	Left func(map[string]int)

	mu       sync.Mutex // guards what follows
	current  bool
	informed bool                    // news have come since contact
	wants    office.Command          // next lease or drop command, or nil
	asking   bool                    // such a command is in flight
	telling  map[queue.TicketID]bool // papers being reported
	told     map[string]int          // last value passed to Left
	bell     chan struct{}
}

// NewCounter returns a Counter for a book.
func NewCounter(b *Book, send func(office.Command, func(answered bool)), left func(map[string]int)) *Counter {
	return &Counter{
		Book: b, Send: send, Left: left, telling: make(map[queue.TicketID]bool), bell: make(chan struct{}, 1),
	}
}

// News processes the office's state without retaining it.
func (c *Counter) News(s *queue.State) {
	c.mu.Lock()
	current := c.current
	c.mu.Unlock()
	wants := c.Book.Learn(s, current)
	c.mu.Lock()
	c.wants, c.informed = wants, current && c.current
	c.mu.Unlock()
	c.count()
	c.ring()
}

// Recall is like News for a state that Memory has recalled.
func (c *Counter) Recall(s *queue.State) {
	c.Book.Recall(s)
	c.count()
}

// Contact records whether the office is reachable. Reports wait for the next News: the office may have
// been restored, and lack the day or the block.
func (c *Counter) Contact(current bool) {
	c.mu.Lock()
	c.current, c.informed = current, c.informed && current
	c.mu.Unlock()
	c.ring()
}

func (c *Counter) ring() {
	select {
	case c.bell <- struct{}{}:
	default:
	}
}

// Run leases numbers and reports tickets until ctx is done. Only Run calls Send.
func (c *Counter) Run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-c.bell:
		}
		c.mu.Lock()
		informed := c.informed
		c.mu.Unlock()
		if informed {
			c.ask()
			c.tell()
		}
	}
}

// ask sends the pending lease or drop command, unless one is in flight.
func (c *Counter) ask() {
	c.mu.Lock()
	wants := c.wants
	if c.asking {
		wants = nil
	}
	c.wants, c.asking = nil, c.asking || wants != nil
	c.mu.Unlock()
	if wants != nil {
		c.Send(wants, func(bool) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.asking = false
		})
	}
}

// tell reports the papers that are not already in flight. A print result is sent with its ticket,
// or later in the usual way.
func (c *Counter) tell() {
	var id queue.TicketID
	fresh := false
	for _, command := range c.Book.Report() {
		if issue, ok := command.(queue.IssueOffline); ok {
			id = issue.Ticket
			fresh = c.starts(id)
		}
		if !fresh {
			continue
		}
		done := func(bool) {}
		if _, ok := command.(queue.IssueOffline); ok {
			told := id
			done = func(answered bool) { c.answered(told, answered) }
		}
		c.Send(command, done)
	}
}

func (c *Counter) starts(id queue.TicketID) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.telling[id] {
		return false
	}
	c.telling[id] = true
	return true
}

// answered marks a paper as acknowledged. If that cannot be saved, the paper is reported again
// after the next start, which is harmless.
func (c *Counter) answered(id queue.TicketID, answered bool) {
	if !answered {
		return
	}
	_ = c.Book.MarkReported(id)
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.telling, id)
}

// Issue is like Book.Issue, and sees to the report.
func (c *Counter) Issue(now queue.Moment, ask queue.IssueTicket, code string) (Paper, error) {
	p, err := c.Book.Issue(now, ask, code)
	c.count()
	c.ring()
	return p, err
}

// count calls Left if the counts have changed.
func (c *Counter) count() {
	left := c.Book.Left()
	c.mu.Lock()
	changed := !maps.Equal(left, c.told)
	c.told = left
	c.mu.Unlock()
	if changed {
		c.Left(left)
	}
}
