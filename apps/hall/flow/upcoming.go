package flow

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// mostComers is the number of upcoming tickets shown.
const mostComers = 10

// waitingTicket is a waiting ticket.
type waitingTicket struct {
	ticket     queue.TicketID
	number     string
	department plan.Names
	idle       phrase.Text // why no desk of the department calls people; empty when one does
	reference  queue.Moment
}

// comersIn returns the tickets waiting to be called in this hall.
func (m Model) comersIn(s *queue.State) []waitingTicket {
	var list []waitingTicket
	s.Live(func(t queue.Ticket) {
		at := m.queueIndex(s, t)
		if t.Phase == queue.Waiting && !t.Held() && at >= 0 {
			c := waitingTicket{ticket: t.ID, number: t.Number(), department: m.queues[at].name, reference: t.Reference}
			if !m.queues[at].open {
				c.idle = m.idle(m.queues[at])
			}
			list = append(list, c)
		}
	})
	return list
}

// queueIndex returns the index of a ticket's queue on the board, or -1.
func (m Model) queueIndex(s *queue.State, t queue.Ticket) int {
	service, _ := s.Plan.Service(t.Service)
	return slices.IndexFunc(m.queues, func(l departmentQueue) bool { return l.department == service.Department })
}

// comers returns the tickets likely to be called next. Those without a forecast come last, in
// order of arrival.
func (m Model) comers() []Upcoming {
	const unknown = 1000 * time.Hour
	said := m.forecasts.Forecast()
	middle := func(c waitingTicket) time.Duration {
		if w, known := said.Ticket(c.ticket); known && c.idle.Empty() {
			return w.Middle
		}
		return unknown
	}
	list := slices.Clone(m.waiters)
	slices.SortStableFunc(list, func(a, b waitingTicket) int {
		return cmp.Or(cmp.Compare(middle(a), middle(b)), cmp.Compare(a.reference, b.reference), cmp.Compare(a.number, b.number))
	})
	var shown []Upcoming
	if m.config.Zoned {
		list = list[:min(len(list), RowsInZone)]
	}
	for _, c := range list[:min(len(list), mostComers)] {
		one := Upcoming{Number: c.number, Department: c.department.In(m.config.Lang)}
		switch w, known := said.Ticket(c.ticket); {
		case !c.idle.Empty():
			one.Wait = c.idle
		case known:
			one.Wait = phrase.Wait(w.From, w.To)
		}
		shown = append(shown, one)
	}
	return shown
}
