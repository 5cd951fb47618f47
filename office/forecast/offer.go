package forecast

import (
	"cmp"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Near closing time the office stops issuing tickets that would probably not be served that day.
// This file makes that decision (the cut-off) for the rules, in [TooLate], and predicts it for the
// kiosk, in [Offer]. The two must agree.

// Offer describes whether a ticket for a service is available now, and the expected wait.
type Offer struct {
	Refusal      *queue.Refusal // why an ordinary ticket is refused, or nil
	First        *queue.Refusal // why even a preferential ticket is refused, or nil
	Waiting      int            // tickets ahead of an ordinary one
	Wait         queue.Range    // wait of an ordinary ticket
	Preferential queue.Range    // wait with statutory priority

	service      plan.ServiceID
	queueRefusal *queue.Refusal // the queue's own refusal, regardless of the forecast
	lastEnd      queue.Moment   // latest allowed end of a visit
}

// Offer returns the offer for a service at the given moment. s must be the state that f was made
// from, or a slightly newer one.
func (f *Forecast) Offer(s *queue.State, id plan.ServiceID, at queue.Moment) Offer {
	queueOffer := s.Offer(id, at)
	o := Offer{
		Waiting:      queueOffer.Waiting,
		service:      id,
		queueRefusal: queueOffer.Refusal,
		lastEnd:      lastEnd(s, id),
	}
	return o.With(f)
}

// Uncounted is like [Forecast.Offer] but leaves Waiting at zero, because counting the tickets ahead
// costs far more than the rest.
func (f *Forecast) Uncounted(s *queue.State, id plan.ServiceID, at queue.Moment) Offer {
	return Offer{service: id, queueRefusal: s.Refuses(id, at), lastEnd: lastEnd(s, id)}.With(f)
}

// With returns a copy of the offer updated from a newer forecast.
func (o Offer) With(f *Forecast) Offer {
	service, _ := f.Service(o.service)
	o.Wait = service.Ordinary.Range
	o.Preferential = service.Preferential.Range
	o.Refusal = o.refusal(f, service, queue.Ordinary)
	o.First = o.refusal(f, service, queue.Preferential)
	return o
}

// refusal returns why a ticket of the class is refused, or nil.
func (o Offer) refusal(f *Forecast, service Service, class queue.Class) *queue.Refusal {
	if o.queueRefusal == nil && service.tooLate(class, f.At, o.lastEnd) {
		return &queue.Refusal{Code: queue.TooLate}
	}
	return o.queueRefusal
}

// Overrun reports whether no time is left today for another ordinary ticket of a service.
func (f *Forecast) Overrun(s *queue.State, id plan.ServiceID) bool {
	service, _ := f.Service(id)
	return service.tooLate(queue.Ordinary, f.At, lastEnd(s, id))
}

// lastEnd returns the latest allowed end of a visit: the service's closing time plus the grace
// period.
func lastEnd(s *queue.State, id plan.ServiceID) queue.Moment {
	_, closes := s.HoursOf(id)
	return closes.Add(s.Plan.Rules.Grace())
}

// TooLate reports whether a ticket taken now has at least a one-in-five risk of not being served
// by closing time plus grace. It skips the simulation if there is plenty of time.
func TooLate(s *queue.State, id plan.ServiceID, class queue.Class, at queue.Moment) bool {
	s = withNobodyAway(s) // a desk whose clerk has stepped away counts as staffed here
	last := lastEnd(s, id)
	if at.Add(expectedLoad(s).safeMargin(s, id, at)) <= last {
		return false
	}

	f := OfService(s, id, at)
	service, _ := f.Service(id)
	return service.tooLate(class, at, last)
}

// tooLate reports whether the visit of a ticket taken at the given moment would end after last.
// The kiosk's offer and the rule for issuing both use it.
func (v Service) tooLate(class queue.Class, at, last queue.Moment) bool {
	ends := v.Ordinary.Ends
	if class == queue.Preferential {
		ends = v.Preferential.Ends
	}

	// The function TooLate accepts a ticket without simulating if the safe margin ends in time. The second term repeats
	// that test, so that the kiosk never refuses a ticket that the rules would issue.
	return ends > last && at.Add(v.safeMargin) > last
}

// load is the planned minutes of all live tickets and coming appointments, by service.
type load map[plan.ServiceID]int

// expectedLoad returns the load of every service.
func expectedLoad(s *queue.State) load {
	workload := make(load)
	minutes := make(map[plan.ServiceID]int, len(s.Plan.Services))
	for i := range s.Plan.Services {
		minutes[s.Plan.Services[i].ID] = s.Plan.Services[i].Minutes
	}

	// A visit takes its booked length if it has one, and otherwise the service's planned minutes for each person.
	s.Live(func(t queue.Ticket) {
		workload[t.Service] += cmp.Or(int(s.BookedLength(&t)/time.Minute), t.PeopleFor(t.Service)*minutes[t.Service])
	})

	for _, a := range s.Expected {
		workload[a.Service] += cmp.Or(a.Scope.Minutes, a.Places()*minutes[a.Service])
	}
	return workload
}

// safeMargin returns a generous time within which a new ticket can be assumed to be served, without simulating:
//
//	3 × (work / open desks + the new visit) + an hour for pauses + the breaks still to come
//
// The work is the planned minutes of all services that share a desk with this one, including the new visit. That visit
// thus counts twice, which errs on the safe side: a longer margin only leaves more cases to the simulation.
func (l load) safeMargin(s *queue.State, id plan.ServiceID, at queue.Moment) time.Duration {
	service, _ := s.Plan.Service(id)
	openDesks := 0
	workMinutes := service.Minutes
	isCounted := make(map[plan.ServiceID]bool)

	for _, desk := range s.DesksOffering(id) {
		d, _ := s.DeskNow(desk) // with the services that it has now
		if state, _ := s.Desk(d.ID); state.Open() && len(absencesAhead(s, d.ID, at)) == 0 {
			openDesks++
		}
		for _, other := range d.Services {
			if !isCounted[other] {
				isCounted[other] = true
				workMinutes += l[other]
			}
		}
	}

	var breaksLeft time.Duration
	for _, hold := range s.Day.Of(id).Holds() { // the breaks, and the time before opening
		breaksLeft += max(0, hold.To.Since(max(at, hold.From)))
	}
	return breaksLeft + time.Duration(3*(workMinutes/max(1, openDesks)+service.Minutes)+60)*time.Minute
}
