package town

import (
	"fmt"
	"slices"
	"time"

	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file simulates the residents: those who walk in and take a ticket, and those who book an
// appointment. The handover is the moment at which the visitor, the person who tries the example,
// takes over a desk. sleepUntil and sleepAbout (whose argument is a mean in minutes) return false
// once the town is closed.

// demand is the share of each department's desk time that residents without an appointment take up.
// Other departments have defaultDemand.
var demand = map[plan.DepartmentID]float64{"citizens": 0.45, "front-office": 0.46, BusyDepartment: 0.38, "registry": 0.42}

const defaultDemand = 0.42

// byHour is the number of arrivals in each hour after opening, relative to the mean.
var byHour = []float64{1.15, 1.35, 1.25, 1.05, 0.9, 0.9, 0.8, 0.6}

// byWeekday is the number of arrivals on each weekday, relative to the mean.
var byWeekday = [7]float64{time.Monday: 1.1, time.Tuesday: 1.05, time.Wednesday: 1, time.Thursday: 1, time.Friday: 0.85}

// runResidents sends residents to the kiosk, at random intervals, while the doors are open.
func (s *script) runResidents(day queue.OpenDay) {
	rates, total := s.arrivalRates()
	weekday := day.Opens.Time().In(s.Zone).Weekday()
	total *= byWeekday[weekday] * (0.9 + 0.2*s.rand.Float64()) // each day varies by up to 10 %

	for s.now < day.Closes {
		hour := min(int(s.now.Since(day.Opens).Hours()), len(byHour)-1)

		// The gaps between independent arrivals are exponentially distributed. Their mean, in
		// minutes, is one divided by this hour's arrivals per minute.
		gap := time.Duration(s.rand.ExpFloat64() / (total * byHour[hour]) * float64(time.Minute))
		if !s.sleepUntil(s.now.Add(gap)) || s.now >= day.Closes {
			return
		}
		s.walkIn(s.Plan.Services[s.pick(rates)].ID)
	}
}

// arrivalRates returns the arrivals per minute for each of the plan's services, and their total.
func (t *Town) arrivalRates() (rates []float64, total float64) {
	desks := map[plan.DepartmentID]float64{}
	minutes := map[plan.DepartmentID]float64{}
	for _, d := range t.Plan.Desks {
		desks[d.Department]++
	}
	for _, s := range t.Plan.Services {
		minutes[s.Department] += float64(s.Minutes)
	}

	for _, s := range t.Plan.Services {
		share, known := demand[s.Department]
		if !known {
			share = defaultDemand
		}

		// All services of a department get the same rate. One visit for each of them takes
		// minutes[department] in all, so this rate fills the given share of the department's desk
		// time. For example, one desk with services of 10 and 20 minutes and a share of 0.45 gives
		// 0.015 arrivals per minute for each.
		rate := share * desks[s.Department] / minutes[s.Department]
		rates = append(rates, rate)
		total += rate
	}
	return rates, total
}

// pick returns an index with a chance in proportion to its weight. It needs only one pass: each
// index replaces the choice so far with a chance of its weight divided by the sum so far.
func (t *Town) pick(weights []float64) (chosen int) {
	sum := 0.0
	for i, w := range weights {
		sum += w
		if t.rand.Float64()*sum < w {
			chosen = i
		}
	}
	return chosen
}

// maxWait is the longest expected wait, in minutes, at which no resident gives up.
const maxWait = 40

// expectedWait returns the wait that a kiosk would show now, or nil if it would show none.
func (t *Town) expectedWait(service plan.ServiceID, class queue.Class) *queue.Range {
	q := t.queues()
	if slices.ContainsFunc(t.clerks, func(c *clerk) bool { return c.idle && c.desk.Offers(service) }) {
		// A free desk means no wait. Most residents come to one, so this saves most forecasts,
		// which are the slowest step of simulating the month.
		return &queue.Range{}
	}

	f := forecast.Rough(q, service, t.now)
	return public.Ask(q, &f, t.now).Service(service, class).Told()
}

// walkIn takes a ticket for a resident who is patient or not with equal chance.
func (t *Town) walkIn(service plan.ServiceID) { t.takeTicket(service, t.oneIn(2) /* patient */) }

// takeTicket takes a ticket at the kiosk, unless the service is reserved for the visitor. A
// resident who is not patient gives the ticket up soon if the expected wait exceeds maxWait.
func (t *Town) takeTicket(service plan.ServiceID, patient bool) {
	if t.isReserved(service, t.now) {
		return
	}

	issue := queue.IssueTicket{
		Ticket:  t.newTicketID(),
		Service: service,
		Class:   queue.Ordinary,
		Source:  queue.FromKiosk,
		Lang:    t.randomLanguage(),
		Place:   t.kiosk(),
		NoPaper: true,
	}
	if t.oneIn(16) {
		issue.Class = queue.Preferential
	}
	issue.Told = t.expectedWait(service, issue.Class)

	answer, given := t.do(issue)
	switch {
	case !given: // the office has refused the ticket
	case findEvent[queue.TicketIssued](answer).Wait.From > maxWait && !patient:
		t.start(t.now.Add(t.randomUpTo(5*time.Minute)), func(s *script) { s.do(queue.GiveUp{Ticket: issue.Ticket, Place: issue.Place}) })
	default:
		t.onTicketIssued(issue.Ticket, service)
	}
}

// Around the handover the town is livelier than a real one, where minutes pass without a call.
const (
	leavingLead    = 4 * time.Minute  // the clerk at the visitor's desk stops calling this long before the handover
	quietDuration  = 25 * time.Second // for this long after it, the hall is left to the visitor's first call
	livelyDuration = 10 * time.Minute // for this long after it, visits are short and idle clerks get somebody to call
)

// keepClerksBusy sends residents to randomly chosen idle clerks, until livelyDuration has passed.
func (s *script) keepClerksBusy() {
	for goOn := true; goOn && s.now < s.Handover.Add(livelyDuration); goOn = s.sleepAbout(0.6) {
		idle := slices.DeleteFunc(slices.Clone(s.clerks), func(c *clerk) bool { return !c.idle })
		if len(idle) > 0 {
			services := idle[s.rand.IntN(len(idle))].desk.Services
			s.walkIn(services[s.rand.IntN(len(services))])
		}
	}
}

// The busy department's queue grows before the handover until its wait is long, and stays so for a while.
const (
	crowdLead     = 45 * time.Minute
	crowdDuration = 2 * time.Hour
	minCrowdWait  = 50 // in minutes; residents are added while the expected wait is shorter
)

// crowdBusyDepartment keeps the busy department's queue long, until its spare desk opens or
// crowdDuration has passed.
func (s *script) crowdBusyDepartment() {
	spare, _ := s.Plan.Desk(SpareDesk)
	services := append(slices.Clone(spare.Services), BusyService)

	for i := 0; s.now < s.Handover.Add(crowdDuration) && s.sleepAbout(3); i++ {
		if desk, _ := s.queues().Desk(SpareDesk); desk.Taken() {
			return
		}
		if wait := s.expectedWait(BusyService, queue.Ordinary); wait != nil && wait.From < minCrowdWait {
			s.takeTicket(services[i%len(services)], true /* patient */)
		}
	}
}

// daysBookedAhead is how many days before their visit people book.
const daysBookedAhead = 7

// bookFor books about a quarter of a day's appointments, as the staff would for telephone callers.
func (t *Town) bookFor(date calendar.Date) {
	const slotsPerBooking = 4
	// The past month and the handover's morning are played by two different Towns. The first ends
	// before the handover's day, so the residents that it booked from that day on would never come.
	handover := t.handoverDate()
	isTownOfPast := t.First.Before(handover)
	if isTownOfPast && !date.Before(handover) {
		return
	}

	for _, offer := range t.Plan.Appointments {
		from, to, open := t.Plan.BookableHours(offer, offer.Services[0], date).On(date, t.Zone)
		slot := time.Duration(offer.On(date).Minutes) * time.Minute
		for at := queue.At(from); open && at.Add(slot) <= queue.At(to); at = at.Add(slot) {
			if !t.isReserved(offer.Services[0], at) && t.oneIn(slotsPerBooking) {
				t.book(offer.Services[t.rand.IntN(len(offer.Services))], at)
			}
		}
	}
}

// book makes an appointment, and starts the script of the resident who arrives for it. One resident
// in twelve never comes.
func (t *Town) book(service plan.ServiceID, at queue.Moment) {
	lang := t.randomLanguage()
	answer, booked := t.do(booking.BookByStaff{Booking: booking.Token(t.newTicketID()).ID(), Service: service, At: at, Lang: lang})
	if !booked || t.oneIn(12) {
		return
	}

	code := findEvent[booking.Changed](answer).Code
	t.start(at.Add(-t.randomUpTo(12*time.Minute)), func(s *script) {
		ticket := s.newTicketID()
		s.do(booking.Arrive{Code: code, Ticket: ticket, Lang: lang, Place: s.kiosk(), NoPaper: true})
		s.onTicketIssued(ticket, service)
	})
}

func (t *Town) newTicketID() queue.TicketID {
	return queue.TicketID(fmt.Sprintf("%016x%016x", t.rand.Uint64(), t.rand.Uint64()))
}

func (t *Town) kiosk() string { return string(t.Plan.Kiosks[0].ID) }

// randomLanguage returns a resident's language. The weights are percentages.
func (t *Town) randomLanguage() string {
	return []string{"pl", "uk", "en"}[t.pick([]float64{88, 9, 3})]
}
