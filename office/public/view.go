package public

import (
	"slices"

	"okienko/office"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// The web program shows the public view, which has two halves: Setup and Live. To compute Live,
// call Read while holding the state, and then Reading.With, which does the slower part without the
// state.

// Setup is the part of the public view that changes seldom.
type Setup struct {
	Office Office  `json:"office"`
	Usual  []Hour  `json:"usual,omitempty"`
	Quiet  []Quiet `json:"quiet,omitempty"`
}

// Live is the part of the public view that changes with every ticket.
type Live struct {
	Day     queue.Day `json:"day"`
	Queues  []Queue   `json:"queues"`
	Tickets []Ticket  `json:"tickets"`
	Board   Board     `json:"board,omitzero"`
	Today   Today     `json:"today,omitzero"`
}

// Reading is a copy of the public parts of the state, still without expected waits and without the
// people ahead. It holds no reference to the state.
type Reading struct {
	at      queue.Moment
	day     queue.Day
	queues  []queueReading
	tickets []ticketReading
	board   Board
	today   Today
	excerpt *queue.State // in which With counts the people ahead
}

// Read copies the public parts of the state, as of at. [Reading.With] completes the result.
func Read(s *office.State, at queue.Moment) Reading {
	// After the day has closed, only the tickets that wait for the next day or were dropped are shown.
	var shown []int
	for i := range s.Queue.Tickets {
		if t := &s.Queue.Tickets[i]; s.Queue.Day.Open || t.Phase.Live() || t.Dropped() {
			shown = append(shown, i)
		}
	}
	return read(s, shown, at)
}

// read is like [Read], but includes only the tickets at the given indexes.
func read(s *office.State, tickets []int, at queue.Moment) Reading {
	q := &s.Queue
	r := Reading{at: at, excerpt: q.Excerpt(nil)}
	r.day = queue.Day{
		Date:   q.Day.Date,
		Open:   q.Day.Open,
		Opens:  q.Day.Opens,
		Closes: q.Day.Closes,
		Break:  q.Day.Break,
		Later:  q.Day.Later,
	}

	answers := Ask(q, nil, at) // the forecast comes later
	r.queues = answers.readQueues()
	r.tickets = answers.readTickets(tickets)
	r.markAlerts(s)
	r.board = readBoard(s, answers)
	r.today = readToday(q, at)
	return r
}

// markAlerts marks the queues and tickets of the buildings that an alert has stopped. The alert's
// text is not published, since it may be about an intruder.
func (r *Reading) markAlerts(s *office.State) {
	p := &s.Queue.Plan
	stopping := make(map[plan.ServiceID][]signage.Alert)
	for i, q := range r.queues {
		d, _ := p.Department(q.department)
		alerts := s.Signage.StoppingAt(p, d.Site, r.at)
		r.queues[i].alert = len(alerts) > 0
		for _, service := range q.services {
			stopping[service.id] = alerts
		}
	}

	for i, t := range r.tickets {
		if alerts := stopping[t.Service]; len(alerts) > 0 && t.Phase.Live() {
			r.tickets[i].Alert = true
			r.tickets[i].Drill = areDrills(alerts)
		}
	}
}

// areDrills reports whether none of the alerts is real.
func areDrills(alerts []signage.Alert) bool {
	return !slices.ContainsFunc(alerts, func(alert signage.Alert) bool { return !alert.Drill })
}

// With counts the people ahead, and completes the reading with a forecast. The forecast may be a little older than the reading,
// so that a call can be published without waiting for the next forecast.
func (r Reading) With(f *forecast.Forecast) Live {
	live := Live{
		Day:     r.day,
		Queues:  make([]Queue, len(r.queues)),
		Tickets: make([]Ticket, len(r.tickets)),
		Board:   r.board,
		Today:   r.today,
	}

	lines := r.excerpt.Lines(r.at)
	for i, q := range r.queues {
		live.Queues[i] = q.counted(lines).withForecast(f, r.at)
	}

	ahead := lines.AheadOfAll()
	for i, t := range r.tickets {
		t.Ahead = ahead[t.id]
		live.Tickets[i] = t.withForecast(f, r.at)
	}
	return live
}

// Wait is an expected wait, if there is one.
type Wait struct {
	Known bool `json:"known,omitempty"`
	queue.Range
	Likely int `json:"likely,omitempty"` // the median in steps of five minutes, within the range; zero if unknown
}
