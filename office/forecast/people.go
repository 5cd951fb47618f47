package forecast

import (
	"sort"

	"okienko/office/feature"
	"okienko/office/order"
	"okienko/office/queue"
)

// This file fills the model with people: the live tickets, the probes, and the rates at which
// priority tickets will arrive. A probe is an imagined ticket taken now, whose wait is the forecast
// for its service. A target is a person whose wait is wanted. Later ordinary arrivals are not
// simulated, since they mostly queue behind the targets.

// readPeople puts each waiting ticket in its class queue, or in m.unqueued if other rules decide when
// it is called.
func (m *model) readPeople(s *queue.State) {
	m.queues = make([]classQueue, len(m.services)*classes)
	for i := range m.queues {
		m.queues[i].service = i / classes
		m.queues[i].class = order.Class(i % classes)
	}

	m.people = make([]person, 0, s.CountWaiting()+len(m.desks)+len(m.queues))
	s.Live(func(t queue.Ticket) {
		awaitsResuming := !t.InHand() && s.IsInterrupted(t.Service)
		if _, ok := m.service(t.Service); ok && !t.Held() && !awaitsResuming {
			m.people = append(m.people, m.readPerson(s, &t))
			m.placePerson(s, len(m.people)-1, &t)
		}
	})

	m.readAppointments(s)
	for i := range m.queues {
		m.sortQueue(m.queues[i].people)
	}
}

// readPerson converts a ticket into a person, who is not yet a target.
func (m *model) readPerson(s *queue.State, t *queue.Ticket) person {
	// To learn the pause after an unanswered call, ask the rules when a copy of the ticket would be
	// offered again if it was absent at the start of time. That is moment 1, since 0 means "not
	// absent".
	absent := *t
	absent.AbsentAt = 1
	absent.Postponed = 0
	absent.CameEarly = false

	p := person{
		Candidate:    s.Candidate(t),
		id:           t.ID,
		calls:        t.Calls,
		absencePause: int64(s.OfferedAgain(absent)),
		target:       noTarget,
		seed:         m.seed.derive(uint64(t.Issued)).derive(uint64(t.No)),
	}
	p.extraPercent = m.services[p.Service].extraPercent(t.PeopleFor(t.Service), s.BookedLength(t))
	if s.BookedOutsideHours(t) {
		p.holdsEnd = int64(t.Booked)
	}

	// A ticket that is kept for a break goes to any desk in the end, if its clerk is not expected
	// back in time.
	if awaited, isKept := s.KeptFor(t); isKept {
		i, _ := m.desk(awaited.ID)
		if awaited.Break.Until > t.KeptUntil || m.desks[i].state == closed {
			p.Desk, p.Person, p.BackFor = "", "", ""
			p.NotBefore = max(p.NotBefore, int64(t.KeptUntil))
		}
	}

	// An appointment gains priority rules.Lead before its time, which is in Reference. Until then
	// no desk has to call it, unless staff have sent it to the front.
	p.isEarly = t.IsEarly(queue.Moment(m.at + m.rules.Lead))
	if p.isEarly && !p.Sent {
		p.NotBefore = max(p.NotBefore, p.Reference-m.rules.Lead)
	}
	return p
}

// placePerson assigns a person to a queue, m.unqueued or a desk, according to the ticket's phase.
func (m *model) placePerson(s *queue.State, personIndex int, t *queue.Ticket) {
	p := &m.people[personIndex]
	switch t.Phase {
	case queue.Waiting:
		p.target = m.targets
		m.targets++
		if p.isUnqueued(m.at) {
			m.unqueued = append(m.unqueued, personIndex)
			return
		}
		line := m.queueOf(p.Service, p.Class)
		line.people = append(line.people, personIndex)
	case queue.Parked:
		if t.ParkedUntil == 0 {
			return // return time unknown
		}
		p.Back = true
		p.NotBefore = int64(t.ParkedUntil)
		m.unqueued = append(m.unqueued, personIndex)
	default: // the ticket is being called or served
		m.assignToDesk(s, personIndex, t)
	}
}

// isUnqueued reports whether anything other than queue order decides when the ticket is called.
func (p *person) isUnqueued(at int64) bool {
	goesFirst := p.Back || p.Sent                     // back from an errand, or sent to the front
	hasOwnTime := p.NotBefore > at || p.holdsEnd != 0 // not callable yet, or booked outside the hours
	needsCertainDesks := p.Desk != "" || p.Person != "" || p.Also[0] != 0
	return goesFirst || hasOwnTime || needsCertainDesks
}

