package dailytasks

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// queueAge is the time in which the waiting people have come.
const queueAge = 20 * time.Minute

// freeDesk returns the index of the one desk that is left for the manager. It serves the first
// appointment.
func (o *testOffice) freeDesk() int {
	return slices.IndexFunc(o.plan().Desks, func(desk plan.Desk) bool { return desk.Offers(o.booked[0].Service) })
}

// addQueue staffs the desks, begins a visit at each, and lets people come until it is morning. One
// in ten of them has priority.
func (o *testOffice) addQueue(random *rand.Rand) {
	do := func(c office.Command) {
		o.do(c)
		o.queued = append(o.queued, c)
	}

	clerks := o.plan().People[1:] // all but the manager
	desks := slices.Delete(slices.Clone(o.plan().Desks), o.freeDesk(), o.freeDesk()+1)
	for n, desk := range desks {
		do(queue.TakeDesk{Desk: desk.ID, Clerk: clerks[n].Name})
		do(o.nextTicket(pick(random, desk.Services)))
		do(queue.CallNext{Desk: desk.ID})
		do(queue.StartServing{Desk: desk.ID})
	}

	waiting := usualWaiting * int(o.size)
	for range waiting {
		o.Now = o.Now.Add(queueAge / time.Duration(waiting))
		ticket := o.nextTicket(pick(random, o.plan().Services).ID)
		if random.IntN(10) == 0 {
			ticket.Class = queue.Preferential
		}
		do(ticket)
	}

	q := &o.State.Queue
	open := slices.DeleteFunc(slices.Clone(q.Desks), func(d queue.Desk) bool { return !d.Open() })
	if got := len(q.Candidates()); got != waiting || len(open) != len(desks) {
		o.b.Fatalf("%d people wait for %d desks, want %d for %d", got, len(open), waiting, len(desks))
	}
}

// nextTicket returns the command for a ticket that the office does not have yet.
func (o *testOffice) nextTicket(service plan.ServiceID) queue.IssueTicket {
	return kioskTicket(queue.TicketID(fmt.Sprintf("%08x%024x", len(o.State.Queue.Tickets)+1, 0)), service)
}

func kioskTicket(id queue.TicketID, service plan.ServiceID) queue.IssueTicket {
	return queue.IssueTicket{
		Ticket:  id,
		Service: service,
		Class:   queue.Ordinary,
		Source:  queue.FromKiosk,
		Lang:    "pl",
		Place:   "kiosk",
		NoPaper: true,
	}
}
