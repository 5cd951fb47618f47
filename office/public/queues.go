package public

import (
	"time"

	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Status says whether tickets can be taken, or why not.
type Status string

// The statuses, from the most hopeful to the least.
const (
	Open    Status = "open"     // tickets are issued
	Paused  Status = "paused"   // staff have stopped issuing for a while
	NotYet  Status = "not_yet"  // issuing begins later today
	TooLate Status = "too_late" // the queue would not reach a new ticket today
	SoldOut Status = "sold_out" // the day's quota is used up
	Closed  Status = "closed"   // no more tickets today
	Alert   Status = "alert"    // an alert, such as an evacuation, has stopped the building
)

var hope = map[Status]int{Open: 5, Paused: 4, NotYet: 3, TooLate: 2, SoldOut: 1, Alert: 6} // an alert is of all services or none

// Offer is what somebody who came now would find.
type Offer struct {
	Status  Status       `json:"status"`
	Staffed bool         `json:"staffed,omitempty"` // a desk is calling
	Wait    Wait         `json:"wait,omitzero"`     // for a ticket taken now
	From    queue.Moment `json:"from,omitempty"`    // when tickets will be issued, if Paused or NotYet
	Until   queue.Moment `json:"until,omitempty"`   // when issuing ends by the hours, if Open
	Sooner  queue.Moment `json:"sooner,omitempty"`  // when it will end if the queue stays as long as it is
}

// Queue is a department now. Its Offer is the best among its services.
type Queue struct {
	Department plan.DepartmentID `json:"department"`
	Waiting    int               `json:"waiting"`
	Offer
	Services []ServiceOffer `json:"services"`
}

// ServiceOffer is the offer of one service.
type ServiceOffer struct {
	Service plan.ServiceID `json:"service"`
	Offer
	Reason plan.Names `json:"reason,omitzero"` // why staff have stopped it, in words for residents
}

type queueReading struct {
	department plan.DepartmentID
	waiting    int
	alert      bool
	services   []serviceReading
}

type serviceReading struct {
	id            plan.ServiceID
	offer         forecast.Offer
	staffed       bool
	opens, closes queue.Moment
	grace         time.Duration
	stop          queue.Stop
}

func staffedServices(s *queue.State, at queue.Moment) map[plan.ServiceID]bool {
	staffed, callers := make(map[plan.ServiceID]bool), s.Callers(at)
	for _, service := range s.Plan.Services {
		staffed[service.ID] = s.Day.Open && callers.Serve(service.ID)
	}
	return staffed
}

// readQueues returns the departments that have a service which some desk serves.
func readQueues(s *queue.State, staffed map[plan.ServiceID]bool, at queue.Moment) []queueReading {
	waiting := make(map[plan.ServiceID]int)
	s.Live(func(t queue.Ticket) {
		if t.Phase == queue.Waiting {
			waiting[t.Service]++
		}
	})
	var all []queueReading
	for _, d := range s.Plan.Departments {
		q := queueReading{department: d.ID}
		for _, service := range s.Plan.Services {
			if service.Department == d.ID && s.Served(service.ID) {
				q.waiting += waiting[service.ID]
				q.services = append(q.services, readService(s, service.ID, staffed[service.ID], at))
			}
		}
		if len(q.services) > 0 {
			all = append(all, q)
		}
	}
	return all
}

func readService(s *queue.State, id plan.ServiceID, staffed bool, at queue.Moment) serviceReading {
	r := serviceReading{id: id, offer: new(forecast.Forecast).Offer(s, id, at), staffed: staffed, grace: s.Plan.Rules.Grace()}
	if s.Day.Open {
		opens, closes := s.HoursOf(id)
		r.opens, r.closes = max(opens, s.Day.Opens), min(closes, s.Day.Closes)
	}
	r.stop, _ = s.Stopped(id, at)
	return r
}

func (r queueReading) with(f *forecast.Forecast, at queue.Moment) Queue {
	q := Queue{Department: r.department, Waiting: r.waiting, Offer: Offer{Status: Closed}}
	for _, service := range r.services {
		o := ServiceOffer{Service: service.id, Offer: service.with(f, at), Reason: service.stop.Reason}
		if r.alert {
			o.Offer = Offer{Status: Alert}
		}
		q.Offer, q.Services = q.Offer.or(o.Offer), append(q.Services, o)
	}
	return q
}

func (r serviceReading) with(f *forecast.Forecast, at queue.Moment) Offer {
	o, refusal := Offer{Status: Closed, Staffed: r.staffed}, r.offer.With(f).Refusal
	resumes, stopped := max(r.opens, r.stop.Until), r.stop.Service != ""
	switch {
	case refusal == nil:
		o.Status, o.Until = Open, r.closes
		o.Wait, o.Sooner = r.expected(f, at)
	case at >= r.closes || resumes >= r.closes || stopped && r.stop.Until == 0:
	case at < r.opens:
		o.Status, o.From = NotYet, resumes
	case stopped:
		o.Status, o.From = Paused, resumes
	case refusal.Code == queue.TooLate:
		o.Status = TooLate
	case refusal.Code == queue.QuotaUsed:
		o.Status = SoldOut
	}
	return o
}

// A long queue ends issuing early. That is told only when it is near, since the morning's queue says
// little about the afternoon's, and in steps, so that it does not change with every ticket.
const (
	soonerWithin = 2 * time.Hour
	soonerStep   = queue.Moment(15 * time.Minute / time.Millisecond)
)

// expected returns the wait for a ticket taken now, and Offer.Sooner.
func (r serviceReading) expected(f *forecast.Forecast, at queue.Moment) (Wait, queue.Moment) {
	v, known := f.Service(r.id)
	if !known || !r.staffed || forecast.Never(v.Ordinary.Range) {
		return Wait{}, 0
	}
	last := r.closes.Add(r.grace - v.Ordinary.Ends.Since(f.At))
	if last >= r.closes || last.Since(at) > soonerWithin {
		return Wait{true, v.Ordinary.Range}, 0
	}
	sooner := max(last/soonerStep, at/soonerStep+1) * soonerStep
	if sooner >= r.closes {
		sooner = 0
	}
	return Wait{true, v.Ordinary.Range}, sooner
}

// or returns the offer of a department that has both.
func (o Offer) or(other Offer) Offer {
	staffed := o.Staffed || other.Staffed
	switch {
	case hope[other.Status] > hope[o.Status]:
		o = other
	case other.Status == o.Status:
		last := max(o.last(), other.last())
		o.Wait, o.From, o.Until, o.Sooner = o.Wait.or(other.Wait), min(o.From, other.From), max(o.Until, other.Until), 0
		if last < o.Until {
			o.Sooner = last
		}
	}
	o.Staffed = staffed
	return o
}

func (o Offer) last() queue.Moment {
	if o.Sooner != 0 {
		return o.Sooner
	}
	return o.Until
}

// or returns the range that covers both.
func (w Wait) or(other Wait) Wait {
	switch {
	case !w.Known:
		return other
	case other.Known:
		w.From, w.To = min(w.From, other.From), max(w.To, other.To)
	}
	return w
}
