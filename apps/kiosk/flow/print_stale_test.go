package flow_test

import (
	"testing"
	"time"

	"okienko/apps/kiosk/kiosktest"
	"okienko/office"
	"okienko/office/queue"
)

func TestARestartedKioskPrintsNoStaleRequest(t *testing.T) {
	id := kiosktest.ID(5555)
	reprint := queue.PrintAgain{Ticket: id, Place: "k1"}
	copied := queue.PrintCopy{Desk: "d1", Ticket: id, Place: "k1"}

	// A step is a command that the office has applied some time before the kiosk learns of it.
	type step struct {
		ago     time.Duration
		command office.Command
	}
	for name, c := range map[string]struct {
		steps  []step
		papers int
	}{
		"a recent reprint":        {[]step{{20 * time.Second, reprint}}, 1},
		"a recent copy":           {[]step{{20 * time.Second, copied}}, 1},
		"an old reprint":          {[]step{{time.Minute, reprint}}, 0},
		"an old copy":             {[]step{{time.Minute, copied}}, 0},
		"an old and a new one":    {[]step{{time.Minute, reprint}, {0, reprint}}, 1},
		"an old and a new copy":   {[]step{{time.Minute, copied}, {0, copied}}, 1},
		"asked elsewhere since":   {[]step{{time.Minute, reprint}, {0, queue.PrintAgain{Ticket: id, Place: "k2"}}}, 0},
		"printed before the stop": {[]step{{9 * time.Second, reprint}, {0, queue.TicketPrinted{Ticket: id}}}, 0},
		"a ticket that has ended": {[]step{{9 * time.Second, copied}, {0, queue.CancelTicket{Desk: "d1", Ticket: id}}}, 0},
	} {
		k := newKiosk()
		kiosktest.Do(k.Office, queue.IssueTicket{Ticket: id, Service: "usc", Class: queue.Ordinary, Source: queue.FromClerk, Lang: "pl"}, k.Now)
		k.Wait(2 * time.Minute)

		var missed []queue.Event
		for _, s := range c.steps {
			missed = append(missed, kiosktest.Do(k.Office, s.command, k.Now.Add(-s.ago))...)
		}
		k.SendEvents(missed...)
		if len(k.Prints) != c.papers {
			t.Errorf("%s: %d papers were printed, want %d", name, len(k.Prints), c.papers)
		}
	}
}
