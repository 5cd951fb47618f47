package rehearsal

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
)

// This file turns a day's file into input for the simulator. A ticket has one leg for each service
// that it waited for, and a leg has a hold for each time that a desk had the ticket. A leg usually
// becomes one visit. A resident who was parked (sent on an errand) gets a further visit on return.

// pastDay is a day as it happened.
type pastDay struct {
	date        calendar.Date
	hours       queue.Day
	visits      []visit
	shifts      map[plan.DeskID][]forecast.Shift // when each desk was calling
	holds       map[plan.DeskID][]hold           // when each desk was occupied with a ticket, sorted
	noShows     []queue.Appointment
	isEstimated bool                    // the shifts are estimated, because the file has no attendances
	hadUnserved map[plan.ServiceID]bool // some people still waited when the day was closed
}

// visit is a visitor for the simulator, together with what really happened.
type visit struct {
	forecast.Visitor
	actual     forecast.Outcome
	notBefore  queue.Moment // when the wait began, for somebody who came early
	waitEnded  queue.Moment // when the wait ended, however it did
	desk       plan.DeskID  // where the visitor was served
	department int          // see setup.department
	previous   int          // index of the same ticket's previous visit, or -1
	isResumed  bool         // the visitor is back from an errand, so the wait is not counted
	isUntimed  bool         // Takes is a guess, so a length is drawn from the real ones
}

// takesEach returns the length of the visit per person.
func (v *visit) takesEach() time.Duration { return v.Takes / time.Duration(max(1, v.People)) }

// hold is a period in which a desk was occupied.
type hold struct {
	stats.Hold
	service   plan.ServiceID
	crowded   bool // the ticket had waited forecast.Crowded or longer
	isUntimed bool // its real end is unknown
}

// readDay turns a day's file into visits and shifts. Services that the plan no longer has are left out.
func (su *setup) readDay(d *history.Day) *pastDay {
	date, _ := calendar.ParseDate(d.Date)
	past := &pastDay{
		date:        date,
		hours:       su.actualHours(d, date),
		noShows:     d.NoShows,
		holds:       make(map[plan.DeskID][]hold),
		hadUnserved: make(map[plan.ServiceID]bool),
	}

	for i := range d.Tickets {
		previous := -1
		for _, leg := range stats.Courses(&d.Tickets[i]) {
			if _, known := su.services[leg.Service]; known && leg.Ended >= d.Opens {
				previous = past.addLeg(&d.Tickets[i], leg, previous)
			}
		}
	}

	for i := range past.visits {
		past.visits[i].department = su.department(past.visits[i].Service)
	}
	for _, list := range past.holds {
		slices.SortFunc(list, func(a, b hold) int { return cmp.Compare(a.From, b.From) })
	}

	past.findShifts(d, su)
	return past
}

// outcomes returns the real outcome of each visit.
func (past *pastDay) outcomes() []forecast.Outcome {
	list := make([]forecast.Outcome, len(past.visits))
	for i := range list {
		list[i] = past.visits[i].actual
	}
	return list
}

// actualHours returns the hours that a day had. Its file records only the office's hours, so a
// service gets its hours from the present plan, cut to the office's.
func (su *setup) actualHours(d *history.Day, date calendar.Date) queue.Day {
	day := queue.Day{Opens: d.Opens, Closes: d.Closes}
	planned := plannedHours(su.Present, date, su.Zone)
	if planned.Closes <= planned.Opens {
		return day
	}

	day.Break = planned.Break
	day.Later = planned.Later
	for _, hours := range planned.Hours {
		hours.Opens = max(hours.Opens, d.Opens)
		// A service that closes with the office follows the real closing time, and none closes later.
		if hours.Closes == planned.Closes || hours.Closes > d.Closes {
			hours.Closes = d.Closes
		}
		day.Hours = append(day.Hours, hours)
	}
	return day
}

// plannedHours returns the hours that a plan gives a date.
func plannedHours(p *plan.Plan, date calendar.Date, zone *time.Location) queue.Day {
	d, _ := queue.PlannedDay(p, date, zone)
	for i := range d.Hours {
		d.Hours[i].NoTickets = "" // whoever is in a day's file did get a ticket
	}
	return d.Day()
}

const (
	// maxVisit finds the visits that were left open on days before feature.ForgottenVisits, which have no flag.
	maxVisit = 3 * time.Hour

	// unendedVisitLength is how long a desk counts as occupied by a visit that was not timed.
	unendedVisitLength = 15 * time.Minute
)

