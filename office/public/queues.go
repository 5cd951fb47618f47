package public

import (
	"slices"
	"time"

	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file works out what somebody who came now would find: whether tickets are issued, until
// when, and how long the wait is. That is an Offer. It is computed for each service, and the offers
// are then merged into one for the department.
//
// It takes two steps. A "reading" copies what is needed from the state, and withForecast later turns
// it into an Offer, perhaps for a later moment. A stop is an order by staff to suspend a service's
// tickets; a pause is a stop that leaves appointments valid. Times are zero if they are not set.

// Status says whether tickets can be taken, or why not.
type Status string

// The statuses, from the most hopeful to the least.
const (
	Open    Status = "open"     // tickets are issued
	Paused  Status = "paused"   // staff have stopped issuing for a while, or it is the midday break
	NotYet  Status = "not_yet"  // issuing begins later today
	TooLate Status = "too_late" // the queue would not reach a new ticket today
	SoldOut Status = "sold_out" // the day's quota is used up
	Closed  Status = "closed"   // no more tickets today
	Alert   Status = "alert"    // an alert, such as an evacuation, has stopped the building
)

// statusRank decides which status a department shows: the highest among its services. An alert
// always covers all of them.
var statusRank = map[Status]int{
	Alert:   6,
	Open:    5,
	Paused:  4,
	NotYet:  3,
	TooLate: 2,
	SoldOut: 1,
	Closed:  0,
}

// Offer is what somebody who came now would find.
type Offer struct {
	Status  Status       `json:"status"`
	Staffed bool         `json:"staffed,omitempty"` // a desk is calling, or a ticket would ring its clerk
	Wait    Wait         `json:"wait,omitzero"`     // for a ticket taken now
	From    queue.Moment `json:"from,omitempty"`    // when tickets will be issued, if Paused or NotYet; zero if nobody knows
	Until   queue.Moment `json:"until,omitempty"`   // when issuing ends by the hours, if Open
	Sooner  queue.Moment `json:"sooner,omitempty"`  // when issuing will end if the queue stays this long, if that is before Until

	Break        bool         `json:"break,omitempty"`         // no desk is calling, and one is on a break; or it is the midday break
	Back         queue.Moment `json:"back,omitempty"`          // when that break ends, if that is known
	PriorityOnly bool         `json:"priority_only,omitempty"` // TooLate, but not for a preferential ticket

	BeforeOpening bool `json:"before_opening,omitempty"` // the Break is the time before opening, and serving begins at Back
	ByAppointment bool `json:"by_appointment,omitempty"` // Closed for tickets, but those who have booked are served

	Midday queue.Interval `json:"midday,omitzero"`  // today's next break in the hours, until it begins
	Across bool           `json:"across,omitempty"` // Wait reaches into Midday, and includes it

	Busy bool `json:"busy,omitempty"` // every desk that calls has somebody
	Risk Risk `json:"risk,omitempty"` // for whoever is last in the queue, or would be

	// InVisit means that nobody calls, but a visit is open. It may be going on, or have been forgotten.
	InVisit bool `json:"in_visit,omitempty"`

	// A department has Advice or a Stop only if all its services have the same.
	Advice Advice `json:"advice,omitzero"`
	Stop   Stop   `json:"stop,omitzero"`

	// These two are set only in the answer for a ticket; see Ticket.Early and Ticket.Delayed.
	Early   bool `json:"early,omitempty"`
	Delayed bool `json:"delayed,omitempty"`

	// MayBeginEarly is set only in the answer for a ticket. It is BeforeOpening, but a desk is calling already.
	MayBeginEarly bool `json:"may_begin_early,omitempty"`
}

// IsPausedWithoutEnd reports whether tickets may be issued again today, and nobody knows when.
func (o Offer) IsPausedWithoutEnd() bool { return o.Status == Paused && o.From == 0 }

// Queue is the current state of a department's queue. Its Offer is merged from those of its
// services, and has the most hopeful of their statuses.
type Queue struct {
	Department plan.DepartmentID `json:"department"`
	Waiting    int               `json:"waiting"`         // the sum of its services' Waiting
	Ahead      int               `json:"ahead,omitempty"` // how many would be ahead of a new ordinary ticket in its longest queue
	Offer
	Services []ServiceOffer `json:"services"`

	// Messages are what staff have written for the department's halls. They may name somebody, so
	// only the holders of its tickets may see them.
	Messages []plan.Names `json:"messages,omitempty"`
}

// ServiceOffer is the offer of one service.
type ServiceOffer struct {
	Service plan.ServiceID `json:"service"`
	Offer
	Ahead  int        `json:"ahead,omitempty"` // how many tickets, of any service, would be called before a new ordinary one
	Reason plan.Names `json:"reason,omitzero"` // why staff have stopped it, in words for residents

	// LastTicket is the end of the day's last period with tickets, which may be later than Until. It is
	// zero once the service gives no more tickets today.
	LastTicket queue.Moment `json:"last_ticket,omitempty"`

	Waiting int `json:"waiting,omitempty"` // its own waiting tickets, except those early for an appointment
	Pool    int `json:"pool,omitempty"`    // the same for a department's services that are linked by a desk or a letter
}

// queueReading is what was read of a department from the state. withForecast completes it, without the state.
type queueReading struct {
	department plan.DepartmentID
	waiting    int
	alert      bool // an alert has stopped its building
	services   []serviceReading
	messages   []plan.Names
}

// serviceReading is what was read of a service from the state, for a new ticket of one class.
type serviceReading struct {
	id            plan.ServiceID
	class         queue.Class
	at            queue.Moment   // when it was read
	offer         forecast.Offer // whether a ticket would be refused; not this package's Offer
	ahead         int            // how many were ahead of a new ticket then; set by counted
	waiting       int            // see ServiceOffer.Waiting
	pool          int            // see ServiceOffer.Pool
	staffing      staffing
	hours         queue.Opening // zero unless the day is open
	lastTicket    queue.Moment  // when its tickets end; zero if it has none
	byAppointment bool          // after lastTicket, those who have booked are still served
	grace         time.Duration // how long after closing tickets are still served
	stop          queue.Stop    // zero unless staff have stopped issuing
}

// readQueues reads the queue of each department that has a listed service.
func (answers Answers) readQueues() (all []queueReading) {
	for _, d := range answers.state.Plan.Departments {
		if r := answers.readQueue(d.ID); len(r.services) > 0 {
			r.messages = answers.MessagesFor(d.ID)
			all = append(all, r)
		}
	}
	return all
}

// readQueue reads the listed services of a department, for a new ordinary ticket.
func (answers Answers) readQueue(id plan.DepartmentID) queueReading {
	r := queueReading{department: id}
	pools := poolsOf(&answers.state.Plan, id)
	for i := range answers.state.Plan.Services {
		if service := &answers.state.Plan.Services[i]; service.Department == id && answers.state.Listed(*service) {
			r.waiting += answers.waiting[service.ID]
			reading := answers.readService(service.ID, queue.Ordinary)
			reading.pool = pools[service.ID]
			r.services = append(r.services, reading)
		}
	}
	return r
}

// readService reads a service, for a new ticket of the given class. It does not count the people ahead.
func (answers Answers) readService(id plan.ServiceID, class queue.Class) serviceReading {
	s := answers.state
	r := serviceReading{
		id:       id,
		class:    class,
		at:       answers.at,
		offer:    answers.offer(id),
		staffing: answers.staffingOf(id),
		grace:    s.Plan.Rules.Grace(),
		waiting:  answers.waiting[id],
	}

	if s.Day.Open && !answers.day.Rests(id) { // a resting service is out of use, and has no hours
		r.hours = s.Day.Of(id)
		r.hours.Opens = max(r.hours.Opens, s.Day.Opens)
		r.hours.Closes = min(r.hours.Closes, s.Day.Closes)
		r.lastTicket = endOfTickets(r.hours)
		r.byAppointment = r.lastTicket < r.hours.Closes && answers.takesAppointmentsLast(id)
	}

	r.stop, _ = s.WithoutTickets(id, answers.at) // zero if there is no stop
	return r
}

// counted returns the reading with the number of people ahead. That stays zero if an ordinary ticket
// is refused and nobody waits for the service.
func (r serviceReading) counted(lines *queue.Lines) serviceReading {
	if r.class != queue.Ordinary || r.offer.Refusal == nil || r.waiting > 0 {
		r.ahead = lines.AheadOfNew(r.id, r.class)
	}
	return r
}

// counted returns a copy of the reading with the number of people ahead in each service.
func (r queueReading) counted(lines *queue.Lines) queueReading {
	r.services = slices.Clone(r.services)
	for i, service := range r.services {
		r.services[i] = service.counted(lines)
	}
	return r
}

// ahead returns the greatest number of people ahead of a new ticket, over the department's services. It is zero
// exactly if nobody waits for this department, even if its desks are helping another. Interrupted services count only
// if the department has no others, since no newcomer joins their queues.
func (r queueReading) ahead() int {
	isRunning := func(service serviceReading) bool { return !service.staffing.stop.Interrupted }
	anyRuns := slices.ContainsFunc(r.services, isRunning)

	waiting := 0
	greatest := 1 // if somebody waits, the result must not read as "no queue"
	for _, service := range r.services {
		if isRunning(service) || !anyRuns {
			waiting += service.waiting
			greatest = max(greatest, service.ahead)
		}
	}
	if waiting == 0 {
		return 0
	}
	return greatest
}

// withForecast completes the reading with a forecast, as of at.
func (r queueReading) withForecast(f *forecast.Forecast, at queue.Moment) Queue {
	q := Queue{Department: r.department, Waiting: r.waiting, Ahead: r.ahead(), Messages: r.messages}
	for _, service := range r.services {
		offer := ServiceOffer{
			Service: service.id,
			Offer:   service.withForecast(f, at),
			Ahead:   service.ahead,
			Reason:  service.stop.Reason,
			Waiting: service.waiting,
			Pool:    service.pool,
		}
		if r.alert {
			offer.Offer = Offer{Status: Alert}
		}
		if offer.Status == Open || offer.Status == Paused || offer.Status == NotYet {
			offer.LastTicket = service.lastTicket
		}
		q.Services = append(q.Services, offer)
	}

	q.Offer = combinedAnswer(q.Services).Offer
	return q
}

// withForecast returns the service's offer at a moment, which may be later than the reading. The
// status is Closed unless a case of the switch sets another.
func (r serviceReading) withForecast(f *forecast.Forecast, at queue.Moment) Offer {
	r.staffing = r.staffing.asOf(at)
	o := r.staffing.offer(at)

	offer := r.offer.With(f)
	refusal := offer.Refusal
	if r.class == queue.Preferential {
		refusal = offer.First // why even a preferential ticket is refused, or nil
	}

	// A stop without a time lasts for the rest of the day, unless it has NoEnd: it is then a pause
	// whose end nobody knows yet. resumesAt is the next time with tickets after any stop, or zero.
	stopped := r.stop.Service != ""
	stoppedWithoutTime := stopped && r.stop.Until == 0
	givesTickets := r.hours.GivesTickets(at)
	resumesAt := ticketsFrom(r.hours, max(at, r.stop.Until))

	o.Status = Closed
	switch {
	case o.Advice.Cause == Absence: // an absence has closed the service, so it stays Closed
	case at >= r.lastTicket && at < r.hours.Closes: // the tickets have ended, but not the hours
		// A stop for the rest of the day ends the appointments too, unless it is only a pause.
		areKept := !stoppedWithoutTime || r.stop.Pause
		nobodyReturns := o.Advice.Cause == ClerkLeft || o.Back >= r.hours.Closes
		o.ByAppointment = r.byAppointment && areKept && !nobodyReturns
	case refusal == nil && givesTickets: // a ticket can be taken now
		o.Status = Open
		o.Until = r.ticketsUntil(at)
		o.Wait, o.Sooner = r.expectedWait(f, at)
		o.Across = o.reachesBreak(at)
	case at >= r.hours.Closes, resumesAt == 0: // it stays Closed, since no hours with tickets are left
	case stoppedWithoutTime && !r.stop.NoEnd: // likewise, since the stop is for the rest of the day
	case r.stop.NoEnd:
		o.Status = Paused
	case at < ticketsFrom(r.hours, 0): // before the day's first ticket
		o.Status, o.From = NotYet, resumesAt
	case stopped:
		o.Status, o.From = Paused, resumesAt
	case refusal != nil && refusal.Code == queue.QuotaUsed:
		o.Status = SoldOut
	case !givesTickets: // between two periods with tickets
		o.Status, o.From = Paused, resumesAt
	// The state was read in a gap between tickets that has ended since. Only a new reading can say
	// what is offered now.
	case !r.hours.GivesTickets(r.at):
		o.Status, o.From = Paused, ticketsFrom(r.hours, r.at)
	case refusal.Code == queue.TooLate: // the cases above have covered a nil refusal
		o.Status, o.PriorityOnly = TooLate, offer.First == nil
	}

	// Add the outlook for whoever is last in the queue, or would be. A forecast whose At is zero is
	// empty.
	if o.Status == Open || o.PriorityOnly || r.ahead > 0 {
		expected := r.forecast(f)
		o.Risk = r.staffing.risk(latestCall(expected.Range, at), at)
	}
	return o
}

// A long queue ends issuing early (Offer.Sooner). That is announced only within soonerNotice, since
// the morning's queue says little about the afternoon's. The time is rounded to soonerStep, so that
// it does not change with every ticket.
const (
	soonerNotice = 2 * time.Hour
	soonerStep   = queue.Moment(15 * time.Minute / time.Millisecond)
)

// forecast returns the forecast wait for a new ticket of r's service and class.
func (r serviceReading) forecast(f *forecast.Forecast) forecast.Wait {
	v, _ := f.Service(r.id)
	if r.class == queue.Preferential {
		return v.Preferential
	}
	return v.Ordinary
}

// expectedWait returns the wait for a ticket taken now, and the value of Offer.Sooner.
func (r serviceReading) expectedWait(f *forecast.Forecast, at queue.Moment) (Wait, queue.Moment) {
	_, known := f.Service(r.id)
	expected := r.forecast(f)
	wait := r.staffing.wait(expected, f.At)
	if !known || !wait.Known {
		return Wait{}, 0
	}

	// A new ticket takes this long until its visit ends. Issuing stops when that no longer fits
	// before closing time plus the grace period.
	takes := expected.Ends.Since(f.At)

	// A forecast that spans the midday break includes it. Tickets of the afternoon, for which the
	// end of issuing is sought, do not wait through the break, so its length is taken off.
	if midday := r.staffing.midday; at < midday.From && midday.To < expected.Ends {
		takes -= midday.To.Since(midday.From)
	}

	lastIssue := r.hours.Closes.Add(r.grace - takes)
	if lastIssue >= r.lastTicket || lastIssue.Since(at) > soonerNotice {
		return wait, 0
	}

	// lastIssue is rounded down to a quarter of an hour, but to no less than the next quarter after
	// at. At 14:05, a lastIssue of 14:40 gives 14:30, and one of 14:10 gives 14:15.
	sooner := max(lastIssue/soonerStep, at/soonerStep+1) * soonerStep
	if sooner >= r.ticketsUntil(at) {
		sooner = 0
	}
	return wait, sooner
}

// merge returns the offer of a department whose services have the offers o and other. The higher
// status wins, along with its times. Equal statuses combine their times and waits.
func (o Offer) merge(other Offer) Offer {
	if o.Advice != other.Advice {
		o.Advice = Advice{}
		other.Advice = Advice{}
	}
	if o.Stop != other.Stop {
		o.Stop = Stop{}
		other.Stop = Stop{}
	}

	// The staffing and the risk are combined whatever the statuses. They are worked out first,
	// since the switch may replace o.
	staffed := o.Staffed || other.Staffed
	onBreak := o.Break || other.Break
	inVisit := o.InVisit || other.InVisit
	back := earlier(o.Back, other.Back)
	opensThen := func(o Offer) bool { return o.BeforeOpening && o.Back == back }
	beforeOpening := opensThen(o) || opensThen(other)
	risk := o.Risk.merge(other.Risk)
	hasFreeDesk := func(o Offer) bool { return o.Staffed && !o.Busy }
	busy := staffed && !hasFreeDesk(o) && !hasFreeDesk(other)

	switch {
	case statusRank[other.Status] > statusRank[o.Status]:
		o = other
	case other.Status == o.Status:
		// The department issues tickets for as long as any of its services does. Sooner is set only
		// if even that latest end comes before the end by the hours.
		issuingEnd := max(o.issuingEnds(), other.issuingEnds())
		if other.Across && !o.Across {
			o.Midday = other.Midday
			o.Across = true
		}
		o.PriorityOnly = o.PriorityOnly || other.PriorityOnly
		o.ByAppointment = o.ByAppointment || other.ByAppointment
		o.Wait = o.Wait.merge(other.Wait)
		o.From = earlier(o.From, other.From)
		o.Until = max(o.Until, other.Until)
		o.Sooner = 0
		if issuingEnd < o.Until {
			o.Sooner = issuingEnd
		}
	}

	o.Risk = risk
	o.Busy = busy
	if risk == NotToday && staffed { // "not today" is too strong while a desk of the department calls
		o.Risk = MayNotReach
	}

	// While any desk calls, the department is not on a break.
	o.Staffed = staffed
	o.Break = onBreak
	o.Back = back
	if staffed {
		o.Break = false
		o.Back = 0
	}
	o.InVisit = inVisit && o.Unattended()
	o.BeforeOpening = beforeOpening && !staffed
	return o
}

// issuingEnds returns when issuing is expected to end.
func (o Offer) issuingEnds() queue.Moment {
	if o.Sooner != 0 {
		return o.Sooner
	}
	return o.Until
}

// merge returns the range that covers both waits, ignoring one that is unknown.
func (w Wait) merge(other Wait) Wait {
	switch {
	case !w.Known:
		return other
	case other.Known:
		w.From = min(w.From, other.From)
		w.To = max(w.To, other.To)
		w.Likely = max(w.Likely, other.Likely)
	}
	return w
}
