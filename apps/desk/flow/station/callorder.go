package station

import "okienko/office/queue"

// callOrder caches the order in which the desk would call tickets at one moment. Building a screen
// needs that order a dozen times, and computing it weighs everybody who waits in the office.
type callOrder struct {
	next    queue.Ticket
	hasNext bool
	tickets []queue.Ticket

	interrupted []queue.Ticket
}

// CacheOrder computes the call order once. Nothing invalidates the cache, so call it only on a copy
// of the station that is used to build one screen.
func (s *Station) CacheOrder() {
	if s.Office == nil {
		return
	}

	order := &callOrder{tickets: s.CallOrder(), interrupted: s.Interrupted()}
	if len(order.tickets) > 0 {
		order.next, order.hasNext = s.NextTicket()
	}
	s.cachedOrder = order
}

// NextTicket returns the ticket that the office would give this desk next, or false if there is
// none.
func (s *Station) NextTicket() (queue.Ticket, bool) {
	if s.cachedOrder != nil {
		return s.cachedOrder.next, s.cachedOrder.hasNext
	}
	return s.Office.Next(s.Seat.Desk, s.Now)
}

// CallOrder returns the tickets that the desk may call, beginning with the next.
func (s *Station) CallOrder() []queue.Ticket {
	if s.cachedOrder != nil {
		return s.cachedOrder.tickets
	}
	return s.Office.InOrder(s.Seat.Desk, s.Now)
}

// Interrupted returns the waiting tickets that Next skips at this desk until their service is resumed.
func (s *Station) Interrupted() []queue.Ticket {
	if s.cachedOrder != nil {
		return s.cachedOrder.interrupted
	}
	return s.Office.InterruptedAt(s.Seat.Desk, s.Now)
}
