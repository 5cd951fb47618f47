//go:build cgo

package main

import (
	"context"
	"sync"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/emergency"
	"okienko/internal/machine/offline"
	"okienko/internal/status/feed"
	"okienko/internal/window/appshell"
	"okienko/office"
	"okienko/office/queue"
)

// offlineCaller lets the desk call tickets while the office is unreachable. It gets the waiting
// tickets directly from the kiosks, writes each call to a journal so that none is lost, and reports
// the calls to the office when it is back.
//
// A desk without a journal has a nil offlineCaller, on which all methods but execute do nothing.
type offlineCaller struct {
	*offline.Caller
	exchange *offline.Exchange // talks to the kiosks
	linked   chan struct{}     // closed once desk.link can be used

	mu        sync.Mutex     // guards what follows
	requested queue.TicketID // the ticket that the desk asks a kiosk to hand over
	isCurrent bool           // the desk has contact with the office
}

// openCaller sets d.caller, unless the computer has no journal.
func (d *desk) openCaller(s *appshell.Shell) {
	if s.Journal == nil {
		return
	}

	c := &offlineCaller{linked: make(chan struct{})}
	c.Caller = offline.NewCaller(s.Machine.ID, s.Journal, func(command office.Command, done func(bool)) {
		d.link.Send(feed.Send{Tag: "calls", Command: command}, func(a feed.Answered) { done(!a.TimedOut) })
	})
	c.exchange = c.Exchange(s.Identity, s.Members(), c.requestedTicket, func(issued []queue.IssueOffline) {
		d.loop.Send(emergency.OfflineTickets{List: offlineTicketsOf(issued)})
	})
	d.caller = c
}

func offlineTicketsOf(issued []queue.IssueOffline) []emergency.OfflineTicket {
	list := make([]emergency.OfflineTicket, 0, len(issued))
	for _, ticket := range issued {
		list = append(list, emergency.OfflineTicket{
			Ticket:      ticket.Ticket,
			Number:      queue.Ticket{Series: ticket.Series, No: ticket.No}.Number(),
			Letter:      ticket.Series,
			Service:     ticket.Service,
			Issued:      ticket.Issued,
			HasPriority: ticket.Class.Favoured(),
			Needs:       ticket.Needs,
			AssignedTo:  ticket.HeldBy,
		})
	}
	return list
}

func (c *offlineCaller) requestedTicket() queue.TicketID {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.requested
}

// onUpdate reports offline calls to the office once its state is current. It waits for linked,
// because the first update may arrive before d.link is set.
func (c *offlineCaller) onUpdate(update feed.Update) {
	if c == nil {
		return
	}
	<-c.linked

	c.mu.Lock()
	current := c.isCurrent
	c.mu.Unlock()

	if current {
		c.Sync(&update.State.Queue)
	}
}

func (c *offlineCaller) onContact(current bool) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isCurrent = current
}

// execute carries out an intent about offline calling and reports whether i was one.
func (c *offlineCaller) execute(i flow.Intent) (handled bool, err error) {
	switch i := i.(type) {
	case emergency.WatchKiosks:
		c.SetCalling(i.On)
	case emergency.RequestTicket:
		c.mu.Lock()
		defer c.mu.Unlock()
		c.requested = i.Ticket
	case emergency.RecordCall:
		return true, c.Record(i.Call)
	default:
		return false, nil
	}
	return true, nil
}

func (c *offlineCaller) run(ctx context.Context) {
	if c != nil {
		close(c.linked)
		c.exchange.Run(ctx)
	}
}
