package public

import (
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Answer is what the printed ticket, the kiosk, the hall, the phone and the desk say about a queue
// or about a waiting ticket. It holds no reference to the state.
type Answer struct {
	Offer               // its Status is empty in the answer for a ticket
	People int          // how many are ahead; for a department, in its longest queue
	Booked queue.Moment // the time of a ticket's appointment, if it still waits for that

	// With recomputes the offer from one of these readings: services if the answer is about a
	// queue, and ticket if it is about a ticket.
	services []serviceReading
	ticket   *ticketReading
}

// With returns the answer recomputed with a newer forecast or for a later time, assuming that the
// state has not changed.
func (a Answer) With(f *forecast.Forecast, now queue.Moment) Answer {
	if a.ticket != nil {
		a.Offer = a.ticket.offer(f, now)
	}

	for i, service := range a.services {
		offer := service.withForecast(f, now)
		if i == 0 {
			a.Offer = offer
		} else {
			a.Offer = a.merge(offer)
		}
	}
	return a
}

// Answers computes the answers for one state and one moment, and caches the work that they share.
// It is valid until the state changes, and is not safe for concurrent use.
type Answers struct {
	state    *queue.State
	forecast *forecast.Forecast
	at       queue.Moment
	day      plan.Day                          // the business day, as planned
	callers  queue.Callers                     // which services have a desk that calls
	stages   queue.Stages                      // who is told that nobody calls, and from when
	waiting  map[plan.ServiceID]int            // the number of waiting tickets, except those early for an appointment
	despite  map[plan.ServiceID]int            // how many of these ignore a closure; see queue.Ticket.IgnoresClosure
	lines    *queue.Lines                      // counts the people ahead
	staffing map[plan.ServiceID]staffing       // a cache of staffingOf
	offers   map[plan.ServiceID]forecast.Offer // a cache of offer
	standIns map[plan.ServiceID]bool           // a cache of hasStandIn
}

// Ask returns the answers for a state at a moment. The forecast may be a little older than the
// state, or empty.
func Ask(s *queue.State, f *forecast.Forecast, at queue.Moment) Answers {
	waiting := make(map[plan.ServiceID]int)
	despite := make(map[plan.ServiceID]int)
	s.Live(func(t queue.Ticket) {
		if t.Phase == queue.Waiting && !isEarly(bookedTime(&t), at) {
			waiting[t.Service]++
			if t.IgnoresClosure() {
				despite[t.Service]++
			}
		}
	})

	return Answers{
		state:    s,
		forecast: f,
		at:       at,
		day:      s.Planned(),
		callers:  s.Callers(at),
		stages:   s.Stages(at),
		lines:    s.Lines(at),
		waiting:  waiting,
		despite:  despite,
		staffing: make(map[plan.ServiceID]staffing),
		offers:   make(map[plan.ServiceID]forecast.Offer),
		standIns: make(map[plan.ServiceID]bool),
	}
}

// Service returns the answer for somebody who would take a ticket of the given class now: ordinary
// or preferential.
func (answers Answers) Service(id plan.ServiceID, class queue.Class) Answer {
	r := answers.readService(id, class).counted(answers.lines)
	return Answer{People: r.ahead, services: []serviceReading{r}}.With(answers.forecast, answers.at)
}

// Offer returns the same as forecast.Forecast.Offer, but counts the people ahead only once for each service.
func (answers Answers) Offer(id plan.ServiceID) forecast.Offer {
	o := answers.offer(id)
	if o.Refusal == nil {
		o.Waiting = answers.AheadOfNew(id)
	}
	return o.With(answers.forecast)
}

// AheadOfNew returns how many people would be ahead of an ordinary ticket taken now, even if only
// staff can issue one.
func (answers Answers) AheadOfNew(id plan.ServiceID) int {
	return answers.lines.AheadOfNew(id, queue.Ordinary)
}

// offer returns a service's offer without a forecast, and without the people ahead.
func (answers Answers) offer(id plan.ServiceID) forecast.Offer {
	o, known := answers.offers[id]
	if !known {
		o = new(forecast.Forecast).Uncounted(answers.state, id, answers.at)
		answers.offers[id] = o
	}
	return o
}

// Department returns one answer for all listed services of a department. Its range of waits covers
// all of theirs.
func (answers Answers) Department(id plan.DepartmentID) Answer {
	return answers.answerFor(answers.readQueue(id))
}

func (answers Answers) answerFor(r queueReading) Answer {
	r = r.counted(answers.lines)
	answer := Answer{Offer: Offer{Status: Closed}, People: r.ahead(), services: r.services}
	return answer.With(answers.forecast, answers.at)
}

// Ticket returns the answer for the holder of a waiting ticket, or the zero Answer if the ticket is
// not waiting.
func (answers Answers) Ticket(id queue.TicketID) Answer {
	t, _ := answers.state.Ticket(id)
	if t.Phase != queue.Waiting {
		return Answer{}
	}
	r := answers.readWaiting(&t, answers.lines.Ahead(id))
	return Answer{People: r.Ahead, Booked: r.Booked, ticket: &r}.With(answers.forecast, answers.at)
}

// WaitOf is like [Answers.Ticket], but leaves out the people ahead, who are too costly to count for
// a whole list.
func (answers Answers) WaitOf(t queue.Ticket) Answer {
	r := answers.readWaiting(&t, 0)
	return Answer{Booked: r.Booked, ticket: &r}.With(answers.forecast, answers.at)
}

// Told returns the wait to record in [queue.IssueTicket] as told to the resident, or nil if no wait
// is known.
func (a Answer) Told() *queue.Range {
	if !a.Wait.Known {
		return nil
	}
	return &a.Wait.Range
}

// Unattended reports whether no desk calls, and none is on a break either.
func (o Offer) Unattended() bool { return !o.Staffed && !o.Break }