// assignToDesk makes a person the current ticket of their desk.
func (m *model) assignToDesk(s *queue.State, personIndex int, t *queue.Ticket) {
	i, ok := m.desk(t.Desk)
	if !ok {
		return
	}
	d := &m.desks[i]
	if d.state == closed {
		return // its window closed during the visit
	}
	d.person = personIndex
	d.isLeftOpen = s.AtLevel(feature.ForgottenVisits) && queue.Moment(m.at) >= s.ForgottenAt(t)
	d.state = calling
	d.spent = m.since(t.CalledAt)
	if t.Phase == queue.Serving || s.ArrivalAssumed() {
		d.state = serving
		d.spent = s.VisitTime(*t, queue.Moment(m.at)).Milliseconds()
	}
}

// sortQueue sorts the people of one queue by reference time, then by number.
func (m *model) sortQueue(people []int) {
	sort.SliceStable(people, func(i, j int) bool {
		a, b := &m.people[people[i]], &m.people[people[j]]
		return a.Reference < b.Reference || (a.Reference == b.Reference && a.No < b.No)
	})
}

// afterAllNumbers is greater than any real ticket number.
const afterAllNumbers = 1 << 20

// arrivalCandidate returns the candidate for a simulated arrival.
func (m *model) arrivalCandidate(service int, class order.Class, at int64) order.Candidate {
	svc := &m.services[service]
	no := afterAllNumbers
	if m.rules.Crowd {
		no += service // keeps arrivals for two services from tying
	}

	return order.Candidate{
		Ticket:      -1, // not in m.people
		Service:     service,
		Class:       class,
		Series:      svc.series,
		No:          no,
		Reference:   at,
		LongestWait: svc.longestWait,
		NotBefore:   at,
	}
}

// addProbes appends a probe, an imagined ticket taken now, to each ordinary and preferential queue.
func (m *model) addProbes() {
	for service := range m.services {
		for _, class := range []order.Class{order.Ordinary, order.Preferential} {
			line := m.queueOf(service, class)
			line.people = append(line.people, len(m.people))
			m.people = append(m.people, person{
				Candidate: m.arrivalCandidate(service, class, m.at),
				target:    m.targets,
				isProbe:   true,
				seed:      m.seed.derive(uint64(service)).derive(uint64(class)),
			})
			m.targets++
		}
	}

	for i := range m.people {
		m.people[i].Ticket = i // the list is complete, so each candidate can now name its person
	}
}

// minObservedMinutes is the shortest time over which an arrival rate is measured. Otherwise one
// priority ticket in an office's first ten minutes would predict six an hour.
const minObservedMinutes = 8 * 60

// estimateArrivals estimates each service's arrival rate of priority tickets from today and earlier days.
func (m *model) estimateArrivals(s *queue.State) {
	today := make([]int64, len(m.queues)) // today's priority tickets, by queue

	// The state sums up its routine tickets in groups, and Notable lists all the other tickets.
	for _, v := range s.Routine() {
		if service, ok := m.service(v.Service); ok {
			today[service*classes+int(order.Preferential)] += int64(v.Preferential)
		}
	}

	for _, i := range s.Notable() {
		t := &s.Tickets[i]
		if !t.Class.Favoured() {
			continue
		}
		switch service, ok := m.service(t.Service); {
		case !ok: // the service is no longer in the plan
		case t.Class == queue.Booked:
			today[service*classes+int(order.Booked)]++
		case t.Class == queue.Preferential:
			today[service*classes+int(order.Preferential)]++
		}
	}

	openMillis := min(m.since(s.Day.Opens), int64(s.Day.Closes-s.Day.Opens))

	// observed is the opening time of today and of earlier days, in milliseconds. The learned
	// figures count everything countScale times, so today's are scaled likewise. The scale cancels
	// out in the division below.
	observed := countScale*openMillis + minutes(int(s.Learned.Open))
	if s.AtLevel(feature.MinimumObservedTime) {
		observed = max(observed, countScale*minutes(minObservedMinutes))
	}

	for i, v := range s.Plan.Services {
		if s.IsInterrupted(v.ID) {
			continue
		}

		seen := s.Learned.Service(v.ID)
		before := [classes]int{order.Booked: seen.Booked, order.Preferential: seen.Preferential}
		for _, class := range []order.Class{order.Booked, order.Preferential} {
			if class == order.Booked && len(s.Plan.OffersOf(v.ID)) > 0 {
				continue // readAppointments has added the people who will come
			}
			if came := int64(before[class]) + countScale*today[i*classes+int(class)]; came > 0 {
				m.queueOf(i, class).arrivalInterval = observed / came
			}
		}
	}
}