// addLeg adds the visits and holds of one leg of a ticket. previous is the index of the ticket's
// last visit so far, or -1. It returns the new value of that index.
func (past *pastDay) addLeg(t *history.Ticket, leg stats.Course, previous int) int {
	// A ticket that was kept overnight may have holds from the day before.
	holds := slices.DeleteFunc(leg.Holds, func(h stats.Hold) bool { return h.To < past.hours.Opens })
	wasLeftOpen := slices.ContainsFunc(holds, func(h stats.Hold) bool { return h.To.Since(h.From) > maxVisit })
	leg.Untimed = leg.Untimed || wasLeftOpen
	past.addHolds(holds, leg)

	var notBefore queue.Moment
	if t.CameEarly {
		notBefore = leg.From
		// A call in vain before the booked time does not count: nobody had to be there.
		holds = slices.DeleteFunc(holds, func(h stats.Hold) bool { return !h.Served && h.From < notBefore })
	}

	if len(holds) == 0 && leg.End != stats.Left { // cancelled, or sent on from the queue
		return previous
	}

	servedAtOnce := len(holds) > 0 && holds[0].From == leg.Began && holds[0].Served
	if previous >= 0 && leg.FirstCalled == 0 && servedAtOnce {
		// The desk went on with another service, so the leg only extends the previous visit.
		extended := &past.visits[previous]
		extended.Takes += holds[0].To.Since(holds[0].From)
		extended.isUntimed = extended.isUntimed || leg.Untimed
		extended.actual.Ended = holds[0].To
		return past.addResumedVisits(holds[1:], leg, previous)
	}

	v := visit{
		Visitor:   past.visitor(t, leg),
		previous:  previous,
		notBefore: notBefore,
		waitEnded: leg.Ended,
		isUntimed: leg.Untimed,
	}
	v.Promised = v.Promised || previous >= 0
	if len(holds) > 0 {
		v.waitEnded = holds[0].From
		v.actual.Called = holds[0].From
	}
	v.actual.Wait = max(0, v.waitEnded.Since(max(leg.From, v.Arrives)))

	// Each hold before the first served one was a call in vain.
	if first := slices.IndexFunc(holds, func(h stats.Hold) bool { return h.Served }); first >= 0 {
		served := holds[first]
		v.Absent = first
		v.Takes = max(time.Second, served.To.Since(served.From))
		v.desk = served.Desk
		v.actual.Fate = forecast.Served
		v.actual.Ended = served.To
		past.visits = append(past.visits, v)
		return past.addResumedVisits(holds[first+1:], leg, len(past.visits)-1)
	}

	// The resident was never served.
	switch {
	case len(holds) > 0:
		v.actual.Fate = forecast.Missed
	case leg.How == queue.LegClosed:
		past.hadUnserved[leg.Service] = true
	default:
		v.actual.Fate = forecast.GaveUp
	}
	past.visits = append(past.visits, v)
	return previous
}

// addHolds records the holds of a leg under their desks. If the leg is untimed, it first shortens
// them, in place, to unendedVisitLength.
func (past *pastDay) addHolds(holds []stats.Hold, leg stats.Course) {
	for i := range holds {
		if leg.Untimed {
			holds[i].To = min(holds[i].To, holds[i].From.Add(unendedVisitLength))
		}
		waited := holds[0].From.Since(leg.From) - leg.AtHome
		h := hold{Hold: holds[i], service: leg.Service, crowded: waited >= forecast.Crowded, isUntimed: leg.Untimed}
		past.holds[h.Desk] = append(past.holds[h.Desk], h)
	}
}

// visitor returns the simulator's visitor for a leg, without the length of the visit.
func (past *pastDay) visitor(t *history.Ticket, leg stats.Course) forecast.Visitor {
	v := forecast.Visitor{
		Service:   leg.Service,
		Arrives:   leg.Began.Add(leg.AtHome),
		Reference: leg.Reference,
		Class:     t.Class,
		First:     leg.First,
	}
	v.People = t.PeopleFor(leg.Service)
	if t.Nights > 0 && v.Arrives < past.hours.Opens {
		v.Arrives = past.hours.Opens
	}

	// Whoever really got a ticket outside the hours must not be refused in the rehearsal either.
	needsNoKiosk := t.Source == queue.FromClerk || t.Source == queue.FromBooking || t.Nights > 0
	v.Promised = needsNoKiosk || !isOpen(past.hours.Of(v.Service), v.Arrives)
	return v
}

// addResumedVisits adds a visit for each further hold in which a parked resident was served.
// previous and the result are as in addLeg.
func (past *pastDay) addResumedVisits(holds []stats.Hold, leg stats.Course, previous int) int {
	for _, h := range holds {
		if !h.Served {
			continue
		}
		past.visits = append(past.visits, visit{
			Visitor: forecast.Visitor{
				Service:  leg.Service,
				Arrives:  h.Since,
				Takes:    max(time.Second, h.To.Since(h.From)),
				Promised: true,
				First:    true,
			},
			actual:    forecast.Outcome{Fate: forecast.Served, Called: h.From, Wait: h.From.Since(h.Since), Ended: h.To},
			waitEnded: h.From,
			desk:      h.Desk,
			previous:  previous,
			isResumed: true,
			isUntimed: leg.Untimed,
		})
		previous = len(past.visits) - 1
	}
	return previous
}

func isOpen(h queue.Opening, at queue.Moment) bool {
	return h.Opens <= at && at < h.Closes && !h.BreakAt(at).Has(at)
}
