package flow

import (
	"slices"

	"okienko/internal/text/hours"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// departmentQueue is the queue of one department.
type departmentQueue struct {
	department plan.DepartmentID
	name       plan.Names
	letters    []string
	waiting    int
	open       bool             // one of its desks calls people
	resting    bool             // one of its desks is on a break
	back       queue.Moment     // the earliest end of such a break, if one was named
	closes     queue.Moment     // when it stops issuing today; 0 if it issues none
	offers     []forecast.Offer // forecasts for its services
}

// wait returns the range of waits over all the queue's services, if known.
func (l departmentQueue) wait() (r queue.Range, known bool) {
	for _, o := range l.offers {
		if forecast.Never(o.Wait) {
			continue
		}
		if !known {
			r, known = o.Wait, true
			continue
		}
		r.From, r.To = min(r.From, o.Wait.From), max(r.To, o.Wait.To)
	}
	return r, known
}

// tooLate reports whether the kiosk refuses every ordinary ticket, because the queue would not reach it today.
func (l departmentQueue) tooLate() bool {
	return len(l.offers) > 0 && !slices.ContainsFunc(l.offers, func(o forecast.Offer) bool { return o.Refusal == nil })
}

func (l departmentQueue) priorityOnly() bool {
	return l.tooLate() && slices.ContainsFunc(l.offers, func(o forecast.Offer) bool { return o.First == nil })
}

// read extracts the board's data from the office's state. The sender owns the state, so slices are
// copied.
func (m Model) read(s *queue.State) (Model, []Intent) {
	m, acks := m.takeCalls(s)
	m.known, m.day = true, s.Day
	m.office = s.Plan.Name
	hall, _ := s.Plan.Hall(m.config.Hall)
	m.hall, m.sound, m.pronunciations = hall.Name, hall, s.Plan.Pronunciations
	m.message, _ = s.Message(m.config.Hall, m.now)
	m.hours = s.Plan.HoursOf(hall.Site)                             // a plan is replaced and never changed
	m.forecasts = m.forecasts.Update(s, m.now, len(m.waiting) == 0) // a call does not wait for it
	m.queues = m.queuesIn(s)
	m.changed = hours.Changed(s, m.now, m.config.Zone, func(id plan.DepartmentID) bool {
		return slices.ContainsFunc(m.queues, func(l departmentQueue) bool { return l.department == id })
	})
	m.live = 0
	s.Live(func(t queue.Ticket) {
		if m.queueIndex(s, t) >= 0 {
			m.live++
		}
	})
	m.dropped = m.droppedIn(s)
	return m.readFor(s), acks
}

// readFor extracts the data specific to the layout.
func (m Model) readFor(s *queue.State) Model {
	switch m.config.Layout {
	case OneNumber:
		m.served = m.servedIn(s)
	case OverDesk:
		m.post = m.postIn(s)
	case NextTen:
		m.waiters = m.comersIn(s)
	}
	return m
}

// refreshForecast refreshes the forecast if that is due.
func (m Model) refreshForecast() Model {
	next, newer := m.forecasts.Refresh(m.now, true)
	if !newer {
		return m
	}
	m.forecasts, m.queues = next, slices.Clone(m.queues)
	for i := range m.queues {
		l := &m.queues[i]
		l.offers = slices.Clone(l.offers)
		for j, o := range l.offers {
			l.offers[j] = o.With(m.forecasts.Forecast())
		}
	}
	return m
}

// queuesIn returns the queues of the departments that call into the hall, in plan order.
func (m Model) queuesIn(s *queue.State) []departmentQueue {
	var lines []departmentQueue
	callers := s.Callers(m.now)
	for _, d := range s.Plan.Departments {
		l := departmentQueue{department: d.ID, name: shortOf(d)}
		if !m.seats(s, &l) {
			continue
		}
		for _, service := range s.Plan.Services {
			if service.Department == d.ID {
				m.add(s, &l, service, callers)
			}
		}
		if len(l.letters) > 0 {
			_, l.closes, _ = hours.Tickets(s, m.now, func(id plan.DepartmentID) bool { return id == d.ID })
			lines = append(lines, l)
		}
	}
	s.Live(func(t queue.Ticket) {
		service, _ := s.Plan.Service(t.Service)
		for i := range lines {
			if t.Phase == queue.Waiting && lines[i].department == service.Department {
				lines[i].waiting++
			}
		}
	})
	return lines
}

// seats reports whether a department has desks that call into the hall, and notes
// whether any of its desks is open or on a break.
func (m Model) seats(s *queue.State, l *departmentQueue) bool {
	here := false
	for _, place := range s.Plan.Desks {
		if place.Department != l.department {
			continue
		}
		desk, _ := s.Desk(place.ID)
		here = here || place.CallsInto(m.config.Hall)
		l.open, l.resting = l.open || desk.Open(), l.resting || desk.OnBreak()
		if until := desk.Break.Until; until > m.now && (l.back == 0 || until < l.back) {
			l.back = until
		}
	}
	return here
}

// add adds a service's series and forecast to a queue. Services that no desk serves are skipped.
func (m Model) add(s *queue.State, l *departmentQueue, service plan.Service, callers queue.Callers) {
	if !s.Served(service.ID) {
		return
	}
	l.open = l.open || callers.Serve(service.ID) // another department may help
	if !slices.Contains(l.letters, service.Series) {
		l.letters = append(l.letters, service.Series)
	}
	offer := m.forecasts.Forecast().Offer(s, service.ID, m.now)
	if offer.Refusal == nil || offer.Refusal.Code == queue.TooLate {
		l.offers = append(l.offers, offer)
	}
}

func shortOf(d plan.Department) plan.Names {
	if d.Short.PL == "" {
		return d.Name
	}
	return d.Short
}
