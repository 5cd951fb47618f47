package emergency

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// OfflineTicket is a ticket that a kiosk issued offline.
type OfflineTicket struct {
	Ticket      queue.TicketID
	Number      string
	Letter      string
	Service     plan.ServiceID
	Issued      queue.Moment
	HasPriority bool
	Needs       []queue.Need
	AssignedTo  string // the machine that it is assigned to
}

// OfflineTickets lists the offline tickets of reachable kiosks that the office has not received, except
// those that this machine has reported.
type OfflineTickets struct{ List []OfflineTicket }

// WatchKiosks starts or stops the delivery of [OfflineTickets].
type WatchKiosks struct{ On bool }

// RequestTicket requests a ticket from its kiosk, replacing any earlier request. An empty Ticket cancels
// the request.
type RequestTicket struct{ Ticket queue.TicketID }

// RecordCall asks to store the outcome of a call and report it to the office later.
type RecordCall struct{ Call queue.EmergencyCall }
