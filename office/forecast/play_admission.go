package forecast

import (
	"time"

	"okienko/office/order"
	"okienko/office/queue"
)

// When a day is played from a [Script], the player also acts as the kiosk. It refuses a ticket
// outside the hours, over the quota, or too late in the day (the cut-off).

// admissionState holds the data that decides whether a visitor gets a ticket for one service.
type admissionState struct {
	hours     queue.Opening
	issued    int64 // tickets issued so far
	waiting   int64 // issued tickets that are not finished
	visits    int64 // the number of visits in the whole script
	visitTime int64 // their total length in milliseconds
}

func (a *admissionState) countVisit(millis int64) {
	a.visits++
	a.visitTime += millis
}

func (a *admissionState) meanVisit() int64 { return a.visitTime / max(1, a.visits) }

// setOpeningHours sets each service's opening hours and breaks from the script.
func (p *player) setOpeningHours() {
	day := p.script.Day.Day()
	p.hasHolds = false
	p.admissions = make([]admissionState, len(p.services))

	for i := range p.services {
		p.admissions[i].hours = day.Of(p.services[i].id)
		p.services[i].holds = p.admissions[i].hours.Holds()
		p.hasHolds = p.hasHolds || len(p.services[i].holds) > 0
	}
}

// admit issues a ticket to a visitor and returns true, or returns false if the kiosk would refuse
// it. It records the expected overrun in outcome.
func (p *player) admit(visitor *Visitor, service int, outcome *Outcome) bool {
	admission := &p.admissions[service]
	quota := int64(p.plan.Services[service].Quota)

	switch {
	case visitor.Promised: // booked, transferred or let in by staff, so no limit applies
	case !admission.hours.GivesTickets(visitor.Arrives):
		return false
	case quota > 0 && admission.issued >= quota:
		return false
	default:
		outcome.Overrun = time.Duration(p.overrun(visitor, service)) * time.Millisecond
		if p.script.Cutoff && outcome.Overrun > visitor.Leeway {
			return false
		}
	}

	admission.issued++
	admission.waiting++
	return true
}

// overrun estimates the milliseconds by which a new visit would end after closing time plus grace.
// It replaces [TooLate], whose simulation would make playing a day a thousand times slower. It
// divides the waiting work among the staffed desks, and adds one and a half mean visits for the
// visit itself.
func (p *player) overrun(v *Visitor, service int) int64 {
	admission := &p.admissions[service]
	at := int64(v.Arrives)
	timeLeft := int64(admission.hours.Closes.Add(p.plan.Rules.Grace())) - at
	if timeLeft > minutes(180) { // so long before closing, every visit is taken to fit
		return 0
	}

	// Count the desks that serve the service, and the idle ones among them. work is in
	// milliseconds. The pool is the group of desks and services that is being played.
	var desks, idle, work int64
	for _, i := range p.pool.desks {
		if p.staffedFor(i, service) {
			desks++
			if p.readyAt[i] <= at {
				idle++
			}
		}
	}
	if desks == 0 { // without a desk there is nothing to estimate, and the ticket is issued
		return 0
	}

	if idle == 0 { // a visit in progress must end first
		work = admission.meanVisit()
	}

	for _, queueIndex := range p.pool.queues {
		other := p.queues[queueIndex].service
		// Each service has one ordinary queue, so its work is counted once. A visitor with priority waits for none of it.
		goesFirst := p.queues[queueIndex].class == order.Ordinary && !v.Class.Favoured()
		if goesFirst && p.admissions[other].waiting > 0 {
			work += p.workFor(service, other)
		}
	}

	return max(0, work/desks+admission.meanVisit()*3/2-timeLeft)
}

// workFor returns the milliseconds of another service's waiting work that fall to the desks of
// service. The work is spread evenly over the other service's desks: if one of its three desks also
// serves service, a third counts. other may be service itself, and then all the work counts.
func (p *player) workFor(service, other int) int64 {
	var otherDesks, sharedDesks int64
	for _, i := range p.pool.desks {
		if p.staffedFor(i, other) {
			otherDesks++
			if p.desks[i].serves(service) {
				sharedDesks++
			}
		}
	}

	return p.admissions[other].waiting * p.admissions[other].meanVisit() * sharedDesks / max(1, otherDesks)
}

// staffedFor reports whether a desk serves a service and has a current or future shift.
func (p *player) staffedFor(desk, service int) bool {
	return len(p.shifts[desk]) > 0 && p.desks[desk].serves(service)
}
