package public_test

import (
	"testing"

	"okienko/office/feature"
	"okienko/office/queue"
)

func TestATicketKeptForABreakIsToldItsOwnWait(t *testing.T) {
	for name, c := range map[string]struct {
		until, wantBack  queue.Moment
		wantFrom, wantTo int // the wait lies between these minutes
	}{
		"she is back soon":            {until: at(9, 20), wantBack: at(9, 20), wantFrom: 15, wantTo: 25},
		"a colleague takes it sooner": {until: at(11, 0), wantFrom: 25, wantTo: 35},
	} {
		d := open(t, nil)
		d.must(seat, seatOther)
		d.askAt(at(9, 0))
		ticket := d.issue("id-card", queue.Ordinary)
		d.must(
			queue.BeginBreak{Desk: "d2", What: queue.Rest, Until: c.until},
			queue.TransferTicket{Desk: "d1", Ticket: ticket, ToDesk: "d2"},
		)

		answers := d.askAt(at(9, 0))
		got := answers.Ticket(ticket)
		if !got.Break || got.Back != c.wantBack {
			t.Errorf("%s: break %t until %v, want a break until %v", name, got.Break, got.Back, c.wantBack)
		}
		if !got.Wait.Known || got.Wait.From < c.wantFrom || got.Wait.To > c.wantTo {
			t.Errorf("%s: the wait is %+v, want it within %d to %d minutes", name, got.Wait, c.wantFrom, c.wantTo)
		}
		if newcomer := answers.Service("id-card", queue.Ordinary); !newcomer.Staffed || newcomer.People != 0 {
			t.Errorf("%s: a newcomer is told %+v, want an open desk and nobody ahead", name, newcomer)
		}
		if due, _ := d.state.Queue.NextTimer(); due != at(9, 30) {
			t.Errorf("%s: the next timer is at %v, want the end of the 30 minutes", name, due)
		}
	}
}

func TestNoTicketIsKeptAtAnOlderLevel(t *testing.T) {
	d := open(t, nil)
	ticket := d.issue("id-card", queue.Ordinary)
	d.must(seat, seatOther, queue.BeginBreak{Desk: "d2", What: queue.Rest})

	q := &d.state.Queue
	q.Level = feature.TransfersAwaitBreaks - 1
	if _, _, refusal := q.Apply(queue.TransferTicket{Desk: "d1", Ticket: ticket, ToDesk: "d2"}, q.Now); refusal != nil {
		t.Fatal(refusal)
	}
	if next, _ := q.Next("d1", q.Now); next.ID != ticket {
		t.Errorf("desk 1 would call %q, want the ticket", next.ID)
	}
}

func TestNoWaitIsToldOnceTheLastWindowHasClosed(t *testing.T) {
	d := open(t, nil)
	d.must(queue.WatchDesk{Desk: "d1"}, seat, seatOther)

	for _, c := range []struct {
		clerk    queue.TakeDesk
		presence queue.Presence
		wantWait bool
	}{
		{seatOther, queue.WindowClosed, true},
		{seat, queue.WindowClosed, false},
		{seat, "", true}, // she has opened it again
	} {
		d.must(queue.TakeDesk{Desk: c.clerk.Desk, Clerk: c.clerk.Clerk, Still: true, Presence: c.presence})
		got := d.askAt(d.now).Service("id-card", queue.Ordinary)
		if got.Wait.Known != c.wantWait || got.Staffed != c.wantWait {
			t.Errorf("after %q from %s: got %+v, want a wait: %t", c.presence, c.clerk.Clerk, got.Offer, c.wantWait)
		}
	}
}
