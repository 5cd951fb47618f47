package flow

import "okienko/office/queue"

// ordered is the desk's queue at one moment. A screen asks for it a dozen times, and each answer
// weighs all who wait in the office.
type ordered struct {
	next  queue.Ticket
	waits bool
	line  []queue.Ticket
}

// withOrder returns m for making one screen.
func (m Model) withOrder() Model {
	if m.office != nil {
		o := &ordered{line: m.inOrder()}
		if len(o.line) > 0 {
			o.next, o.waits = m.nextTicket()
		}
		m.ordered = o
	}
	return m
}

// nextTicket returns the ticket that Next would call.
func (m Model) nextTicket() (queue.Ticket, bool) {
	if m.ordered != nil {
		return m.ordered.next, m.ordered.waits
	}
	return m.office.Next(m.seat.desk, m.now)
}

// inOrder returns the tickets that the desk may call, beginning with the next.
func (m Model) inOrder() []queue.Ticket {
	if m.ordered != nil {
		return m.ordered.line
	}
	return m.office.InOrder(m.seat.desk, m.now)
}
