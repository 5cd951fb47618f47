package forecast

import (
	"time"

	"okienko/office/order"
	"okienko/office/queue"
)

// readAppointments adds the holders of today's remaining appointments, each callable from the
// booked time. It leaves out those who are already too late to keep theirs.
func (m *model) readAppointments(s *queue.State) {
	for i, a := range s.Expected {
		service, known := m.service(a.Service)
		if !known || int64(s.LastCheckIn(a.Booked)) < m.at {
			continue
		}
		// A target of -1 means that nobody asks for this person's wait.
		p := person{
			Candidate: m.arrivalCandidate(service, order.Booked, int64(a.Booked)), target: -1,
			extraPercent: m.services[service].extraPercent(a.Places(), time.Duration(a.Scope.Minutes)*time.Minute),
			absencePause: minutes(s.Plan.Rules.AbsentPause), seed: m.seed.derive(uint64(a.Booked)).derive(uint64(i)),
		}
		if a.Scope != (queue.Scope{}) { // limit it to the desks that will be able to call its ticket
			c := s.Candidate(&queue.Ticket{Service: a.Service, Class: queue.Booked, Reference: a.Booked, Scope: a.Scope})
			p.Desk, p.Also = c.Desk, c.Also
		}
		if p.isUnqueued(int64(a.Booked)) { // more than the queue's order decides when it is called
			m.unqueued = append(m.unqueued, len(m.people))
		} else {
			line := m.queueOf(service, order.Booked)
			line.people = append(line.people, len(m.people))
		}
		m.people = append(m.people, p)
	}
}
