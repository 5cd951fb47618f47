package forecast

import (
	"time"

	"okienko/office/order"
	"okienko/office/queue"
)

// readAppointments adds a person to the model for each of today's appointments whose holder has yet
// to check in. The person can be called from the booked time. Holders who are already too late to
// check in are left out, and so are interrupted services.
func (m *model) readAppointments(s *queue.State) {
	for i, appointment := range s.Expected {
		service, known := m.service(appointment.Service)
		if !known || int64(s.LastCheckIn(appointment.Booked)) < m.at || s.IsInterrupted(appointment.Service) {
			continue
		}

		bookedLength := time.Duration(appointment.Scope.Minutes) * time.Minute
		p := person{
			Candidate:    m.arrivalCandidate(service, order.Booked, int64(appointment.Booked)),
			target:       noTarget,
			extraPercent: m.services[service].extraPercent(appointment.Places(), bookedLength),
			absencePause: minutes(s.Plan.Rules.AbsentPause),
			seed:         m.seed.derive(uint64(appointment.Booked)).derive(uint64(i)),
		}

		// Limit the person to the desks that will be able to call the ticket.
		if appointment.Scope != (queue.Scope{}) {
			candidate := s.Candidate(&queue.Ticket{
				Service:   appointment.Service,
				Class:     queue.Booked,
				Reference: appointment.Booked,
				Scope:     appointment.Scope,
			})
			p.Desk = candidate.Desk
			p.Also = candidate.Also
		}

		if p.isUnqueued(int64(appointment.Booked)) {
			m.unqueued = append(m.unqueued, len(m.people))
		} else {
			line := m.queueOf(service, order.Booked)
			line.people = append(line.people, len(m.people))
		}
		m.people = append(m.people, p)
	}
}
